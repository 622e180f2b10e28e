import { fitPlaces, type Layout } from "./layout.ts";
import type { RecordedArrival, RunModel } from "./run-model.ts";
import type { NodePoint } from "./shape-layout.ts";

/** Whether paths would be a tangle with the nodes in their usual places. A regular overlay shows its paths itself. */
export function needsPathLayout({ fixedOverlay, header }: RunModel): boolean {
  if (header.sites.length > 1) return header.nodes > 60;
  if (fixedOverlay === null) return header.nodes > 24;
  return header.nodes > 60 && !["grid", "star", "tree", "line", "ring"].includes(fixedOverlay.shape.kind);
}

/** The step by which each node first got an update. They form a tree; none where a protocol reports no paths. */
export function firstSteps(arrivals: readonly RecordedArrival[]): RecordedArrival[] {
  const reached = new Set([arrivals[0]?.node]);
  return arrivals.filter(({ node, from }) => reached.has(from) && !reached.has(node) && reached.add(node));
}

type Step = Pick<RecordedArrival, "node" | "from">;

/** A radial drawing of the tree, with the nodes outside it in a block at its side. */
export function pathLayout(steps: readonly Step[], nodes: number, width: number, height: number): Layout {
  const places = radialPlaces(steps);
  const others = nodes - places.size;
  const rows = Math.ceil(1.5 * Math.sqrt(nodes));
  let index = 0;
  const aside = (at: number): NodePoint => ({
    x: 1.25 + (1.6 * Math.floor(at / rows)) / rows,
    y: (2 * (at % rows) + 1 - Math.min(rows, others)) / rows,
  });
  return fitPlaces(
    Array.from({ length: nodes }, (_, node) => places.get(node + 1) ?? aside(index++)),
    width,
    height,
  );
}

interface Branch {
  readonly parent: Branch | null;
  leaves: number;
  /** Hops to its farthest leaf. */
  height: number;
  radius: number;
  /** Where the wedge of its next child begins, in leaves. */
  next: number;
}

/**
 * Within the unit circle; each subtree gets a wedge in proportion to its leaves. The middle goes to the tree's
 * centroid: around an origin with one neighbour, a single wedge would span the circle and its edges would cross.
 */
function radialPlaces(steps: readonly Step[]): Map<number, NodePoint> {
  const neighbours = new Map<number, number[]>([[steps[0]?.from ?? 0, []]]);
  for (const { node, from } of steps) neighbours.set(node, [from]);
  for (const { node, from } of steps) neighbours.get(from)?.push(node);
  const fromOrigin = rootedAt(steps[0]?.from ?? 0, neighbours);
  const half = (fromOrigin[0]?.[1].leaves ?? 0) / 2;
  const tree = rootedAt(fromOrigin.findLast(([, { leaves }]) => leaves > half)?.[0] ?? 0, neighbours);
  const all = tree[0]?.[1].leaves ?? 1;
  const places = new Map<number, NodePoint>();
  for (const [node, branch] of tree) {
    const { parent, leaves, height } = branch;
    if (parent !== null) {
      branch.next = parent.next;
      parent.next += leaves;
      // Leaves lie on the rim, where there is most room.
      branch.radius = parent.radius + (1 - parent.radius) / (height + 1);
    }
    const angle = (2 * Math.PI * (branch.next + leaves / 2)) / all;
    places.set(node, { x: branch.radius * Math.cos(angle), y: branch.radius * Math.sin(angle) });
  }
  return places;
}

/** In breadth-first order. */
function rootedAt(root: number, neighbours: ReadonlyMap<number, readonly number[]>): [number, Branch][] {
  const below = (parent: Branch | null): Branch => ({ parent, leaves: 0, height: 0, radius: 0, next: 0 });
  const tree = new Map([[root, below(null)]]);
  for (const [node, branch] of tree)
    for (const next of neighbours.get(node) ?? []) if (!tree.has(next)) tree.set(next, below(branch));
  for (const branch of [...tree.values()].reverse()) {
    branch.leaves ||= 1;
    if (branch.parent === null) continue;
    branch.parent.leaves += branch.leaves;
    branch.parent.height = Math.max(branch.parent.height, branch.height + 1);
  }
  return [...tree];
}
