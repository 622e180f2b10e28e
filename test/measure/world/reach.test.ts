import { expect, test } from "vitest";
import { FaultLog } from "../../../src/measure/impact/active-fault.ts";
import { followLiveness } from "../../../src/measure/world/liveness.ts";
import { Paths } from "../../../src/measure/world/paths.ts";
import { reachProbe } from "../../../src/measure/world/reach.ts";
import { between, clusterOf, degrade, ids, partition, start, withTable } from "../rig.ts";
import { scenarioOf } from "../support.ts";

const free = clusterOf(4);
const line = clusterOf(4, { cluster: { nodes: 4, overlay: "line" } });

function reachOf(faults: object[], scenario = free, hasOverlay = false) {
  const probe = withTable((table) => reachProbe({ scenario, hasOverlay }, table));
  for (const node of ids(4)) probe.nodeUp(0, node, { clientPeers: () => (node < 4 ? [node + 1] : []) });
  for (const effect of faults) probe.fault(1, effect, true);
  return probe;
}
const cutOffFrom = (probe, origin = 1) => ids(4).filter((node) => node !== origin && probe.cutOff()(origin, node));
const isSplitAtEnd = (probe) => {
  probe.ended(9);
  return probe.isSplit();
};

test.for([
  [[], []],
  [[partition([1, 2], [3, 4])], [3, 4]],
  [[partition([1], [3, 4])], []],
  [
    [partition([1], [3, 4]), partition([2], [3, 4])],
    [3, 4],
  ],
  [[{ kind: "one-way", from: [4], to: [1, 2, 3] }], [4]],
  [[degrade(between([1, 2, 3], [4]), { loss: 1 })], [4]],
  [[degrade(between([1, 2, 3], [4]), { loss: 0.99 })], []],
  [[{ kind: "linkDown", reach: between([1, 2, 3], [1, 2, 3]) }], []],
  [[{ kind: "linkDown", reach: between(ids(4), ids(4)) }], [2, 3, 4]],
])("where any node can relay, %j cuts node 1 off from %j while it lasts", ([faults, nodes]) => {
  const probe = reachOf(faults);
  expect([cutOffFrom(probe), isSplitAtEnd(probe)]).toEqual([nodes, nodes.length > 0]);
  for (const effect of faults) probe.fault(10, effect, false);
  expect(cutOffFrom(probe)).toEqual([]);
});

test("a paused node is cut off until it resumes or restarts", () => {
  const probe = reachOf([]);
  for (const node of [1, 3]) probe.paused(1, node);
  expect([cutOffFrom(probe, 2), cutOffFrom(probe, 1)]).toEqual([
    [1, 3],
    [2, 3, 4],
  ]);
  probe.resumed(2, 1);
  probe.nodeDown(2, 3);
  start(probe, [3], 3);
  expect([cutOffFrom(probe), probe.isWaiting()]).toEqual([[], false]);
});

test("a crash cuts only a fixed overlay that the protocol keeps to, but splits any connections", () => {
  const after = (down: number, scenario, hasOverlay: boolean) => {
    const probe = reachOf([], scenario, hasOverlay);
    probe.nodeDown(1, down);
    return [probe.cutOff()(1, 4), probe.cutOff()(3, 4), probe.cutOff()(down, 4), isSplitAtEnd(probe)];
  };
  expect(after(2, line, true)).toEqual([true, false, true, true]);
  expect(after(1, line, true)).toEqual([false, false, false, false]);
  expect(after(2, line, false)).toEqual([false, false, false, false]);
  expect(after(2, free, true)).toEqual([false, false, false, true]);
});

test("two clusters that are apart are no split", () => {
  const scenario = { ...free, cluster: { nodes: [1, 1, 2, 2].map((cluster) => ({ cluster })) } };
  const halves = partition([1, 2], [3, 4]);
  expect(isSplitAtEnd(reachOf([halves], scenario))).toBe(false);
  expect(isSplitAtEnd(reachOf([halves, partition([1], [2])], scenario))).toBe(true);
});

test("nodes were apart up to the very moment at which their partition healed", () => {
  const effect = partition([1, 2], [3, 4]);
  const probe = reachOf([effect]);
  expect([probe.wereApart(1, 3, 5), probe.wereApart(1, 2, 5)]).toEqual([true, false]);
  probe.fault(10, effect, false);
  expect([9, 10, 11].map((since) => probe.wereApart(1, 3, since))).toEqual([true, true, false]);
});

test("a pause cuts a node off only after the moment at which it first began", () => {
  const probe = reachOf([]);
  for (const time of [5, 6]) probe.paused(time, 2);
  expect([5, 6].map((time) => probe.cutOff(time)(1, 2))).toEqual([false, true]);
});

test("nodes that are down or paused are not running, and one that is both counts once", () => {
  const probe = reachOf([]);
  for (const node of [2, 3]) probe.paused(1, node);
  probe.nodeDown(2, 3);
  probe.ended(9);
  expect(probe.running()).toBe(2);
});

test("a cut separates nodes only if an outage has not already done so", () => {
  const effect = partition([1], [3, 4]);
  const probe = reachOf([effect], line, true);
  expect(probe.separates(effect)).toBe(false);
  probe.nodeDown(2, 2);
  expect(probe.separates(effect)).toBe(false);
  const further = partition([3], [4]);
  probe.fault(3, further, true);
  expect([probe.separates(further), probe.separates({ kind: "crash", nodes: [2] })]).toEqual([true, false]);
});

test("only a permanent barrier keeps nodes from ever connecting", () => {
  const faults = [{ at: "1 s", linkDown: { between: [1, 2] }, for: "1 s" }];
  const scenario = scenarioOf({ duration: "5 s", cluster: { nodes: 4, overlay: "line" }, faults });
  const log = new FaultLog(scenario);
  log.fault(1, scenario.faults[0], true, 0);
  const paths = new Paths({ scenario, hasOverlay: true }, {}, log);
  expect(paths.isBarred(1, 4)).toBe(false);
  paths.barriers = [{ hitsFrom: (from, to) => from === 3 && to === 4 }];
  expect([paths.isBarred(1, 3), paths.isBarred(1, 4), paths.isBarred(4, 1)]).toEqual([false, true, false]);
});

test.for([63, 64, 65, 128, 1000])("all of %i nodes stay live until they go down", (count) => {
  const probe = followLiveness(() => {});
  for (const node of ids(count)) probe.nodeUp(0, node);
  probe.nodeDown(1, 2);
  expect(ids(count + 1).filter((node) => !probe.isLive(node))).toEqual([2, count + 1]);
});
