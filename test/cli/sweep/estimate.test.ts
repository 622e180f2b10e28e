import { expect, test, vi } from "vitest";
import { createInlineSimulator } from "../../../src/runner/threads/inline-simulator.ts";
import type { Simulator } from "../../../src/runner/threads/simulator.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { readStudy } from "../../../src/scenario/sweep/study.ts";
import { estimateRuns } from "../../../src/studies/sweep/plan/estimate.ts";
import { withinTimeLimit } from "../../machine.ts";
import { tiny } from "../support.ts";

const joining = (nodes: string) => {
  const sweep = `sweep:\n  cluster.nodes: ${nodes}\n  protocol.highWaterStamps: [full, delta]\n`;
  return readStudy({ file: "x.yaml", text: `${tiny}workload: []\n${sweep}`, read: (path) => expect.fail(path) });
};
const io = { now: () => performance.now(), interrupted: new AbortController().signal };

test("the largest clusters are tried, and the others are estimated from them", async () => {
  const tried: number[] = [];
  const simulator: Simulator = {
    ...createInlineSimulator(),
    async estimate({ scenario }) {
      tried.push(scenario.cluster.nodes.length);
      return { milliseconds: 8000, found: "extrapolated" };
    },
  };
  const study = joining("[200, 400, 2000]");
  const { perRun } = await estimateRuns(study, [...study.sweep.points.keys()], { seed: 1, simulator, width: 2, io });
  // 2,000 nodes are too many for a trial. Every node has to learn of every other, so work grows with the square.
  expect(tried).toEqual([400, 400]);
  expect(perRun(2)).toBeCloseTo(8000);
  expect(perRun(0) / 8000).toBeCloseTo(1 / 4, 1);
  expect(perRun(4) / 8000).toBeCloseTo(25, -1);
});

test.each([
  [2, 0],
  [100_000, 1],
])("a sweep that starts %i small runs takes %i trials first", async (starting, trials) => {
  const estimate = vi.fn(async () => ({ milliseconds: 50, found: "measured" }) as const);
  const simulator = { ...createInlineSimulator(), estimate };
  const { perRun } = await estimateRuns(joining("[20]"), [0, 1], { seed: 1, simulator, width: 1, starting, io });
  expect(estimate).toHaveBeenCalledTimes(trials);
  expect(perRun(0)).toBeGreaterThan(0);
});

const scenarioOf = (text: string) => parseScenario({ file: "x.yaml", text, read: (path) => expect.fail(path) });

test("measures a short run, and estimates a very long one within the time limit", { tags: "slow" }, async () => {
  const { estimate } = createInlineSimulator();
  const job = (text: string) => ({ scenario: scenarioOf(text), seed: 1, wire: "counted" }) as const;
  expect(await estimate(job(tiny), 2000)).toMatchObject({ found: "measured" });
  const endless = tiny.replace("duration: 3 s", "duration: 1000 h\nmeasure: { bin: 1 min }").replace(/^stop.*\n/m, "");
  const { milliseconds, found } = await withinTimeLimit(10, () => estimate(job(endless), 100));
  expect(found).toBe("extrapolated");
  expect(milliseconds).toBeGreaterThan(60_000);
});
