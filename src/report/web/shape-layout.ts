import type { FixedOverlay } from "../../scenario/overlay/settings.ts";

export interface NodePoint {
  x: number;
  y: number;
}

/** Stress layout takes time by the square of the nodes. */
const maxStressNodes = 500;

/** Places that show the shape of a fixed overlay, by node id - 1 and at any scale; null if it is too large for that. */
export function shapePlaces({ shape, connections }: FixedOverlay, count: number): NodePoint[] | null {
  const circle = (length: number) =>
    Array.from({ length }, (_, index) => ({
      x: Math.sin((2 * Math.PI * index) / length),
      y: -Math.cos((2 * Math.PI * index) / length),
    }));
  // A grid or a torus.
  const columns = "columns" in shape ? Number(shape.columns) : 0;
  if (columns > 0)
    return Array.from({ length: count }, (_, index) => ({
      x: index % columns,
      y: Math.floor(index / columns),
    }));
  if (shape.kind === "star") return [{ x: 0, y: 0 }, ...circle(count - 1)];
  if (shape.kind === "tree") return treePlaces(count, shape.children);
  // The gap tells it from a ring.
  if (shape.kind === "line") return circle(count + Math.floor(count / 12)).slice(0, count);
  if (["ring", "small-world", "full-mesh"].includes(shape.kind)) return circle(count);
  return count > maxStressNodes ? null : relaxed(circle(count), hopsBetween(connections, count));
}

/** Leaves side by side, and each parent above the middle of its children. */
function treePlaces(count: number, children: number): NodePoint[] | null {
  if (children === 1) return null;
  const places: NodePoint[] = [];
  let leaves = 0;
  const place = (node: number, y: number): number => {
    const first = node * children + 1;
    const below = Array.from({ length: Math.min(children, count - first) }, (_, child) => place(first + child, y + 1));
    const x = below.length === 0 ? leaves++ : ((below[0] ?? 0) + (below.at(-1) ?? 0)) / 2;
    places[node] = { x, y };
    return x;
  };
  place(0, 0);
  return places;
}

/** Nodes of different components count as a little farther apart than any others. */
function hopsBetween(connections: FixedOverlay["connections"], count: number): number[][] {
  const neighbours = Array.from({ length: count }, (): number[] => []);
  for (const [a, b] of connections) {
    neighbours[a - 1]?.push(b - 1);
    neighbours[b - 1]?.push(a - 1);
  }
  let most = 1;
  const reached = neighbours.map((_, start) => {
    const hops = new Map([[start, 0]]);
    for (const [node, depth] of hops) {
      most = Math.max(most, depth);
      for (const next of neighbours[node] ?? []) if (!hops.has(next)) hops.set(next, depth + 1);
    }
    return hops;
  });
  return reached.map((hops) => neighbours.map((_, node) => hops.get(node) ?? most + 1));
}

/** Stress majorization (Gansner, Koren and North 2004): distances in the plane approach distances in hops. */
function relaxed(places: NodePoint[], hops: readonly (readonly number[])[]): NodePoint[] {
  const rounds = places.length < 2 ? 0 : Math.min(200, 20_000 / places.length);
  for (let round = 0; round < rounds; round++) {
    for (const [node, place] of places.entries()) {
      let [x, y, total] = [0, 0, 0];
      places.forEach((other, index) => {
        const wanted = hops[node]?.[index];
        if (!wanted) return;
        // Equal weights at first unfold the graph; the usual ones then space out neighbours.
        const weight = round < rounds / 3 ? 1 : 1 / wanted ** 2;
        const stretch = wanted / (Math.sqrt((place.x - other.x) ** 2 + (place.y - other.y) ** 2) || 1);
        x += weight * (other.x + stretch * (place.x - other.x));
        y += weight * (other.y + stretch * (place.y - other.y));
        total += weight;
      });
      [place.x, place.y] = [x / total, y / total];
    }
  }
  return places;
}
