import type { Tier } from "../../gossip/wire/descriptors.ts";
import { assertDefined } from "../../kernel/assert.ts";
import type { ObservedCluster, ObservedNode } from "./cluster.ts";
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
  // With groups, a larger `nodes` multiplies the join lists too.
  const isPlain = groups.length === 1 && places.names.length === 1 && !isRenumbered && connections.length === 0;
  const shared = isShared ? written(groups[0]?.locality) : undefined;
  return [
    ...(isRenumbered ? ["# Groups are named after the ids in the cluster; here nodes are numbered without gaps."] : []),
    ...(isPlain ? [`nodes: ${nodes.length}`] : ["groups:", ...groupLines]),
    ...(shared === undefined ? [] : [`locality: ${shared}`]),
    ...joinLines(cluster, idOf),
    "# The nodes of a running cluster have their ids, and can be reached.",
    "start: { ids: at-start, listen: early }",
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

function joinLines({ connections }: ObservedCluster, idOf: ReadonlyMap<number, number>): string[] {
  const servers = new Map<number, number[]>();
  for (const { client, server } of connections) {
    const [from, to] = [idOf.get(client), idOf.get(server)];
    if (from !== undefined && to !== undefined) servers.set(from, [...(servers.get(from) ?? []), to]);
  }
  if (servers.size === 0) {
    return idOf.size === 1
      ? []
      : [
          `# assumed: nodes know ${idOf.size > 3 ? "the first three" : "each other"}; the source has no connections`,
          `join: { first: ${Math.min(3, idOf.size)} }`,
        ];
  }
  const stray = strayNodes([...idOf.values()], servers);
  for (const id of stray) servers.set(id, [...(servers.get(id) ?? []), 1]);
  const lists = [...servers].sort(([a], [b]) => a - b).map(([client, known]) => `    ${client}: [${known.join(", ")}]`);
  return [
    "# The connections of the cluster; from there on the nodes look for peers themselves.",
    ...(stray.length > 0
      ? [`# assumed: ${stray.join(", ")} also dialled node 1; the source does not say how they are connected`]
      : []),
    "join:",
    "  lists:",
    ...lists,
  ];
}

/** The first node of each part of the cluster that no connection leads to from node 1. */
function strayNodes(ids: readonly number[], servers: ReadonlyMap<number, readonly number[]>): number[] {
  const neighbours = new Map(ids.map((id): [number, number[]] => [id, []]));
  for (const [client, known] of servers) {
    for (const server of known) {
      neighbours.get(client)?.push(server);
      neighbours.get(server)?.push(client);
    }
  }
  const reached = new Set<number>();
  return ids.filter((id) => {
    if (reached.has(id)) return false;
    const open = [id];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      if (reached.has(next)) continue;
      reached.add(next);
      open.push(...(neighbours.get(next) ?? []));
    }
    return id !== 1;
  });
}
