import { assertDefined } from "../../kernel/assert.ts";
import { type OverlayShape, shapeOf } from "../../scenario/overlay/settings.ts";
import { fitPlaces, type Layout, layoutNodes } from "../web/layout.ts";
import { pathLayout } from "../web/path-layout.ts";
import { type NodePoint, shapePlaces } from "../web/shape-layout.ts";
import { discPlaces } from "./disc-layout.ts";
import type { GraphLink } from "./picture.ts";

export interface UnplacedGraph {
  /** Index into `sites`, by node id - 1. */
  readonly nodeSite: readonly number[];
  /** Those that have nodes, in a plane of any scale. */
  readonly sites: readonly (NodePoint & { readonly name: string })[];
  /** Null without a fixed overlay. */
  readonly shape: OverlayShape | null;
  readonly links: readonly GraphLink[];
  /** Sender and receiver of an update, in order of arrival. */
  readonly path: readonly GraphLink[];
}

/** The replay's layouts: by site, or else by the overlay's shape. Crowds are arranged along the update's path. */
export function graphLayout(graph: UnplacedGraph, width: number, height: number): Layout {
  const { nodeSite, sites, shape, links } = graph;
  const isGrouped = sites.length > 1 && sites.length < nodeSite.length;
  if (isGrouped) return bySite(graph, width, height);
  const nodeRadius = Math.min(12, (0.21 * height) / Math.sqrt(nodeSite.length));
  if (shape?.kind === "tree" && shape.children > 1 && nodeSite.length > maxLayeredTree) {
    const steps = links.map(([node, from]) => ({ node, from })).sort((a, b) => a.node - b.node);
    return { ...pathLayout(steps, nodeSite.length, height, height), nodeRadius };
  }
  const shaped = byShape(graph);
  if (shaped === null && nodeSite.length > maxDisc && isBushy(graph)) {
    const steps = graph.path.map(([from, node]) => ({ node, from }));
    return { ...pathLayout(steps, nodeSite.length, height, height), nodeRadius: 0.7 * nodeRadius };
  }
  const ids = nodeSite.map((_, index) => index + 1);
  const places = shaped ?? discPlaces(ids, guidingLinks(graph));
  const span = (axis: "x" | "y") =>
    Math.max(...places.map((at) => at[axis])) - Math.min(...places.map((at) => at[axis]));
  const isWide = span("x") > 1.3 * span("y");
  // A mesh stays on its circle, since a node in the middle would look like a hub.
  const room = shape?.kind === "full-mesh" ? Math.max(2, (1.7 * height) / nodeSite.length) : Infinity;
  return { ...fitPlaces(places, isWide ? width : height, height), nodeRadius: Math.min(nodeRadius, room) };
}

/** In a larger disc, the links of the path cross each other into a haze. A radial tree has no crossings. */
const maxDisc = 300;

/** Whether the path reaches most nodes, through many relays. The leaves of a few hubs would cover each other. */
function isBushy({ nodeSite: { length }, path }: UnplacedGraph): boolean {
  return path.length > 0.8 * length && new Set(path.map(([from]) => from)).size > length / 5;
}

/** The leaves of a larger tree need a circle to find room. */
const maxLayeredTree = 24;

/** Above these numbers of nodes, the shape's own layout is a tangle, or its nodes cover each other. */
const maxShaped: Readonly<Record<string, number>> = {
  random: 60,
  "scale-free": 60,
  star: 60,
  nearest: 60,
  "two-level": 60,
  hypercube: 64,
};

function byShape({ nodeSite: { length }, shape, links, path }: UnplacedGraph): NodePoint[] | null {
  const connections = links.length > 0 ? links : path;
  const kind = shape === null ? "random" : shapeOf({ shape, connections }).kind;
  if (connections.length === 0 || length > (maxShaped[kind] ?? Infinity)) return null;
  return shapePlaces({ shape: shape ?? { kind: "file" }, connections }, length);
}

function bySite(graph: UnplacedGraph, width: number, height: number): Layout {
  const { nodeSite, sites } = graph;
  const layout = layoutNodes({
    width,
    height,
    nodeSite,
    siteNames: sites.map(({ name }) => name),
    siteX: sites.map(({ x }) => x),
    siteY: sites.map(({ y }) => y),
  });
  const members = sites.map(() => ({ nodes: [] as number[], links: [] as GraphLink[] }));
  for (const [index, site] of nodeSite.entries()) members[site]?.nodes.push(index + 1);
  for (const link of guidingLinks(graph)) {
    const [from = 0, to] = link.map((node) => nodeSite[node - 1]);
    if (from === to) members[from]?.links.push(link);
  }
  const circles = apart(layout.sites);
  let nodeRadius = 12;
  for (const [site, { x, y, radius }] of circles.entries()) {
    const { nodes, links } = assertDefined(members[site]);
    const own = Math.min(12, (0.52 * radius) / Math.sqrt(nodes.length));
    nodeRadius = Math.min(nodeRadius, own);
    for (const [index, place] of discPlaces(nodes, links).entries()) {
      const node = assertDefined(nodes[index]);
      layout.x[node] = x + (radius - 1.6 * own) * place.x;
      layout.y[node] = y + (radius - 1.6 * own) * place.y;
    }
  }
  return { ...layout, nodeRadius, sites: circles };
}

/** Shrinks the circles until there is room for names and links between them. */
function apart(circles: Layout["sites"]): Layout["sites"] {
  let factor = 1;
  for (const [index, a] of circles.entries())
    for (const b of circles.slice(0, index))
      factor = Math.min(factor, (0.78 * Math.hypot(a.x - b.x, a.y - b.y)) / (a.radius + b.radius));
  return circles.map((circle) => ({ ...circle, radius: circle.radius * Math.max(0.4, factor) }));
}

/** The links to keep short: the update's path, and those of the nodes that are not on it. */
function guidingLinks({ links, path }: UnplacedGraph): GraphLink[] {
  const onPath = new Set(path.flat());
  return [...path, ...links.filter(([from, to]) => !onPath.has(from) || !onPath.has(to))];
}
