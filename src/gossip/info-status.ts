import type { Gossip } from "./gossip.ts";
import type { Info, InfoRecord } from "./info.ts";
import type { Metrics } from "./peers/metrics.ts";
import { nanosecondsSince1970, type Stamp } from "./stamp.ts";
import type { ConnectionStatus } from "./status.ts";

/** The part of each info's JSON that is the same at all nodes. */
export type RecordsJson = Map<InfoRecord, object>;

/**
 * Everything that a node knows, as plain JSON with the field names of CockroachDB's `/_status/gossip/local`. 64-bit
 * integers are texts; sizes and ids are numbers. `rawBytesOf` may show other values, with their headers, than those
 * that the node holds. Calls for several nodes may share `shown`.
 *
 * Rules: B.13.
 */
export function infoStatus(
  gossip: Gossip,
  rawBytesOf = (info: Info): Uint8Array => info.value.bytes,
  shown: RecordsJson = new Map(),
): object {
  const { client, server, connectivity } = gossip.status();
  const infos = gossip.store.held().sort((a, b) => (a.key < b.key ? -1 : 1));
  const infoJson = (info: Info) => {
    const { record, hops, nodeId, peerId } = info;
    return { ...shown.getOrInsertComputed(record, () => recordJson(record, rawBytesOf(info))), hops, nodeId, peerId };
  };
  return {
    infos: Object.fromEntries(infos.map((info) => [info.key, infoJson(info)])),
    client: {
      connStatus: client.connections.map((connection) => ({
        connStatus: connectionJson(connection),
        metrics: metricsJson(connection.metrics),
      })),
      maxConns: client.maxConnections,
    },
    server: {
      connStatus: server.connections.map(connectionJson),
      maxConns: server.maxConnections,
      metrics: metricsJson(server.metrics),
    },
    connectivity: {
      sentinelNodeId: connectivity.sentinelNodeId,
      clientConns: connectivity.clients.map(([sourceId, targetId]) => ({ sourceId, targetId })),
    },
  };
}

function recordJson({ value, originStamp, ttlStamp }: InfoRecord, rawBytes: Uint8Array): object {
  return {
    value: {
      rawBytes: rawBytes.toBase64(),
      timestamp: { wallTime: int64(value.time), logical: 0 },
    },
    origStamp: int64(originStamp),
    ttlStamp: int64(ttlStamp),
  };
}

function connectionJson({ nodeId, address, age }: ConnectionStatus): object {
  return { nodeId, address, ageNanos: String(age) };
}

function metricsJson(metrics: Metrics): object {
  return {
    bytesReceived: String(metrics.bytesReceived),
    bytesSent: String(metrics.bytesSent),
    infosReceived: String(metrics.infosReceived),
    infosSent: String(metrics.infosSent),
    connsRefused: String(metrics.connectionsRefused),
  };
}

function int64(stamp: Stamp): string {
  return String(nanosecondsSince1970(stamp));
}
