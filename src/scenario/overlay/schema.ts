import type * as z from "zod";
import { maxNodes } from "../cluster/node-fields.ts";
import { defaults } from "../defaults.ts";
import {
  boolean,
  enumOf,
  filePath,
  hasKey,
  isMapping,
  listOf,
  mapping,
  oneOf,
  seedNumber,
  share,
  whole,
} from "../fields.ts";
import { nearestName } from "../nearest-name.ts";
import { show } from "../written.ts";

const plain = ["line", "ring", "star", "full-mesh"] as const;
const withSettings = ["tree", "grid", "random", "small-world", "scale-free"] as const;
const shapes = [...plain, ...withSettings] as const;
const words = ["self-organizing", ...shapes] as const;

const count = () => whole(1, maxNodes);

const seed = () =>
  oneOf({ number: seedNumber(), run: enumOf("run") }, (value) =>
    typeof value === "number" ? "number" : value === "run" ? "run" : { expected: "a whole number or run" },
  )
    .exactOptional()
    .describe("A number pins one random graph (default 1); with `run` (version 2), each seed draws its own.");

const shapeSchemas = {
  tree: mapping({
    kind: enumOf("tree").describe("A balanced tree, filled level by level from node 1."),
    children: count().prefault(defaults.treeChildren).describe("Fan-out of a `tree`."),
  }),
  grid: mapping({
    kind: enumOf("grid").describe("A grid, filled row by row from node 1; its edges do not wrap around."),
    columns: count().exactOptional().describe("Width of a `grid`; by default nearly square."),
  }),
  random: mapping({
    kind: enumOf("random").describe("A connected random regular graph."),
    degree: count()
      .exactOptional()
      .describe(`Connections of each node (default ${defaults.overlayDegree}, fewer in a smaller cluster).`),
    seed: seed(),
  }),
  "small-world": mapping({
    kind: enumOf("small-world").describe("A Watts-Strogatz graph: a ring lattice with some connections rewired."),
    degree: count()
      .exactOptional()
      .describe(
        `Connections of each node before rewiring, an even number (default ${defaults.overlayDegree}, fewer in a smaller cluster).`,
      ),
    rewired: share()
      .prefault(defaults.overlayRewired)
      .describe("Share of `small-world` connections that are rewired at random."),
    seed: seed(),
  }),
  "scale-free": mapping({
    kind: enumOf("scale-free").describe("A Barabási-Albert graph, grown from node 1 by preferential attachment."),
    links: count().prefault(defaults.scaleFreeLinks).describe("Connections per new `scale-free` node."),
    seed: seed(),
  }),
};

/** `cluster.overlay`. */
export const overlaySchema = oneOf(
  {
    word: enumOf(...words),
    plain: mapping({
      kind: enumOf(...plain).describe(
        "The shape. Also, with settings: `tree`, `grid`, `random`, `small-world` and `scale-free`.",
      ),
    }),
    ...shapeSchemas,
    file: mapping({
      file: filePath("a graph file").describe("Graph file, relative to this file (inputs.md#overlays)."),
      format: enumOf("edge-list", "adjacency-list", "adjacency-matrix")
        .exactOptional()
        .describe("Format of an ambiguous file."),
      header: boolean().exactOptional().describe("Whether a list's first row is a header."),
      ends: listOf(whole(1, 1000), "a list of two column numbers", 2)
        .exactOptional()
        .describe("An edge list's two node columns, counted from 1."),
    }),
  },
  (value) => {
    if (words.some((word) => word === value)) return "word";
    if (hasKey(value, "file")) return "file";
    const kind = isMapping(value) && "kind" in value ? value.kind : undefined;
    if (plain.some((shape) => shape === kind)) return "plain";
    return withSettings.find((shape) => shape === kind) ?? mistake(value, kind);
  },
);

export type DeclaredOverlay = z.output<typeof overlaySchema>;

/** A shape with its settings; a word stands for the shape with its defaults. */
export type DeclaredShape = Extract<DeclaredOverlay, { kind: string }>;

export function shapeOf(word: (typeof shapes)[number]): DeclaredShape {
  return overlaySchema.parse({ kind: word }) as DeclaredShape;
}

/** Other names of the shapes. */
const synonyms: ReadonlyMap<string, (typeof words)[number]> = new Map([
  ["chain", "line"],
  ["path", "line"],
  ["cycle", "ring"],
  ["hub", "star"],
  ["mesh", "full-mesh"],
  ["full", "full-mesh"],
  ["complete", "full-mesh"],
  ["lattice", "grid"],
  ["binary-tree", "tree"],
  ["random-regular", "random"],
  ["watts-strogatz", "small-world"],
  ["barabasi-albert", "scale-free"],
  ["none", "self-organizing"],
  ["auto", "self-organizing"],
  ["off", "self-organizing"],
]);

const examples: Readonly<Record<string, string>> = {
  tree: "{ kind: tree, children: 3 }",
  grid: "{ kind: grid, columns: 10 }",
  random: "{ kind: random, degree: 3 }",
  "small-world": "{ kind: small-world, degree: 4, rewired: 10 % }",
  "scale-free": "{ kind: scale-free, links: 2 }",
};

function mistake(value: unknown, kind: unknown): { readonly expected: string; readonly found?: string } {
  const name = kind ?? value;
  if (typeof name === "string" && /^[\w./-]{1,80}\.\w+$/.test(name)) return { expected: `{ file: ${name} }` };
  const expected = `${words.join(", ")}, a shape with settings such as ${examples.random}, or { file: edges.csv }`;
  if (typeof name === "string") {
    const meant = synonyms.get(name.toLowerCase()) ?? nearestName(name, words);
    return { expected, found: show(name) + (meant === undefined ? "" : `; did you mean ${show(meant)}?`) };
  }
  if (!isMapping(value) || kind !== undefined) return { expected, found: show(name) };
  // As in { random: 3 } or { shape: random }.
  const named = withSettings.find((shape) => Object.entries(value).flat().includes(shape));
  return { expected: examples[named ?? "random"] ?? expected, found: 'a mapping without "kind"' };
}
