import { sentinelKey } from "../../../gossip/keys.ts";
import type { Tier } from "../../../gossip/wire/descriptors.ts";
import { assertDefined } from "../../../kernel/assert.ts";
import type { ObservedCluster, ObservedNode } from "./cluster.ts";
import { formatNodes } from "./live-nodes.ts";
import type { Places } from "./places.ts";
import { type Build, type ClusterSoftware, groupProtocol } from "./software.ts";
import { inline, scalar } from "./yaml-text.ts";

/** The lines below `cluster:`. `idOf` has the ids in the scenario by those in the cluster. */
export function clusterLines(
  cluster: ObservedCluster,
  places: Places,
  software: ClusterSoftware,
  idOf: ReadonlyMap<number, number>,
): string[] {
  const { nodes, connections } = cluster;
  const groups = groupsOf(nodes, places, software.builds);
  const isShared = groups.every(({ locality }) => locality === groups[0]?.locality);
  const written = (locality = "") => (locality === "" ? undefined : scalar(locality));
  const groupLines = groups.map(({ first, last, site, locality, build }) => {
    const fields = {
      name: first === last ? `n${first}` : `n${first}-n${last}`,
      nodes: last - first + 1,
      site: places.names.length > 1 ? scalar(places.names[site] ?? "") : undefined,
      locality: isShared ? undefined : written(locality),
      protocol: groupProtocol(build, software.usual),
    };
    return `  - ${inline(fields)}`;
  });
  const isRenumbered = nodes.some(({ id }, index) => id !== index + 1);
  // Groups keep `nodes` from dropping a node that has connections.
  const isPlain = groups.length === 1 && places.names.length === 1 && !isRenumbered && connections.length === 0;
  const shared = isShared ? written(groups[0]?.locality) : undefined;
  return [
    ...(isRenumbered ? ["# Groups are named after the ids in the cluster; here nodes are numbered without gaps."] : []),
    ...(isPlain ? [`nodes: ${nodes.length}`] : ["groups:", ...groupLines]),
    ...(shared === undefined ? [] : [`locality: ${shared}`]),
    ...startLines(cluster, idOf),
  ];
}

interface Group {
  readonly site: number;
  readonly locality: string;
  readonly build: Build;
  /** Ids in the cluster. */
  readonly first: number;
  last: number;
}

/** Consecutive nodes that are alike. */
function groupsOf(nodes: readonly ObservedNode[], { siteOf }: Places, builds: readonly Build[]): Group[] {
  const groups: Group[] = [];
  for (const [index, node] of nodes.entries()) {
    const [site, locality, build] = [siteOf[index] ?? 0, localityText(node.locality), assertDefined(builds[index])];
    const group = groups.at(-1);
    const isAlike = group?.site === site && group.locality === locality && group.build === build;
    if (isAlike && group.last === node.id - 1) group.last = node.id;
    else groups.push({ site, locality, build, first: node.id, last: node.id });
  }
  return groups;
}

/** Formats a locality for a scenario: special characters become hyphens, and each key appears once. */
function localityText(locality: readonly Tier[]): string {
  const word = (text: string) => text.slice(0, 200).replace(/[={},\s]/g, "-") || "-";
  return [...new Map(locality.map(({ key, value }) => [word(key), word(value)]))].map((tier) => tier.join("=")).join();
}

/** The `join` and `start` of an imported cluster. `idOf` has the ids in the scenario by those in the cluster. */
function startLines(cluster: ObservedCluster, idOf: ReadonlyMap<number, number>): string[] {
  const { connections } = cluster;
  const seeds = idOf.size > 3 ? "the first three" : "each other";
  const join = [
    `# assumed: nodes know ${seeds}; the source has no ${connections.length === 0 ? "connections" : "join lists"}`,
    `join: { first: ${Math.min(3, idOf.size)} }`,
  ];
  return [
    ...(idOf.size === 1 ? [] : join),
    "# The nodes of a running cluster have their ids, and can be reached.",
    "start:",
    "  ids: at-start",
    "  listen: early",
    ...replicaLines(cluster, idOf),
    ...(connections.length === 0 ? [] : connectionLines(connections, idOf)),
  ];
}

function replicaLines({ infos, rangeReplicas }: ObservedCluster, idOf: ReadonlyMap<number, number>): string[] {
  const holder = infos.find(({ key }) => key === sentinelKey)?.nodeId ?? 0;
  const replicas = [...new Set([holder, ...rangeReplicas])].flatMap((id) => idOf.get(id) ?? []);
  // Those are preferred anyway.
  if (replicas.every((id, index) => id === index + 1)) return [];
  return ["  # The first range; the first of its replicas holds the lease.", `  replicas: [${replicas.join(", ")}]`];
}

interface Peer {
  /** In the scenario. */
  readonly id: number;
  readonly servers: Peer[];
  readonly clients: Peer[];
}

function connectionLines(connections: ObservedCluster["connections"], idOf: ReadonlyMap<number, number>): string[] {
  const peers = new Map([...idOf].map(([real, id]): [number, Peer] => [real, { id, servers: [], clients: [] }]));
  for (const { client, server } of connections)
    connect(assertDefined(peers.get(client)), assertDefined(peers.get(server)));
  // Node 1 is the first that the others ask to join, so it must lead to the cluster.
  const isKnown = ({ id, servers, clients }: Peer) => id === 1 || servers.length + clients.length > 0;
  const stray = connectParts([...peers.values()].filter(isKnown));
  const joining = [...peers.values()].filter((peer) => !isKnown(peer)).map(({ id }) => id);
  return [
    "  # Each client and its servers. From there on, nodes manage their connections as usual.",
    ...(stray.length > 0
      ? [`  # assumed: the last server of ${formatNodes(stray)}; the source shows no path to the other nodes`]
      : []),
    ...(joining.length > 0
      ? [`  # assumed: a fresh join of ${formatNodes(joining)}, for which the source has no connections`]
      : []),
    "  connections:",
    ...[...peers.values()]
      .filter(({ servers }) => servers.length > 0)
      .map(({ id, servers }) => `    ${id}: [${servers.map((server) => server.id).join(", ")}]`),
  ];
}

function connect(client: Peer, server: Peer): void {
  client.servers.push(server);
  server.clients.push(client);
}

/** Every release admits this many clients. */
const minSlots = 3;

/**
 * Connects each smaller part to the largest, where it displaces no observed client. Returns the ids of the nodes that
 * dial.
 */
function connectParts(peers: readonly Peer[]): number[] {
  const [whole = [], ...others] = partsOf(peers).sort((a, b) => b.length - a.length);
  const dialling = others.map((part) => {
    const client = part.reduce((best, peer) => (peer.servers.length < best.servers.length ? peer : best));
    connect(client, assertDefined(whole.find(({ clients }) => clients.length < minSlots) ?? whole[0]));
    whole.push(...part);
    return client.id;
  });
  return dialling.sort((a, b) => a - b);
}

/** Connected components, each in breadth-first order. */
function partsOf(peers: readonly Peer[]): Peer[][] {
  const left = new Set(peers);
  const parts: Peer[][] = [];
  for (const first of peers) {
    if (!left.delete(first)) continue;
    const part = [first];
    for (const { servers, clients } of part) part.push(...[...servers, ...clients].filter((peer) => left.delete(peer)));
    parts.push(part);
  }
  return parts;
}
