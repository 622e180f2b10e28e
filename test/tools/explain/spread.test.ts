import { expect, test } from "vitest";
import { spreadProbe } from "../../../src/tools/explain/probes/spread.ts";
import { clusterOf, crash, message, ms, relayed, start, version } from "../../measure/rig.ts";

const scenario = clusterOf(4);
const info = version("k", 1, 10);

function following(options = {}) {
  const probe = spreadProbe(scenario, { key: "k", at: null, ...options });
  start(probe, [4, 3, 2, 1]);
  probe.stored(10, 1, info);
  const usual = [version("other", 1, 0), info];
  /** Without `receivedAt` the message is lost. */
  const send = (from: number, to: number, sentAt: number, receivedAt?: number, end = null, delta = usual) => {
    const sent = message(0, delta);
    probe.messageSent(sentAt, from, sent, to, end);
    if (receivedAt === undefined) return;
    probe.messageReached(receivedAt, sent, "arrived");
    probe.messageReceived(receivedAt, to, sent, from, null);
  };
  return { probe, send, spread: () => probe.followed().spread };
}

test("each hop is timed from the arrival at its sender, and other copies are duplicates or lost", () => {
  const { probe, send, spread } = following();
  send(1, 2, 15, 15 + ms);
  probe.stored(15 + ms, 2, relayed(info));
  send(2, 3, 22 + ms, 22 + 3 * ms);
  probe.stored(22 + 3 * ms, 3, relayed(info, 2, 2));
  send(1, 3, 4 * ms, 5 * ms);
  probe.stored(5 * ms, 3, relayed(info));
  send(1, 4, 6 * ms);
  send(1, 4, 7 * ms, 8 * ms, null, [version("k", 1, 5)]);
  expect(spread()).toMatchObject({
    key: "k",
    publisher: 1,
    publishedAt: 10,
    afterRestart: null,
    missing: [{ node: 4, newerAt: null }],
  });
  expect(spread().arrivals).toEqual([
    { node: 2, time: 15 + ms, hops: 1, from: 1, bound: ms, delays: { waiting: 5, latency: ms } },
    { node: 3, time: 22 + 3 * ms, hops: 2, from: 2, bound: ms, delays: { waiting: 7, latency: ms, variation: ms } },
  ]);
  expect(spread().copies.map(({ isDuplicate }) => isDuplicate)).toEqual([false, false, true, false]);
  expect(spread().copies[3]).toMatchObject({ from: 1, to: 4, sentAt: 6 * ms, receivedAt: null });
});

test("a hop waits for its receiver to start, and for the first message on its stream", () => {
  const { probe, send, spread } = following();
  const end = {};
  start(probe, [2], 13);
  for (const time of [17, 19]) probe.messageReceived(time, 1, message(0), 2, end);
  send(1, 2, 22, 22 + ms, end, [{ record: { completes: info.record } }]);
  probe.stored(22 + ms, 2, relayed(info));
  expect(spread().arrivals[0].delays).toEqual({ down: 3, unconnected: 4, waiting: 5, latency: ms });
});

test("an info that is stored later came with the last copy that arrived from its peer", () => {
  const { probe, send, spread } = following();
  send(1, 2, 11, 12);
  send(1, 2, 13, 14);
  send(1, 2, 15);
  send(3, 2, 16, 17);
  send(1, 3, 18, 19);
  probe.stored(20, 2, relayed(info));
  probe.stored(20, 4, relayed(info));
  expect(spread().arrivals).toMatchObject([{ delays: { waiting: 3, receiverWork: 6 } }]);
});

test.for([
  [null, 10],
  [9, undefined],
  [19, 10],
  [20, 20],
  [99, 20],
])("asked for the time %s, it follows the version of %s", ([at, publishedAt]) => {
  const { probe, send, spread } = following({ at });
  send(1, 2, 11, 12);
  probe.stored(12, 2, relayed(info));
  probe.stored(20, 1, version("k", 1, 20));
  probe.stored(21, 1, version("other", 1, 21));
  probe.stored(22, 1, relayed(version("foreign", 2, 0)));
  probe.ended(25);
  for (const key of ["k", "later"]) probe.stored(30, 1, version(key, 1, 30));
  expect([spread()?.publishedAt, probe.followed().keys, probe.isWaiting()]).toEqual([
    publishedAt,
    ["k", "other"],
    false,
  ]);
});

test("nodes that ran at the end without it are listed, with the time of their first newer version", () => {
  const { probe, spread } = following();
  for (const time of [10, 20, 30]) probe.stored(time + 1, 2, relayed(version("k", 3, time)));
  for (const time of [40, 50]) probe.stored(time, 3, version("k", 3, time));
  probe.nodeDown(60, 4);
  probe.ended(70);
  start(probe, [4], 80);
  expect(spread().missing).toEqual([
    { node: 2, newerAt: 21 },
    { node: 3, newerAt: 40 },
  ]);
});

test("the arrival after a restart is the first since the last start of the node that was asked for", () => {
  const { probe, send, spread } = following({ restarted: 2 });
  const deliver = (time: number, node: number) => {
    send(1, node, time, time);
    probe.stored(time, node, relayed(info));
    return spread().afterRestart?.time;
  };
  start(probe, [2], 11);
  expect([deliver(11, 2), deliver(12, 2), deliver(13, 3)]).toEqual([undefined, undefined, undefined]);
  for (const time of [20, 30]) {
    start(probe, [2, 3], time);
    expect([deliver(time + 1, 3), deliver(time + 2, 2), deliver(time + 3, 2)]).toEqual([undefined, time + 2, time + 2]);
  }
  start(probe, [3], 40);
  expect(spread().afterRestart.time).toBe(32);
});

test("only the faults between the publication and the last arrival are named", () => {
  const { probe, send, spread } = following();
  const again = crash(3);
  probe.fault(1, crash(4), true);
  for (const [index, time] of [2, 3, 4, 10, 20, 21, 22].entries()) probe.fault(time, again, index % 2 === 0);
  send(1, 2, 15, 20);
  probe.stored(20, 2, relayed(info));
  expect(spread().faults).toMatchObject([
    { what: "crash of node 4", from: 1, to: null },
    { from: 4, to: 10 },
    { from: 20, to: 21 },
  ]);
});
