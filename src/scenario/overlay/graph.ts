import { assertDefined } from "../../kernel/assert.ts";
import type { Edge } from "../sites/graph-shapes.ts";
import type { FixedConnection, FixedOverlay } from "./settings.ts";

export interface OverlayWalk {
  /** The connected components, each beginning with its lowest node. */
  readonly parts: readonly (readonly number[])[];
  /** By node: hops from the lowest node of its component. */
  readonly depths: readonly number[];
}

/** Breadth-first search of a graph whose nodes are counted from 0. */
export function walkOverlay(count: number, edges: readonly Edge[]): OverlayWalk {
  const neighbours = Array.from({ length: count }, (): number[] => []);
  for (const [a, b] of edges) {
    assertDefined(neighbours[a]).push(b);
    assertDefined(neighbours[b]).push(a);
  }
  const depths = new Array<number>(count).fill(-1);
  const parts: number[][] = [];
  for (let first = 0; first < count; first++) {
    if (depths[first] !== -1) continue;
    depths[first] = 0;
    const part = [first];
    for (const node of part) {
      for (const next of assertDefined(neighbours[node])) {
        if (depths[next] !== -1) continue;
        depths[next] = assertDefined(depths[node]) + 1;
        part.push(next);
      }
    }
    parts.push(part);
  }
  return { parts, depths };
}

function walkOf({ connections }: Pick<FixedOverlay, "connections">, count: number): OverlayWalk {
  const edges = connections.map(([from, to]): Edge => [from - 1, to - 1]);
  return walkOverlay(count, edges);
}

/** The ids in each connected component, ascending. */
export function overlayParts(overlay: Pick<FixedOverlay, "connections">, count: number): number[][] {
  return walkOf(overlay, count).parts.map((part) => part.map((index) => index + 1).sort((a, b) => a - b));
}

/** The most hops from node 1; the diameter is at most twice this. */
export function overlayDepth(overlay: FixedOverlay, count: number): number {
  return walkOf(overlay, count).depths.reduce((a, b) => Math.max(a, b), 0);
}

/** The most connections that one node has. */
export function overlayDegree({ connections }: FixedOverlay, count: number): number {
  const degrees = new Uint32Array(count + 1);
  for (const ends of connections) for (const id of ends) degrees[id] = (degrees[id] ?? 0) + 1;
  return degrees.reduce((a, b) => Math.max(a, b));
}

/** By node id - 1: the ids that the node dials, and those that dial it. */
export function overlayNeighbours(
  { connections }: FixedOverlay,
  count: number,
): { dials: number[]; admits: number[] }[] {
  const neighbours = Array.from({ length: count }, () => ({ dials: [] as number[], admits: [] as number[] }));
  for (const [from, to] of connections) {
    assertDefined(neighbours[from - 1]).dials.push(to);
    assertDefined(neighbours[to - 1]).admits.push(from);
  }
  return neighbours;
}

/** Each pair once. Nodes dial towards node 1, so that a node without an id finds the cluster by its own dials. */
export function connectionsOf(edges: readonly Edge[], count: number): FixedConnection[] {
  const { depths } = walkOverlay(count, edges);
  const connections = new Map<number, FixedConnection>();
  for (const [a, b] of edges) {
    if (a === b) continue;
    const [from, to] = (assertDefined(depths[a]) - assertDefined(depths[b]) || a - b) > 0 ? [a, b] : [b, a];
    connections.set(from * count + to, [from + 1, to + 1]);
  }
  return [...connections.values()].sort(([a, b], [c, d]) => a - c || b - d);
}
