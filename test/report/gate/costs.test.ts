import { expect, test } from "vitest";
import { compareToBaseline } from "../../../src/report/check/baseline-comparison.ts";
import { formatChange } from "../../../src/report/check/headline.ts";
import { primaryMetrics, updateCosts } from "../../../src/report/check/threshold/primary.ts";
import { nextSeeds, sensitivityOf } from "../../../src/report/check/threshold/sensitivity.ts";
import { sensitivityLines } from "../../../src/report/check/threshold/text.ts";
import { headlineMetrics } from "../../../src/scenario/expect/threshold.ts";
import { gated, gateOn, recordOf, runsOf, seeds } from "./support.ts";

type Columns = Record<string, (number | string | null)[]>;

const gate = { ...gateOn(...headlineMetrics), isDefault: true };
const [cost, background] = ["bytes.wirePerUpdate", "bytes.backgroundWireRate"];
const withNew = "bytes.withNewKeys";

/** Every seed has the same values: those of a healthy run, the pooled cost, and the cost of each kind. */
function columns(count: number, pooled: number, kinds: Record<string, number>): Columns {
  const values = {
    ...{ "bytes.wire": 1e6, "bytes.total": 1e6, "dissemination.delivered": 1, [background]: 100, [cost]: pooled },
    ...{ "dissemination.t99.p50": 1e6, "dissemination.t99.iqm": 1e6, "workload.kinds": Object.keys(kinds).length },
    ...Object.fromEntries(Object.entries(kinds).map(([kind, bytes]) => [`${cost}.${kind}`, bytes])),
    ...Object.fromEntries(Object.keys(kinds).map((kind) => [`updates.costed.${kind}`, 1])),
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, seeds(count, value)]));
}

/** The metrics that did not pass. */
function findings(before: Columns, after: Columns, rules = gate): string[] {
  return notOk(gated(before, after, rules).gate);
}

function notOk({ metrics }): string[] {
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
  ["a dear kind is added", 200, { ...usual, c: 9000 }, [`${withNew} worse`]],
  ["a kind is renamed", 110, { a: 100, c: 1000 }, []],
  ["a renamed kind is dearer", 120, { a: 100, c: 2000 }, [`${cost}.c worse`]],
  ["a rare kind is renamed and 8 % dearer", 111, { a: 100, c: 1080 }, [`${cost}.c worse`]],
  ["a kind is renamed, and a dear one is added", 200, { a: 100, c: 9000, d: 1000 }, [`${withNew} worse`]],
  ["both kinds are renamed", 110, { z: 100, y: 1000 }, []],
  ["both are renamed, and one is dearer", 111, { z: 100, y: 1080 }, [`${cost}.y worse`]],
])("with three seeds, %s", ([, pooled, kinds, expected]) => {
  expect(findings(columns(3, 110, usual), columns(3, pooled, kinds))).toEqual(expected);
});

test("dearer background fails although the totals hold, unless baseline.metrics leaves it out", () => {
  const before = columns(3, 110, usual);
  const after = { ...before, [background]: seeds(3, 108) };
  expect(findings(before, after)).toEqual([`${background} worse`]);
  expect(findings(before, after, gateOn("bytes.wire"))).toEqual([]);
});

/** Against a baseline with a warm-up of 1 s, and 100 B for both costs. */
function startUpFindings(from: string, warmUp: number, coldStart: number, needs = 0): string[] {
  const side = (measure: string, early: number, cold: number, overrun: number) =>
    recordOf(
      {
        ...columns(5, 110, usual),
        ...{ "warmup.wire": seeds(5, early), "coldStart.wire": seeds(5, cold), "warmup.needs": seeds(5, overrun) },
      },
      { inputs: { gossipsim: "0.7.0", settings: { measure } } },
    );
  const [before, after] = [side("1 s", 100, 100, 0), side(from, warmUp, coldStart, needs)];
  return notOk(compareToBaseline(before, after, { tolerances: [], gate }).gate);
}

test.for<[string, string, number, number, string[]]>([
  ["the same warm-up is dearer", "1 s", 120, 100, ["warmup.wire worse"]],
  ["a longer warm-up only holds more idle time", "3 s", 120, 100, []],
  ["a shorter one holds less", "0.5 s", 80, 100, []],
  ["a shorter one hides a dearer start", "0.5 s", 100, 120, ["coldStart.wire worse"]],
])("start-up bytes, where %s", ([, from, warmUp, coldStart, expected]) => {
  expect(startUpFindings(from, warmUp, coldStart)).toEqual(expected);
});

test.for<[string, string, number, string[]]>([
  ["is judged by its cold start", "1 s", 120, ["coldStart.wire worse"]],
  ["does not pass for a saving", "1 s", 100, []],
  ["has no bytes to compare if the warm-up changed too", "0 s", 120, []],
])("a start-up that outlasts the warm-up %s", ([, from, coldStart, expected]) => {
  expect(startUpFindings(from, 60, coldStart, 2e9)).toEqual(expected);
});

test.for<[string, string, number, string]>([
  ["its own bytes rose most", `${cost}.a:*`, 10_001, "; most in infos (a)"],
  ["another key's rose more", `${cost}.a:*`, 10_200, ""],
  ["another key's fell by more", `${cost}.a:*`, 9800, ""],
  ["the largest change is a rise", "bytes.wire", 10_200, "; most in infos (b)"],
  ["the largest change is a saving", "bytes.wire", 9800, ""],
])("a failure names a source only if that can explain it: %s", ([, name, ofOther, source]) => {
  const side = (value: number, a: number, b: number) => ({
    ...{ [name]: seeds(3, value), "infos.bytes.a": seeds(3, a), "infos.bytes.b": seeds(3, b) },
    ...{ "bytes.infos": seeds(3, a + b), "bytes.total": seeds(3, a + b) },
  });
  const comparison = gated(side(100, 100, 10_000), side(150, 150, ofOther), gateOn(name));
  expect(formatChange(comparison).replace(/^.*\+50 %/, "")).toBe(source);
});

test("a noisy cost asks for more seeds, and the recording names the least sensitive kind's figure", () => {
  const runs = runsOf({ ...columns(20, 110, usual), [`${cost}.b`]: noisy(1000) });
  expect(nextSeeds(runs, gate, 1)).toHaveLength(180);
  expect(nextSeeds(runsOf(columns(20, 110, usual)), gate, 1)).toEqual([]);
  expect(sensitivityLines(sensitivityOf(runs, gate), 20)[0]).toMatch(/ 6\d\.\d % in each kind's bytes.wirePerUpdate/);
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

test("the size of infos follows a renamed kind", () => {
  const before = { ...columns(3, 110, usual), "infos.size.b": seeds(3, 500) };
  const after = { ...columns(3, 110, { a: 100, c: 1000 }), "infos.size.c": seeds(3, 550) };
  expect(findings(before, after)).toEqual(["infos.size.c worse"]);
});

test("a renamed kind's cost at start-up is compared only with one at start-up", () => {
  const side = (kind: string, bytes: number, early: number) => ({
    ...columns(3, 110, { a: 100, [kind]: bytes }),
    ...{ "workload.updates": seeds(3, 50), "warmup.updates": seeds(3, 5) },
    ...{ [`workload.updates.${kind}`]: seeds(3, 1), [`warmup.updates.${kind}`]: seeds(3, early) },
  });
  expect(findings(side("b", 1000, 1), side("c", 1080, 1))).toEqual([`${cost}.c worse`]);
  expect(findings(side("b", 1000, 1), side("c", 1080, 0))).toEqual([]);
});

test.for<[number, string[]]>([
  [127, []],
  [128, ["infos.size.a worse"]],
])("infos of %i B that grow by a tenth give %j", ([size, expected]) => {
  const [before, after] = [size, 1.1 * size].map((bytes) => ({
    ...columns(3, 110, usual),
    "infos.size.a": seeds(3, bytes),
  }));
  expect(findings(before, after)).toEqual(expected);
});

/** Sends 1000 B/s in the background, and `extra` bytes for updates. */
function over(seconds: number, extra: number, recurs: number, more: Record<string, number> = {}): Columns {
  const wire = 1000 * seconds + extra;
  const values = {
    ...{ "bytes.wire": wire, "bytes.total": wire / 2, "bytes.perNode.max": wire / 4, "bytes.crossSite": wire / 8 },
    ...{ "bytes.wireRate": wire / seconds, "bytes.wirePerSecondPerNode.max": wire / seconds / 2 },
    ...{ "steady.needs": 0, "steady.busiestNodeWirePerSecond": 1000, "workload.recurs": recurs, ...more },
  };
  const rest = Object.entries(values).map(([name, value]) => [name, seeds(8, value)]);
  return { ...columns(8, 110, usual), ...Object.fromEntries(rest) };
}

test.for<[string, Columns, Columns, string[]]>([
  ["a longer window", over(100, 1e5, 1), over(400, 4e5, 1), []],
  ["a shorter window", over(400, 4e5, 1), over(100, 1e5, 1), []],
  ["a window that cuts a period", over(100, 1e5, 1), over(110, 1.5e5, 1), []],
  ["a shorter window around a single update", over(400, 1e5, 0), over(100, 1e5, 0), []],
  ["a longer window with dearer background", over(100, 0, 0), over(400, 0, 0, { [background]: 108 }), [background]],
  ["a longer window with a dearer kind", over(100, 0, 0), over(400, 0, 0, { [`${cost}.b`]: 1080 }), [`${cost}.b`]],
])("%s is judged by what does not depend on it", ([, before, after, worse]) => {
  expect(findings(before, after)).toEqual(worse.map((name) => `${name} worse`));
});

test("a total decides over the same window, in a run that stops by itself, if it is named, and in an old baseline", () => {
  const [short, long, worse] = [over(100, 1e5, 0), over(400, 1e5, 0), "bytes.wire worse"];
  const stops = { "workload.updates": seeds(8, null) };
  const { "dissemination.t99.iqm": _, ...old } = short;
  expect(findings(short, over(100, 2e5, 0))).toContain(worse);
  expect(findings({ ...short, ...stops }, { ...long, ...stops })).toContain(worse);
  expect(findings(short, long, gateOn("bytes.wire"))).toContain(worse);
  expect(findings(old, long)).toContain(worse);
});

test("a named total does not pass over a shorter window, which could hide a rise", () => {
  const named = gateOn("bytes.wire");
  expect(findings(over(400, 1e5, 0), over(100, 3e5, 0), named)).toEqual(["bytes.wire undecided"]);
  expect(findings(over(400, 1e5, 0), over(400, 0, 0), named)).toEqual(["bytes.wire better"]);
});

test("a cost that the end of the run cuts short is undecided, unless its lower bound is already too high", () => {
  const before = columns(8, 110, usual);
  expect(findings(before, { ...before, [`${cost}.b`]: seeds(8, ">400") })).toEqual([`${cost}.b undecided`]);
  expect(findings(before, { ...before, [`${cost}.b`]: seeds(8, ">1400") })).toEqual([`${cost}.b worse`]);
});

// Of the updates' 100,000 B, a has 96,000 and b 4,000.
test.for<[string, number, number, string[]]>([
  ["adds 8 % to the updates' bytes", 10, 800, [withNew]],
  ["adds 4 % to them", 10, 400, []],
  ["is written once, and small", 1, 100, []],
  ["adds 20 % to each change of a rare kind", 4, 200, [`${withNew}.b`]],
  ["adds 4 % to each of them", 4, 40, []],
])("a new kind that %s", ([, count, bytes, worse]) => {
  const counts = (all: Record<string, number>) =>
    Object.fromEntries(Object.entries(all).map(([kind, n]) => [`updates.costed.${kind}`, seeds(3, n)]));
  // The recorded mix is another, which must not matter.
  const before = { ...columns(3, 110, usual), ...counts({ a: 960, b: 1 }) };
  const after = { ...columns(3, 110, { ...usual, c: bytes }), ...counts({ a: 960, b: 4, c: count }) };
  expect(findings(before, after)).toEqual(worse.map((name) => `${name} worse`));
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

test("a baseline from before the costs passes, and the check names what it lacks", () => {
  const today = columns(3, 100, { a: 100 });
  const old = Object.fromEntries(
    Object.entries(today).filter(([name]) => !/iqm|PerUpdate|background|costed/.test(name)),
  );
  expect(gated(old, today, gate).gate).toMatchObject({
    result: "ok",
    unrecorded: ["dissemination.t99.iqm", cost, background],
  });
});
