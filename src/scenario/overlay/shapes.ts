import { Random } from "../../kernel/random.ts";
import { formatCount } from "../../kernel/units.ts";
import { defaults } from "../defaults.ts";
import {
  barabasiAlbert,
  type Edge,
  fullMesh,
  grid,
  line,
  randomRegular,
  ring,
  star,
  tree,
  wattsStrogatz,
} from "../sites/graph-shapes.ts";
import { walkOverlay } from "./graph.ts";
import type { DeclaredShape } from "./schema.ts";
import type { OverlayShape } from "./settings.ts";

type Generated = Exclude<OverlayShape, { kind: "file" }>;

/** Reports a mistake in a setting of the shape, or with null in the shape as a whole. */
type Fail = (field: string | null, problem: string) => never;

/** Each connection takes several kibibytes in a run. */
export const maxConnections = 1_000_000;

const maxAttempts = 100;

/** The shape with the defaults that depend on the size of the cluster, and its edges between nodes counted from 0. */
export function generateShape(
  declared: DeclaredShape,
  seed: number,
  count: number,
  fail: Fail,
): { shape: Generated; edges: Edge[] } {
  return drawShape(completed(declared, seed, count, fail), count, fail);
}

export function drawShape(shape: Generated, count: number, fail: Fail): { shape: Generated; edges: Edge[] } {
  const size = mostEdges(shape, count);
  if (size > maxConnections) {
    const most = `at most ${formatCount(maxConnections)} are allowed`;
    fail(null, `with ${formatCount(count)} nodes this shape has ${formatCount(size)} connections; ${most}`);
  }
  if (!("seed" in shape)) return { shape, edges: regularEdges(shape, count) };
  const random = new Random(`overlay ${shape.seed}`);
  for (let attempt = 1; attempt <= maxAttempts; attempt++) {
    const edges = drawnEdges(shape, count, random.fork(`graph ${attempt}`));
    if (edges !== null && walkOverlay(count, edges).parts.length === 1) return { shape, edges };
  }
  // Pairing at random gets stuck in a dense graph. Its complement is sparse, and with such a degree it is connected.
  if (shape.kind === "random" && 2 * shape.degree >= count) {
    for (let attempt = 1; attempt <= maxAttempts; attempt++) {
      const absent = randomRegular(count, count - 1 - shape.degree, random.fork(`complement ${attempt}`));
      if (absent !== null) return { shape, edges: complementOf(absent, count) };
    }
  }
  return fail(null, `none of ${maxAttempts} attempts gave a connected graph; try another "seed"`);
}

function complementOf(edges: readonly Edge[], count: number): Edge[] {
  const taken = new Set(edges.flatMap(([a, b]) => [a * count + b, b * count + a]));
  return fullMesh(count).filter(([a, b]) => !taken.has(a * count + b));
}

function completed(declared: DeclaredShape, seed: number, count: number, fail: Fail): Generated {
  if (declared.kind === "grid") return { kind: "grid", columns: declared.columns ?? Math.ceil(Math.sqrt(count)) };
  if (declared.kind === "scale-free") return { ...declared, seed };
  if (declared.kind !== "random" && declared.kind !== "small-world") return declared;
  const { degree } = declared;
  if (degree === undefined) return { ...declared, seed, degree: Math.min(defaults.overlayDegree, count - 1) };
  if (degree >= count) fail("degree", `expected less than the ${count} nodes, found ${degree}`);
  if (declared.kind === "small-world" && degree % 2 === 1) {
    fail("degree", `expected an even number, half of the neighbours on either side, found ${degree}`);
  }
  if ((degree * count) % 2 === 1) {
    fail("degree", `no graph has ${count} nodes of degree ${degree}: one of the two numbers must be even`);
  }
  if (degree === 1 && count > 2) fail("degree", `expected at least 2 to connect ${count} nodes, found 1`);
  return { ...declared, seed, degree };
}

function mostEdges(shape: Generated, count: number): number {
  if (shape.kind === "full-mesh") return (count * (count - 1)) / 2;
  if ("degree" in shape) return (count * shape.degree) / 2;
  return "links" in shape ? shape.links * Math.max(0, count - shape.links) : 2 * count;
}

function regularEdges(shape: Exclude<Generated, { seed: number }>, count: number): Edge[] {
  if (shape.kind === "tree") return tree(count, shape.children);
  if (shape.kind === "grid") return grid(count, shape.columns);
  return { line, ring, star, "full-mesh": fullMesh }[shape.kind](count);
}

function drawnEdges(shape: Extract<Generated, { seed: number }>, count: number, random: Random): Edge[] | null {
  if (shape.kind === "scale-free") return barabasiAlbert(count, shape.links, random);
  if (shape.degree === count - 1) return fullMesh(count);
  if (shape.kind === "small-world") return wattsStrogatz(count, shape.degree, shape.rewired, random);
  // The only connected graph of degree 2 is a cycle, which pairing at random seldom gives.
  return shape.degree === 2 ? shuffledRing(count, random) : randomRegular(count, shape.degree, random);
}

function shuffledRing(count: number, random: Random): Edge[] {
  const order = random.sample([...Array(count).keys()], count);
  return ring(count).map(([a, b]) => [order[a] ?? a, order[b] ?? b]);
}
