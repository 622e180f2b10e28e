import type * as z from "zod";
import { boolean, enumOf, filePath, listOf, mapping, text, whole } from "../../fields.ts";

/** How a graph file is to be read. */
const graphFields = () => ({
  format: enumOf("edge-list", "adjacency-list", "adjacency-matrix")
    .exactOptional()
    .describe("Format of an ambiguous file."),
  header: boolean().exactOptional().describe("Whether a list's first row is a header."),
  ends: listOf(whole(1, 1000), "a list of two column numbers", 2)
    .exactOptional()
    .describe("An edge list's two node columns, counted from 1."),
  column: text("the name of a column")
    .exactOptional()
    .describe("The column or attribute that holds an edge's latency."),
  unit: enumOf("ms", "us", "ns", "s", "km").exactOptional().describe("Unit of edges' latencies or lengths."),
  values: enumOf("round-trip", "one-way").exactOptional().describe("Whether edges hold round-trip or one-way times."),
});

/** `cluster.overlay` with a graph file. */
export const overlayFileSchema = mapping({
  file: filePath("a graph file").describe("Graph file, relative to this file (inputs.md#overlays)."),
  ...graphFields(),
});

/** `network.sites` with a weighted graph. */
export const weightedGraphSchema = mapping({
  graph: filePath("a graph file").describe("Graph file whose weights are latencies (inputs.md#weighted-graphs)."),
  ...graphFields(),
});

export type GraphSettings = Omit<z.output<typeof overlayFileSchema>, "file">;

/** They apply only where the graph supplies the latencies. */
export const weightSettings = ["column", "unit", "values"] as const;
