import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { Links, type Route } from "../../src/network/fabric/links.ts";
import { between } from "../../src/network/rules/link-selector.ts";
import { DatagramRing } from "../../src/network/udp/datagram.ts";
import { millisecond, NetworkWorld, second, type WorldOptions } from "./support.ts";

function udpWorld(options: WorldOptions = {}) {
  const world = new NetworkWorld({ transport: "grpc", isPlain: true, ...options });
  const heard: { time: number; from: number; to: number; message: unknown }[] = [];
  for (const host of world.hosts)
    host.receiver = {
      receiveDatagram: (from, message) => heard.push({ time: world.scheduler.now, from, to: host.id, message }),
    };
  const send = (from: number, to: number, message: unknown, bytes = 100) =>
    world.network.udp.send(from, to, message, bytes);
  const sendMany = (count: number, bytes = 100) => {
    for (let i = 0; i < count; i++) send(1, 2, i, bytes);
    world.pass(10 * second);
    world.network.messages.check();
  };
  const rule = (verdict: Parameters<typeof world.network.rules.add>[1]) => {
    const added = world.network.rules.add(between([1], [2], true), verdict);
    added.begin();
    return added;
  };
  return { world, heard, send, sendMany, rule, times: () => heard.map(({ time }) => time / millisecond) };
}

describe("a datagram", () => {
  test("takes the latency, without a handshake", () => {
    const { world, heard, send } = udpWorld();
    send(1, 2, "far");
    send(1, 1, "self");
    world.pass(second);
    expect(heard).toEqual([
      { time: 20_000, from: 1, to: 1, message: "self" },
      { time: 10 * millisecond, from: 1, to: 2, message: "far" },
    ]);
    expect(world.control).toEqual([]);
  });

  test.each([
    [0, 28],
    [1472, 28],
    [1473, 48],
    [2952, 48],
    [2953, 68],
    [65_507, 908],
  ])("of %i bytes has %i bytes of headers", (bytes, headers) => {
    const { world, send } = udpWorld();
    send(1, 2, "m", bytes);
    expect(world.sent).toEqual([{ from: 1, messageBytes: bytes, compression: 0, framing: 0, tls: 0, headers }]);
  });

  test.each<WorldOptions>([{ transport: "none" }, { counted: { headers: false } }])("has none with %o", (options) => {
    const { world, send } = udpWorld(options);
    send(1, 2, "m");
    expect(world.sent[0]!.headers).toBe(0);
  });

  test("is refused above 65,507 bytes", () => {
    expect(() => udpWorld().send(1, 2, "m", 65_508)).toThrow("at most 65507 bytes, not 65508");
  });

  test.each<WorldOptions>([{ up: 8_000_000 }, { down: 8_000_000 }])("waits in a host's queue: %o", (options) => {
    const { sendMany, times } = udpWorld(options);
    sendMany(3, 972);
    expect(times()).toEqual([11, 12, 13]);
  });

  test("waits behind TCP's segments, and arrives when a segment of its length would", () => {
    const { world, send, times } = udpWorld({ up: 8_000_000, down: 4_000_000 });
    const [near, far] = world.connected(1, 2);
    near.stream.send("segment", 948);
    send(1, 2, "datagram", 972);
    world.pass(second);
    expect([far.at("segment") / millisecond, ...times()]).toEqual([2012, 2014]);
  });

  test("waits before a thin link between sites, and is lost on a lossy one", () => {
    const over = (rate: number, loss: number) => {
      const link = { from: 0, to: 1, latency: 10 * millisecond, rate, loss };
      const route: Route = (from, to) => (from === 0 && to === 1 ? [0] : []);
      const links = new Links({ links: [link], route, loss: 0 });
      return udpWorld({ sites: [0, 1], latency: [0, 10 * millisecond, 10 * millisecond, 0], links });
    };
    const thin = over(8_000_000, 0);
    thin.sendMany(3, 972);
    expect(thin.times()).toEqual([11, 12, 13]);
    const lossy = over(Number.POSITIVE_INFINITY, 0.25);
    lossy.sendMany(4000);
    expect(lossy.heard.length / 4000).toBeCloseTo(0.75, 1);
  });

  test("may overtake another under jitter", () => {
    const { sendMany, heard, times } = udpWorld({ jitter: (random) => 0.5 + random.uniform() });
    sendMany(2000);
    expect(heard[0]!.message).not.toBe(0);
    expect(times().reduce((sum, time) => sum + time) / 2000).toBeCloseTo(10, 0);
  });

  test("is lost if one of its fragments is", () => {
    const { sendMany, heard, rule } = udpWorld();
    rule({ loss: 0.2 });
    sendMany(4000, 4000);
    expect(Math.abs(heard.length / 4000 - 0.512)).toBeLessThan(0.025);
  });

  test("follows rules while they hold: delay, rate and duplication", () => {
    const { world, sendMany, times, rule } = udpWorld();
    const slow = rule({ delay: 3, rate: 8_000_000, duplication: 1 });
    sendMany(2, 972);
    slow.end();
    sendMany(1);
    expect(times()).toEqual([31, 31, 32, 32, 10_010]);
    expect(world.bytes("retransmitted")).toBe(2000);
  });

  test("is counted but never sent again in a partition, and to a host that crashed", () => {
    const { world, heard, send } = udpWorld();
    const heal = world.cut([1], [2]);
    send(1, 2, "cut off");
    send(1, 3, "crashed");
    world.hosts[2]!.crash();
    heal();
    world.pass(100 * second);
    expect([heard.length, world.sent.length]).toEqual([0, 2]);
    expect({ ...world.network.messages }).toEqual({ sent: 2, delivered: 0, dropped: 2, inFlight: 0 });
  });

  test("waits for a paused process, as far as the socket's buffer holds it", () => {
    const { world, heard, sendMany } = udpWorld();
    for (const total of [92, 184]) {
      world.hosts[1]!.pause();
      sendMany(300, 972);
      world.hosts[1]!.resume();
      expect([heard.length, heard.at(-1)!.message]).toEqual([total, 91]);
    }
  });
});

describe("a plain TCP connection", () => {
  const plain = () => new NetworkWorld({ transport: "grpc", isPlain: true });

  test("costs a handshake and two FINs each time, and nothing while idle", () => {
    const world = plain();
    for (const round of [1, 2]) {
      const start = world.scheduler.now;
      const near = world.dial(1, 2);
      world.pass(100 * second);
      expect(near.heard).toEqual([{ time: start + 20 * millisecond, what: "opened" }]);
      near.stream.send("last words", 100);
      near.stream.close();
      world.pass(100 * second);
      expect(world.accepted.at(-1)!.words).toEqual(["last words", "closed: null"]);
      expect([world.bytes("handshake"), world.bytes("headers")]).toEqual([round * 120, round * 104]);
    }
    expect(world.sent[0]).toMatchObject({ framing: 0, headers: 52 });
    expect(world.scheduler.nextBy(10_000 * second)).toBeNull();
  });

  test("is refused by a host that is down", () => {
    const world = plain();
    world.hosts[1]!.crash();
    const near = world.dialAndWait(1, 2);
    expect(near.words).toEqual(["closed: connection refused"]);
  });

  test("falls silent when it is closed in a partition, open or not", () => {
    const world = plain();
    const [near, far] = world.connected(1, 2);
    world.cut([1], [2]);
    const second_ = world.dial(1, 2);
    world.pass(10 * second);
    second_.stream.close();
    near.stream.close();
    world.pass(200 * second);
    expect(far.words).toEqual([]);
    expect(world.scheduler.nextBy(10_000 * second)).toBeNull();
  });
});

test("the fabric knows no transport", () => {
  const folder = new URL("../../src/network/fabric/", import.meta.url);
  const texts = readdirSync(folder).map((file) => readFileSync(new URL(file, folder), "utf8"));
  expect(texts.filter((text) => /from "\.\.\/(?:tcp|udp|endpoint|network)/.test(text))).toEqual([]);
});

test("the ring of datagrams reads ahead of the one that it hands out", () => {
  const ring = new DatagramRing({ arrived() {} });
  const all = [1, 2, 3, 4].map((from) => ring.take(from, 0));
  const read = [];
  for (const [index, datagram] of all.entries()) {
    ring.release(datagram);
    Object.defineProperty(datagram, "bytes", { get: () => read.push(index) });
  }
  expect(all.indexOf(ring.take(1, 0))).toBe(0);
  expect(read).toEqual([0, 1, 2, 3]);
});
