import { expect, test, vi } from "vitest";
import { Subscriptions } from "../../../../src/node/app/store/subscriptions.ts";
import { second } from "../../../gossip/support.ts";
import { Rig, text } from "../rig.ts";

function setUp() {
  const rig = new Rig();
  const subscriptions = new Subscriptions(rig.replica, rig.platform, rig.timers, () => {});
  const told: string[] = [];
  rig.onArrival = ({ key }) => subscriptions.changed(key);
  subscriptions.add("k", (key, bytes) => told.push(`${bytes ? "+" : "-"}${key}`));
  const write = (key: string, ttl: number) => rig.receive(key, text("v"), { ttlStamp: rig.now + ttl * second });
  return { rig, subscriptions, write, toldIn: (seconds: number) => rig.wait(seconds) ?? told.splice(0) };
}

test("an expiry reads only the key that expires", () => {
  const { rig, write, toldIn } = setUp();
  for (let ttl = 1; ttl < 50; ttl++) write(`k${ttl}`, ttl);
  toldIn(0);
  const reads = vi.spyOn(rig.replica, "live");
  expect([toldIn(1.5), reads.mock.calls]).toEqual([["-k1"], [["k1"]]]);
});

test("a renewal moves the expiry either way, silently, and leaves one timer", () => {
  const { rig, write, toldIn } = setUp();
  for (const ttl of [1, 100, 5]) write("k", ttl);
  expect(rig.environment.timers.size).toBe(1);
  expect([toldIn(4.9), toldIn(0.3)]).toEqual([["+k"], ["-k"]]);
});

test("a step of the clock hides a value, and its correction shows it until it expires", () => {
  const { rig, subscriptions, write, toldIn } = setUp();
  write("k", 10);
  const told = [0, 60, 0].map((offset) => {
    rig.clockOffset = offset;
    subscriptions.checkClock();
    return toldIn(1);
  });
  expect([...told, toldIn(7.2)]).toEqual([["+k"], ["-k"], ["+k"], ["-k"]]);
});

test("renewing one of two keys that expire together leaves the other's timer", () => {
  const { write, toldIn } = setUp();
  for (const key of ["k1", "k2", "other"]) write(key, 1);
  write("k1", 5);
  expect(toldIn(1.2)).toEqual(["+k1", "+k2", "-k2"]);
});

test("a subscription is not called before its turn, or after it is cancelled", () => {
  const { rig, subscriptions, write } = setUp();
  const [inner, cancelled] = [vi.fn(), vi.fn()];
  write("k", 10);
  subscriptions.add("k", cancelled)();
  subscriptions.add("k", () => subscriptions.add("k", inner));
  subscriptions.changed("k");
  expect(inner).not.toHaveBeenCalled();
  rig.wait(0);
  expect([inner.mock.calls.length, cancelled.mock.calls.length]).toEqual([1, 0]);
});

test("a clock has stepped when it is 250 ms off, either way", () => {
  const [rig, stepped] = [new Rig(), vi.fn()];
  const subscriptions = new Subscriptions(rig.replica, rig.platform, rig.timers, stepped);
  const counts = [0.125, 0.25, 0.25, 0].map((offset) => {
    rig.clockOffset = offset;
    return subscriptions.checkClock() ?? rig.wait(1) ?? stepped.mock.calls.length;
  });
  expect(counts).toEqual([0, 1, 1, 2]);
});

test("a value without a ttl needs no timer", () => {
  const { rig, toldIn } = setUp();
  rig.receive("k", text("v"));
  expect([toldIn(0), rig.environment.timers.size]).toEqual([["+k"], 0]);
});

test("any arrival reveals a step of the clock", () => {
  const { rig, write, toldIn } = setUp();
  write("k", 10);
  rig.clockOffset = 60;
  write("other", 100);
  expect(toldIn(0)).toEqual(["+k", "-k"]);
});
