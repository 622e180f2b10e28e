import { expect, test } from "vitest";
import { releases } from "../../../src/gossip/releases/versions.ts";
import { encodeNodeDescriptor } from "../../../src/gossip/wire/descriptors.ts";
import type { NetworkNode } from "../../../src/node/grpc/network-node.ts";
import { Gossip } from "../../../src/node/index.ts";
import { gossipsim } from "../../cli/support.ts";
import { addressOf, runNode } from "./node-process.ts";
import { descriptorOf, listeningNode, until } from "./support.ts";

// `gossipsim node --join` in a cluster that stands in for CockroachDB's: node 1 has stores 1 and 2, and nodes 2 and 3 share an address.

let real: NetworkNode;

const store = Uint8Array.of(8, 2);

async function startReal(): Promise<void> {
  ({ node: real } = await listeningNode({ options: releases["cockroach-25.4"] }));
  const { gossip, address } = real;
  const described = (id: number, at: string) => ({ ...descriptorOf(id, at), buildTag: "v25.4.0" });
  gossip.start([]);
  gossip.setNodeDescriptor(described(1, address));
  for (const id of [2, 3])
    gossip.restoreInfo(id, `node:${id}`, encodeNodeDescriptor(described(id, "127.0.0.1:1"), "22.1"));
  for (const key of ["cluster-id", "sentinel"]) gossip.addInfo(key, new Uint8Array(16).fill(7), 0);
  for (const key of ["first-range", "store:1", "store:2", "store:4"]) gossip.addInfo(key, store, 0);
}

/** Joins, leaves again, and gives the node's id with the keys that it has published. */
async function visit(...args: string[]): Promise<{ id: number; keys: string[] }> {
  await startReal();
  const node = runNode("--join", real.address, ...args);
  const id = Number((await node.line("node id")).nodeId);
  await until(() => real.gossip.addressOf(id) !== null);
  if (args.includes("--imitate")) await until(() => real.gossip.store.get(`store:${id}`)?.nodeId === id);
  expect(real.gossip.addressOf(id)).toBe(await addressOf(node));
  expect((await node.stop()).code).toBe(0);
  const own = real.gossip.store.held().filter(({ nodeId }) => nodeId === id);
  return { id, keys: own.map(({ key }) => key).filter((key) => !key.startsWith("gossip-")) };
}

test.each(["cockroach-2.0", "cockroach-2.1", "cockroach-25.4"])(
  "among real nodes, a node of %s erases nobody, takes no id that the cluster will hand out, and only describes itself",
  { tags: "slow" },
  async (preset) => {
    const { id, keys } = await visit("--preset", preset);
    expect(id).toBeGreaterThanOrEqual(1_000_000);
    expect(keys).toEqual([`node:${id}`]);
    expect([2, 3].map((other) => real.gossip.addressOf(other))).toEqual(["127.0.0.1:1", "127.0.0.1:1"]);
  },
);

test("a node with the id of a real store leaves that store alone", { tags: "slow" }, async () => {
  expect(await visit("--id", "4")).toEqual({ id: 4, keys: ["node:4"] });
  expect(real.gossip.getInfo("store:4")).toEqual(store);
});

test("--imitate publishes a store among real nodes, but never the first range", { tags: "slow" }, async () => {
  const { id, keys } = await visit("--imitate");
  expect(keys).toEqual(expect.arrayContaining([`store:${id}`, `distsql-draining:${id}`]));
  expect(keys).not.toContain("first-range");
});

test("a node with the id of a real node ends without having published anything", { tags: "slow" }, async () => {
  await startReal();
  const before = real.gossip.store.held();
  const { code, err } = await gossipsim("/", ["node", "--listen", "127.0.0.1:0", "--join", real.address, "--id", "2"]);
  expect(code).toBe(2);
  expect(err).toContain("gossipsim: the node at 127.0.0.1:1 has the id 2 already; choose another with --id");
  expect(real.gossip.store.held()).toEqual(before);
});

test("an application's node leaves the sentinel to the real nodes, and reads their values as bytes", {
  tags: "slow",
}, async () => {
  await startReal();
  const node = await Gossip.start({ join: [real.address], failureTimeout: "600 ms" });
  await node.ready();
  expect(node.getInfo("store:2")).toEqual(store);
  // Its member record is renewed more rarely than a sentinel is overdue.
  const beats = new Set<unknown>();
  await until(() => beats.add(real.gossip.store.get(`gossip-member:${node.id}`)?.originStamp).size > 5);
  await node.stop();
  expect(real.gossip.store.get("sentinel")?.nodeId).toBe(1);
});
