import { expect, test } from "vitest";
import { lastingSplitProbe } from "../../src/measure/lasting-split.ts";
import { ids, partition, start } from "./rig.ts";

/** Three nodes in a run that ends at 200. They get 30 to find each other, or 50 after a fault. */
function endedAfter(faults: number[][] = []) {
  const deadlines = { join: 10, delivery: 20, detection: 40 };
  const probe = lastingSplitProbe(
    { clusters: [1, 1, 1], deadlines, reach: { isSplit: () => true }, faults: { active: new Map() } },
    [],
  );
  start(probe, ids(3));
  for (const [from, to] of faults) {
    const effect = partition([1, 2], [3]);
    probe.fault(from, effect, true);
    probe.fault(to, effect, false);
  }
  probe.ended(200);
  return probe;
}

/** Node 3 loses its connection to node 1 at 5, and its last one at `until`. */
const connectedUntil = (until: number) => ({
  views: null,
  history: () => [
    { client: 1, server: 2, until: Infinity },
    { client: 3, server: 2, until },
    { client: 3, server: 1, until: 5 },
  ],
});

test.for([
  [169, [], 31],
  [170, [], 0],
  [149, [[10, 20]], 51],
  [150, [[10, 20]], 0],
])("a split since %i, after the faults %j, has lasted %i", ([since, faults, lasted]) => {
  expect(endedAfter(faults).measurement(connectedUntil(since))).toBe(lasted);
});

test("faults stop the clock of a split, and overlapping ones count once", () => {
  const probe = endedAfter([
    [30, 80],
    [40, 50],
  ]);
  expect([20, 60].map((since) => probe.measurement(connectedUntil(since)))).toEqual([10 + 120, 120]);
});

test.for([
  ["is dropped by all others", (_: number, peer: number) => peer === 3],
  ["drops all others", (observer: number) => observer === 3],
])("a node that %s is split off, even if the views in the other direction hold", ([, isDropped]) => {
  const views = { memberUntil: (observer: number, peer: number) => (isDropped(observer, peer) ? 40 : Infinity) };
  expect(endedAfter().measurement({ views, membership: { complete: false }, history: null })).toBe(160);
});
