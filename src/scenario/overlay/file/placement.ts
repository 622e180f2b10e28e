import { assertDefined } from "../../../kernel/assert.ts";
import { resolveNodes, sitesCalled } from "../../cluster/cluster.ts";
import type { DeclaredCluster } from "../../cluster/schema.ts";
import type { NodePlace } from "../../cluster/settings.ts";
import type { Context } from "../../context.ts";
import { suggestion } from "../../nearest-name.ts";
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
  { problems, defaults }: Context,
): GraphPlacement {
  const { graph, count, network } = overlay;
  const { groups, placement } = declared;
  const homes = network?.homes ?? matchSites(overlay, sites);
  const areNumbers = hasOnlyNumbers(shownNames(graph));
  const isPinned = (site = "even") => site === "random" || sitesCalled(site, sites.names).length > 0;
  // Numbers are node ids, which groups with sites of their own have already placed.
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
  const assumed = whyByPosition(overlay, homes, declared, sites, defaults);
  const nodes = resolveNodes(sized, sites.names, problems);
  const indices = areNumbers ? undefined : inOwnGroups(overlay, nodes);
  return indices
    ? { nodes, indices, assumed: "nodes are matched to groups by name" }
    : { nodes, ...(assumed && { assumed }) };
}

/** Undefined where nobody would expect names to count. Throws `ScenarioError` where they were clearly meant to. */
function whyByPosition(
  { source, graph, count }: OverlayFile,
  homes: readonly number[],
  { groups, placement }: DeclaredCluster,
  sites: Sites,
  { partialMatch }: Context["defaults"],
): string | undefined {
  const names = shownNames(graph);
  const strangers = names.filter((_, node) => homes[node] === -1);
  const matched = names.length - strangers.length;
  const areNumbers = hasOnlyNumbers(names);
  const isStated = placement !== undefined || groups?.every(({ site }) => site !== undefined);
  if (sites.names.length === 1 || (areNumbers && isStated)) return undefined;
  const placed = `placed by ${groups ? "cluster.groups" : `cluster.placement (${placement ?? "even"})`}`;
  if (strangers.length === 0) return `nodes are ${placed}, not by name`;
  if (matched === 0) {
    const areIds = areNumbers && (sites.naming === "invented" || count !== sites.names.length);
    return areIds ? undefined : `no node is named after a site, so all are ${placed}`;
  }
  const partial = `${matched} of ${names.length} nodes ${matched === 1 ? "is" : "are"} named after a site, but not ${firstNames(strangers)}`;
  if (isStated || matched < strangers.length || (areNumbers && count > sites.names.length))
    return `${partial}, so all are ${placed}`;
  const setting = groups ? 'a "site" for each group' : '"cluster.placement: even"';
  const nearest = areNumbers ? "" : suggestion(strangers[0] ?? "", sites.names);
  if (partialMatch === "remark") return `${partial}${nearest && ` (${nearest.slice(2)})`}, so all are ${placed}`;
  return refuseGraph(source.file, `${partial} (${setting} ignores the names)${nearest}`);
}

function hasOnlyNumbers(names: readonly string[]): boolean {
  return !names.map(nodeNumberIn).some(Number.isNaN);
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
  const offered = places.map(({ site }) => site);
  const indices =
    numberedIndices(shownNames(graph), count) ??
    (graph.names.length < count ? numberedIndices(graph.names, count) : null) ??
    inOwnGroups(overlay, places) ??
    (isListed ? seated(order, homes, offered) : undefined) ??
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
  const offered = places.map(({ group }) => group);
  const groups = [...new Set(offered)];
  if (groups.length === 1) return undefined;
  const wanted = matchNames(shownNames(graph), groups).map((index) => groups[index]);
  return seated(nodeOrder(graph, false), wanted, offered);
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
  const fill = (nodes: readonly number[], offered: readonly number[]) => {
    const waiting = nodes.filter((node) => indices[node] === -1);
    for (const [at, place] of offered.slice(0, waiting.length).entries()) {
      indices[assertDefined(waiting[at])] = place;
      free.delete(place);
    }
  };
  for (const [group, sites] of [...allowed].sort(([, a], [, b]) => a.length - b.length)) {
    const members = order.filter((node) => sites.includes(homes[node] ?? -1));
    const offered = [...free].filter((place) => places[place]?.group === group);
    fill(members, offered);
  }
  fill(order, [...free]);
  return indices;
}
