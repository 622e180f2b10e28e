import { describe, expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { directRoute, Links, type SiteLink } from "../../src/network/fabric/links.ts";
import type { Jitter } from "../../src/network/fabric/topology.ts";
import { between, incidentTo, type LinkSelector } from "../../src/network/rules/link-selector.ts";
import { overheadOf } from "../../src/network/tcp/overhead.ts";
import { millisecond, NetworkWorld, second, type WorldOptions } from "./support.ts";

const megabit = 1_000_000;
const unlimited = Number.POSITIVE_INFINITY;
const grpc = overheadOf({ kind: "grpc" });

/** Sites 0, 1, 2 … in a row, 10 ms from each to the next, links both ways with these rates; a host on each. */
function row(rates: readonly number[], options: WorldOptions = {}): NetworkWorld {
  const count = rates.length + 1;
  const links = rates.flatMap((rate, site): SiteLink[] => [
    { from: site, to: site + 1, latency: 10 * millisecond, rate, loss: null },
    { from: site + 1, to: site, latency: 10 * millisecond, rate, loss: null },
  ]);
  const route = (from: number, to: number) => {
    const way: number[] = [];
    for (let at = from; at < to; at++) way.push(2 * at);
    for (let at = from; at > to; at--) way.push(2 * (at - 1) + 1);
    return way;
  };
  const latency = Array.from({ length: count * count }, (_, index) => {
    const distance = Math.abs(Math.floor(index / count) - (index % count));
    return Math.max(1, 10 * distance) * millisecond;
  });
  return new NetworkWorld({
    sites: Array.from({ length: count }, (_, site) => site),
    latency,
    links: new Links({ links, route, loss: 0 }),
    ...options,
  });
}

describe("a link with a rate", () => {
  test("transmits messages one after the other, each for as long as its bytes take", () => {
    const world = row([8 * megabit]);
    const { stream } = world.dial(1, 2);
    for (let i = 0; i < 3; i++) stream.send(i, 1000);
    world.pass(second);
    expect(world.accepted[0]!.heard.map(({ time }) => time / millisecond)).toEqual([11, 12, 13]);
  });

  test("is shared by all its connections, first come, first served", () => {
    const world = row([8 * megabit], { sites: [0, 0, 1, 1] });
    const streams = [world.dial(1, 3), world.dial(2, 4), world.dial(1, 4)];
    for (let i = 0; i < 5; i++) for (const { stream } of streams) stream.send(i, 1000);
    world.pass(second);
    const all = world.accepted
      .flatMap(({ heard }) => heard.map(({ time }) => time / millisecond))
      .sort((a, b) => a - b);
    expect(all).toEqual(Array.from({ length: 15 }, (_, index) => 11 + index));
  });

  test("does not delay the other direction, nor traffic inside a site", () => {
    const world = row([8 * megabit], { sites: [0, 0, 1] });
    for (let i = 0; i < 100; i++) world.dial(1, 3).stream.send(i, 10_000);
    world.dial(3, 1).stream.send("back", 1000);
    world.dial(1, 2).stream.send("inside", 1000);
    world.pass(0.9 * second);
    const at = (what: string) => world.accepted.map((end) => end.at(what)).find((time) => !Number.isNaN(time));
    expect([at("back"), at("inside")]).toEqual([11 * millisecond, millisecond]);
  });

  test("has its rate as throughput", () => {
    const world = row([8 * megabit], { transport: "grpc" });
    const [near, far] = world.connected(1, 2);
    const start = world.scheduler.now;
    for (let i = 0; i < 500; i++) near.stream.send(i, 1400);
    world.pass(5 * second);
    const wire = 1400 + grpc.framing(1400) + grpc.headers(1400 + grpc.framing(1400));
    expect(far.at("499") - start).toBe(10 * millisecond + 500 * wire * 1000);
  });

  test("comes after the host's queue: segments are stored and forwarded, and a slow link delays a faster host", () => {
    const single = row([8 * megabit], { up: 80 * megabit });
    expect(single.arrivalOf(1000)).toBe(10 * millisecond + 100_000 + 1_000_000);
    const several = row([8 * megabit], { up: 80 * megabit });
    // The first of ten segments has come after 0.15 ms; from then on the link is busy for 15 ms.
    expect(several.arrivalOf(15_000)).toBe(10 * millisecond + 150_000 + 15_000_000);
  });
});

test("a link without any limit has its own jitter", () => {
  const jitter = () => 3;
  const links: SiteLink[] = [{ from: 0, to: 1, latency: 10 * millisecond, jitter, rate: unlimited, loss: null }];
  const world = row([unlimited], { links: new Links({ links, route: directRoute(links), loss: 0 }) });
  expect(world.arrivalOf(1)).toBe(30 * millisecond);
});

describe("a path over several links", () => {
  test.each([
    [1, 1],
    [1, 3],
    [10, 3],
    [64, 5],
  ])("%i segments over %i links of the same rate take (n + links - 1) times as long as one", (segments, count) => {
    const world = row(new Array(count).fill(12 * megabit));
    expect(world.arrivalOf(segments * 1500, count + 1)).toBe((10 * count + segments + count - 1) * millisecond);
  });

  test.each([
    [[12, 6, 12], 20 * 2 + 1 + 1],
    [[6, 12, 12], 20 * 2 + 1 + 1],
    [[12, 12, 6], 20 * 2 + 1 + 1],
    [[12, unlimited / megabit, 6], 20 * 2 + 1],
  ])("the slowest of %j determines the throughput", (rates, milliseconds) => {
    const world = row(rates.map((rate) => rate * megabit));
    expect(world.arrivalOf(20 * 1500, 4)).toBe((30 + milliseconds) * millisecond);
  });

  test("shares queues with other sites only on common links", () => {
    const world = row([unlimited, 12 * megabit]);
    const far = world.dial(1, 3);
    const near = world.dial(2, 3);
    // The message of site 0 comes to the link at 10 ms, when that has been busy with nine others of site 1 for 9 of 9 ms.
    far.stream.send("far", 1500);
    for (let i = 0; i < 15; i++) near.stream.send(i, 1500);
    world.pass(second);
    const at = (what: string) => world.accepted.map((end) => end.at(what)).find((time) => !Number.isNaN(time));
    expect(at("14")).toBe((15 + 10) * millisecond);
    expect(at("far")).toBe((15 + 1 + 10) * millisecond);
  });

  test("keeps the order, with jitter on each link and queues on both sides", () => {
    const world = row([5 * megabit, unlimited, 3 * megabit], {
      up: 50 * megabit,
      down: 50 * megabit,
      jitter: (random) => 2 * random.uniform(),
    });
    const { stream } = world.dial(1, 4);
    const count = 500;
    for (let i = 0; i < count; i++) world.at(i * millisecond, () => stream.send(i, (i * 37) % 900));
    world.pass(20 * second);
    expect(world.accepted[0]!.words).toEqual(Array.from({ length: count }, (_, i) => String(i)));
  });

  test("combines the losses of its links, or the default where none is set", () => {
    const link = (from: number, to: number, loss: number | null) => ({ from, to, latency: 1, rate: unlimited, loss });
    const links = [link(0, 1, 0.1), link(1, 2, 0.2), link(2, 3, null)];
    const route = (from: number, to: number) => [0, 1, 2].slice(from, to);
    const made = new Links({ links, route, loss: 0.05 });
    expect(made.loss(0, 1)).toBe(0.1);
    expect(made.loss(0, 2)).toBeCloseTo(1 - 0.9 * 0.8, 12);
    expect(made.loss(1, 3)).toBe(0.2);
    expect(made.loss(2, 3)).toBe(0.05);
    expect(made.loss(0, 0)).toBe(0.05);
  });

  test("varies as its links do, each by its share of the latency and by itself", () => {
    const varying = (shared: Jitter | null, ...jitters: (Jitter | null | undefined)[]) => {
      const links = jitters.map((jitter, from) => {
        return { from, to: from + 1, latency: (from + 1) * millisecond, jitter, rate: unlimited, loss: null };
      });
      const made = new Links({ links, route: () => links.map((_, index) => index), loss: 0 });
      return made.way(0, links.length, shared).jitter;
    };
    const [half, threefold] = [() => 0.5, () => 3];
    const random = new Random("links");
    // Unchanged, since links that say nothing vary together.
    expect(varying(half, undefined, undefined)).toBe(half);
    expect(varying(half, null)).toBeNull();
    expect(varying(half, threefold)).toBe(threefold);
    expect(varying(half, null, null)).toBeNull();
    // 1 ms and 2 ms.
    expect(varying(half, threefold, undefined)!(random)).toBeCloseTo((1 * 3 + 2 * 0.5) / 3, 12);
    expect(varying(half, null, threefold)!(random)).toBeCloseTo((1 * 1 + 2 * 3) / 3, 12);
    expect(varying(null, threefold, undefined)!(random)).toBeCloseTo((1 * 3 + 2 * 1) / 3, 12);
  });

  test("has no limit between sites without a link of their own", () => {
    const links: SiteLink[] = [{ from: 0, to: 1, latency: 0, rate: 8 * megabit, loss: null }];
    const made = new Links({ links, route: directRoute(links), loss: 0 });
    const hops = (from: number, to: number) => made.way(from, to, null).hops.length;
    expect([hops(0, 1), hops(1, 0), hops(0, 0)]).toEqual([1, 0, 0]);
  });
});

describe("write quota", () => {
  test.each([
    ["its host's queue", () => new NetworkWorld({ up: 8 * megabit, writeQuota: 2500 })],
    ["a slow link", () => row([8 * megabit], { writeQuota: 2500 })],
  ])("includes data that waits for %s, and the stream signals when there is room again", (_, create) => {
    const world = create();
    const { stream } = world.dial(1, 2);
    const taken: boolean[] = [];
    for (let i = 0; i < 4; i++) {
      taken.push(stream.writable);
      stream.send(i, 1000);
    }
    // 1,000 bytes take 1 ms: after the second has left there are 2,000.
    expect(taken).toEqual([true, true, true, false]);
    const waits = world.waitsForRoom(stream);
    world.pass(second);
    expect(waits).toEqual([2 * millisecond]);
    expect(stream.writable).toBe(true);
  });

  test("also for the second link of a path, and after the host's queue", () => {
    const world = row([unlimited, 8 * megabit], { writeQuota: 1500, up: 80 * megabit });
    const { stream } = world.dial(1, 3);
    stream.send("a", 1000);
    stream.send("b", 1000);
    expect(stream.writable).toBe(false);
    const waits = world.waitsForRoom(stream);
    world.pass(second);
    // The first one is over the second link at 0.1 + 10 + 1 ms.
    expect(waits).toEqual([11_100_000]);
  });

  test("of 0 lets one message through at a time", () => {
    const world = row([8 * megabit], { writeQuota: 0 });
    const { stream } = world.dial(1, 2);
    expect(stream.writable).toBe(true);
    stream.send("a", 1000);
    expect(stream.writable).toBe(false);
    world.pass(second);
    expect(stream.writable).toBe(true);
  });
});

describe("rules that affect packets", () => {
  test("have no effect before they begin and after they end", () => {
    const run = (world: NetworkWorld) => {
      const [near, far] = world.connected(1, 2);
      for (let i = 0; i < 20; i++) near.stream.send(i, 1000);
      world.pass(10 * second);
      return { heard: far.heard, control: world.control, executed: world.scheduler.executed };
    };
    const affected = new NetworkWorld({ transport: "grpc" });
    affected.network.rules.add(between([1], [2], false), { delay: 3, loss: 0.5, rate: megabit });
    expect(run(affected)).toEqual(run(new NetworkWorld({ transport: "grpc" })));
  });

  test("multiply their factors, apply the lowest rate, and end independently", () => {
    const world = new NetworkWorld();
    const { rules } = world.network;
    const slow = rules.add(between([1], [2], false), { delay: 3 });
    const thin = rules.add(incidentTo([2]), { delay: 2, rate: 8 * megabit });
    const thinner = rules.add(between([2], [1], false), { rate: 4 * megabit });
    const { stream } = world.dial(1, 2);
    world.pass(second);
    slow.begin();
    stream.send("slow", 1000);
    world.pass(second);
    thin.begin();
    stream.send("both", 1000);
    world.pass(second);
    thinner.begin();
    for (let i = 0; i < 10; i++) stream.send(`all ${i}`, 1000);
    world.pass(second);
    for (const rule of [slow, thin, thinner]) rule.end();
    stream.send("none", 1000);
    world.pass(second);
    const at = (what: string) => (world.accepted[0]!.at(what) % second) / millisecond;
    expect([at("slow"), at("both"), at("none")]).toEqual([30, 61, 10]);
    // One after the other at 4 Mbit/s, and the last one's time at 8 Mbit/s.
    expect(at("all 9") - 60).toBe(10 * 2 + 1);
  });

  test("keep messages in order when a partition ends and the stream continues", () => {
    const world = new NetworkWorld({ writeQuota: 1500, isQuiet: true });
    world.network.rules.add(between([1], [2], false), { rate: 8 * megabit });
    const [near, far] = world.connected(1, 2);
    const heal = world.cut([1], [2]);
    let next = 0;
    const sendOn = () => {
      for (; next < 20 && near.stream.writable; next++) near.stream.send(next, 500);
      if (next < 20) near.stream.whenWritable(sendOn);
    };
    sendOn();
    expect(next).toBe(3);
    world.pass(second);
    heal();
    world.pass(second);
    expect(far.words).toEqual(Array.from({ length: 20 }, (_, index) => `${index}`));
  });

  test("combine their losses", () => {
    const world = new NetworkWorld({ isQuiet: true });
    for (const share of [0.1, 0.2]) world.network.rules.add(between([1], [2], true), { loss: share }).begin();
    const { stream } = world.dial(1, 2);
    const count = 4000;
    for (let i = 0; i < count; i++) world.at(i * 600 * second, () => stream.send(i, 100));
    world.pass(count * 600 * second);
    const again = world.retransmissions.length / count;
    const loss = 1 - 0.9 * 0.8;
    expect(Math.abs(again - loss / (1 - loss))).toBeLessThan((5 * Math.sqrt(loss)) / (1 - loss) / Math.sqrt(count));
  });

  test("can apply to one direction", () => {
    const world = new NetworkWorld();
    world.network.rules.add(between([1], [2], true), { delay: 5 }).begin();
    const [near, far] = world.connected(1, 2);
    const start = world.scheduler.now;
    near.stream.send("there", 1);
    far.stream.send("back", 1);
    world.pass(second);
    expect([far.at("there") - start, near.at("back") - start]).toEqual([50 * millisecond, 10 * millisecond]);
  });

  test("around nodes, affect what these send and receive, and nothing else", () => {
    const { includes } = incidentTo([1, 2]);
    expect([includes(1, 3), includes(3, 2), includes(1, 2), includes(3, 4)]).toEqual([true, true, true, false]);
  });

  test("share one rate between two sides, but have a rate for each node and direction around nodes", () => {
    const run = (links: LinkSelector) => {
      const world = new NetworkWorld({ sites: [0, 0, 0, 0] });
      world.network.rules.add(links, { rate: 8 * megabit }).begin();
      for (const from of [1, 2]) {
        const { stream } = world.dial(from, from + 2);
        for (let i = 0; i < 10; i++) stream.send(i, 1000);
      }
      world.pass(second);
      return Math.max(...world.accepted.map((end) => end.at("9"))) / millisecond;
    };
    expect(run(between([1, 2], [3, 4], false))).toBe(30);
    expect(run(incidentTo([1, 2]))).toBe(20);
  });

  test("keep messages in order when the latency falls", () => {
    const world = new NetworkWorld();
    const slow = world.network.rules.add(between([1], [2], false), { delay: 30 });
    slow.begin();
    const { stream } = world.dial(1, 2);
    stream.send("first", 1);
    world.at(100 * millisecond, () => {
      slow.end();
      stream.send("second", 1);
    });
    world.pass(second);
    expect(world.accepted[0]!.heard).toEqual(["first", "second"].map((what) => ({ what, time: 300 * millisecond })));
  });
});

describe("a link that is down", () => {
  test("cuts exactly the paths that lead over it, since paths do not change", () => {
    const world = row([unlimited, unlimited, unlimited], { sites: [0, 1, 2, 3] });
    const reach = world.network.selectLink({ from: 1, to: 2, oneWay: false });
    const cut = (from: number, to: number) => reach.includes(from, to);
    expect([cut(1, 2), cut(3, 4), cut(1, 3), cut(4, 2), cut(2, 3)]).toEqual([false, false, true, true, true]);
    const oneWay = world.network.selectLink({ from: 1, to: 2, oneWay: true });
    expect([oneWay.includes(1, 3), oneWay.includes(3, 1)]).toEqual([true, false]);
  });
});
