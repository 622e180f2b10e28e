import { clusterIdKey, nodeIdOfKey, storeIdOfKey } from "../../../gossip/keys.ts";
import { decodeNodeDescriptor, type NodeDescriptor } from "../../../gossip/wire/descriptors.ts";
import type { Duration } from "../../../kernel/time.ts";
import { formatCount } from "../../../kernel/units.ts";
import { maxNodes } from "../../../scenario/cluster/node-fields.ts";
import { show } from "../../../scenario/written.ts";
import { type ObservedCluster, type ObservedInfo, type ObservedNode, tidied } from "./cluster.ts";
import { type ConnectionReport, latestConnections, publishedReports } from "./connection-reports.ts";
import { formatNodes, liveNodes, type NodeStates } from "./live-nodes.ts";
import { isRedacted } from "./localities.ts";
import { decodeLiveness, decodeReplicas, decodeStore, uuidOf } from "./stored-values.ts";

/** The data that a `ClusterObserver` has collected. */
export interface Heard extends NodeStates, Pick<ObservedCluster, "infos" | "roundTrips" | "isContinuous"> {
  /** Nodes reported by other nodes, by id. */
  readonly told: ReadonlyMap<number, Pick<ObservedNode, "address"> & Partial<ObservedNode>>;
  /** The builds that logs name, by node; 0 for an unknown one. */
  readonly buildTags: ReadonlyMap<number, string>;
  /** How many nodes there are at least. */
  readonly nodeCount: number;
  readonly reports: readonly ConnectionReport[];
  /** Gets a note about each value that cannot be decoded. */
  readonly skipped: Set<string>;
}

/** Extracts nodes, stores, connections and ranges from the values of infos. */
export function assembledCluster(heard: Heard): ObservedCluster {
  const { infos, skipped } = heard;
  const decoded = <T>(isWanted: (key: string) => boolean, decode: (value: Uint8Array, info: ObservedInfo) => T): T[] =>
    infos.flatMap((info) => {
      if (info.value.length === 0 || !isWanted(info.key)) return [];
      try {
        return [decode(info.value, info)];
      } catch {
        skipped.add(`the value of ${show(info.key)} cannot be decoded: only its size is used`);
        return [];
      }
    });
  const connections = latestConnections([...heard.reports, ...publishedReports(infos)]);
  const stores = decoded((key) => storeIdOfKey(key) !== null, decodeStore);
  const descriptors = decoded((key) => nodeIdOfKey(key) !== null, decodeNodeDescriptor);
  const all = allNodes(heard, descriptors, stores, connections);
  const expirations = new Map(heard.expirations);
  for (const { nodeId, expiration } of decoded((key) => key.startsWith("liveness:"), decodeLiveness)) {
    const seconds = Number(expiration / 1_000_000_000n);
    if (seconds > (expirations.get(nodeId) ?? 0)) expirations.set(nodeId, seconds);
  }
  const live = liveNodes(all.nodes, { absent: heard.absent, expirations });
  const ids = new Set(live.nodes.map(({ id }) => id));
  const [clusterId = null] = decoded((key) => key === clusterIdKey, uuidOf);
  const [rangeReplicas = []] = decoded((key) => key === "first-range", decodeReplicas);
  const leases = decoded((key) => key.startsWith("liveness:"), leaseOf);
  return {
    clusterId,
    nodes: live.nodes.map((node) => ({ ...node, locality: node.locality.filter(({ value }) => !isRedacted(value)) })),
    infos,
    connections: connections.filter(({ client, server }) => ids.has(client) && ids.has(server)),
    roundTrips: heard.roundTrips.filter(({ from, to }) => ids.has(from) && ids.has(to)),
    rangeReplicas,
    leaseDuration: leases.find((duration) => duration !== null && duration > 0) ?? null,
    isContinuous: heard.isContinuous,
    skipped: [...live.skipped, ...skipped],
    assumed: [...all.assumed, ...live.assumed, ...redaction(live.nodes)],
  };
}

function redaction(nodes: readonly ObservedNode[]): string[] {
  const hidden = ({ locality }: ObservedNode) =>
    locality.filter(({ value }) => isRedacted(value)).map(({ key }) => show(key));
  const ids = nodes.filter((node) => hidden(node).length > 0).map(({ id }) => id);
  const keys = [...new Set(nodes.flatMap(hidden))].slice(0, 5).join(" and ");
  return ids.length === 0 ? [] : [`no difference in ${keys} among ${formatNodes(ids)}: the source is redacted there`];
}

/** A record is published as soon as it is renewed. */
function leaseOf(value: Uint8Array, { originStamps }: ObservedInfo): Duration | null {
  const { expiration } = decodeLiveness(value);
  const stamp = originStamps.at(-1);
  return stamp === undefined ? null : tidied(Number(expiration - stamp));
}

function allNodes(
  { told, nodeCount, buildTags }: Heard,
  descriptors: readonly NodeDescriptor[],
  stores: readonly { readonly storeId: number; readonly nodeId: number }[],
  connections: ObservedCluster["connections"],
): Pick<ObservedCluster, "nodes" | "assumed"> {
  const described = new Map(descriptors.filter(({ nodeId }) => nodeId > 0).map((each) => [each.nodeId, each]));
  const storesOf = new Map<number, number[]>();
  for (const { storeId, nodeId } of stores) storesOf.getOrInsert(nodeId, []).push(storeId);
  const ids = new Set([...described.keys(), ...told.keys()]);
  for (const { client, server } of connections) ids.add(client).add(server);
  // Descriptors of stores live for a minute or two, so that a removed node may still have some.
  if (described.size === 0) for (const nodeId of storesOf.keys()) if (nodeId > 0) ids.add(nodeId);
  const assumed = addUnnamed(ids, nodeCount);
  const nodes = [...ids]
    .sort((a, b) => a - b)
    .map((id): ObservedNode => {
      const [descriptor, other] = [described.get(id), told.get(id)];
      const version = descriptor?.serverVersion ?? other?.version ?? null;
      // A log may be from before an upgrade.
      const logged = version?.major ? "" : (buildTags.get(id) ?? buildTags.get(0) ?? "");
      return {
        id,
        address: descriptor?.address ?? other?.address ?? "",
        locality: descriptor?.locality ?? other?.locality ?? [],
        version,
        buildTag: descriptor?.buildTag || other?.buildTag || logged,
        stores: (storesOf.get(id) ?? [...(other?.stores ?? [])]).sort((a, b) => a - b),
      };
    });
  return { nodes, assumed };
}

/** Gives the nodes that were counted and not named the lowest free ids. */
function addUnnamed(ids: Set<number>, count: number): string[] {
  const named = ids.size;
  if (named === 0 || count <= named || count > maxNodes) return [];
  for (let id = 1; ids.size < count; id++) ids.add(id);
  return [
    `${formatCount(count)} nodes were counted and ${formatCount(named)} named: the others have the lowest free ids`,
  ];
}
