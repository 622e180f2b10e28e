import type * as z from "zod";
import { boolean, enumOf, filePath, listOf, mapping, paragraphs, text, whole } from "../../fields.ts";

/** How a graph file is to be read. */
const graphFields = () => ({
  format: enumOf("edge-list", "adjacency-list", "adjacency-matrix")
    .exactOptional()
    .describe("Format of an ambiguous file. By default, plain rows of numbers are an edge list."),
  header: boolean()
    .exactOptional()
    .describe(
      "Whether a list's first row is a header. By default a first line of `0,1`, which could be a pandas header, is an edge if the cluster has room for those nodes.",
    ),
  ends: listOf(whole(1, 1000), "a list of two column numbers", 2)
    .exactOptional()
    .describe("An edge list's two node columns, counted from 1."),
  column: text("the name of a column")
    .exactOptional()
    .describe(
      paragraphs(
        "The column or attribute that holds an edge's latency.",
        "By default it is `latency`, `delay` or `rtt`, or else `weight` or `label`. Repeated pairs, distances, speeds and losses are read as in `network.sites.rtt`, but of parallel edges in GraphML, GML and DOT, the quickest counts.",
        "GraphML and GML with speeds, losses or only coordinates are read as physical networks, like `network.sites.graphml`.",
      ),
    ),
  unit: enumOf("ms", "us", "ns", "s", "km").exactOptional().describe("Unit of edges' latencies or lengths."),
  values: enumOf("round-trip", "one-way").exactOptional().describe("Whether edges hold round-trip or one-way times."),
});

/** `cluster.overlay` with a graph file. */
export const overlayFileSchema = mapping({
  file: filePath("a graph file").describe(
    paragraphs(
      "Graph file, relative to this file (inputs.md#overlays).",
      "Nodes named 1 to N (or `n1`, `node-1`) keep those numbers as ids, plus one if they start at 0. A gap is an isolated node if `cluster.nodes` includes it.",
      "Otherwise, nodes that are named after sites are numbered within each group. They follow the order of the sites of a matrix, a graph or `names`, and the alphabet if the sites come from a list of pairs or places.",
      "Otherwise, labelled nodes that are numbered from 0 or 1, as in GML, follow those numbers. Any others are numbered alphabetically. Version 1 numbers them in order of appearance, unless the graph supplies the sites.",
      "A node's number matches the same number in a latency file. If only some names match a site, all nodes are placed by id. If at least half match, version 2 takes the rest for typos and refuses the file, unless you set `cluster.placement`.",
      "In DOT, a subgraph in an edge may only list nodes. GEXF, Pajek, METIS, DIMACS and compressed files are not supported.",
    ),
  ),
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
