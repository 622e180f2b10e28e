import { describe, expect, test } from "vitest";
import { compareToBaseline } from "../../src/report/check/baseline-comparison.ts";
import { formatChange } from "../../src/report/check/headline.ts";
import { lapsesOf } from "../../src/report/compare/duties.ts";
import { recordOf } from "../../src/report/run/record.ts";
import { headlineMetrics } from "../../src/scenario/expect/threshold.ts";
import { modules } from "../measure/modules.ts";
import { reportOf } from "../measure/support.ts";
import { makeRecord, makeRun } from "./make-records.ts";

const runsOf = (name: string, values, more = {}) =>
  values.map((value, index) => makeRun(index + 1, { "bytes.wire": 9, ...more, [name]: value }, `${value}`));
const times = (count: number, value) => Array(count).fill(value);
const gate = { threshold: 0.05, metrics: headlineMetrics, hasFixedSeeds: true, isDefault: true };
const check = (before, after, rules = { tolerances: [], gate }) =>
  compareToBaseline(makeRecord(...before), makeRecord(...after), rules);

test.each([
  ["workload.updates", [100], [94], "published"],
  ["workload.updates", times(5, 100), times(5, 96), undefined],
  ["workload.updates", [80, 100, 120], [70, 90, 110], undefined],
  ["workload.updates", [100], [200], undefined],
  ["workload.updates", times(5, 100), [90, 10, 80, 30, 85], "published"],
  ["workload.sources", times(5, 11), times(5, 7), "published"],
  ["workload.overtaken", times(3, 0), times(3, 0.24), "delivered"],
  ["workload.overtaken", times(3, 0), times(3, 0.08), undefined],
  ["workload.kinds", times(2, 30), times(2, 29), "published"],
  ["dissemination.delivered", times(5, 1), times(5, 0.995), "delivered"],
  ["dissemination.delivered", times(5, 1), [1, 1, 1, 1, 0.98], undefined],
  ["dissemination.delivered", [1], [0.995], undefined],
  ["membership.share", times(3, 1), times(3, 0.99), "knew"],
  ["detection.undetected", times(3, 0), times(3, 1), "detected"],
  ["detection.undetected", times(3, 1), times(3, 0), undefined],
  ["detection.dead.max", [5, 6], [null, null], "detected"],
  ["detection.dead.max", [5, 6], [undefined, undefined], undefined],
])("%s from %j to %j is a lapse in: %s", (name, before, after, duty) => {
  expect(lapsesOf(runsOf(name, after), runsOf(name, before))[0]?.duty).toBe(duty);
});

// Eight values of mean ± 1 % have a standard error of 1 / √7 %. With 14 degrees of freedom, t must exceed 4.14.
test.each([
  ["now", 0, 0.01, 4.14 * Math.sqrt(1 / 7)],
  ["before", 0.01, 0, 4.14 * Math.sqrt(1 / 7)],
  ["on both sides", 0.01, 0.01, 4.14 * Math.sqrt(2 / 7)],
])("with noise %s, a lapse is a drop of 4.14 standard errors", (_, spreadBefore, spreadNow, points) => {
  const around = (mean: number, spread: number) =>
    runsOf("dissemination.delivered", times(4, [mean - spread, mean + spread]).flat());
  const lapses = (factor: number) =>
    lapsesOf(around(0.98 - (factor * points) / 100, spreadNow), around(0.98, spreadBefore));
  expect([lapses(0.99).length, lapses(1.01).length]).toEqual([0, 1]);
});

const spelled = { "load:1": [1, 10], "load:2": [1, 10] };
const template = { "load:*": [2, 20] };

test.each([
  [template, spelled, []],
  [spelled, template, []],
  [template, { ...spelled, "load:2": [1, 6] }, ["the updates of load:* fell from 20 to 16"]],
  [template, { "load:*": [2, 16], "load:total": [1, 4] }, ["the updates of load:* fell from 20 to 16"]],
])("keys that are spelled out count for the template that had them: [keys, updates] %j to %j", (was, is, words) => {
  const side = (kinds: object) => {
    const all = Object.entries({ ...kinds, config: [1, 1] });
    const counts = all.flatMap(([kind, [keys, updates]]) => [
      [`readable.keys.${kind}`, keys],
      [`workload.updates.${kind}`, updates],
    ]);
    return runsOf("workload.kinds", [all.length], Object.fromEntries(counts));
  };
  expect(lapsesOf(side(is), side(was)).map(({ words }) => words)).toEqual(words);
});

test("neither a wide threshold, nor other metrics, nor a tolerance excuses a lapse", () => {
  const [before, after] = [100, 80].map((count) => runsOf("workload.updates", times(3, count)));
  const lenient = [
    { gate: { threshold: 0.5, metrics: ["bytes.wire"] } },
    { tolerances: [{ metrics: "*", tolerance: 0.5 }] },
  ];
  expect(lenient.map((rules) => check(before, after, rules).verdict)).toEqual(["changed", "changed"]);
});

test("a large drop in updates that the seeds cannot prove is undecided, and no improvement", () => {
  const after = runsOf("workload.updates", [100, 10, 100, 30, 100], { "bytes.wire": 4 });
  expect(check(runsOf("workload.updates", times(5, 100)), after).gate.result).toBe("undecided");
});

describe("a further metric", () => {
  const name = "bytes.crossSite";
  test.each([
    ["worse", times(3, 100), times(3, 106)],
    ["worse", times(3, 0), times(3, 10)],
    ["ok", times(3, 100), times(3, 104)],
    ["ok", times(5, 100), [90, 300, 100, 95, 140]],
    ["better", times(3, 100), times(3, 90)],
    ["undecided", [100], [500]],
    ["worse", times(5, 100), [100, null, null, null, null]],
  ])("is %s from %j to %j", (result, before, after) => {
    expect(check(runsOf(name, before), runsOf(name, after)).gate.result).toBe(result);
  });

  test("is not judged beside `metrics`, or against a baseline that lacks it", () => {
    const [before, after] = [100, 500].map((bytes) => runsOf(name, times(3, bytes), { "workload.kinds": 1 }));
    expect(check(before, after, { gate: { ...gate, isDefault: undefined } }).gate.result).toBe("ok");
    expect(check(runsOf("bytes.wire", times(3, 9)), after).gate.result).toBe("ok");
  });
});

describe("the default gate fails", { tags: "slow" }, () => {
  const app = (more = {}) => ({ workload: [{ module: "./app.mjs", ...more }] });
  const outage = (fault: string) => ({ ...app(), duration: "30 s", faults: [{ at: "5 s", [fault]: 4 }] });
  const zones = {
    cluster: { nodes: 6, overlay: "line", placement: "even" },
    network: { sites: { names: ["a", "b"], latency: "0.5 ms", within: "0.2 ms" } },
    workload: [{ key: "load:{node}", size: "500 B", from: "all", at: "1 s", every: "1 s", phase: "random" }],
  };
  const uplink = (up: string) => ({
    network: { sites: { latency: "40 ms" }, congestionWindow: "none", host: { up } },
    workload: [{ key: "config", from: 1, at: "4.3 s", size: "800 KiB" }],
  });
  const table = (every: string) => ({
    workload: [
      { key: "routes:{node}", from: "all", at: "1 s", size: "100 kB" },
      ...app({ options: { every } }).workload,
    ],
  });
  test.each([
    ["an application that falls silent", app(), app({ options: { every: "1 h" } }), /^published less/],
    ["values that expire on the way", app(), app({ options: { ttl: 2 } }), /^delivered less/],
    ["a steady rate behind a large start", table("2 s"), table("1 s"), /5 %: all nodes, steady \+/],
    [
      "more bytes across zones",
      zones,
      { cluster: { ...zones.cluster, placement: "round-robin" } },
      /across sites \+[34]\d\d %/,
    ],
    ["a busier hub", zones, { cluster: { ...zones.cluster, overlay: "star" } }, /busiest node \+(?:19|2\d)\d %/],
    ["a slower key", uplink("80 Mbit/s"), uplink("40 Mbit/s"), /update time \+/],
    ["an unnoticed power-off", outage("powerOff"), app({ failureTimeout: "10 min" }), /^detected less/],
    ["a crashed node that stays a member", outage("crash"), app({ failureTimeout: "10 min" }), /^detected less/],
  ])("%s", (_, fields, change, words) => {
    const usual = {
      duration: "15 s",
      seeds: 5,
      protocol: { preset: "cockroach-25.4" },
      cluster: { nodes: 4, overlay: "ring" },
      baseline: { threshold: "5 %" },
      ...fields,
    };
    const [before, after] = [usual, { ...usual, ...change }].map((side) => reportOf(side, modules));
    const comparison = compareToBaseline(recordOf(before), recordOf(after), before.scenario);
    expect([comparison.verdict, formatChange(comparison)]).toEqual(["changed", expect.stringMatching(words)]);
  });
});
