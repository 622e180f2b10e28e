import { expect, test } from "vitest";
import { rollCallKey, suspectKey } from "../../../../src/node/app/keys.ts";
import { FailureDetector } from "../../../../src/node/app/membership/failure-detector.ts";
import { Sentinel } from "../../../../src/node/app/membership/sentinel.ts";
import { second } from "../../../gossip/support.ts";
import { empty, Rig } from "../rig.ts";

type Events = Record<number, (rig: Rig) => unknown>;

const suspect = (id: number) => (rig: Rig) => rig.receive(suspectKey(id), empty);
const answer = (id: number) => (rig: Rig) => rig.receiveRecord(id, { parent: 2 });

/** When node 3 fails, rounded up to half a second. `rootAt` names the origin of each sentinel, or 0 for none. */
function failureTime(events: Events, rootAt = (_time: number): number => 2): number {
  const rig = new Rig();
  const detector = new FailureDetector(rig, () => {});
  const sentinel = new Sentinel(rig, detector);
  sentinel.upstream.search = () => {};
  rig.onArrival = (info) => (info.key === "sentinel" ? sentinel : detector).arrived(info);
  rig.timers.every(second, () => detector.tick());
  rig.roster.graph.set(1, 2);
  for (const id of [2, 3, 4, 5]) rig.receiveRecord(id, { parent: id === 2 ? 0 : 2 });
  sentinel.holder = 2;
  sentinel.start();
  let time = 0;
  for (; time < 30 && rig.roster.has(3); time += 0.5) {
    if (rootAt(time) !== 0) rig.receive("sentinel", new Uint8Array(16), { nodeId: rootAt(time) });
    events[time]?.(rig);
    rig.wait(0.5);
  }
  return time;
}

// A sentinel is overdue 2.25 s after the last one, and the node then looks again every second.
test.each<[string, number, (time: number) => number]>([
  ["keeps arriving", 9, () => 2],
  ["changes its root without a gap", 9, (time) => (time < 7 ? 2 : 4)],
  ["stopped before the suspicion", 9, (time) => (time <= 1 ? 2 : time < 7 ? 0 : 4)],
  ["is missing from 5 to 10 s", 11.5, (time) => (time <= 5 || time >= 10 ? 2 : 0)],
  ["is missing from 5 s, for the second time", 11.5, (time) => ((time >= 3 && time <= 5) || time >= 10 ? 2 : 0)],
  ["returns from another root at 10 s", 15, (time) => (time <= 5 ? 2 : time < 10 ? 0 : 4)],
  ["never returns", 21, (time) => (time <= 5 ? 2 : 0)],
])("if the sentinel %s, a member suspected at 4 s fails at %d s", (_, expected, rootAt) => {
  expect(failureTime({ 4: suspect(3) }, rootAt)).toBe(expected);
});

test.each<[string, number, Events]>([
  ["another suspicion", 9, { 8: suspect(5) }],
  ["a prompt answer", 9, { 6: suspect(4), 6.5: answer(4), 8: suspect(5) }],
  ["a late answer at 6 s", 14, { 3: suspect(4), 6: answer(4) }],
  ["that, and a suspicion at 13 s", 18, { 3: suspect(4), 6: answer(4), 13: suspect(5) }],
  ["those, and one after the doubt has ended", 18, { 3: suspect(4), 6: answer(4), 13: suspect(5), 15: suspect(4) }],
])("after %s, a member suspected at 4 s fails at %d s", (_, expected, events) => {
  expect(failureTime({ 4: suspect(3), ...events })).toBe(expected);
});

test("a roll call gets no extra time", () => {
  expect(failureTime({ 4: (rig) => rig.receive(rollCallKey, empty) }, (time) => (time <= 5 ? 2 : 0))).toBe(12);
});

test.each([
  [3, 1],
  [2, 0],
])("during node 3's extra time, a member behind node %i causes %i roll calls", (parent, count) => {
  const calls: number[] = [];
  const look = (rig: Rig) => calls.push(rig.published(rollCallKey).length);
  const events: Events = { 1: (rig) => rig.receiveRecord(5, { parent }), 4: suspect(3), 9: look, 12: look };
  failureTime(events, (time) => (time <= 5 ? 2 : 0));
  expect(calls).toEqual([0, count]);
});
