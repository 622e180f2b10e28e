import { describe, expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { between, incidentTo } from "../../src/network/rules/link-selector.ts";
import { millisecond, NetworkWorld, second, type WorldOptions } from "./support.ts";

/** A full packet takes 10 ms. */
const rate = 1_200_000;
const places = ["up", "down", "link"] as const;

function limited(place: (typeof places)[number], options: WorldOptions = {}) {
  const world = new NetworkWorld({ isQuiet: true, congestionFrom: second, [place]: rate, ...options });
  if (place === "link") world.network.rules.add(between([1], [2], true), { rate }).begin();
  const loads = () => world.network.limitedQueues().map(({ queue }) => queue.loadAt(world.scheduler.now));
  return {
    world,
    drops: () => loads().reduce((sum, { drops }) => sum + drops, 0),
    longestWait: () => Math.max(...loads().map(({ longestWait }) => longestWait)),
  };
}

describe.each(places)("a buffer (%s)", (place) => {
  test.each([
    [{ bytes: 7500 }, 5],
    [{ time: 50 * millisecond }, 5],
    [{ time: 1 }, 2],
  ])("of %o takes the first %i datagrams of a burst, and counts the others", (buffer, count) => {
    const { world, drops } = limited(place, { buffer });
    const received: unknown[] = [];
    world.hosts[1]!.receiver = { receiveDatagram: (_, message) => received.push(message) };
    for (let index = 0; index < 20; index++) world.network.udp.send(1, 2, index, 1472);
    world.pass(second);
    expect(received).toEqual([...new Array(count).keys()]);
    expect([drops(), world.network.messages.dropped]).toEqual([20 - count, 20 - count]);
  });

  test("bounds the wait beside a transfer, which resends just what was dropped and keeps the link full", () => {
    const { world, drops, longestWait } = limited(place, { buffer: { bytes: 15_000 } });
    world.dial(1, 2).stream.send("long", 1000 * 1500);
    world.pass(20 * second);
    expect(drops()).toBeGreaterThan(0);
    expect(world.bytes("retransmitted")).toBe(1500 * drops());
    expect(longestWait()).toBeLessThanOrEqual(100 * millisecond);
    expect(world.accepted[0]!.at("long")).toBeLessThan(10.5 * second);
  });

  test("never stalls a connection, even with random loss and a partition", { tags: "slow" }, () => {
    for (let seed = 0; seed < 100; seed++) {
      const random = new Random(`stall ${seed}`);
      const buffer = seed % 4 === 0 ? {} : { buffer: { bytes: 3000 + random.below(30_000) } };
      const { world } = limited(place, { random, transport: "grpc", ...buffer });
      const ends = world.connected(1, 2);
      for (let index = 0; index < 30; index++)
        for (const { stream } of ends)
          world.at(2 * second + index * 100 * millisecond, () =>
            stream.send(index, 1 + random.below(index % 3 ? 300 : 40_000)),
          );
      world.pass(random.below(second));
      world.network.addRule(between([1], [2], false), { loss: 0.2 * random.uniform() }).begin();
      world.pass(random.below(second));
      world.at(world.scheduler.now + random.below(2 * second), world.cut([1], [2]));
      world.pass(3000 * second);
      for (const { words } of ends) expect(words, `seed ${seed}`).toEqual([...new Array(30).keys()].map(String));
    }
  });
});

test("each connection keeps two segments in its host's queue, and together they fill the uplink", () => {
  const { world, longestWait } = limited("up");
  for (const to of [2, 3]) world.dial(1, to).stream.send("long", 100 * 1500);
  world.pass(10 * second);
  // Behind the other connection's two segments.
  expect(longestWait()).toBe(20 * millisecond);
  expect(world.accepted[1]!.at("long")).toBe(2010 * millisecond);
});

test.each(places)("a partition stops a transfer over a short, thin path (%s)", (place) => {
  const { world } = limited(place);
  world.dial(1, 2).stream.send("long", 200 * 1500);
  world.pass(100 * millisecond);
  const heal = world.cut([1], [2]);
  world.pass(3 * second);
  expect(world.network.messages.delivered).toBe(0);
  heal();
  world.pass(10 * second);
  expect(world.accepted[0]!.words).toEqual(["long"]);
});

test("slow start ends when an unbounded queue builds up", () => {
  const { world, longestWait } = limited("link", { congestionFrom: 0 });
  world.dial(1, 2).stream.send("long", 300 * 1500);
  world.pass(10 * second);
  // Doubling to the end would queue half of the transfer, 1.5 s.
  expect(longestWait()).toBeLessThan(0.5 * second);
  expect(world.accepted[0]!.at("long")).toBe(3010 * millisecond);
});

test("what waits at a rule's limit goes on, in order, when the rule ends", () => {
  const world = new NetworkWorld({ isQuiet: true });
  const rule = world.network.rules.add(incidentTo([1, 2]), { rate: 12_000 });
  const [near, far] = world.connected(1, 2);
  const datagrams: number[] = [];
  world.hosts[1]!.receiver = { receiveDatagram: () => datagrams.push(world.scheduler.now) };
  rule.begin();
  near.stream.send("long", 1_000_000);
  near.stream.send("short", 1);
  world.network.udp.send(1, 2, "probe", 100);
  world.pass(second);
  expect([far.words, near.stream.writable]).toEqual([[], false]);
  rule.end();
  near.stream.send("later", 1);
  world.pass(second);
  expect(far.heard).toEqual(["long", "short", "later"].map((what) => ({ what, time: 3010 * millisecond })));
  expect([datagrams, near.stream.writable]).toEqual([[3010 * millisecond], true]);
  expect(rule.throttle.queues[0]!.queue.loadAt(4 * second)).toMatchObject({ longestWait: second, queuedBytes: 0 });
});

test.each([
  ["its own queue", {}, 3],
  ["nothing that its modem holds", { buffer: { bytes: 100_000 } }, 20],
])("a host without power loses %s", (_, options, count) => {
  const { world } = limited("up", options);
  world.hosts[1]!.receiver = { receiveDatagram: () => {} };
  for (let index = 0; index < 20; index++) world.network.udp.send(1, 2, index, 1472);
  world.pass(35 * millisecond);
  world.network.powerOff(1);
  world.pass(second);
  expect(world.network.messages).toMatchObject({ delivered: count, dropped: 20 - count, inFlight: 0 });
});

test("acknowledgements wait in the queue of their direction", () => {
  const { world } = limited("up");
  for (let index = 0; index < 100; index++) world.network.udp.send(2, 3, index, 1472);
  world.dial(1, 2).stream.send("beyond the window", 11 * 1500);
  world.pass(2 * second);
  // The first leaves after 1 s; then come its latency, the last segment, and its latency.
  expect(world.accepted[0]!.at("beyond the window")).toBe(1030 * millisecond);
});
