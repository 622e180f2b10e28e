import { readFileSync } from "node:fs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { triedCost } from "../../../src/runner/cost/cost-trial.ts";
import { RunForecast } from "../../../src/runner/cost/run-forecast.ts";
import { expectedTimeLeft, steadied } from "../../../src/runner/cost/time-left.ts";
import { transferWorkOf, workOf } from "../../../src/runner/cost/work.ts";
import { readScenarioFile } from "../../../src/runner/files/load-scenario.ts";
import { simulateSeed } from "../../../src/runner/simulate.ts";
import { costNotice } from "../../../src/runner/terminal/progress-of-runs.ts";
import { repository } from "../../cli/support.ts";

const load = (file: string, ...overrides: string[]) => readScenarioFile(file, overrides, { cwd: repository });
const ring = (...overrides: string[]) => load("bench/waiting/ring.yaml", ...overrides);

// The processor time of whole runs, and samples of their first 2.5 s: milliseconds, virtual milliseconds, membership.
const timed = readFileSync(new URL("timed-runs.jsonl", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

test.each(timed)(
  "the start of $file $overrides predicts its end within a factor of two",
  ({ file, overrides, total, samples }) => {
    const scenario = load(file, ...overrides);
    for (const slowness of [1, 3]) {
      const forecast = new RunForecast(scenario);
      for (const [passed, time, membership] of samples) forecast.observe(slowness * passed, time * 1e6, membership);
      expect(Math.abs(Math.log2(forecast.total() / total / slowness))).toBeLessThan(1);
    }
  },
);

test("a run that stops at complete membership does not cost by its duration", () => {
  const growth = (duration: string) => workOf(load("bench/waiting/growth.yaml", `duration=${duration}`));
  expect(growth("1h")).toBe(growth("20s"));
});

test("memberlist may need its whole duration to complete membership, since the last pairs wait for a push/pull", () => {
  const work = (stop: string) =>
    workOf(load("scenarios/cold-start.yaml", "protocol.preset=consul-lan", `stop=${stop}`));
  expect(work("membership")).toBe(work(""));
});

describe("large messages", () => {
  const large = (...overrides: string[]) => load("bench/waiting/large-message.yaml", ...overrides);

  test("are estimated within a factor of two of the 42 s that they took", () => {
    expect(Math.abs(Math.log2(workOf(large()) / 42_000))).toBeLessThan(1);
  });

  test.each([
    [["workload.0.size=10kB"]],
    [["network.congestionWindow=none"]],
    [["cluster.groups=[{ name: lan, nodes: 100 }]", "network=", "network.sites.latency=1ms"]],
  ])("cost nothing more where they leave in one piece: %j", (overrides) => {
    expect(transferWorkOf(large(...overrides))).toBe(0);
  });

  test("count in full just before the end of the run", () => {
    expect(transferWorkOf(large("duration=7.1s"))).toBeCloseTo(transferWorkOf(large()));
  });

  test("are not scaled by a module's slow start, nor dropped after the first of a spaced burst", () => {
    const scenario = large("duration=2min", "workload.0.burst={ count: 10, spacing: 10 s }");
    const [forecast, work] = [new RunForecast(scenario), transferWorkOf(scenario)];
    forecast.observe(3000, 5e9, 0);
    expect(forecast.total() / work).toBeCloseTo(1, 0);
    forecast.observe(3000 + work / 10, 16e9, 0);
    expect(forecast.total() / work).toBeCloseTo(1, 0);
  });

  test("are not scaled by the pace of a run without any", () => {
    const options = { width: 1, clock: () => 0, unscaled: (transfers: number) => transfers };
    const left = expectedTimeLeft([0, 5000], (transfers) => 100 + transfers, options);
    left.begin(0).end(2000);
    expect(left.now()).toBe(2000 + 5000);
  });
});

describe("the notice", () => {
  /** What is said in the first 9 s, while the whole command seems to take `total(now)` milliseconds. */
  function told(total: (now: number) => number, share = 1): string[] {
    let now = 0;
    const io = { now: () => now, processorTime: () => share * now };
    const notice = costNotice(io, { runs: 2, jobs: 1, left: () => total(now) - now });
    const lines = [];
    for (; share * now <= 9000; now += 100) lines.push(notice());
    return lines.filter((line) => line !== null);
  }

  test("is silent for a quick command, also on a busy machine", () => {
    expect([told(() => 9000), told(() => 90_000, 0.1)]).toEqual([[], []]);
  });

  test("comes once, and names the manual above half a minute", () => {
    expect(told(() => 20_000)).toEqual(["2 runs on 1 thread: about 20 s in all"]);
    expect(told(() => 200_000)).toEqual([expect.stringMatching(/about 3 min 20 s in all; docs\/performance.md/)]);
  });

  test("is corrected when it proves wrong", () => {
    expect(told((now) => (now < 5000 ? 200_000 : 40_000))[1]).toBe("new estimate: about 40 s in all");
  });
});

test("the time left counts down although its estimate jumps by a tenth", () => {
  let now = 0;
  const steady = steadied(() => now);
  steady(100_000);
  for (now = 100; now < 50_000; now += 100)
    expect(Math.abs(steady((100_000 - now) * (now % 200 ? 1.1 : 0.9)) - (100_000 - now))).toBeLessThan(500);
});

test("a scenario can be shortened below its settling times", () => {
  expect(load("scenarios/thirteen-regions.yaml", "duration=5s").duration).toBe(5e9);
});

test("a run tells its median and its traffic while it is under way", { tags: "slow" }, () => {
  const seen = [];
  const scenario = ring("cluster.nodes=30", "workload.0.at=2s", "workload.0.phase=random", "workload.0.every=8s");
  const { run } = simulateSeed({ scenario, seed: 1, wire: "counted" }, (_, __, interim) => seen.push(interim));
  expect(seen[0].median).toBeNull();
  // The farthest node is 15 hops of 5 ms away. No key is written twice, so the median waits for no later value.
  expect(seen.at(-1).median / 75e6).toBeCloseTo(1.04, 1);
  expect(seen.at(-1).bytes).toBeGreaterThan(seen[0].bytes);
  expect(seen.at(-1).bytes).toBeLessThanOrEqual(run.measurements.bytes.total);
});

test("a forecast keeps only observations that are more than 2 % apart", () => {
  const totalWith = (...between: number[][]) => {
    const forecast = new RunForecast(ring("duration=60s"));
    for (const [passed, seconds] of [[1000, 5], [2000, 10], ...between, [4100, 30]])
      forecast.observe(passed, seconds * 1e9, 1);
    return forecast.total();
  };
  expect(totalWith([2040, 20])).toBe(totalWith());
  expect(totalWith([2045, 20])).toBeGreaterThan(totalWith());
});

test("validate tries a run once, and a quick one only for a moment", { tags: "slow" }, () => {
  // Each look at the clock takes 10 ms, so the machine's speed does not matter.
  let now = 0;
  const clock = vi.spyOn(process, "cpuUsage").mockImplementation(() => ({ user: 10_000 * ++now, system: 0 }));
  onTestFinished(() => clock.mockRestore());
  const tried = (...overrides: string[]) => {
    now = 0;
    return { ...triedCost(ring("cluster.nodes=10", ...overrides), 3000), spent: 10 * now };
  };
  const short = tried("duration=1s");
  expect([short.found, short.spent - short.milliseconds <= 30]).toEqual(["measured", true]);
  const quick = tried("duration=5min");
  expect([quick.found, quick.spent < 200]).toEqual(["extrapolated", true]);
});
