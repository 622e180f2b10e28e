import { assertDefined } from "../../kernel/assert.ts";
import { Random } from "../../kernel/random.ts";
import { sumBy } from "../../kernel/sum.ts";
import { defaults } from "../defaults.ts";
import { suggestion } from "../nearest-name.ts";
import type { FixedConnection, FixedOverlay } from "../overlay/settings.ts";
import type { Problems } from "../problems.ts";
import { checkName, reservedNames } from "../sites/site-names.ts";
import { indexOfName } from "../spelling.ts";
import { type FieldPath, show } from "../written.ts";
import { asName } from "./join.ts";
import { maxNodes } from "./node-fields.ts";
import type { NodeNames } from "./node-names.ts";
import { placeholders, unknownPlaceholders } from "./placeholders.ts";
import { zonesOf } from "./regions.ts";
import type { DeclaredCluster } from "./schema.ts";
import type { Cluster, Join, Localities, NodePlace, Tiers } from "./settings.ts";

interface ResolvedParts {
  readonly names: NodeNames;
  readonly join: Join;
  readonly overlay: FixedOverlay | undefined;
  readonly localities: Localities;
}

/** Descriptors and start times of nodes. */
export function resolveCluster(
  declared: DeclaredCluster,
  nodes: readonly NodePlace[],
  { join, overlay, localities, names }: ResolvedParts,
  problems: Problems,
): Cluster {
  const { start } = declared;
  if (start.as === "restart" && start.ids !== undefined) {
    problems.add(["cluster", "start", "ids"], 'goes with "as: new": nodes that restart have their ids');
  }
  const usual = startDefaults(overlay !== undefined || start.connections !== undefined);
  const initialConnections = resolveInitialConnections(start, nodes, names, problems);
  const { as, dialSelf, within, listen = usual.listen, order } = start;
  const ids = as === "restart" ? "at-start" : (start.ids ?? usual.ids);
  const at = ["cluster", "start", "replicas"];
  const initialReplicas = (start.replicas ?? []).flatMap((name, index) => names.find(name, [...at, index]));
  if (initialReplicas.length > 0 && ids !== "at-start")
    problems.add(at, 'goes with "ids: at-start": the range of a new cluster begins on its founder');
  return {
    nodes,
    join,
    ...(overlay === undefined ? {} : { overlay }),
    ...(initialConnections.length > 0 && { initialConnections }),
    ...(initialReplicas.length > 0 && { initialReplicas }),
    // Stored digests of the settings depend on the order of members, in which `ids` comes early only where it is
    // written.
    start:
      start.ids === undefined
        ? { as, dialSelf, within, listen, order, ids }
        : { as, ids, dialSelf, within, listen, order },
    descriptors: declared.descriptors !== false,
    ...localities,
  };
}

/** The defaults of `cluster.start` that depend on whether the scenario gives the connections. */
export function startDefaults(areGiven: boolean): Pick<Cluster["start"], "ids" | "listen"> {
  return areGiven ? defaults.overlayStart : { ids: defaults.startIds, listen: defaults.listen };
}

/** The number of nodes; undefined where the scenario leaves it to a graph file. */
export function statedSize({ nodes, groups, scale = 1 }: DeclaredCluster): number | undefined {
  const written = nodes ?? (groups && sumBy(groups, (group) => group.nodes));
  return written && Math.round(written * scale);
}

/** Places every node. */
export function resolveNodes(declared: DeclaredCluster, sites: readonly string[], problems: Problems): NodePlace[] {
  const written = writtenNodes(declared, sites, problems);
  const { nodes: total = written.length, scale = 1 } = declared;
  // Groups can grow to a number of nodes, but none of their nodes can go: ids refer to them.
  const problem = `"nodes" can only grow the groups' ${written.length} nodes, so shrink a group's own "nodes" instead`;
  if (total < written.length) problems.addConflict(["cluster"], "nodes", "groups", problem);
  const count = Math.round(total * scale);
  if (count > maxNodes) problems.add(["cluster", "scale"], `expected at most ${maxNodes} nodes, found ${count}`);
  return count > written.length && count <= maxNodes ? grown(written, count) : written;
}

function writtenNodes(declared: DeclaredCluster, sites: readonly string[], problems: Problems): NodePlace[] {
  const { nodes: count, groups, placement = "even" } = declared;
  if (groups === undefined) {
    const hint =
      declared.overlay === "self-organizing" ? "" : "; unlike a graph file, a shape has no size, so set cluster.nodes";
    if (count === undefined) problems.add(["cluster"], `expected either "nodes" or "groups"${hint}`);
    return placeNodes("", count ?? 1, placement, ["cluster", "placement"], sites, problems);
  }
  if (declared.placement !== undefined) {
    problems.add(["cluster", "placement"], 'goes with "nodes"; a group has its own "site"');
  }
  const total = sumBy(groups, (group) => group.nodes);
  if (total > maxNodes) {
    problems.add(["cluster", "groups"], `expected at most ${maxNodes} nodes, found ${total}`);
    problems.throwIfAny();
  }
  const clusters = resolveClusters(groups, problems);
  const seen = new Set<string>();
  let spread = 0;
  return groups.flatMap(({ name, nodes, site, startDelay = 0 }, index) => {
    const path: FieldPath = ["cluster", "groups", index];
    checkName(name, [...path, "name"], problems);
    if (seen.has(name)) problems.add([...path, "name"], `duplicate group ${show(name)}`);
    seen.add(name);
    if (site === undefined && sites.length > 1) {
      problems.add(path, `missing key "site": expected even or one of ${sites.length} sites`);
    }
    const firstTurn = site === "spread" ? spread : 0;
    const places = placeNodes(name, nodes, site ?? "even", [...path, "site"], sites, problems, firstTurn);
    if (site === "spread") spread += nodes;
    return places.map((place) => ({ ...place, cluster: assertDefined(clusters[index]), startDelay }));
  });
}

/** The number of each group's cluster: from 1 in the order in which they are named, 0 where none is. */
function resolveClusters(groups: NonNullable<DeclaredCluster["groups"]>, problems: Problems): number[] {
  const names = [...new Set(groups.map(({ cluster }) => cluster))].filter((name) => name !== undefined);
  return groups.map(({ cluster }, index) => {
    if (cluster !== undefined) return names.indexOf(cluster) + 1;
    const path: FieldPath = ["cluster", "groups", index];
    if (names.length > 0) problems.add(path, 'missing key "cluster": another group says which cluster it belongs to');
    return 0;
  });
}

const placements = ["even", "round-robin", "random"];

/** The site of this name, or else the zones of this region. */
export function sitesCalled(name: string, sites: readonly string[]): number[] {
  const site = indexOfName(sites, name);
  return site >= 0 ? [site] : reservedNames.includes(name) ? [] : zonesOf(name, sites);
}

function placeNodes(
  group: string,
  count: number,
  placement: string,
  path: FieldPath,
  sites: readonly string[],
  problems: Problems,
  firstTurn = 0,
): NodePlace[] {
  const named = sitesCalled(placement, sites);
  if (named.length === 0 && ![...placements, "spread"].includes(placement)) {
    problems.add(path, `no site is called ${show(placement)}${suggestion(placement, [...placements, ...sites])}`);
  }
  // Not the run's seed: the network is the same in all runs.
  const random = new Random(`placement ${group}`);
  const siteOf = (index: number) => {
    if (named.length > 0) return assertDefined(named[index % named.length]);
    if (placement === "random") return random.below(sites.length);
    // Equal blocks of consecutive nodes, or one node to each site in turn: the numbers of nodes differ by one at most.
    return placement === "even" ? Math.floor((index * sites.length) / count) : (firstTurn + index) % sites.length;
  };
  return Array.from({ length: count }, (_, index) => ({ group, site: siteOf(index), cluster: 0, startDelay: 0 }));
}

/**
 * The cluster grown to `count` nodes in the same proportions. The written nodes keep their ids, so that what refers to
 * them keeps its meaning; their copies follow, round after round, and a last round that is not full is spread evenly
 * over them.
 */
function grown(nodes: readonly NodePlace[], count: number): NodePlace[] {
  const { length } = nodes;
  const rest = count % length;
  return Array.from({ length: count }, (_, index) => {
    if (index < length) return assertDefined(nodes[index]);
    const step = index % length;
    const original = index < count - rest ? step : Math.floor(((step + 0.5) * length) / rest);
    return { ...assertDefined(nodes[original]), copyOf: original + 1 };
  });
}

const path = ["cluster", "start", "connections"];

/** The pairs of `cluster.start.connections`, without those of groups that start late. */
function resolveInitialConnections(
  { connections, ids = "at-start", listen = "early" }: DeclaredCluster["start"],
  nodes: readonly NodePlace[],
  names: NodeNames,
  problems: Problems,
): FixedConnection[] {
  if (connections === undefined) return [];
  if (ids !== "at-start" || listen !== "early")
    problems.add(path, 'goes with "ids: at-start" and "listen: early": connected nodes are already members');
  const pairs = new Map<string, FixedConnection>();
  for (const [key, written] of Object.entries(connections)) {
    const at = [...path, key];
    const [clients, servers] = [names.find(asName(key), at), names.findAll(written, at)];
    if (clients.length === 1 && written.some((name) => name === clients[0]))
      problems.add(at, `node ${clients[0]} cannot be connected to itself`);
    for (const client of clients)
      for (const server of servers) if (client !== server) pairs.set(`${client} ${server}`, [client, server]);
  }
  return [...pairs.values()].filter((pair) => pair.every((id) => nodes[id - 1]?.startDelay === 0));
}

/** The locality of the cluster's nodes, and of the groups that have their own. */
export function resolveLocalities(
  { locality, groups = [] }: DeclaredCluster,
  nodes: readonly NodePlace[],
  problems: Problems,
): Localities {
  const known = placeholders(nodes);
  const own = groups.flatMap(({ name, locality }, index) =>
    locality === undefined
      ? []
      : { group: name, locality: tiersOf(locality, ["cluster", "groups", index, "locality"], known, problems) },
  );
  return {
    locality: locality === undefined ? [] : tiersOf(locality, ["cluster", "locality"], known, problems),
    ...(own.length === 0 ? {} : { groupLocalities: own }),
  };
}

function tiersOf(locality: string, path: FieldPath, known: readonly string[], problems: Problems): Tiers {
  const tiers = locality.split(",").map((tier) => {
    const [, key, value] = /^\s*([^={}\s]+)=([^=\s]+)\s*$/.exec(tier) ?? [];
    if (key === undefined || value === undefined) {
      problems.add(path, `expected tiers such as "region={site},zone={group}", found ${show(tier)}`);
      return { key: "", value: "" };
    }
    for (const problem of unknownPlaceholders(value, known)) problems.add(path, problem);
    return { key, value };
  });
  const repeated = tiers.find(({ key }, index) => key !== "" && tiers.findIndex((tier) => tier.key === key) < index);
  if (repeated !== undefined) problems.add(path, `duplicate tier ${show(repeated.key)}`);
  return tiers;
}
