import { millisecond } from "../../kernel/time.ts";
import type { Context } from "../context.ts";
import type { ReadFileAt } from "../named-file.ts";
import { clusterOfGraph, type GraphCluster, readOverlayFile } from "../overlay/file/overlay-file.ts";
import { sizeOfEdges } from "../overlay/written-edges.ts";
import type { Declared } from "../schema.ts";
import { formsOfSites } from "../sites/schema.ts";
import type { Sites } from "../sites/settings.ts";
import { resolveSites } from "../sites/sites.ts";
import { resolveNodes, statedSize } from "./cluster.ts";
import type { NodePlace } from "./settings.ts";

/** The sites and the nodes at them. They are resolved together, since an overlay's file may supply both. */
export interface ClusterLayout<Fields> {
  /** The scenario, without its references to sites if those are unknown. */
  readonly declared: Fields;
  readonly sites: Sites;
  /** Null where mistakes leave the sites, or the names in the overlay's file, unknown. */
  readonly siteNames: readonly string[] | null;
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
  const stated = written.network.sites;
  const read =
    stated && hasKnownSites ? problems.attempt(() => resolveSites(stated, readFileAt, problems), null) : null;
  const file = problems.attempt(() => readOverlayFile(written, readFileAt, problems), null);
  if (stated === undefined && file === undefined && hasKnownSites)
    problems.add(["network"], `expected { latency: 5 ms }, or "sites" with ${formsOfSites}`);
  const known = read ?? file?.network?.sites;
  const graph = file && known && problems.attempt(() => clusterOfGraph(file, written.cluster, known, context), null);
  if (graph && known) return { declared: written, sites: known, siteNames: known.names, nodes: graph.nodes, graph };
  const isSized = statedSize(written.cluster) !== undefined;
  const isOfGraph = stated !== undefined && "graph" in stated;
  if (!isSized && (file === null || (isOfGraph && read === null))) problems.throwIfAny();
  const size = isSized
    ? undefined
    : (file?.count ?? (isOfGraph ? read?.names.length : sizeOfEdges(written.cluster.overlay, read?.names ?? [])));
  const isSound = known !== undefined && file === undefined;
  const [declared, sites] = isSound ? [written, known] : [withoutSites(written), unknownSites];
  const nodes = resolveNodes({ ...(size && { nodes: size }), ...declared.cluster }, sites.names, problems);
  return { declared, sites, siteNames: isSound ? sites.names : null, nodes, graph: undefined };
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
