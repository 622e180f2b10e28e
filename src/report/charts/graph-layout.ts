import { assertDefined } from "../../kernel/assert.ts";
import type { OverlayShape } from "../../scenario/overlay/settings.ts";
import { fitPlaces, type Layout, layoutNodes } from "../web/layout.ts";
import { pathLayout } from "../web/path-layout.ts";
import { type NodePoint, shapePlaces } from "../web/shape-layout.ts";
import { zoneCircles } from "../web/zone-layout.ts";
import type { GraphLink } from "./picture.ts";

export interface UnplacedGraph {
  /** Index into `sites`, by node id - 1. */
  readonly nodeSite: readonly number[];
  /** Those that have nodes, in a plane of any scale. */
  readonly sites: readonly (NodePoint & { readonly name: string })[];
  /** Where they are zones, the name of each one's region. */
  readonly siteRegions?: readonly string[] | undefined;
  /** Null without a fixed overlay. */
  readonly shape: OverlayShape | null;
  readonly links: readonly GraphLink[];
  /** Sender and receiver of an update, in order of arrival. */
  readonly path: readonly GraphLink[];
}

/** The replay's layouts: by site, or else by the overlay's shape. Crowds are arranged along the update's path. */
export function graphLayout(graph: UnplacedGraph, width: number, height: number): Layout {
  const { nodeSite, sites, shape, links } = graph;
  const isGrouped = sites.length > 1 && (sites.length < nodeSite.length || graph.siteRegions !== undefined);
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
  const kind = shape?.kind ?? "random";
  if (connections.length === 0 || length > (maxShaped[kind] ?? Infinity)) return null;
  return shapePlaces({ shape: shape ?? { kind: "file" }, connections }, length);
}

function bySite(graph: UnplacedGraph, width: number, height: number): Layout {
  const { nodeSite, sites, siteRegions } = graph;
  const siteNames = sites.map(({ name }) => name);
  const [siteX, siteY] = [sites.map(({ x }) => x), sites.map(({ y }) => y)];
  const layout = layoutNodes({ width, height, nodeSite, siteNames, siteRegions, siteX, siteY });
  const members = sites.map(() => ({ nodes: [] as number[], links: [] as GraphLink[] }));
  for (const [index, site] of nodeSite.entries()) members[site]?.nodes.push(index + 1);
  for (const link of guidingLinks(graph)) {
    const [from = 0, to] = link.map((node) => nodeSite[node - 1]);
    if (from === to) members[from]?.links.push(link);
  }
  const outer = apart(layout.regions ?? layout.sites);
  const circles = siteRegions ? zoneCircles(outer, siteNames, siteRegions) : outer;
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
  return { ...layout, nodeRadius, sites: circles, ...(siteRegions && { regions: outer }) };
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

/** Up to this many nodes share one circle, so that no link runs behind a third node. */
const maxCircle = 12;

/**
 * A place in the unit disc for each of `nodes`, evenly spaced on concentric circles. Trees grow from the middle
 * outwards, so a hub lies in the centre and a chain winds around it.
 */
export function discPlaces(nodes: readonly number[], links: readonly GraphLink[]): NodePoint[] {
  const waiting = spanningForest(nodes, links)
    .map((visit, order) => ({ ...visit, order }))
    .sort((a, b) => a.depth - b.depth);
  const sizes = circleSizes(nodes.length);
  const places = new Map<number, NodePoint>();
  for (const [circle, size] of sizes.entries()) {
    const radius = circle / (sizes.length - 1);
    const members = waiting.splice(0, size).sort((a, b) => a.order - b.order);
    for (const [index, { node }] of members.entries()) {
      // Off the axes, along which sites and their links often line up.
      const angle = (2 * Math.PI * (index + 0.3)) / size;
      places.set(node, { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) });
    }
  }
  return nodes.map((node) => assertDefined(places.get(node)));
}

/** From the centre outwards, in proportion to the circumference. */
function circleSizes(count: number): number[] {
  if (count <= maxCircle) return count === 1 ? [1, 0] : [0, count];
  const circles = Math.round(Math.sqrt(count / Math.PI) - 0.5);
  const within = (circle: number) => Math.round(((count - 1) * circle * (circle + 1)) / (circles * (circles + 1)));
  return [1, ...Array.from({ length: circles }, (_, circle) => within(circle + 1) - within(circle))];
}

interface Visit {
  readonly node: number;
  readonly depth: number;
}

/** In depth-first order. A tree's root is the hub, the end of a chain, or else the first node that `links` names. */
function spanningForest(nodes: readonly number[], links: readonly GraphLink[]): Visit[] {
  const neighbours = new Map([...links.flat(), ...nodes].map((node) => [node, [] as number[]]));
  for (const [a, b] of links) {
    neighbours.get(a)?.push(b);
    neighbours.get(b)?.push(a);
  }
  const degree = (node: number) => neighbours.get(node)?.length ?? 0;
  const isChain = nodes.every((node) => degree(node) <= 2);
  const roots = nodes.filter((node) => (isChain ? degree(node) === 1 : degree(node) > nodes.length / 2));
  const seen = new Set<number>();
  const visits: Visit[] = [];
  for (const root of [...roots, ...neighbours.keys()]) {
    if (seen.has(root)) continue;
    seen.add(root);
    const stack = [{ node: root, depth: degree(root) === 0 ? nodes.length : 0 }];
    for (let visit = stack.pop(); visit !== undefined; visit = stack.pop()) {
      visits.push(isChain ? { ...visit, depth: visits.length } : visit);
      for (const node of neighbours.get(visit.node)?.toReversed() ?? []) {
        if (!seen.has(node)) stack.push({ node, depth: visit.depth + 1 });
        seen.add(node);
      }
    }
  }
  return visits;
}
