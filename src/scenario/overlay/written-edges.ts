import { formatCount } from "../../kernel/units.ts";
import { maxNodes } from "../cluster/node-fields.ts";
import type { NodeNames } from "../cluster/node-names.ts";
import { formatIds } from "../cluster/node-words.ts";
import type { Edge } from "../sites/graph-shapes.ts";
import { connectionsOf, overlayParts } from "./graph.ts";
import type { DeclaredOverlay } from "./schema.ts";
import type { FixedOverlay } from "./settings.ts";
import type { Fail } from "./shape.ts";
import { maxConnections } from "./shapes.ts";

/**
 * The number of nodes that listed edges imply: their highest id, and at least one for each site if they use names.
 * Undefined for another overlay.
 */
export function sizeOfEdges(overlay: DeclaredOverlay, sites: readonly string[]): number | undefined {
  if (typeof overlay === "string" || !("edges" in overlay)) return undefined;
  const ends = overlay.edges.flat();
  if (ends.length === 0 || ends.includes("all")) return undefined;
  const sizes = ends.map((end) => Number(/^(?:\d+ ?- ?)?(\d+)$/.exec(String(end))?.[1] ?? sites.length));
  const highest = sizes.reduce((most, size) => Math.max(most, size), 1);
  return Math.min(maxNodes, highest);
}

/** `cluster.overlay.edges`. An end that names several nodes gives an edge to each. */
export function overlayOfEdges(
  written: readonly (readonly (string | number)[])[],
  count: number,
  names: NodeNames,
  fail: Fail,
): FixedOverlay {
  const edges: Edge[] = [];
  for (const [index, ends] of written.entries()) {
    const at = ["edges", index];
    if (ends.length !== 2) fail(at, `expected two nodes, found ${ends.length}; latencies belong in network.sites`);
    const [from = [], to = []] = ends.map((name, end) => {
      const ids = names.seek(name);
      return typeof ids === "string" ? fail([...at, end], ids) : ids;
    });
    const pairs = from.length * to.length;
    if (pairs === 1 && from[0] === to[0]) fail(at, `node ${from[0]} cannot be connected to itself`);
    if (edges.length + pairs > maxConnections)
      fail(at, `at most ${formatCount(maxConnections)} connections are allowed`);
    for (const a of from) for (const b of to) edges.push([a - 1, b - 1]);
  }
  const overlay: FixedOverlay = { shape: { kind: "edges" }, connections: connectionsOf(edges, count) };
  const apart = overlayParts(overlay, count).slice(1).flat();
  const nodes = `node${apart.length === 1 ? "" : "s"} ${formatIds(apart)}`;
  if (apart.length > 0) fail(["edges"], `the graph is not connected: no path leads from node 1 to ${nodes}`);
  return overlay;
}
