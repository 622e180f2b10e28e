import { expect, test } from "vitest";
import { extrapolate, settledCost } from "../../../src/runner/extrapolate.ts";
import { createInlineSimulator } from "../../../src/runner/inline-simulator.ts";
import type { Simulator } from "../../../src/runner/simulator.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { readStudy } from "../../../src/scenario/sweep/study.ts";
import {
  estimateRuns,
  expectedMilliseconds,
  growthOf,
  isKnown,
  type TrialRun,
} from "../../../src/studies/sweep/plan/estimate.ts";
import { releaseTimeLimit } from "../../machine.ts";
import { tiny } from "../support.ts";

const trial = (nodes: number, milliseconds: number, found: TrialRun["found"]): TrialRun => ({
  point: 0,
  nodes,
  milliseconds,
  found,
});

test("a cluster with an unfinished trial is estimated from the growth of the others", () => {
  const trials = [trial(10, 2, "measured"), trial(20, 8, "measured"), trial(80, 5, "extrapolated")];
  const growth = growthOf(trials, 0);
  // From 10 to 20 nodes four times as much: by the square of the nodes.
  expect(trials.map((trial) => Math.round(expectedMilliseconds(trial, growth)))).toEqual([2, 8, 128]);
  expect(expectedMilliseconds(trial(80, 1000, "least"), growth)).toBe(1000);
  expect(expectedMilliseconds(trial(15, 1, "extrapolated"), growth)).toBe(1);
});

test("the growth comes from the largest finished trials, within bounds", () => {
  const exponent = (least: number, ...times: [nodes: number, milliseconds: number][]) =>
    growthOf(
      times.map(([nodes, milliseconds]) => trial(nodes, milliseconds, "measured")),
      least,
    )!.exponent;
  expect(exponent(0, [5, 7], [10, 7], [20, 28])).toBeCloseTo(2);
  expect(exponent(3, [10, 7], [20, 28])).toBe(3);
  expect(exponent(0, [10, 1], [20, 1000])).toBe(3.5);
  expect(exponent(0, [10, 8], [20, 4])).toBe(0);
  // Two sizes that are nearly the same say nothing of a third.
  expect(growthOf([trial(20, 1, "measured"), trial(21, 8, "measured")], 0)).toMatchObject({ nodes: 21, isSeen: false });
  expect(growthOf([trial(10, 7, "least"), trial(100, 900, "extrapolated")], 0)).toBeNull();
});

test("two smaller sizes give an estimate up to four times the larger one, and a lower bound beyond", () => {
  const seen = growthOf([trial(10, 1, "measured"), trial(20, 8, "measured")], 0);
  const single = growthOf([trial(20, 8, "measured")], 0);
  const known = (growth: typeof seen) => [20, 80, 81].map((nodes) => isKnown(trial(nodes, 1, "least"), growth));
  expect(known(seen)).toEqual([true, true, false]);
  expect(known(single)).toEqual([true, false, false]);
  expect(known(null)).toEqual([false, false, false]);
});

const joining = (nodes: string) => {
  const sweep = `sweep:\n  cluster.nodes: ${nodes}\n  protocol.highWaterStamps: [full, delta]\n`;
  return readStudy({ file: "x.yaml", text: `${tiny}${sweep}`, read: (path) => expect.fail(path) });
};
const io = { now: () => performance.now(), interrupted: new AbortController().signal };

test("smaller clusters are tried first, and each point is estimated from the most similar trial", async () => {
  const tried: number[] = [];
  const simulator: Simulator = {
    ...createInlineSimulator(),
    async estimate({ scenario: { cluster, protocol } }) {
      const nodes = cluster.nodes.length;
      tried.push(nodes);
      return { milliseconds: nodes ** 2 * (protocol.highWaterStamps === "delta" ? 10 : 1), found: "measured" };
    },
  };
  const study = joining("[40, 20, 10, 80, 160]");
  const points = [...study.sweep.points.keys()];
  const { perRun, isLowerBound } = await estimateRuns(study, points, { seed: 1, simulator, width: 1, io });
  expect(tried).toEqual([...tried].sort((a, b) => a - b));
  expect(tried).toHaveLength(8);
  expect(isLowerBound).toBe(false);
  // Points 0 to 9: full and delta of each size; those of 10 nodes are tried both.
  expect([perRun(4), perRun(5)]).toEqual([100, 1000]);
});

test("without a finished trial, everything is a lower bound", async () => {
  const simulator: Simulator = {
    ...createInlineSimulator(),
    estimate: async () => ({ milliseconds: 70, found: "least" }),
  };
  const study = joining("[40]");
  const { perRun, isLowerBound } = await estimateRuns(study, [0, 1], { seed: 1, simulator, width: 2, io });
  expect([perRun(0), perRun(1), isLowerBound]).toEqual([70, 70, true]);
});

const scenarioOf = (text: string) => parseScenario({ file: "x.yaml", text, read: (path) => expect.fail(path) });
const withStop = scenarioOf(tiny);
const withoutStop = scenarioOf(tiny.replace(/^stop.*\n/m, ""));
const pairs = withStop.cluster.nodes.length ** 2;

test("a trial that saw the cluster settled is extrapolated at the pace since then", () => {
  const samples = [
    { passed: 0, time: 0, membership: 0 },
    { passed: 400, time: 0.5e9, membership: 1 },
    { passed: 1000, time: 1e9, membership: 1 },
  ];
  // 600 ms for half a second, of which half is put down to a program that is still getting faster.
  expect(extrapolate(withoutStop, samples)).toEqual({ milliseconds: 1000 + 2 * 600, found: "extrapolated" });
});

test("a trial that ended before is extrapolated at the recent pace until the cluster should have settled", () => {
  const samples = [
    { passed: 0, time: 0, membership: 0 },
    { passed: 300, time: 0.4e9, membership: 0.01 },
    { passed: 600, time: 0.8e9, membership: 0.16 },
  ];
  // Four tenths of the way after 0.8 s, so 1.2 s are left, each of which takes 750 ms; then one second of a settled cluster.
  const { milliseconds, found } = extrapolate(withoutStop, samples);
  expect(found).toBe("extrapolated");
  expect(milliseconds).toBeCloseTo(600 + 1.2 * 750 + settledCost.full * pairs, 6);
  expect(extrapolate(withStop, samples).found).toBe("least");
});

test("measures a short run, and estimates a very long one within the time limit", { tags: "slow" }, async () => {
  const { estimate } = createInlineSimulator();
  const job = (text: string) => ({ scenario: scenarioOf(text), seed: 1, wire: "counted" }) as const;
  expect(await estimate(job(tiny), 2000)).toMatchObject({ found: "measured" });
  const endless = tiny.replace("duration: 3 s", "duration: 1000 h\nmeasure: { bin: 1 min }").replace(/^stop.*\n/m, "");
  const expectInTime = releaseTimeLimit(10);
  const { milliseconds, found } = await estimate(job(endless), 100);
  expectInTime();
  expect(found).toBe("extrapolated");
  expect(milliseconds).toBeGreaterThan(60_000);
});
