import { EventEmitter } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { clockPayload, watchClientClock } from "../../../src/node/grpc/clock-check.ts";
import { ClockSkew } from "../../../src/node/process/clock-skew.ts";
import { Rig, text } from "./rig.ts";

test.for([
  [5000, [], null],
  [6000, [], "6 s behind"],
  [-6000, [60], "6 s ahead of"],
  [2000, [60, 4], null],
  [-3000, [60, 4], "3 s ahead of"],
  [500, [0.2], null],
  [501, [0.2], "501 ms behind"],
])("with a peer %i ms ahead and ttls of %j s, the problem is: %s", ([offset, ttls, words]) => {
  const rig = new Rig();
  for (const ttl of ttls) rig.receive(`k${ttl}`, text("v"), { ttlStamp: rig.now + ttl * 1e9 });
  const skew = new ClockSkew(rig.platform);
  skew.measured("peer:1", offset);
  expect(skew.problem).toEqual(words && expect.stringContaining(`this node is ${words} peer:1`));
});

test("the problem ends with the offset or three pings after the link, and is logged once in ten minutes", () => {
  const [rig, advise] = [new Rig(), vi.fn()];
  const skew = new ClockSkew({ ...rig.platform, advise });
  const after = (seconds: number, offset?: number) => {
    rig.wait(seconds);
    if (offset !== undefined) skew.measured("peer:1", offset);
    return [skew.problem !== null, advise.mock.calls.length];
  };
  expect(after(0, 9000)).toEqual([true, 1]);
  expect(after(1, 0)).toEqual([false, 1]);
  expect(after(598, 9000)).toEqual([true, 1]);
  expect(after(2, 9000)).toEqual([true, 2]);
  expect(after(5.9)).toEqual([true, 2]);
  expect(after(0.2)).toEqual([false, 2]);
});

test.for([
  [500, 0],
  [501, 1],
  [-501, 1],
])("a server that is %i ms ahead sends %i pings back, and none to another program", ([offset, pings]) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const session = Object.assign(new EventEmitter(), { ping: vi.fn() });
  watchClientClock(session);
  const payloads = [clockPayload(), Buffer.alloc(8)];
  vi.setSystemTime(Date.now() + offset);
  for (const payload of payloads) session.emit("ping", payload);
  vi.runAllTimers();
  expect(session.ping).toHaveBeenCalledTimes(pings);
});
