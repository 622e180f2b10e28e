import { describe, expect, test } from "vitest";
import { type Release, releaseNames, releases, steps } from "../../src/gossip/releases/versions.ts";
import {
  connectedNode,
  dials,
  forwardFrom,
  hangUp,
  nodeInfo,
  reasons,
  requestFrom,
  responseFrom,
} from "../gossip/conversation.ts";
import { addressOf, info, TestNode } from "../gossip/support.ts";
import { parse } from "../scenario/support.ts";
import { record, type ScenarioParts, scenario, second, sizeOf, ttlOf } from "./support.ts";

/** What a cluster of three publishes under a key: seconds of the first two, ttl in seconds and size of the value; `use` adds options. */
function published(release: Release, key: string, { use = "", duration = "8 s" } = {}) {
  const { infos } = record({
    nodes: 3,
    protocol: `preset: ${release}`,
    workload: [`{ use: { version: ${release}, ${use} } }`],
    duration,
  });
  const own = infos.filter(({ info }) => info.key === key && info.hops === 0);
  const times = own.map(({ time }) => time / second);
  const [first] = own;
  return {
    count: own.length,
    /** Of the last two. */
    interval: Math.round(100 * ((times.at(-1) ?? 0) - (times.at(-2) ?? 0))) / 100,
    ttl: first === undefined ? 0 : ttlOf(first.info),
    size: first === undefined ? 0 : sizeOf(first.info),
  };
}

const accepts = (release: Release, option: string) =>
  !scenario({ workload: [`{ use: { version: ${release}, ${option} } }`] }).remarks.some((remark) =>
    remark.includes("does nothing"),
  );

/** The liveness keys that node 2 of five publishes at once when it takes over from node 1. */
function takenOver(parts: ScenarioParts): string[] {
  const { infos } = record({ ...parts, nodes: 5, faults: ["{ crash: 1, at: 10 s }"], duration: "25 s" });
  const taken = infos.filter(({ info, node }) => node === 2 && info.nodeId === 2 && info.key.startsWith("liveness:"));
  return taken.filter(({ time }) => time === taken[0]?.time).map(({ info }) => info.key);
}

/** Mean seconds between two descriptors of a store whose ranges change every 10 ms. */
const eager = (release: Release, ranges: number) =>
  8 / published(release, "store:2", { use: `rangesPerStore: ${ranges}, storeChangeInterval: 10 ms` }).count;

/** What each option does, as far as one can see it from outside. Each that a release has changed must be here. */
const shows: Readonly<Record<string, (release: Release) => unknown>> = {
  addressReuse(release) {
    const node = new TestNode({ options: releases[release] });
    node.describe(2, addressOf(7));
    node.describe(3, addressOf(7));
    return node.gossip.getInfo("node:2")?.length === 0 ? "erased" : "kept";
  },
  dialBreaker(release) {
    const node = new TestNode({ options: releases[release] });
    node.environment.uniformNumber = 0.999;
    node.gossip.start([addressOf(2)]);
    node.environment.settle();
    for (let failures = 0; failures < 3; failures++) {
      hangUp(node, node.lastDialled, "connection refused");
      node.environment.advance(second);
    }
    return [node.environment.dialled.length, reasons(node)];
  },
  dialsUnresolved(release) {
    const { node, stream } = connectedNode({ options: releases[release] });
    for (const id of [3, 4]) node.environment.unresolvable.add(addressOf(id));
    stream.handler.received(forwardFrom(2, 3));
    node.environment.settle();
    const other = new TestNode({ options: releases[release] });
    other.environment.unresolvable.add(addressOf(4));
    other.gossip.start([addressOf(4)]);
    return [dials(node), dials(other)];
  },
  descriptorFields: (release) => published(release, "node:2").size,
  clientsInterval: (release) => published(release, "gossip-clients:2").count > 0,
  tightenInterval(release) {
    // Nodes 8 and 9 are too far away. The first look finds nobody; within a second only a release without a pause looks again.
    const node = new TestNode({ options: releases[release] });
    node.accept(requestFrom(2, { delta: [nodeInfo(2)] }));
    node.accept(requestFrom(3, { delta: [nodeInfo(8, 9)] }));
    return node.environment.dialled.length;
  },
  highWaterStamps(release) {
    const { sent } = record({ nodes: 3, protocol: `preset: ${release}`, workload: [`{ use: ${release} }`] });
    const last = sent.slice(-20).map(({ message }) => message.stamps.count);
    return last.some((count) => count === 0) ? "differences" : "all";
  },
  stallInterval(release) {
    const { node, stream } = connectedNode({ options: releases[release] });
    const { environment } = node;
    const ttlStamp = environment.time + 20 * second;
    stream.handler.received(responseFrom(2, [nodeInfo(3), info({ key: "sentinel", nodeId: 2, ttlStamp })]));
    environment.advance(20 * second);
    const before = environment.dialled.length;
    let waited = 0;
    for (; environment.dialled.length === before && waited < 50; waited++) environment.advance(second / 10);
    return waited;
  },
  batchDelay(release) {
    const { infos } = record({
      nodes: 2,
      protocol: `preset: ${release}`,
      workload: ["{ key: k, from: 1, size: 9 B, at: 4 s }"],
    });
    const [from, to] = infos.filter(({ info }) => info.key === "k").map(({ time }) => time / second);
    return to !== undefined && from !== undefined && to - from > 0.01 ? "waits" : "at once";
  },
  callbackWorkers(release) {
    const { gossip, environment } = new TestNode({ options: releases[release] });
    const called: string[] = [];
    for (const key of ["slow", "other"]) {
      gossip.registerCallback({ prefix: key }, (found) => called.push(found), { duration: () => second });
      gossip.addInfo(`${key}:1`, new Uint8Array(), 0);
    }
    environment.settle();
    return called;
  },
  storeSize: (release) => published(release, "store:2").size,
  tableStatistics: (release) => accepts(release, "tableStatistics: 1 s"),
  systemConfig: (release) => published(release, "system-db").size,
  storeInterval: (release) => published(release, "store:2").ttl / 2,
  storeChangeRule: (release) => eager(release, 600) > 1,
  storeChangeShare: (release) => Math.round(10 * eager(release, 600)),
  minStoreChanges: (release) => Math.round(100 * eager(release, 10)) / 100,
  maxStoreChanges: (release) => eager(release, 2000) > 0.3,
  livenessTakeover: (release) =>
    new Set(takenOver({ protocol: `preset: ${release}`, workload: [`{ use: ${release} }`] })).size,
  sentinelTtl: (release) => published(release, "sentinel").ttl,
  leaseDuration: (release) => 2 * published(release, "liveness:2", { duration: "12 s" }).interval,
  storeSpacing: (release) => eager(release, 10) > 1.5,
  distsqlVersion: (release) => published(release, "distsql-version:2").count,
};

const names = releaseNames.filter((name) => name !== "greatdb").reverse();
const differences = names.slice(3).flatMap((release) => {
  const step: { protocol?: object; background?: object } = steps[release];
  const before = names[names.indexOf(release) - 1];
  const options = Object.keys({ ...step.protocol, ...step.background });
  return options.map((option) => ({ release, before: before as Release, option }));
});

// presets.test.ts has the differences between 1.0, 2.0 and 2.1.
describe("each difference between successive releases has an effect", () => {
  test.each(differences)("$release: $option", ({ release, before, option }) => {
    expect(shows[option](release)).not.toEqual(shows[option](before));
  });
});

test("connections have the timers of the preset, unless the scenario sets them", () => {
  const timers = (release: string, network = "") => {
    const { keepalive, connectTimeout } = scenario({ protocol: `preset: ${release}`, network }).network;
    return [keepalive.heartbeat / second, connectTimeout / second];
  };
  expect(timers("cockroach-22.2")).toEqual([3, 6]);
  expect(timers("cockroach-23.1")).toEqual([1, 4]);
  expect(timers("cockroach-25.4", "keepalive: { heartbeat: 2 s }, connectTimeout: 9 s")).toEqual([2, 9]);
});

test("a new holder of the liveness range also publishes the records of removed nodes", () => {
  const burst = takenOver({ workload: ["{ use: { version: cockroach-19.1, removedNodes: 2 } }"] });
  expect(burst.sort()).toEqual([1, 2, 3, 4, 5, 6, 7].map((id) => `liveness:${id}`));
});

test("an upgraded node runs the new release, and keeps the options that the scenario set itself", () => {
  const { infos } = record({
    nodes: 3,
    protocol: "preset: cockroach-22.1, maxHops: 4",
    workload: ["{ use: { version: cockroach-22.1, storeSize: 333 B } }"],
    faults: ["{ upgrade: { to: cockroach-25.4 }, at: 2 s, each: 4 s, drain: 1 s, restart: 1 s }"],
    duration: "16 s",
  });
  const own = infos.filter(({ info, node }) => node === 2 && info.hops === 0 && info.nodeId === 2);
  const clients = own.filter(({ info }) => info.key === "gossip-clients:2").map(({ time }) => time / second);
  expect(Math.max(...clients)).toBeGreaterThan(5);
  expect(Math.max(...clients)).toBeLessThan(7);
  const stores = own.filter(({ info }) => info.key === "store:2");
  const ttls = stores.map(({ info }) => ttlOf(info));
  expect(ttls).toEqual([120, 20, ...ttls.slice(2)]);
  expect(stores.map(({ info }) => sizeOf(info))).toEqual(stores.map(() => 333));
});

test("groups with different releases form one cluster", () => {
  const { protocol, workload } = scenario({
    protocol: "preset: cockroach-22.1",
    workload: ["{ use: cockroach-22.1 }"],
  });
  const mixed = parse(`
name: mixed
duration: 10 s
cluster:
  groups: [{ name: old, nodes: 3 }, { name: new, nodes: 3, protocol: { preset: cockroach-25.4 } }]
network: { sites: { latency: 1 ms } }
protocol: { preset: cockroach-22.1 }
workload: [{ use: cockroach-22.1 }]
`);
  expect([mixed.protocol, mixed.workload]).toEqual([protocol, workload]);
  const { infos } = record(mixed);
  const keys = (node: number) => new Set(infos.filter((item) => item.node === node).map(({ info }) => info.key));
  const clients = [1, 2, 3, 4, 5, 6].filter((node) => keys(1).has(`gossip-clients:${node}`));
  expect(clients).toEqual([1, 2, 3]);
  for (const node of [1, 4, 6]) expect(keys(node)).toEqual(keys(2));
});
