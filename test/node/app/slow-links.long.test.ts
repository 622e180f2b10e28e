import { expect, test } from "vitest";
import type { App } from "../../../src/node/app/interface.ts";
import { driverOf } from "../../../src/runner/drivers.ts";
import { begin } from "../../../src/simulation/run.ts";
import type { Probe } from "../../../src/simulation/trace.ts";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { withOlderRecords } from "./older-records.ts";
import { cluster, watch } from "./watch.ts";

/** Node 5 is behind a slow link, which twelve values of 1 MB have to cross. */
function transfer(writer: number, rate: string, fault: object) {
  const groups = [
    { name: "near", nodes: 4, site: "a" },
    { name: "far", nodes: 1, site: "b" },
  ];
  const network = {
    sites: { names: ["a", "b"], latency: "40 ms", within: "1 ms" },
    links: [{ between: ["a", "b"], rate }],
  };
  return watch({ duration: "3 min", cluster: { groups }, network, faults: [fault] }, (node, host) => {
    if (node.id !== writer) return;
    for (let index = 0; index < 12; index++) host.after("5 s", () => node.addInfo(`k${index}`, new Uint8Array(1e6)));
  });
}

test.each([
  [1, "2 Mbit/s"],
  [5, "2 Mbit/s"],
  [1, "1 Mbit/s"],
  [5, "1 Mbit/s"],
])("a transfer from node %i at %s that outlasts a roll call makes no live member fail", (writer, rate) => {
  withOlderRecords();
  const { leaves, nodes } = transfer(writer, rate, { at: "6 s", crash: 3 });
  expect(leaves.map(({ member }) => member)).toEqual([3, 3, 3, 3]);
  expect([2, 5].map((id) => nodes.get(id)!.getInfos("k").size)).toEqual([12, 12]);
});

test.each([{ powerOff: 5 }, { pause: 5, for: "1 min" }])("a transfer does not hide the receiver's %j", (fault) => {
  const { leaves } = transfer(1, "2 Mbit/s", { at: "20 s", ...fault });
  expect(leaves.filter(({ second }) => second < 32).map(({ member }) => member)).toEqual([5, 5, 5, 5]);
});

test.each([1, 2, 3])("restarts that fill the uplinks make no other member fail, with seed %i", (seed) => {
  const scenario = {
    duration: "5 min",
    cluster: { nodes: 6, join: { first: 3 } },
    network: { sites: { latency: "40 ms" }, host: { up: "5 Mbit/s" } },
    faults: [{ at: "135 s", stop: [4, 5, 6], drain: "1 s", restart: "2 s" }],
  };
  const app: App = (node, host) => {
    if (node.id !== 1) return;
    for (let index = 0; index < 8; index++)
      host.after("20 s", () => node.addInfo(`k${index}`, new Uint8Array(1 << 20)));
  };
  const { leaves, nodes } = watch(scenario, app, seed);
  expect(leaves.filter(({ what }) => what === "failed")).toEqual([]);
  expect([...nodes.values()].map((node) => node.getInfos("k").size)).toEqual(Array(6).fill(8));
});

const congested = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  nodes: fc.integer({ min: 3, max: 9 }),
  megabits: fc.constantFrom(1, 2, 5),
  direction: fc.constantFrom("up", "down"),
  latency: fc.constantFrom("1 ms", "40 ms", "100 ms"),
  policy: fc.constantFrom("shipped", "regional"),
  incomingSlack: fc.constantFrom(16, 0),
  size: fc.constantFrom(3000, 50_000, 1 << 20),
  /** Milliseconds for which the writes go on. */
  spread: fc.constantFrom(0, 5000),
  writer: fc.nat(8),
  victim: fc.nat(8),
  fault: fc.constantFrom("powerOff", "partition", "restart"),
  at: fc.integer({ min: 21, max: 35 }),
});

/** In seconds, among the messages that arrive in the 14 s after `from`. */
function slowestMessage(scenario: object, app: App, seed: number, from: number): number {
  const sentAt = new WeakMap<object, number>();
  let slowest = 0;
  const probe: Probe = {
    messageSent: (time, _, message) => void sentAt.set(message, time),
    messageReceived(time, _, message) {
      if (time > from * 1e9) slowest = Math.max(slowest, time - sentAt.get(message)!);
    },
  };
  const driver = driverOf(cluster({ ...scenario, workload: [{ appKeys: ["*"] }] }), { app });
  begin(driver, { seed, probes: [probe], wire: "counted" }).scheduler.run((from + 14) * 1e9);
  return slowest / 1e9;
}

test("full links cause no false failure, and delay a true one only if messages take over a second", async () => {
  const property = fc.property(congested, ({ nodes: count, size, at, policy, incomingSlack, ...given }) => {
    const ids = Array.from({ length: count }, (_, index) => index + 1);
    const [writer, victim] = [1 + (given.writer % count), 1 + (given.victim % count)];
    const others = ids.filter((id) => id !== victim);
    const fault = {
      powerOff: { powerOff: victim },
      partition: { partition: [[victim], others], for: "30 s" },
      restart: { crash: victim, restart: "1 s" },
    }[given.fault];
    const scenario = {
      duration: "10 min",
      cluster: { nodes: count, join: { first: 3 }, start: { within: "10 ms" } },
      protocol: { policy, incomingSlack },
      network: { sites: { latency: given.latency }, host: { [given.direction]: `${given.megabits} Mbit/s` } },
      faults: [{ at: `${at} s`, ...fault }],
    };
    // Sixteen seconds' worth for a single link.
    const values = Math.ceil((2e6 * given.megabits) / size);
    let [hasWritten, hasFailed, isRelay] = [false, false, false];
    const app: App = (node, host) => {
      if (node.id === victim)
        host.after(1000 * at - 20, () => {
          const { incomingConnections, outgoingConnections } = node.metrics().gauges;
          if (!hasFailed) isRelay = incomingConnections + outgoingConnections > 1;
          hasFailed = true;
        });
      if (node.id !== writer || hasWritten) return;
      hasWritten = true;
      for (let index = 0; index < values; index++)
        host.after(20_000 + (given.spread * index) / values, () => node.addInfo(`k${index}`, new Uint8Array(size)));
    };
    const { leaves, nodes } = watch(scenario, app, given.seed);
    const seen = leaves.filter(({ node }) => node !== victim);
    expect(seen.map(({ member }) => member)).toEqual(others.map(() => victim));
    const lateBy = Math.max(...seen.map(({ second }) => second)) - at - (isRelay ? 14 : 12);
    hasWritten = false;
    if (lateBy > 0) expect(slowestMessage(scenario, app, given.seed, at)).toBeGreaterThan(Math.max(1, lateBy));
    const held = (given.fault === "powerOff" ? others : ids).map((id) => nodes.get(id)!.getInfos("k").size);
    expect(new Set(held)).toEqual(new Set([writer === victim && given.fault !== "partition" ? held[0] : values]));
  });
  // The restarted root relays whole values, so its links to the watchers are idle between two of them.
  const links = { megabits: 5, direction: "up", latency: "40 ms", policy: "regional", incomingSlack: 16 };
  const relayed = {
    ...links,
    seed: 1,
    nodes: 5,
    size: 1 << 20,
    spread: 0,
    writer: 1,
    victim: 0,
    fault: "restart",
    at: 24,
  };
  // The root loses power behind full uplinks, and is dropped after more than 12 s.
  const late = { ...relayed, megabits: 1, policy: "shipped", seed: 800, nodes: 9, size: 50_000, spread: 5000 };
  // A neighbour seems missing only after the root's deadline, and then answers a roll call.
  const called = { ...late, seed: 257, nodes: 5, latency: "1 ms", size: 3000, spread: 0, at: 21 };
  const examples = [[relayed], [{ ...late, writer: 2, fault: "powerOff", at: 26 }], [called]];
  await fc.assert(property, { numRuns: 3 + Number(process.env.HISTORIES ?? (isRelease ? 60 : 4)), examples });
});

test("under more writes than a link carries, every key still advances, and a node can join and leave", () => {
  const groups = [
    { name: "early", nodes: 2 },
    { name: "late", nodes: 1, startDelay: "10 s" },
  ];
  const network = { sites: { latency: "20 ms" }, host: { down: "5 Mbit/s" } };
  let [atReady, hasStopped] = [0, false];
  const { nodes, leaves } = watch({ duration: "1 min", cluster: { groups }, network }, (node, host) => {
    let second = 0;
    if (node.id === 3) node.ready().then(() => (atReady = node.getInfos("k").size));
    if (node.id === 1) host.after("30 s", () => void node.stop().then(() => (hasStopped = true)));
    if (node.id !== 2) return;
    host.every("1 s", () => {
      second++;
      for (let index = 0; index < 10; index++) node.addInfo(`k${index}`, new Uint8Array(200_000).fill(second));
    });
  });
  expect([atReady, hasStopped]).toEqual([10, true]);
  expect(leaves.map(({ what, member }) => `${member} ${what}`)).toEqual(["1 left", "1 left"]);
  // All ten values take 3.4 s.
  for (const [second] of nodes.get(3)!.getInfos<Uint8Array>("k").values()) expect(second).toBeGreaterThan(50);
});

test.each([
  // Slow start alone takes eight round trips.
  { policy: "shipped", latency: "500 ms", loss: "0 %", duration: "32 s" },
  // Reno carries about 25 kB/s here.
  { policy: "regional", latency: "250 ms", loss: "2 %", duration: "140 s" },
])(
  "1 MiB crosses a link of $latency with $loss loss under the $policy policy",
  ({ policy, latency, loss, duration }) => {
    const network = { sites: { names: ["a", "b"], latency, within: "1 ms" }, loss };
    const cluster = { nodes: 6, locality: "region={site}" };
    const { nodes, leaves } = watch({ duration, cluster, protocol: { policy }, network }, (node, host) => {
      if (node.id === 3) host.after("20 s", () => node.addInfo("k", new Uint8Array(1 << 20)));
    });
    expect([[...nodes.values()].map((node) => node.getInfos("k").size), leaves]).toEqual([Array(6).fill(1), []]);
  },
);

test("a node that restarts before its crash is noticed downloads the values only once", () => {
  const faults = [
    { at: "5 s", degrade: { nodes: [3], rate: "1 Mbit/s" } },
    { at: "6 s", crash: 3, restart: "1 s" },
  ];
  const { nodes } = watch({ duration: "40 s", cluster: { nodes: 12 }, faults }, (node) => {
    for (let index = 0; node.id === 1 && index < 30; index++) node.addInfo(`k${index}`, new Uint8Array(50_000));
  });
  expect(nodes.get(3)!.getInfos("k").size).toBe(30);
  expect(nodes.get(3)!.metrics().counters.bytesReceived).toBeLessThan(1.2 * 30 * 50_000);
});
