import { expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { compareToBaseline } from "../../../src/report/check/baseline-comparison.ts";
import { undecidedAdvice } from "../../../src/report/check/threshold/text.ts";
import { gateOn, recordOf, seeds } from "./support.ts";

const item = (key: string, every: number | null, fields = {}) => ({
  ...{ infos: [{ key, size: 800, ttl: Infinity }], from: [1], of: null, burst: null },
  ...{ at: second, phase: "fixed", every: every && Math.round(every * second), ...fields },
});

/** Counts the updates one by one, in a window that opens at 1 s. Each costs 1,000 B. */
function side(workload, window = 10, metrics = {}) {
  const duration = (1 + window) * second;
  const counts = workload.map(({ infos, at, every }) => {
    let count = 0;
    for (let time = at; time < duration; time += every ?? Infinity) count++;
    return [`workload.updates.${infos[0].key}`, count];
  });
  const updates = counts.reduce((sum, [, count]) => sum + count, 0);
  const rate = (1000 * updates) / window;
  const all = {
    ...Object.fromEntries(counts),
    ...{ "workload.updates": updates, "workload.recurs": Number(workload.some(({ every }) => every)) },
    ...{ "bytes.wire": 1000 * updates, "bytes.wireRate": rate, "steady.wirePerSecond": rate, ...metrics },
  };
  const record = recordOf(Object.fromEntries(Object.entries(all).map(([name, value]) => [name, seeds(3, value)])));
  const inputs = { gossipsim: "0.7.0", settings: { workload: JSON.stringify(workload), duration: `${duration}` } };
  return { record: { ...record, inputs }, schedule: { workload, duration, measure: { bin: second } } };
}

const check = (before, after, metric = "bytes.wireRate") =>
  compareToBaseline(before.record, after.record, { tolerances: [], gate: gateOn(metric), ...after.schedule }).gate;
const every = (period: number, window = 10, metrics = {}) => side([item("x", period)], window, metrics);

test.each([10, 19, 60])(
  "in %i s, a shorter period fails only if its long-term rate exceeds the threshold",
  (window) => {
    for (const period of [0.999, 0.99, 0.97, 0.955, 0.95, 0.93, 0.9, 0.5])
      expect(check(every(1), every(period, window)).result === "worse", `${period} s`).toBe(1 / period > 1.05);
  },
);

test("a rise that a partial period explains is undecided, and says so", () => {
  const gate = check(every(1), every(0.99));
  expect(gate.result).toBe("undecided");
  expect(undecidedAdvice(gate, [])).toContain("partway through a period");
  expect(check(every(1), every(0.99, 60)).result).toBe("ok");
});

test.each([
  ["it begins late", [item("x", 1, { at: 6 * second })], [item("x", 0.99, { at: 6 * second })], "undecided"],
  ["a rare key is added", [item("x", 1)], [item("x", 1), item("y", 600)], "undecided"],
  ["a one-off update is added", [item("x", 1)], [item("x", 1), item("y", null)], "worse"],
  ["its phase is random", [item("x", 1)], [item("x", 0.99, { phase: "random" })], "worse"],
  ["both sides have the rare key", [item("x", 1), item("y", 600)], [item("x", 0.91), item("y", 600)], "worse"],
])("a workload with one more update, where %s", (_, before, after, result) => {
  expect(check(side(before), side(after)).result).toBe(result);
});

test.each(["bytes.wirePerUpdate", "bytes.backgroundWireRate", "warmup.wire"])(
  "a partial period does not excuse %s",
  (name) => {
    expect(check(every(1, 10, { [name]: 100 }), every(0.99, 10, { [name]: 107 }), name).result).toBe("worse");
  },
);

test.each([
  [0.99, 19, 1056, "undecided"],
  [0.99, 10, 1150, "worse"],
  [1, 19, 1056, "worse"],
  [0.5, 19, 1056, "worse"],
])("with a period of %d s in %i s, a steady rate of %i against 1000 is %s", (period, window, rate, result) => {
  const name = "steady.wirePerSecond";
  expect(check(every(1), every(period, window, { [name]: rate }), name).result).toBe(result);
});

test.each([
  [120, "undecided"],
  [140, "worse"],
])("a publisher that sends its own key twice, at %i B against 100, is %s", (bytes, result) => {
  const name = "bytes.perNode.max";
  const withPeriod = (period, value) => side([item("x", 15), item("y", period)], 60, { [name]: value });
  expect(check(withPeriod(20, 100), withPeriod(19.8, bytes), name).result).toBe(result);
});

test.each([
  ["updates are all of the traffic", {}, "undecided"],
  ["updates are most of the payload", { "bytes.backgroundWireRate": 1090, "workload.share": 0.8 }, "undecided"],
  ["updates are little of either", { "bytes.backgroundWireRate": 1090, "workload.share": 0.01 }, "worse"],
  ["the run stops by itself", { "workload.updates": null }, "worse"],
])("a rise of 10 %% with one more update, where %s", (_, metrics, result) => {
  expect(check(every(1, 10, metrics), every(0.99, 10, metrics)).result).toBe(result);
});

test("a longer run does not turn slower publishing into a saving", () => {
  const gate = check(every(1), every(2, 20));
  expect(gate.metrics.map(({ metric, result }) => [metric.name, result])).toEqual([
    ["workload.updates", "undecided"],
    ["bytes.wireRate", "ok"],
  ]);
  expect(undecidedAdvice(gate, [])).toContain("fewer updates per second");
  expect(check(every(1), every(2)).result).toBe("worse");
  expect(check(every(1), every(1.02, 100)).result).toBe("ok");
});

test("a longer run may dilute one-off updates", () => {
  const mixed = [item("x", 5), item("y", null)];
  expect(check(side(mixed), side(mixed, 60)).doubt).toBeUndefined();
  expect(check(side([item("y", null)]), side([item("y", null, { from: [2] })], 60)).doubt).toBeUndefined();
});

test.each([
  ["faults", "lower rate"],
  ["startDelay", "lower rate"],
  ["network", undefined],
])("fewer updates per second in a longer run, after an edit to %s", (section, doubt) => {
  const [before, after] = [every(1), every(1, 20, { "workload.updates": 15 })];
  Object.assign(after.record.inputs, { modules: {} }).settings[section] = "edited";
  before.record.inputs.settings[section] = "recorded";
  expect(check(before, after).doubt).toBe(doubt);
});

test.each([
  [100, "better"],
  [98, "better"],
  [97, "ok"],
])("a saving in a longer run, where an update has %i receivers instead of 100", (receivers, result) => {
  const run = (window: number, cost: number, reached: number) =>
    every(1, window, {
      ...{ "bytes.wirePerUpdate": cost, "dissemination.published": window },
      "dissemination.deliveries": window * reached,
    });
  expect(check(run(10, 1000, 100), run(20, 900, receivers), "bytes.wirePerUpdate").result).toBe(result);
});

test.each([
  ["at the same rate", every(1, 40), "undecided"],
  ["at a rate that is 4 % higher", every(1, 40, { "bytes.wire": 41_600, "bytes.wireRate": 1040 }), "undecided"],
  ["at a rate that is 6 % higher", every(1, 40, { "bytes.wire": 42_400, "bytes.wireRate": 1060 }), "worse"],
])("a named total over four times the window, %s", (_, after, result) => {
  const [was, is] = [every(1), after].map((one) => structuredClone(one));
  // Only baselines with the interquartile mean are judged without their totals.
  for (const { record } of [was, is]) for (const { metrics } of record.runs) metrics["dissemination.t99.iqm"] = 1;
  expect(check(was, is, "bytes.wire").result).toBe(result);
});

test.each([
  ["is halved", 2, 4, "lower rate"],
  ["stays", 2, 2, undefined],
  ["stays, and is slower than both runs are long", 600, 600, undefined],
  ["stays, and does not divide the recorded window", 9, 9, undefined],
])("a longer run beside a frequent key, where the pace of a rare one %s", (_, was, is, doubt) => {
  const counts = { "readable.keys.rare": 1, "workload.sources": 2 };
  const before = side([item("frequent", 0.05), item("rare", was)], 10, counts);
  const after = side([item("frequent", 0.05, { from: [2] }), item("rare", is)], 100, counts);
  expect(check(before, after).doubt).toBe(doubt);
});

test.each([
  ["with the recorded faults", [{}], "same", 20, "undecided"],
  ["with the recorded faults and duration", [{}], "same", 10, "better"],
  ["with other faults", [{}], "other", 20, "better"],
  ["without faults", [], "same", 20, "better"],
])("a saving after an edit, in a run %s", (_, faults, digest, window, result) => {
  const cost = "bytes.wirePerUpdate";
  const [before, after] = [every(1, 10, { [cost]: 1000 }), every(1, window, { [cost]: 900 })];
  Object.assign(before.record.inputs.settings, { faults: "same", network: "recorded" });
  Object.assign(after.record.inputs.settings, { faults: digest, network: "edited" });
  expect(check(before, { ...after, schedule: { ...after.schedule, faults } }, cost).result).toBe(result);
});
