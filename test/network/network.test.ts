import { describe, expect, onTestFinished, test, vi } from "vitest";
import { lognormalFactor } from "../../src/kernel/distributions.ts";
import { HostQueue } from "../../src/network/fabric/host-queue.ts";
import { across } from "../../src/network/rules/link-selector.ts";
import { overheadOf } from "../../src/network/tcp/overhead.ts";
import { TimedBytes } from "../../src/network/tcp/timed-bytes.ts";
import { jitterOf } from "../../src/simulation/jitter.ts";
import { collectGarbage } from "../garbage.ts";
import fc from "../property.ts";
import { connectedWorld, millisecond, NetworkWorld, second } from "./support.ts";

const grpc = overheadOf({ kind: "grpc" });

describe("latency", () => {
  const latency = [1, 10, 20, 11, 2, 30, 21, 31, 3].map((ms) => ms * millisecond);

  test.each([
    [0, 1],
    [1, 0],
    [0, 2],
    [2, 1],
    [0, 0],
  ])("is the one-way mean of its direction, also inside a site: %i to %i", (from, to) => {
    const world = new NetworkWorld({ sites: [from, to], latency });
    const near = world.dial(1, 2);
    near.stream.send("there", 100);
    world.pass(0.5 * second);
    const far = world.accepted[0]!;
    expect(far.heard).toEqual([{ what: "there", time: latency[from * 3 + to] }]);
    far.stream.send("back", 100);
    world.pass(second);
    expect(near.at("back") - 0.5 * second).toBe(latency[to * 3 + from]);
  });

  test("from a host to itself is that of the loopback, which does not use the access link", () => {
    const world = new NetworkWorld({ up: 1000, down: 1000 });
    world.dial(1, 1).stream.send("self", 1000);
    world.pass(second);
    expect(world.accepted[0]!.heard).toEqual([{ what: "self", time: 20_000 }]);
  });

  test("jitter has mean 1", () => {
    const count = 2000;
    // One packet at a time, nobody waits for another: the mean of 2,000 with deviation 0.53 lies within 3.5 errors of 1.
    const slow = new NetworkWorld({ jitter: (random) => lognormalFactor(random, 0.5) });
    const alone = slow.dial(1, 2);
    for (let i = 0; i < count; i++) slow.at(i * second, () => alone.stream.send(i, 100));
    slow.pass((count + 1) * second);
    const waits = slow.accepted[0]!.heard.map(({ time, what }) => (time - Number(what) * second) / (10 * millisecond));
    const mean = waits.reduce((sum, wait) => sum + wait, 0) / count;
    expect(Math.abs(mean - 1)).toBeLessThan((3.5 * 0.53) / Math.sqrt(count));
  });

  test.each([
    { kind: "uniform", spread: 1 },
    { kind: "normal", deviation: 0.5, least: 0 },
    { kind: "lognormal", sigma: 1 },
    { kind: "exponential", share: 1 },
    { kind: "pareto", shape: 1.5 },
    {
      kind: "empirical",
      quantiles: [
        { share: 0, factor: 0 },
        { share: 1, factor: 2 },
      ],
    },
  ] as const)("$kind jitter: nothing overtakes within a connection, and packets do vary", (settings) => {
    const world = new NetworkWorld({ jitter: jitterOf(settings)! });
    const near = world.dial(1, 2);
    const count = 1000;
    for (let i = 0; i < count; i++) world.at(i * millisecond, () => near.stream.send(i, 100));
    world.pass(10_000 * second);
    const { heard } = world.accepted[0]!;
    expect(heard.map(({ what }) => Number(what))).toEqual(Array.from({ length: count }, (_, i) => i));
    expect(heard.every(({ time }, i) => i === 0 || time >= heard[i - 1]!.time)).toBe(true);
    const late = heard.filter(({ time, what }) => time - Number(what) * millisecond > 10 * millisecond);
    expect(late.length).toBeGreaterThan(0);
    expect(late.length).toBeLessThan(count);
  });
});

describe("bandwidth", () => {
  const megabit = 1_000_000;

  test.each([
    ["a message occupies the sender's link for as long as its bytes take", { up: 8 * megabit }],
    ["equal links on both sides delay a message once, not twice", { up: 8 * megabit, down: 8 * megabit }],
  ])("%s", (_, rates) => {
    expect(new NetworkWorld(rates).arrivalOf(1000)).toBe(11 * millisecond);
  });

  test("two connections of a host share its link", () => {
    const world = new NetworkWorld({ up: 8 * megabit });
    const streams = [world.dial(1, 2), world.dial(1, 3)];
    for (let i = 0; i < 10; i++) for (const { stream } of streams) stream.send(i, 1000);
    world.pass(second);
    const last = world.accepted.map((end) => end.at("9") - 10 * millisecond);
    expect(last).toEqual([19 * millisecond, 20 * millisecond]);
    const arrivals = world.accepted[0]!.heard.map(({ time }) => time / millisecond);
    expect(arrivals).toEqual([11, 13, 15, 17, 19, 21, 23, 25, 27, 29]);
  });

  test("two senders share the receiver's link", () => {
    const world = new NetworkWorld({ up: 8 * megabit, down: 8 * megabit });
    const streams = [world.dial(1, 3), world.dial(2, 3)];
    for (let i = 0; i < 10; i++) for (const { stream } of streams) stream.send(i, 1000);
    world.pass(second);
    const all = world.accepted.flatMap(({ heard }) => heard.map(({ time }) => time)).sort((a, b) => a - b);
    expect(all.map((time) => time / millisecond)).toEqual(Array.from({ length: 20 }, (_, i) => 11 + i));
  });

  // Defect: HostQueue.receive takes an idle card to have taken the bits in while they came, which holds only when it is no slower than the sender's.
  test("a slower receiver determines the time of a single message", () => {
    const world = new NetworkWorld({ up: 800 * megabit, down: 8 * megabit });
    expect(world.arrivalOf(1000)).toBeGreaterThanOrEqual(11 * millisecond);
  });

  test("without limits, nothing waits", () => {
    const world = new NetworkWorld();
    const near = world.dial(1, 2);
    for (let i = 0; i < 5; i++) near.stream.send(i, 1e9);
    world.pass(second);
    expect(world.accepted[0]!.heard.map(({ time }) => time)).toEqual(new Array(5).fill(10 * millisecond));
  });

  test("a queue is busy for as long as its messages take, and never sends early", async () => {
    const sends = fc.array(fc.record({ gap: fc.nat(3000), bytes: fc.nat(1000) }), { maxLength: 30 });
    await fc.assert(
      fc.property(sends, (sends) => {
        const queue = new HostQueue(8e9);
        let now = 0;
        let free = 0;
        for (const { gap, bytes } of sends) {
          now += gap;
          free = Math.max(now, free) + bytes;
          expect(queue.send(now, bytes)).toBe(free);
        }
      }),
    );
  });

  test.each([
    [2, 8],
    [6, 0],
  ])("after a drop at 5, a sender that has waited since %i makes a backlog of %i at 10", (waitingSince, backlog) => {
    const queue = new HostQueue(8e6);
    queue.heldBack(5, { waitingSince });
    expect(queue.loadAt(10)).toMatchObject({ backlog, currentBacklog: backlog });
  });

  test("the busy time is that of all work so far, without the pauses", () => {
    const queue = new HostQueue(8e9);
    for (const time of [0, 100, 200]) queue.send(time, 10);
    expect(queue.loadAt(205).busy).toBe(10 + 10 + 5);
  });
});

describe("handshakes", () => {
  test.each([
    ["none", 0],
    ["grpc", 2],
    ["grpc-tls", 3],
  ] as const)("%s: %i round trips before a stream opens, none for a second one", (transport, roundTrips) => {
    const world = new NetworkWorld({ transport });
    const first = world.dialAndWait(1, 2);
    expect(first.heard).toEqual([{ what: "opened", time: roundTrips * 20 * millisecond }]);
    first.stream.send("a", 10);
    world.pass(millisecond);
    const again = world.scheduler.now;
    const second_ = world.dialAndWait(1, 2);
    expect(second_.heard).toEqual([{ what: "opened", time: again }]);
    expect(world.accepted[0]!.at("a")).toBe(again - millisecond + 10 * millisecond);
  });

  test("two streams dialled at the same time wait for the same connection", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    const ends = [world.dial(1, 2), world.dial(1, 2)];
    world.pass(0.5 * second);
    expect(ends.map((end) => end.at("opened"))).toEqual([40 * millisecond, 40 * millisecond]);
    const { handshake } = grpc;
    const there = handshake.reduce((sum, leg) => sum + leg.there.content, 0);
    const back = handshake.reduce((sum, leg) => sum + leg.back.content, 0);
    expect([world.bytes("handshake", 1), world.bytes("handshake", 2)]).toEqual([there, back]);
  });

  test("streams in opposite directions have separate connections", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    world.connected(1, 2);
    const start = world.scheduler.now;
    const back = world.dialAndWait(2, 1);
    expect(back.at("opened") - start).toBe(40 * millisecond);
  });

  test("a host that is down refuses the connection after one round trip", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    world.hosts[1]!.crash();
    const near = world.dialAndWait(1, 2);
    expect(near.heard).toEqual([{ what: "closed: connection refused", time: 20 * millisecond }]);
    world.listen(2);
    const again = world.dialAndWait(1, 2);
    expect(again.words).toEqual(["opened"]);
  });

  test("a long partition makes a dial time out, and a short one delays it until the SYN is repeated", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    const heal = world.cut([1], [2]);
    const near = world.dial(1, 2);
    world.pass(10 * second);
    expect(near.heard).toEqual([{ what: "closed: connect timed out", time: 6 * second }]);
    const start = world.scheduler.now;
    const again = world.dial(1, 2);
    world.at(start + second / 2, heal);
    world.pass(5 * second);
    expect(again.heard).toEqual([{ what: "opened", time: start + second + 40 * millisecond }]);
  });
});

describe("streams", () => {
  test("a graceful close arrives after all earlier messages", () => {
    const { world, near, far } = connectedWorld({ transport: "grpc" });
    near.stream.send("a", 10);
    near.stream.send("b", 10);
    near.stream.close();
    near.stream.send("c", 10);
    far.stream.send("late", 10);
    world.pass(second);
    expect(far.words).toEqual(["a", "b", "closed: null"]);
    expect(near.words).toEqual([]);
    expect([near.stream.isOpen, far.stream.isOpen]).toEqual([false, false]);
  });

  test("the server's reason reaches the client, and other streams of the connection stay open", () => {
    const { world, near, far } = connectedWorld({ transport: "grpc" });
    const [other, farther] = world.connected(1, 2);
    far.stream.close("full");
    world.pass(second);
    expect(near.words).toEqual(["closed: full"]);
    other.stream.send("x", 1);
    world.pass(second);
    expect(farther.words).toEqual(["x"]);
  });

  test("a stream that is closed before it opens never opens, on either side", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    const near = world.dial(1, 2);
    near.stream.close();
    world.pass(second);
    expect([near.words, world.accepted]).toEqual([[], []]);
  });

  // Defect: an end of stream has no bytes over `none`, so Connection.arrived hands it over at once, ahead of a message whose hand-over waits for that very moment.
  test("the end of a stream does not overtake messages, even without a transmission delay", () => {
    const world = new NetworkWorld({ down: 8_000_000 });
    const near = world.dial(1, 2);
    near.stream.send("a", 1000);
    near.stream.send("b", 1000);
    world.at(millisecond, () => near.stream.close());
    world.pass(second);
    expect(world.accepted[0]!.words).toEqual(["a", "b", "closed: null"]);
  });
});

test.each([
  ["resume", 1],
  ["crash", 0],
] as const)("a look for silence that a pause has put off sets the next after a %s: %i", (end, timers) => {
  const { world, far } = connectedWorld({ transport: "grpc" });
  // The first look is due after 6 s, and finds the heartbeat of 3 s.
  world.at(5.9 * second, () => world.hosts[1]!.pause());
  world.scheduler.run(6.5 * second);
  const set = vi.spyOn(far.stream.carrier, "checkSilenceAt");
  world.hosts[1]![end]();
  expect(set).toHaveBeenCalledTimes(timers);
});

describe("write quota", () => {
  test("a message that has left frees its bytes once, however often the stream is asked", () => {
    const world = new NetworkWorld({ up: 8_000_000, writeQuota: 1000 });
    const [{ stream }] = world.connected(1, 2);
    stream.send("first", 1000);
    world.pass(second);
    expect([stream.writable, stream.writable, stream.writable]).toEqual([true, true, true]);
    stream.send("second", 1000);
    expect(stream.writable).toBe(false);
  });

  test("a sender that never asks keeps no list of the messages that have left", () => {
    const world = new NetworkWorld({ up: 8_000_000 });
    const [{ stream }] = world.connected(1, 2);
    const listed = vi.spyOn(TimedBytes.prototype, "push");
    onTestFinished(() => listed.mockRestore());
    for (let i = 0; i < 3; i++) {
      stream.send(i, 1000);
      world.pass(100 * millisecond);
    }
    expect(listed).not.toHaveBeenCalled();
  });

  test("a stream with room signals immediately", () => {
    const world = new NetworkWorld({ up: 8_000_000 });
    expect(world.waitsForRoom(world.dial(1, 2).stream)).toEqual([0]);
  });

  test("data held back by a partition counts until it has been sent", () => {
    const { world, near, start } = connectedWorld({ transport: "grpc", writeQuota: 1500 });
    const heal = world.cut([1], [2]);
    near.stream.send("a", 1000);
    expect(near.stream.writable).toBe(true);
    near.stream.send("b", 1000);
    expect(near.stream.writable).toBe(false);
    const waits = world.waitsForRoom(near.stream);
    world.at(start + 0.3 * second, heal);
    world.pass(second);
    // The second retry, after two timeouts of 220 ms × 17/16.
    expect(waits).toEqual([467.5 * millisecond]);
    expect(near.stream.writable).toBe(true);
  });
});

describe("partitions", () => {
  test("separate the sides in both directions; a host on no side reaches all", () => {
    const cut = across([[1, 2], [3], [4]]);
    expect([cut.includes(1, 3), cut.includes(3, 1), cut.includes(3, 4)]).toEqual([true, true, true]);
    expect([cut.includes(1, 2), cut.includes(3, 3)]).toEqual([false, false]);
    expect([cut.includes(5, 1), cut.includes(4, 5)]).toEqual([false, false]);
  });

  test("when short, keep streams open: messages are retransmitted (0.23, 0.47, 0.94, 1.87 s) and arrive in order", () => {
    const { world, near, far, start } = connectedWorld({ transport: "grpc" });
    const heal = world.cut([1], [2]);
    near.stream.send("a", 100);
    world.at(start + 0.1 * second, () => near.stream.send("b", 100));
    world.at(start + second, heal);
    world.at(start + 1.1 * second, () => near.stream.send("c", 100));
    world.pass(0.99 * second);
    expect(far.words).toEqual([]);
    world.pass(2 * second);
    expect(far.words).toEqual(["a", "b", "c"]);
    expect(far.at("a") - start).toBe(1880 * millisecond);
    expect(near.stream.isOpen).toBe(true);
    const wire = 100 + grpc.framing(100) + grpc.headers(100 + grpc.framing(100));
    expect(world.bytes("retransmitted")).toBe(4 * wire);
    expect(world.sent.filter(({ messageBytes }) => messageBytes === 100)).toHaveLength(3);
  });

  test("when long, are noticed by each end at the second keepalive tick without a packet", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    const near = world.dialAndWait(1, 2);
    near.stream.send("hello", 1);
    // Heartbeats leave at 3.04 s and 6.04 s, and are answered 20 ms later. The ends have the connection from 20 and 30 ms on, and look every 3 s: at 9 s
    // they have heard something since 6 s, at 12 s they have not, at 15 s they give up.
    world.pass(6 * second);
    world.cut([1], [2]);
    world.pass(20 * second);
    const far = world.accepted[0]!;
    expect(near.heard.at(-1)).toEqual({ what: "closed: keepalive timed out", time: 15.02 * second });
    expect(far.heard.at(-1)).toEqual({ what: "closed: keepalive timed out", time: 15.03 * second });
  });

  test("heartbeats keep an idle connection alive", () => {
    const { world, near } = connectedWorld({ transport: "grpc" });
    world.pass(1000 * second);
    expect(near.words).toEqual([]);
    expect(near.stream.isOpen).toBe(true);
  });

  test("let packets arrive that are already under way, but none that are sent later", () => {
    const { world, near, far } = connectedWorld({ transport: "grpc" });
    near.stream.send("before", 10);
    world.cut([1], [2]);
    near.stream.send("in", 10);
    world.pass(5 * second);
    expect(far.words).toEqual(["before"]);
  });
});

describe("crashes", () => {
  test("are noticed by clients and servers after one latency", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    const [dialler] = world.connected(1, 2);
    const [, dialled] = world.connected(2, 3);
    const time = world.scheduler.now;
    world.hosts[1]!.crash();
    world.pass(second);
    for (const end of [dialler, dialled]) {
      expect(end.heard).toEqual([{ what: "closed: connection reset", time: time + 10 * millisecond }]);
    }
  });

  test("are noticed only by silence behind a partition", () => {
    const { world, near } = connectedWorld({ transport: "grpc" });
    world.cut([1], [2]);
    world.hosts[1]!.crash();
    world.pass(20 * second);
    expect(near.words).toEqual(["closed: keepalive timed out"]);
  });

  test("reset old streams when the host is back, and new ones open", () => {
    const { world, near } = connectedWorld({ transport: "grpc" });
    const heal = world.cut([1], [2]);
    world.hosts[1]!.crash();
    world.listen(2);
    heal();
    near.stream.send("old", 10);
    world.pass(second);
    expect(near.words).toEqual(["closed: connection reset"]);
    const again = world.dialAndWait(1, 2);
    expect(again.words).toEqual(["opened"]);
  });

  test("end a host's stream to itself, including its heartbeats", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    world.connected(1, 1);
    world.hosts[0]!.crash();
    world.pass(second);
    const before = world.bytes("heartbeat");
    world.pass(100 * second);
    expect(world.bytes("heartbeat")).toBe(before);
  });
});

describe("bytes", () => {
  test("a heartbeat in each direction every 3 s, started by the side that dialled", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    world.dial(1, 2);
    world.pass(30.1 * second);
    const each = grpc.heartbeat.content;
    expect([world.bytes("heartbeat", 1), world.bytes("heartbeat", 2)]).toEqual([10 * each, 10 * each]);
    const none = new NetworkWorld({ transport: "none" });
    none.dial(1, 2);
    none.pass(30 * second);
    expect(none.control.filter(({ bytes }) => bytes > 0)).toEqual([]);
  });

  test.each([
    [1, 5 + 9, 52],
    [1434, 14, 52],
    [1435, 14, 2 * 52],
    [16_379, 14, 12 * 52],
    [16_380, 23, 12 * 52],
    [100_000, 5 + 7 * 9, 70 * 52],
  ])("gRPC adds to a message of %i bytes %i of framing and %i of headers", (bytes, framing, headers) => {
    expect([grpc.framing(bytes), grpc.headers(bytes + framing)]).toEqual([framing, headers]);
    const none = overheadOf({ kind: "none" });
    expect([none.framing(bytes), none.headers(bytes)]).toEqual([0, 0]);
  });

  test("the reported bytes add up to the time on the sender's link", () => {
    const { world, near, far, start } = connectedWorld({ transport: "grpc", up: 8_000_000 });
    const before = world.sent.length;
    for (let i = 0; i < 50; i++) near.stream.send(i, 1000 + 37 * i);
    world.pass(0.9 * second);
    const total = world.sent
      .slice(before)
      .reduce((sum, { messageBytes, framing, headers }) => sum + messageBytes + framing + headers, 0);
    expect(far.at("49") - start).toBe(total * 1000 + 10 * millisecond);
  });

  test("a stream's headers travel with its first message, and its end in a separate packet", () => {
    const world = new NetworkWorld({ transport: "grpc" });
    world.connected(1, 2);
    const before = world.bytes("handshake");
    const near = world.dialAndWait(1, 2);
    near.stream.send("a", 1);
    near.stream.send("b", 1);
    near.stream.close();
    world.pass(0.1 * second);
    expect(world.bytes("handshake") - before).toBe(grpc.openStream + grpc.endStream.content);
  });
});

test("a host can dial again after its connection has died of silence", () => {
  const { world, near } = connectedWorld({ transport: "grpc" });
  const heal = world.cut([1], [2]);
  world.pass(20 * second);
  expect(near.words).toHaveLength(1);
  heal();
  const again = world.dial(1, 2);
  again.stream.send("m", 1);
  world.pass(second);
  expect(again.words).toEqual(["opened"]);
  expect(world.accepted.at(-1)!.words).toEqual(["m"]);
});

test("a paused process learns only when it resumes that it may send again", () => {
  const { world, near } = connectedWorld({ up: 8_000_000, writeQuota: 1000 });
  near.stream.send("m", 100_000);
  const waits = world.waitsForRoom(near.stream);
  world.hosts[0]!.pause();
  world.pass(second);
  expect(waits).toEqual([]);
  world.hosts[0]!.resume();
  expect(waits).toEqual([second]);
});

test("what reaches a stream that its receiver has closed is dropped", () => {
  const { world, near, far } = connectedWorld();
  const before = { ...world.network.messages };
  near.stream.close();
  far.stream.send("too late", 1);
  world.pass(second);
  const { delivered, dropped, inFlight } = world.network.messages;
  expect([delivered - before.delivered, dropped - before.dropped, inFlight]).toEqual([0, 1, 0]);
});

test("the end of a stream does not overtake a message that is being taken in", () => {
  // A byte takes a microsecond.
  const { world, near, far } = connectedWorld({ down: 8e6 });
  near.stream.send("message", 1000);
  // It costs no bytes, and comes at the moment at which the message is complete.
  world.at(world.scheduler.now + millisecond, () => near.stream.close());
  world.pass(second);
  expect(far.words).toEqual(["message", "closed: null"]);
});

test("a connection that lives on forgets the streams that have ended", { tags: "slow" }, async () => {
  const world = new NetworkWorld({ transport: "grpc" });
  const ended = [1, 2, 3].map(() => {
    const [near] = world.connected(1, 2);
    near.stream.close();
    world.pass(second);
    return new WeakRef(near.stream);
  });
  // What was sent last may still be remembered.
  const [last] = world.connected(1, 2);
  world.accepted.length = 0;
  // A reference that was just made keeps its object until the end of the task.
  await new Promise((resolve) => setTimeout(resolve));
  collectGarbage();
  expect(ended.map((stream) => stream.deref() === undefined)).toEqual([true, true, true]);
  expect(last.stream.isOpen).toBe(true);
});
