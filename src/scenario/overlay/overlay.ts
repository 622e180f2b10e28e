import { assertDefined } from "../../kernel/assert.ts";
import type { NodePlace } from "../cluster/settings.ts";
import type { Context } from "../context.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { Edge } from "../sites/graph-shapes.ts";
import { readOverlayFile } from "./file/overlay-file.ts";
import { walkOverlay } from "./graph.ts";
import { type DeclaredOverlay, shapeOf } from "./schema.ts";
import type { FixedConnection, FixedOverlay } from "./settings.ts";
import { generateShape } from "./shapes.ts";

const path = ["cluster", "overlay"];

/** The fixed connections of a cluster; undefined where it organizes itself. Throws `ScenarioError`. */
export function resolveOverlay(
  declared: DeclaredOverlay,
  nodes: readonly NodePlace[],
  readFileAt: ReadFileAt,
  { problems, remarks }: Context,
): { readonly overlay: FixedOverlay; readonly reading?: string } | undefined {
  if (declared === "self-organizing") return undefined;
  const fail = (field: string | null, problem: string): never => {
    problems.add(field === null ? path : [...path, field], problem);
    problems.throwIfAny();
    throw new Error(problem);
  };
  if (nodes.some(({ cluster }) => cluster > 1)) fail(null, "needs one cluster: different ones refuse each other");
  const count = nodes.length;
  const written = typeof declared === "string" ? shapeOf(declared) : declared;
  if (!("file" in written)) {
    const { shape, edges } = generateShape(written, count, fail);
    return { overlay: { shape, connections: connectionsOf(edges, count) } };
  }
  const { ends, format = "edge-list" } = written;
  if (ends !== undefined && (ends.length > 2 || ends[0] === ends[1] || format !== "edge-list"))
    fail("ends", "expected two different columns of an edge list");
  const read = readOverlayFile(readFileAt([...path, "file"]), { ...written, count });
  remarks.push(...read.remarks.map((text) => ({ code: "overlayFile", values: [], text })));
  return { overlay: { shape: { kind: "file" }, connections: connectionsOf(read.edges, count) }, reading: read.reading };
}

/** Each pair once. Nodes dial towards node 1, so that a node without an id finds the cluster by its own dials. */
function connectionsOf(edges: readonly Edge[], count: number): FixedConnection[] {
  const { depths } = walkOverlay(count, edges);
  const connections = new Map<number, FixedConnection>();
  for (const [a, b] of edges) {
    if (a === b) continue;
    const [from, to] = (assertDefined(depths[a]) - assertDefined(depths[b]) || a - b) > 0 ? [a, b] : [b, a];
    connections.set(from * count + to, [from + 1, to + 1]);
  }
  return [...connections.values()].sort(([a, b], [c, d]) => a - c || b - d);
}
