import { writeJson } from "../../../report/json.ts";
import { type ObservedCluster, publishingInterval } from "../cockroach/cluster.ts";
import { decodedValue } from "../cockroach/decoded-value.ts";

/**
 * All that was observed of a real cluster, for other programs. Durations are in nanoseconds, sizes in bytes, and 64-bit
 * integers texts. `value` is null where it cannot be read.
 */
export function clusterJson(cluster: ObservedCluster): string {
  const { infos, isContinuous, ...rest } = cluster;
  const readable = infos.map((info) => ({
    key: info.key,
    nodeId: info.nodeId,
    hops: info.hops,
    size: info.size,
    ttl: info.ttl,
    interval: publishingInterval(info, cluster),
    originStamps: info.originStamps,
    value: decodedValue(info),
  }));
  return writeJson(withoutBigints({ format: "gossipsim-cluster/1", isContinuous, ...rest, infos: readable }));
}

function withoutBigints(value: unknown): unknown {
  if (typeof value === "bigint") return String(value);
  if (Array.isArray(value)) return value.map(withoutBigints);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, withoutBigints(part)]));
}
