import { type Duration, millisecond } from "../../kernel/time.ts";
import { parseDuration } from "../../kernel/units.ts";
import type { Context } from "../context.ts";
import { defaults } from "../defaults.ts";
import type { ReadFileAt } from "../named-file.ts";
import { type Regional, regionNameOf, regionNames, regionOfSite, zonesPerRegion } from "../network/regions.ts";
import { shownNames } from "../overlay/file/node-ids.ts";
import { clusterOfGraph, type GraphCluster, readOverlayFile } from "../overlay/file/overlay-file.ts";
import type { OverlayFile } from "../overlay/file/settings.ts";
import { matchSites } from "../overlay/file/site-match.ts";
import { sizeOfEdges } from "../overlay/written-edges.ts";
import type { Declared } from "../schema.ts";
import { type DeclaredSites, formsOfSites } from "../sites/schema.ts";
import type { Sites } from "../sites/settings.ts";
import { resolveSites } from "../sites/sites.ts";
import { withZones } from "../sites/zones.ts";
import { indexOfName } from "../spelling.ts";
import { resolveNodes, statedSize } from "./cluster.ts";
import type { DeclaredCluster } from "./schema.ts";
import type { NodePlace } from "./settings.ts";

/** The sites and the nodes at them. They are resolved together, since an overlay's file may supply both. */
export interface ClusterLayout<Fields> {
  /** The scenario, without its references to sites if those are unknown. */
  readonly declared: Fields;
  readonly sites: Sites;
  /** Null where mistakes leave the sites, or the names in the overlay's file, unknown. */
  readonly named: Regional | null;
  readonly nodes: readonly NodePlace[];
  readonly graph: GraphCluster | undefined;
}

/** Records mistakes, and throws `ScenarioError` only if they leave nothing else to check. */
export function resolveLayout<Fields extends Declared>(
  written: Fields,
  hasKnownSites: boolean,
  readFileAt: ReadFileAt,
  context: Context,
): ClusterLayout<Fields> {
  const { problems } = context;
  const { zones } = written.network;
  const { overlay } = written.cluster;
  const hasFile = typeof overlay === "object" && "file" in overlay;
  if (zones && hasFile && !written.network.sites)
    problems.add(["network", "zones"], "needs network.sites: the graph gives each node a site of its own");
  const stated = written.network.sites ?? (zones && !hasFile ? oneRegion(zones.latency) : undefined);
  const listed =
    stated && hasKnownSites ? problems.attempt(() => resolveSites(stated, readFileAt, problems), null) : null;
  const read = listed && zones ? problems.attempt(() => withZones(listed, zones, problems), null) : listed;
  const file = problems.attempt(() => readOverlayFile(written, readFileAt, problems), null);
  if (stated === undefined && file === undefined && hasKnownSites)
    problems.add(["network"], `expected { latency: 5 ms }, or "sites" with ${formsOfSites}`);
  const known = read ?? file?.network?.sites;
  const graph =
    file && known && problems.attempt(() => placedGraph(file, written.cluster, known, listed ?? known, context), null);
  if (graph && known) return { declared: written, sites: known, named: namesOf(known), nodes: graph.nodes, graph };
  const isSized = statedSize(written.cluster) !== undefined;
  const isOfGraph = stated !== undefined && "graph" in stated;
  if (!isSized && (file === null || (isOfGraph && read === null))) problems.throwIfAny();
  const size = isSized
    ? undefined
    : (file?.count ?? (isOfGraph ? listed?.names.length : sizeOfEdges(overlay, read?.names ?? [])));
  const isSound = known !== undefined && file === undefined;
  const [declared, sites] = isSound
    ? [written, known]
    : [withoutSites(written), { ...unknownSites, ...(zones && { regions: unknownSites.names }) }];
  const named = namesOf(sites);
  const placed = resolveNodes({ ...(size && { nodes: size }), ...declared.cluster }, sites.names, problems);
  const nodes = zones ? withRegionNames(spreadOverZones(placed, declared.cluster, named), named) : placed;
  return { declared, sites, named: isSound ? named : null, nodes, graph: undefined };
}

function oneRegion(betweenZones: Duration): DeclaredSites {
  return { latency: Math.min(parseDuration(defaults.within), betweenZones) };
}

function namesOf({ names, regions }: Sites): Regional {
  return { sites: names, ...(regions && { regions }) };
}

/** Each of a graph's nodes may be named after a zone, or after a `listed` site, whose zones such nodes fill in turn. */
function placedGraph(
  file: OverlayFile,
  cluster: DeclaredCluster,
  sites: Sites,
  listed: Sites,
  context: Context,
): GraphCluster {
  if (sites === listed) return clusterOfGraph(file, cluster, sites, context);
  const matched = (homes: readonly number[]) => homes.filter((home) => home >= 0).length;
  const [network, zones] = [namesOf(sites), matchSites(file, sites)];
  const inZones = matched(zones);
  const isByRegion = matched(matchSites(file, listed)) > inZones;
  const graph = clusterOfGraph(file, cluster, isByRegion ? listed : sites, context);
  const nextZone = zoneDealer(network);
  const zoneOfId = new Map(shownNames(file.graph).map((name, node) => [graph.ids.get(name), zones[node] ?? -1]));
  const zoneIn = (region: number, zone = -1) =>
    zone >= 0 && regionOfSite(network, zone) === region ? zone : nextZone(region);
  const nodes = isByRegion
    ? graph.nodes.map((place, index) => ({ ...place, site: zoneIn(place.site, zoneOfId.get(index + 1)) }))
    : inZones > 0
      ? graph.nodes
      : spreadOverZones(graph.nodes, cluster, network);
  return { ...graph, nodes: withRegionNames(nodes, network) };
}

/** Stands for sites that mistakes leave unknown, while the rest of the scenario is searched for more. */
const unknownSites: Sites = { names: ["unknown"], latency: [millisecond], links: null, remarks: [] };

/** Removes every reference to sites from a scenario, except in the names of nodes. */
function withoutSites<Fields extends Declared>(declared: Fields): Fields {
  const { placement: _, groups, ...cluster } = declared.cluster;
  const { reroute: __, latencyChanges: ___, ...network } = declared.network;
  const anywhere = groups?.map(({ site: _, ...group }) => group);
  return {
    ...declared,
    cluster: { ...cluster, ...(anywhere === undefined ? {} : { groups: anywhere }) },
    network: { ...network, links: [] },
  };
}

/**
 * Corrects the places of nodes that were dealt to zones as to any sites. Turns go from region to region, as they would
 * without zones, and all the nodes that are given one region share its zones evenly.
 */
function spreadOverZones(
  nodes: readonly NodePlace[],
  { placement = "even", groups = [] }: DeclaredCluster,
  network: Regional,
): NodePlace[] {
  const regions = regionNames(network);
  const rules = [["", placement] as const, ...groups.map(({ name, site = "even" }) => [name, site] as const)];
  const regionFor = (group: string, rule: string): ((site: number) => number) | null => {
    const named = indexOfName(regions, rule);
    if (named >= 0) return () => named;
    if (rule === "round-robin" || rule === "spread") return (site) => site % regions.length;
    // Small groups would otherwise all meet in the first zones.
    return rule === "even" && group !== "" ? (site) => regionOfSite(network, site) : null;
  };
  const byGroup = new Map(rules.map(([group, rule]) => [group, regionFor(group, rule)]));
  const nextZone = zoneDealer(network);
  return nodes.map((place) => {
    const region = byGroup.get(place.group)?.(place.site);
    return region === undefined ? place : { ...place, site: nextZone(region) };
  });
}

/** Returns a function that gives the zones of a region in turn. */
function zoneDealer(network: Regional): (region: number) => number {
  const [count, turns] = [zonesPerRegion(network), new Map<number, number>()];
  return (region) => {
    const turn = turns.get(region) ?? 0;
    turns.set(region, turn + 1);
    return region * count + (turn % count);
  };
}

function withRegionNames(nodes: readonly NodePlace[], network: Regional): NodePlace[] {
  return nodes.map((place) => ({ ...place, region: regionNameOf(network, place.site) }));
}
