import type * as z from "zod";
import { boolean, enumOf, filePath, listOf, mapping, text, whole } from "../../fields.ts";

/** `cluster.overlay` with a graph file. */
export const overlayFileSchema = mapping({
  file: filePath("a graph file").describe("Graph file, relative to this file (inputs.md#overlays)."),
  format: enumOf("edge-list", "adjacency-list", "adjacency-matrix")
    .exactOptional()
    .describe("Format of an ambiguous file."),
  header: boolean().exactOptional().describe("Whether a list's first row is a header."),
  ends: listOf(whole(1, 1000), "a list of two column numbers", 2)
    .exactOptional()
    .describe("An edge list's two node columns, counted from 1."),
  column: text("the name of a column")
    .exactOptional()
    .describe("Without `network.sites`: the column or attribute that holds an edge's latency."),
  unit: enumOf("ms", "us", "ns", "s").exactOptional().describe("Unit of those latencies."),
  values: enumOf("round-trip", "one-way").exactOptional().describe("Whether they are round-trip or one-way times."),
});

export type DeclaredOverlayFile = z.output<typeof overlayFileSchema>;

/** They apply only where the graph supplies the latencies. */
export const weightSettings = ["column", "unit", "values"] as const;
