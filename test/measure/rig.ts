// Builds the events that tests feed to a probe, in place of a simulation.
import { lifeEvents } from "../../src/measure/world/liveness.ts";
import { StateTable } from "../../src/measure/world/state-table.ts";
import { addressOf } from "../../src/simulation/address.ts";
import type { OverlayEvent, TracedInfo, TracedMessage } from "../../src/simulation/traced.ts";
import { scenarioOf } from "./support.ts";

export const [us, ms, s] = [1e3, 1e6, 1e9];

/** 1 to `count`. */
export const ids = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

/** The pairs of numbers in a text such as "1-2 2-3": links between nodes, or spans of time. */
export const pairsOf = (text: string) => text.split(" ").map((pair) => pair.split("-").map(Number));

/** Nodes that start together and need no processor time. */
export const clusterOf = (nodes: number, fields: object = {}) =>
  scenarioOf({
    duration: "100 s",
    cluster: { nodes, start: { within: "0 s" } },
    host: { processing: { message: "0 s", info: "0 s" } },
    workload: [],
    ...fields,
  });

/** Two nodes without latency, so that deadlines are round numbers. The parser would refuse them. */
export function instantPair() {
  const scenario = clusterOf(2);
  return { ...scenario, network: { ...scenario.network, latency: [0] } };
}

const keyIndices = new Map<string, number>();

/** A version as its origin holds it. */
export function version(key: string, origin: number, time: number, more: Partial<TracedInfo> = {}): TracedInfo {
  const index = keyIndices.get(key) ?? keyIndices.size;
  keyIndices.set(key, index);
  const subject = key.startsWith("node:") ? Number(key.slice(5)) : null;
  const record = { key: { text: key, index, nodeId: subject }, time, nodeId: origin };
  const value = { ttlStamp: Infinity, isEmpty: false, length: 8, entryLength: 10 };
  return { record, key, keyIndex: index, nodeId: origin, hops: 0, peerId: 0, ...value, ...more };
}

export const relayed = (info: TracedInfo, peerId = info.nodeId, hops = 1): TracedInfo => ({ ...info, peerId, hops });

export function message(
  envelope: number,
  delta: TracedInfo[] = [],
  { stamps = 0, identity = 0, ...more } = {},
): TracedMessage {
  const infos = delta.reduce((sum, { entryLength }) => sum + entryLength, 0);
  return {
    kind: "request-delta",
    length: infos + stamps + identity + envelope,
    lengths: { infos, stamps, identity, envelope },
    nodeId: 1,
    stampCount: 0,
    changeCount: 0,
    delta,
    infoCount: delta.length,
    keyIndexAt: (index) => delta[index]!.keyIndex,
    entryLengthAt: (index) => delta[index]!.entryLength,
    versionAt: (index) => delta[index]!.record,
    ...more,
  };
}

export const idle = { busy: 0, backlog: 0, currentBacklog: 0 };

/** Starts these nodes. */
export function start(probe, nodes: readonly number[], time = 0): void {
  for (const nodeId of nodes) probe.nodeUp(time, nodeId, { nodeId, clientPeers: () => [] }, idle);
}

/** Starts nodes that all see each other alive. */
export function startAcquainted(probe, count: number): void {
  start(probe, ids(count));
  for (const node of ids(count)) for (const peer of ids(count)) probe.viewChanged(0, node, peer, "alive");
}

export const dialled = (server: number, cause = "bootstrap") =>
  ({ type: "dialled", address: addressOf(server), cause }) as OverlayEvent;

/** Pass `peerId: 0` for a server that never answered. */
export const hungUp = (server: number, more = {}): OverlayEvent => ({
  type: "hung-up",
  address: addressOf(server),
  peerId: server,
  code: "reset",
  reason: "reset",
  ...more,
});

export function connect(probe, time: number, client: number, server: number): void {
  probe.connection(time, client, dialled(server));
  probe.connection(time, server, { type: "accepted", peerId: client });
}

export const crash = (...nodes: number[]) => ({ kind: "crash", nodes, memory: "lost" }) as const;
export const partition = (...sides: number[][]) => ({ kind: "partition", sides }) as const;
export const between = (from: number[], to: number[], oneWay = false) =>
  ({ kind: "between", from, to, oneWay }) as const;
export const degrade = (reach: object, more = {}) => ({
  kind: "degrade",
  reach,
  latency: 1,
  loss: 0,
  duplicate: 0,
  rate: Infinity,
  ...more,
});

/** Typed arrays as plain ones, for comparison. */
export const plain = (columns: Record<string, Iterable<unknown>>) =>
  Object.fromEntries(Object.entries(columns).map(([name, values]) => [name, [...values]]));

/** Equally long columns as rows. */
export function rowsOf(columns: Record<string, Iterable<unknown>>): unknown[][] {
  const all = Object.values(plain(columns));
  return all[0]!.map((_, row) => all.map((column) => column[row]));
}

/** A probe that reads a table of nodes, together with that table, which gets each event first. */
export function withTable(make) {
  const table = new StateTable(8);
  const probe = make(table);
  const both =
    (name) =>
    (...event) => {
      table[name](...event);
      probe[name]?.(...event);
    };
  return { ...probe, ...Object.fromEntries(lifeEvents.map((name) => [name, both(name)])) };
}
