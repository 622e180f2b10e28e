import { releases } from "../../../gossip/releases/versions.ts";
import { encodeValue } from "../../../gossip/wire/checksum.ts";
import { encodeNodeDescriptor, encodeStoreDescriptor, type NodeDescriptor } from "../../../gossip/wire/descriptors.ts";
import { lookupMessage, toInt64 } from "../../../gossip/wire/proto.ts";
import { jsonOrNull } from "../../../kernel/json.ts";
import { versionIn } from "./cluster-rows.ts";
import { tiersIn } from "./localities.ts";
import type { ClusterObserver, HeardInfo } from "./observer.ts";
import { releaseOf } from "./release.ts";

/** Keys that every such output has. Unknown keys are accepted only next to these. */
const knownKey =
  /^(?:cluster-id|sentinel|first-range|(?:node|store|liveness|gossip-clients|distsql-\w+|health-alert):\d+)$/;

/**
 * Reads lines that `cockroach debug gossip-values` prints: `"node:1": {NodeID:1 Address:…}`. The values are encoded
 * again, so that their sizes are those of the release, or nearly. The reader returns how many infos are certain now,
 * those of earlier lines included.
 */
export function gossipValueReader(observer: ClusterObserver): (line: string) => number {
  /** Lines before the first with a known key: they may be anything. */
  let early: HeardInfo[] | null = [];
  return (line) => {
    const info = infoIn(line);
    if (info === null) return 0;
    if (early !== null && !knownKey.test(info.key)) {
      if (early.length < maxEarly) early.push(info);
      return 0;
    }
    const infos = [...(early ?? []), info];
    early = null;
    for (const each of infos) observer.info(each);
    return infos.length;
  };
}

const maxEarly = 10_000;

function infoIn(line: string): HeardInfo | null {
  const [, quoted, text] = /^\s*("(?:[^"\\]|\\.){1,1000}"): ?(.*)$/.exec(line) ?? [];
  const key = quoted === undefined ? null : (jsonOrNull(quoted) as string | null);
  if (key === null || text === undefined) return null;
  const id = Number(/:(\d{1,9})$/.exec(key)?.[1] ?? 0);
  const { data, nodeId } = valueIn(key, id, text);
  return { key, rawBytes: encodeValue(key, data), time: null, originStamp: null, ttlStamp: null, nodeId, hops: 0 };
}

interface Value {
  readonly data: Uint8Array;
  /** The publisher according to its key or text; 0 if unknown. */
  readonly nodeId: number;
}

function valueIn(key: string, id: number, text: string): Value {
  const [kind] = key.split(":", 1);
  if (kind === "node") return { data: nodeBytes(nodeIn(text)), nodeId: id };
  if (kind === "store") return storeOf(text);
  if (kind === "liveness") return { data: livenessBytes(text), nodeId: 0 };
  if (kind === "first-range") return { data: rangeBytes(text), nodeId: 0 };
  if (kind === "distsql-version") return { data: versionBytes(text), nodeId: id };
  if (kind === "distsql-draining") {
    const message = { draining: /Draining:true/.test(text) };
    return { data: encode("cockroach.distsqlrun.DistSQLDrainingInfo", message), nodeId: id };
  }
  const uuid = text.replaceAll("-", "").trim();
  const isId = (kind === "cluster-id" || kind === "sentinel") && /^[\da-f]{32}$/i.test(uuid);
  if (isId) return { data: Uint8Array.fromHex(uuid), nodeId: 0 };
  return { data: new TextEncoder().encode(text.trim()), nodeId: id };
}

/** A field of a Go struct as it is printed: `Name:value`, up to the next space or bracket. */
function fieldIn(text: string, name: string): string {
  return new RegExp(`(?:^|[{\\s])${name}:([^\\s{}]*)`).exec(text)?.[1] ?? "";
}

function numberOf(text: string): number {
  const number = Number(text);
  return Number.isSafeInteger(number) && number >= 0 && number <= 0x7fffffff ? number : 0;
}

function nodeIn(text: string): NodeDescriptor {
  return {
    nodeId: numberOf(fieldIn(text, "NodeID")),
    address: fieldIn(text, "AddressField") || fieldIn(text, "Address"),
    attrs: fieldIn(text, "Attrs")
      .split(",")
      .filter((attribute) => attribute !== ""),
    locality: tiersIn(fieldIn(text, "Locality")),
    serverVersion: versionIn(fieldIn(text, "ServerVersion")) ?? { major: 0, minor: 0, patch: 0, unstable: 0 },
    buildTag: fieldIn(text, "BuildTag"),
    startedAt: /^\d{1,18}$|^[1-8]\d{18}$/.test(fieldIn(text, "StartedAt")) ? BigInt(fieldIn(text, "StartedAt")) : 0n,
    localityAddresses: [],
  };
}

function fieldsOf({ serverVersion, buildTag }: NodeDescriptor) {
  return releases[releaseOf({ version: serverVersion, buildTag }) ?? "cockroach-2.1"].descriptorFields;
}

function nodeBytes(node: NodeDescriptor): Uint8Array {
  return encodeNodeDescriptor(node, fieldsOf(node));
}

function storeOf(text: string): Value {
  const node = nodeIn(text.slice(text.indexOf("Node:") + 5));
  const amount = (name: string) => bytesIn(new RegExp(`\\b${name}=([\\d.]+ ?\\w+)`).exec(text)?.[1]);
  const count = (name: string) => Number(new RegExp(`\\b${name}=([\\d.]+)`).exec(text)?.[1] ?? 0) || 0;
  const data = encodeStoreDescriptor({
    storeId: numberOf(fieldIn(text, "StoreID")),
    node,
    fields: fieldsOf(node),
    size: 0,
    changes: 0,
    capacity: {
      capacity: amount("capacity"),
      available: amount("available"),
      used: amount("used"),
      logicalBytes: amount("logicalBytes"),
      ranges: numberOf(String(count("ranges"))),
      leases: numberOf(String(count("leases"))),
      queriesPerSecond: count("queries"),
      writesPerSecond: count("writes"),
    },
  });
  return { data, nodeId: node.nodeId };
}

/** "3.7 GiB"; 0 where there is none. */
function bytesIn(text = ""): number {
  const [, digits = "0", unit = "B"] = /^([\d.]+) ?([a-z]\w*)$/i.exec(text) ?? [];
  let bytes = Number(digits);
  for (let steps = units.indexOf(unit); steps > 0; steps--) bytes *= 1024;
  return Number.isSafeInteger(Math.round(bytes)) ? Math.round(bytes) : 0;
}

const units: readonly string[] = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];

/**
 * `{NodeID:1 Epoch:7 Expiration:1600000000.5,0 Draining:true}`, or in short `liveness(nid:1 epo:7 exp:1600000000.5,0
 * drain:true)`
 */
function livenessBytes(text: string): Uint8Array {
  const [, seconds = "0", fraction = ""] = /\b(?:Expiration|exp):(\d{1,10})(?:\.(\d{1,9}))?/.exec(text) ?? [];
  const number = (names: string) => numberOf(new RegExp(`\\b(?:${names}):(\\d+)`).exec(text)?.[1] ?? "");
  return encode("cockroach.storage.Liveness", {
    node_id: number("NodeID|nid"),
    epoch: toInt64(BigInt(number("Epoch|epo"))),
    expiration: { wall_time: toInt64(BigInt(seconds) * 1_000_000_000n + BigInt(fraction.padEnd(9, "0"))), logical: 0 },
    draining: /\b(?:Draining|drain):true/.test(text),
    decommissioning: /\b(?:Decommissioning|decom):true|membership:decommission/i.test(text),
  });
}

/** `r1:/{Min-System/NodeLiveness} [(n1,s1):1, (n2,s2):2, next=3, gen=0]` */
function rangeBytes(text: string): Uint8Array {
  const replicas = [...text.matchAll(/\(n(\d{1,9}),s(\d{1,9})\):(\d{1,9})/g)].map(([, node, store, replica]) => ({
    node_id: numberOf(node ?? ""),
    store_id: numberOf(store ?? ""),
    replica_id: numberOf(replica ?? ""),
  }));
  return encode("cockroach.roachpb.RangeDescriptor", {
    range_id: toInt64(1n),
    start_key: new Uint8Array(),
    end_key: new TextEncoder().encode("\x04\0liveness-"),
    replicas,
    next_replica_id: numberOf(/next=(\d{1,9})/.exec(text)?.[1] ?? ""),
  });
}

function versionBytes(text: string): Uint8Array {
  return encode("cockroach.distsqlrun.DistSQLVersionGossipInfo", {
    version: numberOf(fieldIn(text, "Version")),
    min_accepted_version: numberOf(fieldIn(text, "MinAcceptedVersion")),
  });
}

function encode(name: Parameters<typeof lookupMessage>[0], message: object): Uint8Array {
  return lookupMessage(name).encode(message).finish().slice();
}
