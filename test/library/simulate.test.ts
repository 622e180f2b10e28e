import { describe, expect, test } from "vitest";
import {
  defineScenario,
  metricOf,
  parseScenario,
  Simulation,
  serializeReport,
  simulate,
  simulateAll,
} from "../../src/index.ts";
import { folderWith, gossipsim, tiny } from "../cli/support.ts";

const scenario = parseScenario(tiny, { set: ["seeds=[3, 1]"] });

/** Two nodes of which none knows the other. */
const lonely = defineScenario({
  name: "lonely",
  duration: "1 s",
  cluster: { nodes: 2, join: { nodes: [1] } },
  network: { sites: { latency: "1 ms" } },
  faults: [{ partition: [[1], [2]], at: 0 }],
});

describe("simulate", () => {
  test("gives the same run as the command", async () => {
    const { out } = await gossipsim(folderWith({ "tiny.yaml": tiny }), ["run", "tiny.yaml", "--json", "--seed", "3"]);
    const [run] = JSON.parse(out).runs;
    expect(simulate(scenario)).toEqual(run);
    expect(simulate(parseScenario(tiny), { seed: 3 })).toEqual(run);
  });

  test.each([-1, 1.5, 4_294_967_296, Number.NaN])("rejects %d as a seed", (seed) => {
    expect(() => simulate(scenario, { seed })).toThrow(
      new RangeError(`simulate: expected a whole number from 0 to 4294967295, found ${seed}`),
    );
  });
});

describe("simulateAll", () => {
  test("gives the same report as the command", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const { out } = await gossipsim(folder, ["run", "tiny.yaml", "--json", "--seeds", "3,1"]);
    expect(serializeReport(await simulateAll(scenario))).toBe(out);
  });

  test("does nothing once its signal is aborted", async () => {
    await expect(simulateAll(scenario, { signal: AbortSignal.abort(new Error("enough")) })).rejects.toThrow("enough");
  });

  test.each([0, 1.5])("rejects %d as a number of parallel runs", async (jobs) => {
    await expect(simulateAll(scenario, { jobs })).rejects.toThrow(
      `simulateAll: expected a number of parallel runs, at least 1, found ${jobs}`,
    );
  });
});

describe("metricOf", () => {
  test("returns a metric of a run", () => {
    const run = simulate(scenario);
    expect(metricOf(run, "bytes.total")).toBe(run.measurements.bytes.total);
  });

  test("throws for a metric without a value, and for an unknown name", () => {
    const run = simulate(lonely);
    expect(() => metricOf(run, "membership.time")).toThrow(
      new RangeError("metricOf: membership.time has no value in the run with seed 1"),
    );
    expect(() => metricOf(run, "bytes.totl")).toThrow(
      new RangeError('metricOf: unknown metric "bytes.totl"; did you mean "bytes.total"?'),
    );
  });
});

describe("a scenario that is not resolved", () => {
  test.each([
    ["seeds", 3],
    ["duration", "5 s"],
    ["cluster", { nodes: 3 }],
    ["network", { sites: { latency: "1 ms" } }],
    ["workload", [{ key: "k", from: 1, size: "1 B" }]],
    ["faults", [{ at: "1 s", crash: 2 }]],
    ["expect", { "bytes.total": { max: "1 B" } }],
  ])("in its %s is refused", async (field, value) => {
    for (const run of [simulate, simulateAll, Simulation.start])
      await expect(async () => run({ ...scenario, [field]: value })).rejects.toThrow(`\`${field}\` is written as in a`);
  });

  test("since it is a definition or went through JSON is refused, but an edit in base units runs", () => {
    expect(() => simulate({ name: "x", duration: "1 s" })).toThrow("expected the result of defineScenario");
    expect(() => simulate(JSON.parse(JSON.stringify(scenario)))).toThrow("copy it with structuredClone");
    expect(simulate({ ...lonely, duration: 2e9 }).measurements.endTime).toBe(2e9);
  });
});

test("until asks once an interval, and a last time exactly at its timeout", async () => {
  const ms = 1e6;
  const sim = await Simulation.start({ cluster: { nodes: 1 }, network: { sites: { latency: "1 ms" } } });
  await sim.advance("7 ms");
  const asked = [];
  const never = () => void asked.push(sim.now / ms);
  await expect(sim.until(never, { timeout: "25 ms", interval: "10 ms" })).rejects.toMatchObject({ time: 32 * ms });
  expect(asked).toEqual([7, 17, 27, 32]);
  expect(await sim.until(() => sim.now >= 35 * ms, { timeout: "3 ms", interval: "2 ms" })).toBe(3 * ms);
  await sim.stop();
});
