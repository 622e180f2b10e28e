import { assertDefined } from "../../kernel/assert.ts";
import type { NodePoint } from "../web/shape-layout.ts";
import type { GraphLink } from "./picture.ts";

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
