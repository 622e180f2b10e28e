import type { Random } from "../../kernel/random.ts";
import { defaults } from "../defaults.ts";
import { type Edge, fullMesh, randomRegular, ring } from "../sites/graph-shapes.ts";
import { walkOverlay } from "./graph.ts";
import type { ShapeInput } from "./shape.ts";

const maxAttempts = 100;

/** Null where a draw gets stuck. */
type Draw = (random: Random) => Edge[] | null;

/** Draws until the graph is connected. `advice` says how to make that likelier. */
export function drawConnected(input: ShapeInput, advice: string, draw: Draw): Edge[] {
  return (
    firstConnected(input, "graph", draw) ??
    input.fail([], `none of ${maxAttempts} attempts gave a connected graph; ${advice}`)
  );
}

function firstConnected({ count, random }: ShapeInput, label: string, draw: Draw): Edge[] | null {
  for (let attempt = 1; attempt <= maxAttempts; attempt++) {
    const edges = draw(random.fork(`${label} ${attempt}`));
    if (edges !== null && walkOverlay(count, edges).parts.length === 1) return edges;
  }
  return null;
}

/** The degree of a connected regular graph of these nodes: the given one, or the default. */
export function regularDegree(degree: number | undefined, { count, fail }: ShapeInput): number {
  if (degree === undefined) return Math.min(defaults.overlayDegree, count - 1);
  if (degree >= count) fail(["degree"], `expected less than the ${count} nodes, found ${degree}`);
  if ((degree * count) % 2 === 1)
    fail(["degree"], `no graph has ${count} nodes of degree ${degree}: one of the two numbers must be even`);
  if (degree === 1 && count > 2) fail(["degree"], `expected at least 2 to connect ${count} nodes, found 1`);
  return degree;
}

export function connectedRegular(degree: number, input: ShapeInput): Edge[] {
  const { count, fail } = input;
  if (degree === count - 1) return fullMesh(count);
  // The only connected graph of degree 2 is a cycle, which pairing at random seldom gives.
  const direct: Draw = (random) => (degree === 2 ? shuffledRing(count, random) : randomRegular(count, degree, random));
  // Pairing at random gets stuck in a dense graph, whose complement is sparse.
  const byComplement: Draw = (random) => {
    const absent = 2 * degree >= count ? randomRegular(count, count - 1 - degree, random) : null;
    return absent && complementOf(absent, count);
  };
  return (
    firstConnected(input, "graph", direct) ??
    firstConnected(input, "complement", byComplement) ??
    fail([], `none of ${maxAttempts} attempts gave a connected graph; try another "seed"`)
  );
}

function complementOf(edges: readonly Edge[], count: number): Edge[] {
  const taken = new Set(edges.flatMap(([a, b]) => [a * count + b, b * count + a]));
  return fullMesh(count).filter(([a, b]) => !taken.has(a * count + b));
}

function shuffledRing(count: number, random: Random): Edge[] {
  const order = random.sample([...Array(count).keys()], count);
  return ring(count).map(([a, b]) => [order[a] ?? a, order[b] ?? b]);
}
