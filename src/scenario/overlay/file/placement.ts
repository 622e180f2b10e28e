import { assertDefined } from "../../../kernel/assert.ts";
import { resolveNodes, sitesCalled } from "../../cluster/cluster.ts";
import type { DeclaredCluster } from "../../cluster/schema.ts";
import type { NodePlace } from "../../cluster/settings.ts";
import { suggestion } from "../../nearest-name.ts";
import type { Problems } from "../../problems.ts";
import type { Sites } from "../../sites/settings.ts";
import { show } from "../../written.ts";
import { firstNames, refuseGraph } from "./named-graph.ts";
import { nodeNumberIn, nodeOrder, numberedIndices, shownNames } from "./node-ids.ts";
import type { OverlayFile } from "./settings.ts";
import { matchNames, matchSites } from "./site-match.ts";

/** Which node of the cluster each node of a graph is, and where it runs. */
export interface GraphPlacement {
  readonly nodes: NodePlace[];
  /** For each of the file's nodes, its id - 1. Absent where names decide nothing. */
  readonly indices?: readonly number[];
  /** How the nodes got their places, where that is not obvious. */
  readonly assumed?: string;
}

/** Joins a graph to the sites, or else to the groups, by name. Throws `ScenarioError`. */
export function placeGraph(
  overlay: OverlayFile,
  declared: DeclaredCluster,
  sites: Sites,
  problems: Problems,
): GraphPlacement {
  const { graph, count, network } = overlay;
  const { groups, placement } = declared;
  const homes = network?.homes ?? matchSites(graph, sites);
  const names = shownNames(graph);
  const areNumbers = !names.map(nodeNumberIn).some(Number.isNaN);
  const isPinned = (site = "even") => site === "random" || sitesCalled(site, sites.names).length > 0;
  const isPlaced = isPinned(placement) || (areNumbers && groups?.some(({ site }) => isPinned(site)));
  if (network !== undefined && isPinned(placement))
    problems.add(["cluster", "placement"], "needs network.sites: the graph gives each node a site of its own");
  const sized = groups === undefined ? { nodes: count, ...declared } : declared;
  if (!homes.includes(-1) && (network !== undefined || !isPlaced)) {
    const anywhere = groups && { groups: groups.map((group) => ({ site: "even", ...group })) };
    const places = resolveNodes({ ...sized, ...anywhere }, sites.names, problems);
    if (places.length !== count) problems.throwIfAny();
    return atOwnSites(overlay, homes, places, declared, sites);
  }
  const strangers = names.filter((_, node) => homes[node] === -1);
  const partial = `${names.length - strangers.length} of ${names.length} nodes are named after a site, but not ${firstNames(strangers)}`;
  const isStated = placement !== undefined || groups?.every(({ site }) => site !== undefined);
  if (!isStated && 2 * strangers.length <= names.length && !(areNumbers && count > sites.names.length)) {
    const nearest = areNumbers ? "" : suggestion(strangers[0] ?? "", sites.names);
    refuseGraph(overlay.source.file, `${partial} ("cluster.placement: even" ignores the names)${nearest}`);
  }
  const nodes = resolveNodes(sized, sites.names, problems);
  const indices = areNumbers ? undefined : inOwnGroups(overlay, nodes);
  if (indices !== undefined) return { nodes, indices, assumed: "nodes are matched to groups by name" };
  if (
    sites.names.length === 1 ||
    (areNumbers &&
      (isStated ||
        (strangers.length === names.length && (sites.naming === "invented" || count !== sites.names.length))))
  )
    return { nodes };
  const by = groups === undefined ? `cluster.placement (${placement ?? "even"})` : "cluster.groups";
  const why = strangers.length === names.length ? "no node is named after a site" : partial;
  return {
    nodes,
    assumed: strangers.length === 0 ? `nodes are placed by ${by}, not by name` : `${why}, so all are placed by ${by}`,
  };
}

function atOwnSites(
  overlay: OverlayFile,
  homes: readonly number[],
  places: readonly NodePlace[],
  { groups = [] }: DeclaredCluster,
  sites: Sites,
): GraphPlacement {
  const { graph, count, network, source } = overlay;
  const homeOf = (node: number) => assertDefined(homes[node]);
  const order = nodeOrder(graph, network !== undefined);
  // Where the sites have an order of their own, ids mean the same places as with any other overlay.
  const isListed = network === undefined && sites.naming !== "rows";
  if (isListed) order.sort((a, b) => homeOf(a) - homeOf(b));
  const allowed = new Map(groups.map(({ name, site = "even" }) => [name, sitesCalled(site, sites.names)]));
  const fits = (node: number, place: number) => {
    const own = allowed.get(places[place]?.group ?? "") ?? [];
    return own.length === 0 || own.includes(homeOf(node));
  };
  const indices =
    numberedIndices(shownNames(graph), count) ??
    (graph.names.length < count ? numberedIndices(graph.names, count) : null) ??
    inOwnGroups(overlay, places) ??
    (isListed
      ? seated(
          order,
          homes,
          places.map(({ site }) => site),
        )
      : undefined) ??
    inGroupsBySite(order, homes, places, allowed);
  const stray = indices.findIndex((place, node) => !fits(node, place));
  if (stray >= 0) {
    const [name, site] = [shownNames(graph)[stray], sites.names[homeOf(stray)]].map(show);
    refuseGraph(
      source.file,
      `${name} belongs at the site ${site}, where cluster.groups have no room for it; correct their "nodes", or leave out their "site"`,
    );
  }
  const nodes = [...places];
  for (const [node, index] of indices.entries()) nodes[index] = { ...assertDefined(places[index]), site: homeOf(node) };
  return { nodes, indices, ...(network === undefined && { assumed: "nodes are matched to sites by name" }) };
}

/** Undefined unless each node is named after a group, and the sizes agree. */
function inOwnGroups({ graph }: OverlayFile, places: readonly NodePlace[]): number[] | undefined {
  const groups = [...new Set(places.map(({ group }) => group))];
  if (groups.length === 1) return undefined;
  const wanted = matchNames(shownNames(graph), groups).map((index) => groups[index]);
  return seated(
    nodeOrder(graph, false),
    wanted,
    places.map(({ group }) => group),
  );
}

/** Gives each node, in `order`, the first free place that offers what it wants. Undefined if one finds none. */
function seated<Key>(order: readonly number[], wanted: readonly Key[], offered: readonly Key[]): number[] | undefined {
  const next = new Map<Key, number>();
  const indices = [...order];
  for (const node of order) {
    const key = wanted[node] as Key;
    const place = offered.indexOf(key, next.get(key));
    if (place < 0) return undefined;
    next.set(key, place + 1);
    indices[node] = place;
  }
  return indices;
}

/** The groups with the fewest sites choose first. The remaining nodes fill the remaining places in `order`. */
function inGroupsBySite(
  order: readonly number[],
  homes: readonly number[],
  places: readonly NodePlace[],
  allowed: ReadonlyMap<string, readonly number[]>,
): number[] {
  const indices = order.map(() => -1);
  const free = new Set(places.keys());
  const fill = (isPlace: (place: number) => boolean, isMember: (node: number) => boolean) => {
    const members = order.filter((node) => indices[node] === -1 && isMember(node));
    for (const [at, place] of [...free].filter(isPlace).slice(0, members.length).entries()) {
      indices[assertDefined(members[at])] = place;
      free.delete(place);
    }
  };
  for (const [group, sites] of [...allowed].sort(([, a], [, b]) => a.length - b.length))
    fill(
      (place) => places[place]?.group === group,
      (node) => sites.includes(homes[node] ?? -1),
    );
  fill(
    () => true,
    () => true,
  );
  return indices;
}
