import { expect, test } from "vitest";
import { stampOfLife } from "../../../../src/gossip/extension/life.ts";
import { Lifespans } from "../../../../src/node/app/store/lifespans.ts";
import { second } from "../../../gossip/support.ts";
import { Rig, text, unixTimeAt } from "../rig.ts";

function setUp(rig = new Rig()) {
  const lifespans = new Lifespans(rig);
  rig.onArrival = (arrived) => lifespans.arrived(arrived);
  return { rig, lifespans };
}

test("each process has its own span, which a later node learns from the marker", () => {
  const { rig, lifespans } = setUp();
  const [to, restart] = [stampOfLife(20 * second, 1), stampOfLife(30 * second, 2)];
  rig.receiveRecord(2, {}, { originStamp: stampOfLife(second, 1) });
  rig.receive("k", text("v"), { originStamp: to });
  rig.receiveRecord(2, { startedAt: unixTimeAt(30) }, { originStamp: restart });
  rig.wait(1);
  const first = { origin: 2, life: 1, from: 0, to };
  expect(lifespans.mergedWith([{ ...first, to: 5 }])).toEqual([
    { origin: 2, life: 2, from: 30 * second, to: restart },
    first,
  ]);
  expect(new Lifespans(rig).mergedWith([])).toEqual([first]);
});

test("a node that leaves publishes its own marker, which covers its last write and which nobody repeats", () => {
  const [leaver, peer] = [new Rig(2), new Rig(1)];
  const [own, theirs] = [leaver, peer].map((rig) => {
    const { lifespans } = setUp(rig);
    rig.receiveRecord(2, {}, { originStamp: stampOfLife(second, 7) });
    return lifespans;
  });
  leaver.replica.write("k", text("v"), 0);
  own!.leave();
  const marker = leaver.replica.stored(leaver.published("gossip-lifespan")[0]!)!;
  expect(marker.value.time).toBe(leaver.replica.stored("k")!.originStamp);
  peer.platform.gossip.store.combineList([marker], 2);
  theirs!.ended(2);
  peer.wait(5);
  expect(peer.published()).toEqual([]);
});

test("beyond 5,000 lifespans, the oldest become one for all origins", () => {
  const spans = Array.from({ length: 5003 }, (_, at) => ({ origin: at + 1, from: 0, to: at + 1, life: 1 }));
  const merged = new Lifespans(new Rig()).mergedWith(spans);
  expect(merged.slice(4999)).toMatchObject([{ origin: 4 }, { origin: 0, to: 3, life: null }]);
});

test.each([
  [null, null, 30],
  [1, 10, 10],
])("only a legacy process (founded at %s) is credited with stamps of any life", (foundedAt, life, to) => {
  const { rig, lifespans } = setUp();
  for (const originStamp of [10, 30, 20]) rig.receiveRecord(2, { foundedAt }, { originStamp });
  expect(rig.wait(1) ?? rig.published()).toEqual([]);
  for (const id of [2, 3]) lifespans.ended(id);
  rig.receive("k:3:1:1", text("v"), { nodeId: 3 });
  rig.wait(1);
  expect(new Lifespans(rig).mergedWith([])).toEqual([{ origin: 2, from: 0, to, life }]);
});

test("a failed member that is back gets no marker until it really ends", () => {
  const { rig, lifespans } = setUp();
  rig.receiveRecord(2);
  lifespans.ended(2);
  rig.withMembers({ 2: 1 });
  expect(rig.wait(1) ?? rig.published()).toEqual([]);
  rig.roster.remove(2, "failed");
  lifespans.ended(2);
  expect(rig.wait(1) ?? rig.published()).toHaveLength(1);
});

test("a failed process gets its marker although its successor is a member already", () => {
  const { rig, lifespans } = setUp();
  rig.receiveRecord(2, { startedAt: unixTimeAt(-9) });
  lifespans.ended(2);
  rig.withMembers({ 2: 1 });
  rig.wait(1);
  expect(rig.published()).toEqual([expect.stringContaining(`gossip-lifespan:2:${unixTimeAt(-9)}:`)]);
});
