import type { Tier } from "../../../gossip/wire/descriptors.ts";
import { assertDefined } from "../../../kernel/assert.ts";
import type { ObservedCluster, ObservedNode } from "./cluster.ts";
import type { Places } from "./places.ts";
import { type Build, type ClusterSoftware, groupProtocol } from "./software.ts";
import { startLines } from "./start-lines.ts";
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
