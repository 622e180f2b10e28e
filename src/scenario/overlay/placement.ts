import { assertDefined } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";
import type { NodeSite } from "../cluster/node-words.ts";
import type { NodePlace } from "../cluster/settings.ts";
import type { NodePlacement } from "./shape.ts";

/** The nodes and sites of a scenario, either resolved or as a report keeps them. */
export interface Placed {
  readonly cluster:
    | { readonly nodes: readonly NodePlace[] }
    | { readonly nodes: number; readonly places: readonly NodeSite[] };
  readonly network: {
    readonly sites: readonly string[];
    readonly regions?: readonly string[];
    readonly latency: readonly Duration[] | { readonly kind: string; readonly rows?: readonly (readonly Duration[])[] };
  };
}

export function placementOf({ cluster, network: { sites, regions, latency } }: Placed): NodePlacement {
  const oneWay = (from: number, to: number) =>
    assertDefined("kind" in latency ? latency.rows?.[from]?.[to] : latency[from * sites.length + to]);
  return {
    siteOf: sitesOfNodes(cluster, sites),
    siteNames: sites,
    ...(regions && { regions }),
    roundTrip: (a, b) => oneWay(a, b) + oneWay(b, a),
  };
}

function sitesOfNodes(cluster: Placed["cluster"], sites: readonly string[]): number[] {
  if (!("places" in cluster)) return cluster.nodes.map(({ site }) => site);
  const siteOf = new Array<number>(cluster.nodes).fill(0);
  for (const { site, nodes } of cluster.places) {
    const index = sites.indexOf(site);
    for (const id of nodes) siteOf[id - 1] = index;
  }
  return siteOf;
}
