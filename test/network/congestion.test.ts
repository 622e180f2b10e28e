import { describe, expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { directRoute, Links } from "../../src/network/fabric/links.ts";
import { overheadOf } from "../../src/network/tcp/overhead.ts";
import { connectedWorld, millisecond, NetworkWorld, second, type WorldOptions } from "./support.ts";

const latency = 100 * millisecond;
const roundTrip = 2 * latency;
const gigabit = 1e9;
const microsecond = 1000;
const never = Number.POSITIVE_INFINITY;
const mebibyte = 1024 * 1024;
const fullSegment = 1500;

/** Two hosts 100 ms apart, with a congestion window between them. */
function distant({ loss = 0, ...options }: WorldOptions & { loss?: number } = {}): WorldOptions {
  const links = [{ from: 0, to: 1, latency: 0, rate: Number.POSITIVE_INFINITY, loss }];
  return {
    sites: [0, 1],
    latency: [1, latency, latency, 1],
    links: loss > 0 ? new Links({ links, route: directRoute(links), loss: 0 }) : undefined,
    congestionFrom: 0,
    isQuiet: true,
    ...options,
  };
}

/** How long a message takes on a fresh connection. */
function transferTime(bytes: number, options: Parameters<typeof distant>[0] = {}): number {
  const world = new NetworkWorld(distant(options));
  world.dial(1, 2).stream.send("m", bytes);
  world.pass(3600 * second);
  world.network.messages.check();
  return world.accepted[0]!.at("m");
}

describe("1 MiB over 100 ms one way at 1 Gbit/s", () => {
  const link = { up: gigabit, down: gigabit };

  test("takes six round trips, one way and the last flight", () => {
    const transport = overheadOf({ kind: "grpc" });
    const segments = Math.ceil((mebibyte + transport.framing(mebibyte)) / 1448);
    // 10 + 20 + 40 + 80 + 160 + 320 segments leave in six flights, and the rest in the seventh.
    const lastFlight = (segments - 630) * 12 * microsecond;
    const expected = 6 * roundTrip + latency + lastFlight;
    const time = transferTime(mebibyte, { transport: "grpc", ...link });
    expect(time).toBeGreaterThanOrEqual(expected);
    expect(time).toBeLessThan(expected + millisecond);
  });

  test("takes one latency without a congestion window", () => {
    const serialization = ((mebibyte * 8) / gigabit) * second;
    expect(transferTime(mebibyte, { ...link, congestionFrom: never })).toBe(latency + Math.ceil(serialization));
  });

  // With a share p of segments lost, a window is sqrt(3 / 2p) segments on average (Mathis et al. 1997, equation 3).
  const lossyWindow = Math.sqrt(1.5 / 0.01);

  test("with 1 % loss, is faster than at the average window of a long transfer, and slower than without loss", {
    tags: "slow",
  }, () => {
    const times = Array.from({ length: 40 }, (_, seed) =>
      transferTime(mebibyte, { loss: 0.01, random: new Random(`loss ${seed}`), ...link }),
    );
    const mean = times.reduce((sum, time) => sum + time, 0) / times.length;
    expect(mean).toBeLessThan((mebibyte / fullSegment / lossyWindow) * roundTrip);
    expect(mean).toBeGreaterThan(3 * 6.5 * roundTrip);
  });

  test("with 1 % loss, has the average window of the square-root law in the long run", { tags: "slow" }, () => {
    const bytes = 30 * mebibyte;
    const time = transferTime(bytes, { loss: 0.01, ...link });
    const window = bytes / fullSegment / (time / roundTrip);
    expect(Math.abs(window / lossyWindow - 1)).toBeLessThan(0.1);
  });
});

test("keeps a link busy that is slower than the window", () => {
  const bytes = mebibyte;
  const rate = 10_000_000;
  const serialization = ((bytes * 8) / rate) * second;
  // 0.2 s hold 167 segments at this rate: until the window is as large, the link waits, at most five round trips.
  const time = transferTime(bytes, { up: rate, down: rate });
  expect(time).toBeGreaterThan(serialization + latency);
  expect(time).toBeLessThan(serialization + latency + 5 * roundTrip);
});

test("data that fits into the window is sent as without a window", () => {
  const run = (congestionFrom: number) => {
    const { world, near, far } = connectedWorld(distant({ transport: "grpc", isQuiet: false, congestionFrom }));
    for (let i = 0; i < 50; i++) {
      world.at((3 + i) * second, () => near.stream.send(i, 14_000 - i * 100));
      world.at((3 + i) * second, () => far.stream.send(i, 100));
    }
    world.pass(60 * second);
    return { heard: [near.heard, far.heard], control: world.control, events: world.scheduler.executed };
  };
  expect(run(0)).toEqual(run(never));
});

test("the window shrinks to its initial size when idle", () => {
  const bytes = 150 * fullSegment;
  /** How long each of two messages takes, the second after a pause. */
  const times = (pause: number) => {
    const world = new NetworkWorld(distant());
    const near = world.dial(1, 2);
    near.stream.send("first", bytes);
    const again = 4 * roundTrip + pause;
    world.at(again, () => near.stream.send("second", bytes));
    world.pass(60 * second);
    const [far] = world.accepted;
    return [far!.at("first"), far!.at("second") - again].map((time) => time / roundTrip);
  };
  // 10 + 20 + 40 + 80 segments are four flights; afterwards the window is large enough for all of them.
  expect(times(0)).toEqual([3.5, 0.5]);
  // A timeout is two round trips here. After one of them the window has halved once, after many it is the initial one.
  expect(times(20 * roundTrip)).toEqual([3.5, 3.5]);
});

test("every message arrives once and in order, despite losses, partitions and limits", { tags: "slow" }, () => {
  for (let seed = 0; seed < 20; seed++) {
    const random = new Random(`order ${seed}`);
    const world = new NetworkWorld(distant({ loss: 0.1, random, up: 50_000_000, down: 20_000_000 }));
    const near = world.dial(1, 2);
    for (let i = 0; i < 40; i++) {
      world.at(i * 50 * millisecond + second, () => near.stream.send(i, 1 + random.below(60_000)));
    }
    world.at(2 * second, () => world.at(4 * second, world.cut([1], [2])));
    world.pass(3600 * second);
    expect(world.accepted[0]!.words).toEqual(Array.from({ length: 40 }, (_, i) => String(i)));
    world.network.messages.check();
  }
});

test("each byte is counted once, whether a message is sent whole or in parts", () => {
  const run = (congestionFrom: number) => {
    const { world, near } = connectedWorld(
      distant({ transport: "grpc", congestionFrom, counted: { acknowledgements: false } }),
    );
    near.stream.send("m", 200_000);
    world.pass(10 * second);
    return { sent: world.sent, control: world.control };
  };
  expect(run(0)).toEqual(run(never));
});

test("what is sent in parts is acknowledged as often as what is sent whole", () => {
  const acknowledged = (congestionFrom: number) => {
    const { world, near } = connectedWorld(distant({ transport: "grpc", congestionFrom }));
    const before = world.bytes("acknowledgements");
    near.stream.send("m", 200_000);
    world.pass(10 * second);
    return world.bytes("acknowledgements") - before;
  };
  expect(acknowledged(0)).toBe(acknowledged(never));
});

test("a connection closes, whether data waits for its window or not", () => {
  for (const bytes of [100, mebibyte]) {
    const { world, near, far } = connectedWorld(distant());
    near.stream.send("m", bytes);
    far.stream.close();
    world.pass(10 * second);
    expect(near.words).toEqual(["closed: null"]);
    world.network.messages.check();
    expect(world.network.messages.inFlight).toBe(0);
  }
});
