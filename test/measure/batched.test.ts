import { expect, test } from "vitest";
import { batched } from "../../src/measure/batched.ts";
import { PairTraffic } from "../../src/measure/bytes/pair-traffic.ts";
import { info } from "../gossip/support.ts";

const many = 20_000;

test("a batched probe gets all events in their order, and does not wait for the end", () => {
  const seen: number[] = [];
  const note = (time: number) => void seen.push(time);
  const probe = batched([{ stored: note, nodeDown: note, ended: note }]);
  const stored = info({ key: "a" });
  probe.stored(0, 1, stored);
  probe.nodeDown(1, 1);
  probe.stored(2, 1, stored);
  probe.fault();
  expect(seen).toEqual([0, 1, 2]);
  for (let time = 3; time < many; time++) probe.stored(time, 1, stored);
  expect(seen.length).toBeGreaterThan(many / 2);
  probe.ended(many);
  expect(seen).toEqual(Array.from({ length: many + 1 }, (_, time) => time));
});

test("the traffic of pairs is complete whenever it is asked for", () => {
  const traffic = new PairTraffic(3);
  const counted = () => {
    const { messages, bytes, active } = traffic.sums();
    return [messages, bytes, active].map((log) => [...log.values()].join());
  };
  for (let left = many; left > 0; left--) traffic.add(1, 2, 10);
  traffic.add(2, 1, 7);
  expect(counted()).toEqual(["20000,1", "200000,7", "0,1"]);
  traffic.add(1, 2, 10);
  traffic.clearBytes();
  traffic.add(2, 1, 5);
  expect(counted()).toEqual(["20001,2", "0,5", "1"]);
});

test("after the end only probes that can wait get events, and any of them keeps the run going", () => {
  const seen: string[] = [];
  const probe = batched([
    { stored: () => seen.push("over") },
    { isWaiting: () => false },
    { stored: () => seen.push("waiting"), isWaiting: ({ time }) => time < 5 },
  ]);
  probe.ended(1);
  probe.stored(2, 1, info({ key: "a" }));
  expect([probe.isWaiting({ time: 4 }), probe.isWaiting({ time: 5 }), seen]).toEqual([true, false, ["waiting"]]);
});

test("a write is passed on after the infos that were stored before it", () => {
  const seen: string[] = [];
  const probe = batched([{ stored: () => seen.push("stored"), wrote: () => seen.push("wrote") }]);
  probe.stored(1, 1, info({ key: "a" }));
  probe.wrote(2, 1, {});
  expect(seen).toEqual(["stored", "wrote"]);
});
