import { encodeValue } from "../../../../src/gossip/wire/checksum.ts";
import {
  encodeNodeDescriptor,
  encodeStoreDescriptor,
  type NodeDescriptor,
} from "../../../../src/gossip/wire/descriptors.ts";
import { ClusterObserver, type HeardInfo } from "../../../../src/tools/import/cockroach/observer.ts";

const start = 1_700_000_000_000_000_000n;
const second = 1_000_000_000;
const never = (1n << 63n) - 1n;

/** An info of a made-up cluster; times in seconds, no `ttl` for ever. */
export function heard(
  key: string,
  nodeId: number,
  data: Uint8Array | string,
  { at = 0, ttl, hops = 1 }: { at?: number; ttl?: number; hops?: number } = {},
): HeardInfo {
  const time = start + BigInt(Math.round(at * second));
  return {
    key,
    rawBytes: encodeValue(key, typeof data === "string" ? new TextEncoder().encode(data) : data),
    time,
    originStamp: time + 350n,
    ttlStamp: ttl === undefined ? never : time + BigInt(Math.round(ttl * second)),
    nodeId,
    hops,
  };
}

export function descriptorOf(nodeId: number, options: Partial<NodeDescriptor> = {}): NodeDescriptor {
  return {
    nodeId,
    address: `10.0.0.${nodeId}:26257`,
    attrs: [],
    locality: [],
    serverVersion: { major: 23, minor: 2, patch: 0, unstable: 0 },
    buildTag: "v23.2.4",
    startedAt: start,
    localityAddresses: [],
    ...options,
  };
}

/** The infos by which a node and its store are known. */
export function infosOfNode(node: NodeDescriptor, storeSize = 300): HeardInfo[] {
  const { nodeId } = node;
  const store = encodeStoreDescriptor({ storeId: nodeId, node, fields: "22.1", size: storeSize, changes: 0 });
  return [
    heard(`node:${nodeId}`, nodeId, encodeNodeDescriptor(node, "22.1"), { ttl: 7200 }),
    heard(`store:${nodeId}`, nodeId, store, { ttl: 20 }),
  ];
}

export function observed(infos: readonly HeardInfo[], isContinuous = false): ClusterObserver {
  const observer = new ClusterObserver({ isContinuous });
  for (const info of infos) observer.info(info);
  return observer;
}

/** The infos as `/_status/gossip/N` has them; `isGo`: as a debug zip does, with the names of the protobuf files and numbers that JSON.parse would round. */
export function statusJson(infos: readonly HeardInfo[], { isGo = false }: { isGo?: boolean } = {}): string {
  const int64 = (value: bigint | null) => (isGo ? `@${value}@` : String(value));
  const name = (camel: string) => (isGo ? camel.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`) : camel);
  const entries = infos.map(({ key, rawBytes, time, originStamp, ttlStamp, nodeId, hops }) => [
    key,
    {
      value: {
        [name("rawBytes")]: Buffer.from(rawBytes).toString("base64"),
        timestamp: { [name("wallTime")]: int64(time) },
      },
      [name("origStamp")]: int64(originStamp),
      [name("ttlStamp")]: int64(ttlStamp),
      ...(hops === 0 ? {} : { hops }),
      [name("nodeId")]: nodeId,
      ...(hops === 0 ? {} : { [name("peerId")]: 9 }),
    },
  ]);
  return JSON.stringify({ infos: Object.fromEntries(entries) }, null, 2).replace(/"@(-?\d+)@"/g, "$1");
}
