import { expect, test } from "vitest";
import { warmUpProbes } from "../../../src/measure/bytes/warm-up.ts";
import { SpreadSamples } from "../../../src/measure/spread/samples.ts";
import { usualShares } from "../../../src/scenario/metrics/entries.ts";
import { clusterOf, ids, ms, s } from "../rig.ts";

const base = clusterOf(2, { warmup: "5 s", workload: [{ key: "k", from: 1, size: "8 B" }] });
const delayed = (...delays: number[]) => ({
  nodes: [0, ...delays].map((startDelay) => ({ ...base.cluster.nodes[0], startDelay })),
});

/** A run of 25 s whose first timed update is at 5 s. Its `recurring` is the warm-up's length over the window's. */
function measured({ cluster = {}, measure = {}, firstTimed = 5 * s, ...phases }) {
  const scenario = { ...base, cluster: { ...base.cluster, ...cluster }, measure: { ...base.measure, ...measure } };
  return warmUpProbes({ scenario, kinds: [] }).measurement({
    phases: { endTime: 25 * s, known: null, quiet: [], faultChanges: [], ...phases },
    spread: { firstTimed, recurringEarly: (lengths: number) => lengths },
    whole: { total: 100, wire: { total: 300 } },
    windowed: { total: 70, wire: { total: 220 } },
  });
}

test("the warm-up has the bytes that the window lacks, unless the user has moved the window", () => {
  expect(measured({}).warmup).toEqual({ bytes: 30, wire: 80, recurring: 5 / 20 });
  expect(measured({ measure: { from: 5 * s + 1 } }).warmup).toBeUndefined();
});

test.for([
  [15, 5 / 10],
  [50, 5 / 20],
])("a window up to %i s ends with the run at the latest, and what follows is no warm-up", ([to, recurring]) => {
  expect(measured({ measure: { to: to * s } }).warmup).toEqual({ bytes: 0, wire: 0, recurring });
});

const known = 6 * s;

test.for([
  ["all nodes know each other just after it", { known: 5 * s + 1 }, 5 * s + 1],
  ["they do so at that very moment", { known: 5 * s }, undefined],
  ["nothing is timed", { known, firstTimed: null }, undefined],
  ["only connections show it", { cluster: { descriptors: false }, quiet: [{ from: 7 * s }, { from: 9 * s }] }, 7 * s],
  ["one of the faults may have held it up", { known, faultChanges: [known, 9 * s] }, undefined],
  ["the first fault comes just after it", { known, faultChanges: [known + 1] }, known],
  ["a late group has held it up", { known: 21 * s, cluster: delayed(20 * s) }, undefined],
  ["a late group comes after it", { known, cluster: delayed(20 * s) }, known],
  ["only the starts are known", { firstTimed: 0, cluster: delayed(200 * ms, 100 * ms, 20 * s) }, 200 * ms],
])("a timed update and the end of start-up, where %s", ([, run, end]) => {
  expect(measured(run).timedStartUp).toBe(end);
});

test.for([
  ["as many timed updates as publishers are no series", 3, 2, 0],
  ["one more makes them one", 3, 3, 3 / 3],
  ["all early updates recur if the later rate explains them", 3, 4, 3 / 4],
  ["that is half of the timed ones, and one for each publisher", 10, 8, (4 + 2) / 8],
  ["nothing recurs without timed updates", 3, 0, 0],
])("with two publishers and a warm-up of half the window, %s", ([, early, timed, share]) => {
  const samples = new SpreadSamples(usualShares);
  const byUser = new Map(ids(2).map((node) => [node, 1]));
  Object.assign(samples.kind("k:*"), { published: early + timed, early, byUser });
  expect(samples.recurringEarly(0.5)).toBe(share);
});
