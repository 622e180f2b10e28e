import { defaults } from "../defaults.ts";
import type { Declared } from "../schema.ts";
import { type WrittenMapping, writtenAt } from "../written.ts";

/** A remark on the fields that only CockroachDB's protocol reads, if the scenario sets any. Spelled-out defaults do not count. */
export function ignoredFields(
  { cluster, network, host, workload = [], faults }: Declared,
  tree: WrittenMapping,
  preset: string,
): string[] {
  const { transport, keepalive } = network;
  const { kind, compression } = typeof transport === "string" ? { kind: transport, compression: "none" } : transport;
  const silence = writtenAt(tree, ["network", "keepalive", "silence"]);
  const isSet = {
    "`use` in `workload`": workload.some((item) => "use" in item),
    "a group's `protocol` or `use`": cluster.groups?.some((group) => (group.protocol ?? group.use) !== undefined),
    "`cluster.start.as`": cluster.start.as !== "new",
    "`cluster.start.ids`": (cluster.start.ids ?? "at-start") !== "at-start",
    "`cluster.start.listen`": cluster.start.listen === "early",
    "`network.keepalive`":
      keepalive.heartbeat !== undefined || (silence?.kind === "scalar" && silence.value !== defaults.silence),
    "`network.connectTimeout`": network.connectTimeout !== undefined,
    "TLS and snappy in `network.transport`": kind === "grpc-tls" || compression !== "none",
    "`host.callbacks`": (host.callbacks?.length ?? 0) > 0,
    "`host.processing.stream` and `wakeDelay`": host.processing.stream > 0 || host.processing.wakeDelay > 0,
    "a `clock` fault": faults.some((fault) => "clock" in fault),
  };
  const fields = Object.entries(isSet).flatMap(([field, is]) => (is ? [field] : []));
  return fields.length === 0 ? [] : [`only for CockroachDB, and without effect on ${preset}: ${fields.join("; ")}`];
}
