import { expect, test } from "vitest";
import { formatChange } from "../../../src/report/check/headline.ts";
import { primaryMetrics, updateCosts } from "../../../src/report/check/threshold/primary.ts";
import { nextSeeds, sensitivityOf } from "../../../src/report/check/threshold/sensitivity.ts";
import { sensitivityLines } from "../../../src/report/check/threshold/text.ts";
import { headlineMetrics } from "../../../src/scenario/expect/threshold.ts";
import { alike, gated, gateOn, runsOf, seeds } from "./support.ts";

type Columns = Record<string, (number | string | null)[]>;

const gate = { ...gateOn(...headlineMetrics), isDefault: true };
const [cost, background] = ["bytes.wirePerUpdate", "bytes.backgroundWireRate"];

/** Every seed has the same values: those of a healthy run, the pooled cost, and the cost of each kind. */
function columns(count: number, pooled: number, kinds: Record<string, number>): Columns {
  return alike(count, {
    ...{ "bytes.wire": 1e6, "bytes.total": 1e6, "dissemination.delivered": 1, [background]: 100, [cost]: pooled },
    ...{ "dissemination.t99.p50": 1e6, "dissemination.t99.iqm": 1e6, "workload.kinds": Object.keys(kinds).length },
    ...Object.fromEntries(Object.entries(kinds).map(([kind, bytes]) => [`${cost}.${kind}`, bytes])),
    ...Object.fromEntries(Object.keys(kinds).map((kind) => [`updates.costed.${kind}`, 1])),
  });
}

/** The metrics that did not pass. */
function findings(before: Columns, after: Columns, rules = gate): string[] {
  const { metrics } = gated(before, after, rules).gate;
  return metrics.flatMap(({ metric, result }) => (result === "ok" ? [] : `${metric.name} ${result}`));
}

const usual = { a: 100, b: 1000 };
/** Twenty seeds around a mean, each off by 30 %. */
const noisy = (mean: number, phase = 0): number[] =>
  seeds(20, 0).map((_, seed) => mean * ((seed + phase) % 2 ? 1.3 : 0.7));

test.for<[string, number, Record<string, number>, string[]]>([
  ["a rare kind is 8 % dearer", 111, { a: 100, b: 1080 }, [`${cost}.b worse`]],
  ["a rare kind is 4 % dearer", 111, { a: 100, b: 1040 }, []],
  ["the mix changes", 200, usual, []],
])("with three seeds, %s", ([, pooled, kinds, expected]) => {
  expect(findings(columns(3, 110, usual), columns(3, pooled, kinds))).toEqual(expected);
});

test("dearer background fails although the totals hold, unless baseline.metrics leaves it out", () => {
  const before = columns(3, 110, usual);
  const after = { ...before, [background]: seeds(3, 108) };
  expect(findings(before, after)).toEqual([`${background} worse`]);
  expect(findings(before, after, gateOn("bytes.wire"))).toEqual([]);
});

test.for<[string, number, number, number, string[]]>([
  ["a dearer warm-up fails", 120, 100, 0, ["warmup.wire worse"]],
  ["one that outlasts the warm-up is judged by its cold start", 60, 120, 2e9, ["coldStart.wire worse"]],
  ["one that outlasts the warm-up does not pass for a saving", 60, 100, 2e9, []],
])("start-up bytes: %s", ([, warmUp, coldStart, needs, expected]) => {
  const side = (early: number, cold: number, overrun: number) => ({
    ...columns(5, 110, usual),
    ...alike(5, { "warmup.wire": early, "coldStart.wire": cold, "warmup.needs": overrun }),
  });
  expect(findings(side(100, 100, 0), side(warmUp, coldStart, needs))).toEqual(expected);
});

test("a slower start-up fails, although it ends within the warm-up", () => {
  const run = { ...columns(5, 110, usual), "warmup.wire": seeds(5, 100), "membership.share": seeds(5, 1) };
  const [before, after] = [1e9, 1.2e9].map((time) => ({ ...run, "membership.time": seeds(5, time) }));
  expect(findings(before, after)).toEqual(["membership.time worse"]);
});

test.for<[number, number, string[]]>([
  [2, 100, ["membership.time worse"]],
  [1, 120, ["bytes.wire worse"]],
  [0.5, 100, ["membership.time better"]],
])("a cold start with `stop` is judged by its time and bytes, not their rate: %d s, %i B", ([time, wire, expected]) => {
  const side = (seconds: number, bytes: number) => ({
    ...alike(2, { "workload.updates": null, "membership.time": seconds * 1e9, "membership.share": 1 }),
    ...alike(2, { "bytes.wire": bytes, "bytes.total": 50, "bytes.wirePerSecondPerNode.max": bytes / seconds }),
  });
  expect(findings(side(1, 100), side(time, wire))).toEqual(expected);
});

test.for<[string, string, number, string]>([
  ["its own bytes rose most", `${cost}.a:*`, 10_001, "; most in infos (a)"],
  ["another key's rose more", `${cost}.a:*`, 10_200, ""],
  ["another key's fell by more", `${cost}.a:*`, 9800, ""],
  ["the largest change is a rise", "bytes.wire", 10_200, "; most in infos (b)"],
  ["the largest change is a saving", "bytes.wire", 9800, ""],
])("a failure names a source only if that can explain it: %s", ([, name, ofOther, source]) => {
  const side = (value: number, a: number, b: number) =>
    alike(3, { [name]: value, "infos.bytes.a": a, "infos.bytes.b": b, "bytes.infos": a + b, "bytes.total": a + b });
  const comparison = gated(side(100, 100, 10_000), side(150, 150, ofOther), gateOn(name));
  expect(formatChange(comparison).replace(/^.*\+50 %/, "")).toBe(source);
});

test("a noisy cost asks for more seeds, and the recording names the least sensitive kind's figure", () => {
  const runs = runsOf({ ...columns(20, 110, usual), [`${cost}.b`]: noisy(1000).map((bytes) => (bytes + 1000) / 2) });
  expect(nextSeeds(runs, gate, 1)).toHaveLength(180);
  expect(nextSeeds(runsOf(columns(20, 110, usual)), gate, 1)).toEqual([]);
  expect(sensitivityLines(sensitivityOf(runs, gate), 20)[0]).toMatch(/ 3\d\.\d % in each kind's bytes.wirePerUpdate/);
});

test("a cost that the seeds cannot resolve leaves no check undecided, but fails if every seed rises", () => {
  const side = (values: number[]) => ({ ...columns(20, 110, usual), [`${cost}.b`]: values });
  expect(findings(side(noisy(1000)), side(noisy(1000, 1)))).toEqual([]);
  expect(findings(side(noisy(1000)), side(noisy(1080)))).toEqual([`${cost}.b worse`]);
});

test("a seed that never publishes a kind, or ends amid its copies, fails nothing", () => {
  const before = columns(20, 110, usual);
  for (const first of [null, ">900"])
    expect(findings(before, { ...before, [`${cost}.b`]: seeds(20, 1000, first) })).toEqual([]);
});

test("a cost that is a lower bound in every seed leaves the check undecided if it moves", () => {
  const side = (bytes: number) => ({ ...columns(3, 110, usual), [`${cost}.b`]: seeds(3, 0).map(() => `>${bytes}`) });
  expect(findings(side(1000), side(1000))).toEqual([]);
  expect(findings(side(1000), side(1080))).toEqual([`${cost}.b undecided`]);
});

test.for<[number, string[]]>([
  [127, []],
  [128, ["infos.size.a worse"]],
])("infos of %i B that grow by a tenth give %j", ([size, expected]) => {
  const side = (bytes: number) => ({ ...columns(3, 110, usual), "infos.size.a": seeds(3, bytes) });
  expect(findings(side(size), side(1.1 * size))).toEqual(expected);
});

type Pace = number | readonly [count: number, paced?: number];

/** Writes each kind so often, or so often at this pace. An update of `a` costs 100 B, and one of `b` 1,000. */
function writing(a: Pace, b: Pace, more: Record<string, number | null> = {}): Columns {
  const [ofA, ofB] = [a, b].map((pace) => (typeof pace === "number" ? [pace, pace] : pace));
  const values = {
    ...{ "bytes.wireRate": 1e5, "workload.updates": ofA[0] + ofB[0], "workload.sources": 6 },
    ...{ "updates.costed.a": ofA[0], "updates.costed.b": ofB[0], "updates.paced.a": ofA[1], "updates.paced.b": ofB[1] },
    ...more,
  };
  const given = Object.entries(values).filter(([, value]) => value !== undefined);
  return { ...columns(8, 110, usual), ...alike(8, Object.fromEntries(given)) };
}

const early = { "warmup.updates": 6, "warmup.updates.a": 5, "warmup.updates.b": 1 };
const stops = { "workload.updates": null };
const unpaced = writing([30], [3]);

test.for<[string, Columns, Columns, boolean]>([
  ["a rare, dear kind is written twice as often", writing(30, 3), writing(30, 6), true],
  ["it is written once more, at nearly the same pace", writing(30, 3), writing(30, [4, 3.03]), false],
  ["it is written as often, at a faster pace", writing(30, 3), writing(30, [3, 3.5]), true],
  ["a one-off is written twice", writing(30, 1), writing(30, 2), true],
  ["every publisher writes once more", writing(30, 3), writing([35, 30.3], [4, 3.03]), false],
  ["every publisher writes once less", writing(30, 3), writing([25, 29.7], [2, 2.97]), false],
  ["a frequent kind is written a third more often", writing(30, 3), writing(40, 3), true],
  ["keys of the warm-up begin to recur", writing(5, 1, early), writing(30, 3), true],
  ["a run that stops by itself writes more", writing(5, 1, stops), writing(10, 1, stops), false],
  ["the baseline has no pace, and the count is the same", unpaced, writing([30, 34], [3, 3.9]), false],
  ["the baseline has no pace, and an edge adds an update", unpaced, writing(30, [4, 3.03]), false],
  ["the baseline has no pace, and the pace rises too", unpaced, writing(30, [4, 3.6]), true],
])("all updates, where %s", ([, before, after, fails]) => {
  expect(findings(before, after)).toEqual(fails ? ["bytes.updateWireRate worse"] : []);
});

test.for<[number, string[]]>([
  [1.1e6, []],
  [1.3e6, ["bytes.total worse"]],
  [0.8e6, ["bytes.total better"]],
])("an edge that adds a sixth to the updates explains a total of %d: %j", ([total, expected]) => {
  expect(findings(writing(30, 3), writing(30, [4, 3.03], { "bytes.total": total }))).toEqual(expected);
});

test("a cost that the end of the run cuts short is undecided, unless its lower bound is already too high", () => {
  const before = columns(8, 110, usual);
  expect(findings(before, { ...before, [`${cost}.b`]: seeds(8, ">400") })).toEqual([`${cost}.b undecided`]);
  expect(findings(before, { ...before, [`${cost}.b`]: seeds(8, ">1400") })).toEqual([`${cost}.b worse`]);
});

test.for<[string, Record<string, number>, string[]]>([
  ["a sole kind", { a: 100 }, ["bytes.crossSiteWirePerUpdate worse"]],
  ["several kinds, whose mix moves them", usual, []],
])("the bytes of an update across sites are judged only alone: %s", ([, kinds, expected]) => {
  const side = (bytes: number) => ({ ...columns(8, 100, kinds), "bytes.crossSiteWirePerUpdate": seeds(8, bytes) });
  expect(findings(side(40), side(60))).toEqual(expected);
});

test("the pooled cost stands in for a kind that is gone, or has no cost of its own", () => {
  const both = columns(1, 110, usual);
  expect(updateCosts(runsOf(both), runsOf(columns(1, 100, { a: 100 })))).toEqual([cost, `${cost}.a`]);
  expect(updateCosts(runsOf({ ...both, "workload.kinds": [3] }))).toEqual([cost, `${cost}.a`, `${cost}.b`]);
});

test.for([
  [0, "a"],
  [25, "b"],
])("the time of the kind with most timed updates decides: with %i of a's in the warm-up, %s", ([early, kind]) => {
  const times = ["p50.a", "p50.b", "iqm.a", "iqm.b"].map((name) => [`dissemination.t99.${name}`, [1e6]]);
  const counts = { "workload.updates.a": [30], "warmup.updates.a": [early], "workload.updates.b": [10] };
  const runs = runsOf({ ...columns(1, 110, usual), ...Object.fromEntries(times), ...counts });
  expect(primaryMetrics(gate, runs).filter((name) => name.includes("t99"))).toEqual([`dissemination.t99.iqm.${kind}`]);
});

test("a baseline without the costs passes, and the check names what it lacks", () => {
  const today = columns(3, 100, { a: 100 });
  const old = Object.fromEntries(
    Object.entries(today).filter(([name]) => !/iqm|PerUpdate|background|costed/.test(name)),
  );
  expect(gated(old, today, gate)).toMatchObject({
    gate: { result: "ok" },
    unpaired: expect.arrayContaining(["dissemination.t99.iqm", cost, background]),
  });
});
