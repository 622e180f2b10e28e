import { describe, expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { directRoute, Links } from "../../src/network/fabric/links.ts";
import { between } from "../../src/network/rules/link-selector.ts";
import { overheadOf } from "../../src/network/tcp/overhead.ts";
import { type End, millisecond, NetworkWorld, second, type WorldOptions } from "./support.ts";

const unlimited = Number.POSITIVE_INFINITY;
const grpc = overheadOf({ kind: "grpc" });

/** Two hosts 10 ms apart; what they send each other is lost in these shares. */
function lossy(there: number, back = 0, options: WorldOptions = {}): NetworkWorld {
  const links = [
    { from: 0, to: 1, latency: 0, rate: unlimited, loss: there },
    { from: 1, to: 0, latency: 0, rate: unlimited, loss: back },
  ];
  const latency = [1, 10, 10, 1].map((ms) => ms * millisecond);
  return new NetworkWorld({
    sites: [0, 1, 0],
    latency,
    links: new Links({ links, route: directRoute(links), loss: 0 }),
    ...options,
  });
}

/** How long each of `count` messages takes that are sent alone, a minute apart. */
function delays(loss: number, count: number): { delays: number[]; sentAgain: number } {
  const world = lossy(loss, 0, { isQuiet: true });
  const near = world.dial(1, 2);
  for (let i = 0; i < count; i++) world.at(i * 600 * second, () => near.stream.send(i, 100));
  world.pass(count * 600 * second);
  const { heard } = world.accepted[0]!;
  return { delays: heard.map(({ time }, i) => time - i * 600 * second), sentAgain: world.retransmissions.length };
}

/** Two connected hosts, and a rule, yet to begin, that loses all that one of them sends. */
function beforeStorm(sender: 1 | 2, options: WorldOptions) {
  const world = new NetworkWorld(options);
  const storm = world.network.rules.add(between([sender], [3 - sender], true), { loss: 1 });
  const [near, far] = world.connected(1, 2);
  return { world, storm, near, far };
}

/** Bounds are 5 standard errors. */
function expectMean(values: readonly number[], mean: number, deviation: number): void {
  const found = values.reduce((sum, value) => sum + value, 0) / values.length;
  expect(Math.abs(found - mean)).toBeLessThan((5 * deviation) / Math.sqrt(values.length));
}

describe("a single segment", () => {
  const latency = 10 * millisecond;
  const timeout = ((2 * latency + 200 * millisecond) * 17) / 16;

  test.each([0.01, 0.1, 0.3])("at loss %d, is sent 1 / (1 - p) times on average", (loss) => {
    const count = 4000;
    const { sentAgain } = delays(loss, count);
    const deviation = Math.sqrt(loss) / (1 - loss);
    expect(Math.abs(sentAgain / count - loss / (1 - loss))).toBeLessThan((5 * deviation) / Math.sqrt(count));
  });

  test.each([0.05, 0.2])("at loss %d, waits 0, 1, 2, 4, … timeouts with probability p^n (1 - p)", (loss) => {
    const count = 4000;
    const found = delays(loss, count).delays;
    expect(found).toHaveLength(count);
    for (let n = 0; n < 4; n++) {
      const share = loss ** n * (1 - loss);
      const exactly = found.filter((delay) => delay === latency + Math.floor(2 ** (n - 1)) * timeout).length;
      expect(Math.abs(exactly - share * count)).toBeLessThan(5 * Math.sqrt(count * share * (1 - share)));
    }
    // Geometric series over n ≥ 1 of p^n (1 - p), times 2^(n - 1) and its square.
    const mean = (loss * (1 - loss)) / (1 - 2 * loss);
    const square = (loss * (1 - loss)) / (1 - 4 * loss);
    const timeouts = found.map((delay) => (delay - latency) / timeout);
    expectMean(timeouts, mean, Math.sqrt(square - mean * mean));
  });

  test("waits at most two minutes between two attempts", () => {
    const world = lossy(1, 0, { isQuiet: true });
    world.dial(1, 2).stream.send("m", 100);
    world.pass(500 * second);
    const times = world.retransmissions.map(({ time }) => time / second);
    // The time since the first attempt doubles with each retry, up to 239.36 s.
    const doubled = Array.from({ length: 11 }, (_, n) => (timeout * 2 ** n) / second);
    expect(times).toEqual([...doubled, 359.36, 479.36]);
  });

  test("is sent again if only its acknowledgement is lost", () => {
    const world = lossy(1e-9, 0.2, { isQuiet: true });
    const { stream } = world.dial(1, 2);
    for (let i = 1; i <= 1000; i++) world.at(i * 600 * second, () => stream.send(i, 100));
    world.pass(1001 * 600 * second);
    // 1,000 p / (1 - p), with a standard deviation of 18.
    expect(Math.abs(world.bytes("retransmitted") / 100 - 250)).toBeLessThan(5 * 18);
    expect(world.accepted[0]!.heard).toHaveLength(1000);
  });
});

describe("segments after a lost one", () => {
  /** The first message is lost, once, and nothing else. */
  function firstLost(send: (world: NetworkWorld, stream: End["stream"]) => void, options: WorldOptions = {}) {
    const seeds = Array.from({ length: 400 }, (_, index) => index);
    for (const seed of seeds) {
      const world = lossy(0.2, 0, { random: new Random(`loss ${seed}`), ...options });
      const near = world.dial(1, 2);
      send(world, near.stream);
      world.pass(10 * second);
      const sentAgain = world.retransmissions;
      const { heard } = world.accepted[0]!;
      if (sentAgain.length === 1 && sentAgain[0]!.bytes === 100) return { heard, sentAgain: sentAgain[0]!.time };
    }
    throw new Error("no seed loses just the first message");
  }

  /** So many messages follow the lost one, a millisecond apart, after a pause of so many milliseconds. */
  function followedBy(count: number, pause = 0) {
    return firstLost((world, stream) => {
      stream.send("first", 100);
      for (let i = 1; i <= count; i++) world.at((pause + i) * millisecond, () => stream.send(i, 99));
    });
  }

  test("trigger a fast retransmission if there are three, and all wait for it", () => {
    const { heard, sentAgain } = followedBy(4);
    // The third comes at 13 ms, the sender hears of it at 23 ms, and the segment is there at 33 ms.
    expect(sentAgain).toBe(23 * millisecond);
    expect(heard).toEqual(["first", "1", "2", "3", "4"].map((what) => ({ what, time: 33 * millisecond })));
  });

  test.each([1, 2])("reveal it after a round trip and a quarter if there are %i", (count) => {
    const { heard, sentAgain } = followedBy(count);
    expect(sentAgain).toBe(25 * millisecond);
    expect(heard.map(({ time }) => time)).toEqual(new Array(count + 1).fill(35 * millisecond));
  });

  test("do not delay the timeout if they arrive just before it", () => {
    const { sentAgain } = followedBy(4, 215);
    // The sender would hear of the first one at 236 ms.
    expect(sentAgain).toBe(233.75 * millisecond);
  });

  test.each([
    [7, 10],
    [8, 30],
  ])("leave 0.7 of the initial window, so that %i segments take %i ms", (segments, milliseconds) => {
    const later = (world: NetworkWorld, stream: End["stream"]) => {
      stream.send("first", 100);
      world.at(millisecond, () => stream.send("second", 99));
      world.at(second, () => stream.send("long", segments * 1500));
    };
    const { heard } = firstLost(later, { congestionFrom: 0 });
    expect(heard.find(({ what }) => what === "long")!.time - second).toBe(milliseconds * millisecond);
  });

  test.each([
    // The probe leaves after 2 × 20 + 2 ms, and reveals the other loss.
    ["a probe, which leaves the window at 7 segments", 20, 72, 10],
    // The probe is lost too. The two retransmissions grow the window from one segment to at most three.
    ["a timeout, which restarts slow start", 100, 42 + 233.75 + 30, 30],
  ])("that are lost too wait for %s", (_, outage, repaired, later) => {
    const { world, storm, near, far } = beforeStorm(1, { isQuiet: true, congestionFrom: 0 });
    storm.begin();
    for (const word of ["a", "b"]) near.stream.send(word, 1500);
    world.at(2 * second + outage * millisecond, () => storm.end());
    world.at(3 * second, () => near.stream.send("long", 5 * 1500));
    world.pass(2 * second);
    expect(far.at("b") - 2 * second).toBe(repaired * millisecond);
    expect(far.at("long") - 3 * second).toBe(later * millisecond);
  });

  test("are lost with it if the sender dies before it is sent again", () => {
    for (let seed = 0; seed < 40; seed++) {
      const world = lossy(0.3, 0, { random: new Random(`end ${seed}`) });
      const { stream } = world.dial(1, 2);
      for (let i = 0; i < 10; i++) stream.send(i, 100);
      world.at(50 * millisecond, () => world.hosts[0]!.crash());
      world.pass(100 * second);
      const words = (world.accepted[0]?.words ?? []).filter((word) => !word.startsWith("closed"));
      expect(words).toEqual(Array.from({ length: words.length }, (_, i) => String(i)));
      world.network.messages.check();
      expect(world.network.messages.inFlight).toBe(0);
    }
  });

  test("arrive once and in order, whichever segments are lost", { tags: "slow" }, () => {
    for (let seed = 0; seed < 40; seed++) {
      const random = new Random(`order ${seed}`);
      const world = lossy(0.3, 0.3, { random, up: 50_000_000, down: 20_000_000, transport: "grpc" });
      const near = world.dial(1, 2);
      const count = 60;
      for (let i = 0; i < count; i++) {
        world.at(i * 20 * millisecond + second, () => near.stream.send(i, 1 + random.below(20_000)));
      }
      world.pass(400 * second);
      const words = world.accepted[0]?.words ?? [];
      const heard = words.filter((word) => !word.startsWith("closed"));
      expect(heard).toEqual(Array.from({ length: heard.length }, (_, i) => String(i)));
      world.network.messages.check();
      const { sent, delivered, dropped, inFlight } = world.network.messages;
      expect([delivered, sent - delivered, inFlight]).toEqual([heard.length, dropped, 0]);
    }
  });
});

describe("segments of a long message", () => {
  test("only the lost ones are sent again, each 1 / (1 - p) times on average", () => {
    const loss = 0.1;
    const world = lossy(loss, 0, { isQuiet: true });
    const near = world.dial(1, 2);
    const [count, segments] = [200, 20];
    for (let i = 0; i < count; i++) world.at(i * 60 * second, () => near.stream.send(i, segments * 1500));
    world.pass(count * 60 * second);
    expect(world.accepted[0]!.heard).toHaveLength(count);
    const again = world.bytes("retransmitted") / 1500;
    const deviation = (Math.sqrt(loss) / (1 - loss)) * Math.sqrt(count * segments);
    expect(Math.abs(again - (count * segments * loss) / (1 - loss))).toBeLessThan(5 * deviation);
  });
});

describe("no loss", () => {
  test("changes nothing and draws no random numbers", () => {
    const random = new Random("untouched");
    const forks: string[] = [];
    const watched = Object.assign(Object.create(random) as Random, {
      fork: (label: string) => {
        forks.push(label);
        return random.fork(label);
      },
    });
    const run = (options: WorldOptions) => {
      const world = lossy(0, 0, { transport: "grpc", up: 8_000_000, down: 8_000_000, ...options });
      const [near, far] = world.connected(1, 2);
      for (let i = 0; i < 20; i++) near.stream.send(i, 1000);
      world.pass(20 * second);
      return { heard: far.heard, control: world.control, events: world.scheduler.executed };
    };
    expect(run({ random: watched })).toEqual(run({ links: undefined }));
    expect(forks).toEqual([]);
  });
});

describe("handshakes", () => {
  test("a lost SYN is sent again after 1 s, then after 1 s more", { tags: "slow" }, () => {
    const times = new Set<number>();
    for (let seed = 0; seed < 2000; seed++) {
      const world = lossy(0.3, 0, { random: new Random(`syn ${seed}`), transport: "grpc" });
      const near = world.dial(1, 2);
      // One round trip for SYN; what follows is another matter.
      world.pass(5 * second);
      const again = world.control.filter(({ component, from }) => component === "retransmitted" && from === 1);
      if (again.length > 0 && again[0]!.time !== second) continue;
      times.add(near.at("opened"));
    }
    for (const time of [40, 1040, 2040]) expect(times).toContain(time * millisecond);
  });

  test("a connection that loses everything times out, as in a partition", () => {
    const world = lossy(0, 1, { transport: "grpc" });
    const near = world.dial(1, 2);
    world.pass(20 * second);
    expect(near.heard).toEqual([{ what: "closed: connect timed out", time: 6 * second }]);
  });
});

describe("a lost reset is followed by another one", () => {
  /** Host 2 dies at 2 s while nothing gets through from it; from 2.5 s on all does. */
  const halfOpen = (options: WorldOptions = {}) => {
    const { world, storm, near } = beforeStorm(2, { transport: "grpc", ...options });
    storm.begin();
    world.hosts[1]!.crash();
    world.pass(0.5 * second);
    expect(near.heard).toEqual([]);
    storm.end();
    return { world, near };
  };

  test("when the next message arrives", () => {
    const { world, near } = halfOpen({ isQuiet: true });
    near.stream.send("are you there", 100);
    world.pass(second);
    expect(near.heard).toEqual([{ what: "closed: connection reset", time: 2.52 * second }]);
  });

  test("or the next heartbeat", () => {
    const { world, near } = halfOpen();
    world.pass(4 * second);
    // Up since 0.04 s, a heartbeat leaves at 3.04 s.
    expect(near.heard).toEqual([{ what: "closed: connection reset", time: 3.06 * second }]);
  });

  test("and a message that is sent while resets are lost finds out later", () => {
    const { world, storm, near } = beforeStorm(2, { transport: "grpc", isQuiet: true });
    storm.begin();
    world.hosts[1]!.crash();
    near.stream.send("to nobody", 100);
    world.pass(second);
    storm.end();
    near.stream.send("again", 100);
    world.pass(second);
    expect(near.heard).toEqual([{ what: "closed: connection reset", time: 3.02 * second }]);
  });
});

describe("heartbeats", () => {
  test("also wait for a missing segment, and a long wait ends the connection", () => {
    const { world, storm, near, far } = beforeStorm(1, { transport: "grpc" });
    // Up since 0.04 s: heartbeats leave at 3.04 s, 6.04 s, 9.04 s.
    world.pass(1.5 * second);
    storm.begin();
    near.stream.send("lost", 100);
    world.at(11 * second, () => storm.end());
    world.pass(4.7 * second);
    // Sent at 3.5 s and again after 0.23, 0.47, 0.94, 1.87, 3.74, 7.48 s, always in vain: the heartbeat of 3.04 s was the last heard.
    world.pass(20 * second);
    expect(far.heard).toEqual([{ what: "closed: keepalive timed out", time: 12.03 * second }]);
  });
});

describe("bytes", () => {
  test("retransmissions are counted separately, in whole segments, and occupy the sender's link", () => {
    const world = lossy(0.2, 0.2, { transport: "grpc" });
    const near = world.dial(1, 2);
    const count = 1500;
    for (let i = 0; i < count; i++) world.at(second * (10 + i), () => near.stream.send(i, 100));
    world.pass((count + 5) * second);
    const each = 100 + grpc.framing(100) + grpc.headers(100 + grpc.framing(100));
    const messages = world.control.filter(({ component, bytes }) => component === "retransmitted" && bytes === each);
    expect(messages.length).toBeGreaterThan(0);
  });

  test("goodput over a saturated link is at most (1 - p) of its rate", () => {
    const loss = 0.1;
    const world = lossy(loss, 0, { up: 8_000_000, isQuiet: true });
    const near = world.dial(1, 2);
    const count = 3000;
    for (let i = 0; i < count; i++) near.stream.send(i, 1500);
    world.pass(60 * second);
    // All that is sent takes the link its 1.5 ms, also what is sent again, which is p / (1 - p) of the rest.
    const again = world.bytes("retransmitted") / 1500;
    expect(world.accepted[0]!.at(String(count - 1))).toBeGreaterThanOrEqual(1.5 * millisecond * (count + again));
    const deviation = Math.sqrt(loss) / (1 - loss);
    expect(Math.abs(again / count - loss / (1 - loss))).toBeLessThan((5 * deviation) / Math.sqrt(count));
  });
});

test("a rule duplicates its share of segments: the message arrives once, the copy is counted and acknowledged at once", () => {
  const count = 4000;
  const run = (duplication: number) => {
    const world = new NetworkWorld({ transport: "grpc", isQuiet: true });
    world.network.rules.add(between([1], [2], true), { duplication }).begin();
    const near = world.dial(1, 2);
    for (let i = 0; i < count; i++) world.at((i + 10) * second, () => near.stream.send(i, 100));
    world.pass((count + 20) * second);
    expect(world.accepted[0]!.heard).toHaveLength(count);
    return world;
  };
  const world = run(0.25);
  const copies = world.retransmissions.length;
  expect(Math.abs(copies - count / 4)).toBeLessThan(5 * Math.sqrt((count * 3) / 16));
  const added = world.bytes("acknowledgements", 2) - run(0).bytes("acknowledgements", 2);
  // The acknowledgement of a copy covers one that was still pending: during the handshake.
  expect(Math.abs(added / grpc.acknowledgement - copies)).toBeLessThan(4);
});

test("copies take up the receiver's line", () => {
  const world = new NetworkWorld({ down: 12_000_000, isQuiet: true });
  world.network.rules.add(between([1], [2], true), { duplication: 1 }).begin();
  const { stream } = world.dial(1, 2);
  for (let i = 0; i < 100; i++) stream.send(i, 1500);
  world.pass(second);
  // 1 ms for each segment and 1 ms for its copy.
  expect(world.accepted[0]!.at("99")).toBe((10 + 200) * millisecond);
});

test("a message is dropped once, although its retransmission arrives when both hosts are gone", () => {
  const { world, storm, near } = beforeStorm(1, { transport: "grpc" });
  const { now } = world.scheduler;
  storm.begin();
  near.stream.send("lost twice", 100);
  // It leaves again after 220 ms.
  world.at(now + 50 * millisecond, () => near.stream.send("behind it", 100));
  world.at(now + 271 * millisecond, () => world.hosts[0]!.crash());
  world.at(now + 272 * millisecond, () => world.hosts[1]!.crash());
  world.at(now + 273 * millisecond, () => storm.end());
  world.pass(second);
  const { sent, delivered, dropped, inFlight } = world.network.messages;
  expect({ sent, delivered, dropped, inFlight }).toEqual({ sent: 3, delivered: 1, dropped: 2, inFlight: 0 });
});
