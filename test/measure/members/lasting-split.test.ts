import { expect, test, vi } from "vitest";
import { lastingSplitProbe, splitVerdict } from "../../../src/measure/members/lasting-split.ts";
import { ids, pairsOf, partition, start } from "../rig.ts";

/** Three nodes in a run that ends at 200. */
function endedAfter(faults: number[][] = []) {
  const probe = lastingSplitProbe(
    { clusters: [1, 1, 1], reach: { isSplit: () => true }, faults: { active: new Map() } },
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
  ["healed", 80, { lastingSplit: 0, splitHealed: true }],
  ["lasted", 80, { lastingSplit: 80 }],
  ["lasted", 0, { lastingSplit: 50 }],
  ["unknown", 51, { lastingSplit: 51 }],
  ["unknown", 50, { lastingSplit: 0 }],
])("with a deadline of 50, the outcome %j of a split of %i gives %j", ([outcome, faultFree, verdict]) => {
  const deadlines = { join: 10, detection: 40 };
  const conditions = { deadlines, paths: { barriers: [] }, reach: { isSplit: () => true } };
  const timeSplit = vi.fn(() => faultFree);
  expect(splitVerdict(conditions, 200, timeSplit, outcome)).toEqual(verdict);
  expect(timeSplit).toHaveBeenCalledTimes(outcome === "healed" ? 0 : 1);
});

test("a split is timed from the last connection", () => {
  expect(endedAfter([[10, 20]]).measurement(connectedUntil(170))).toBe(30);
});

test("faults stop the clock of a split, and overlapping ones count once", () => {
  const probe = endedAfter(pairsOf("30-80 40-50"));
  expect([20, 60].map((since) => probe.measurement(connectedUntil(since)))).toEqual([10 + 120, 120]);
});

test.for([
  ["is dropped by all others", (_: number, peer: number) => peer === 3],
  ["drops all others", (observer: number) => observer === 3],
])("a node that %s is split off, even if the views in the other direction hold", ([, isDropped]) => {
  const views = { memberUntil: (observer: number, peer: number) => (isDropped(observer, peer) ? 40 : Infinity) };
  expect(endedAfter().measurement({ views, membership: { complete: false }, history: null })).toBe(160);
});
