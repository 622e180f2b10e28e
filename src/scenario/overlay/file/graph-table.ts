import type { NamedFile } from "../../named-file.ts";
import {
  looksLikeMatrix,
  markedLists,
  readAdjacencyList,
  readAdjacencyMatrix,
  readMultilineList,
  refuseDamagedMatrix,
  refuseDamagedNamedMatrix,
  squareTableOf,
} from "./adjacency.ts";
import { type EdgeLayout, edgeLayoutOf, isRowNumbered, readEdgeList } from "./edge-list.ts";
import {
  type GraphHints,
  type GraphRow,
  graphRows,
  isWholeNumber,
  nodesInColumns,
  withCommentedHeader,
} from "./graph-rows.ts";
import { distinctEdges, NamedGraph, refuseGraph } from "./named-graph.ts";
import { numberedIndices } from "./node-ids.ts";

const asEdges = "format: edge-list";

/** One way to read a table, and the setting that asks for it. */
interface Reading {
  readonly graph: NamedGraph;
  readonly setting: string;
}

/**
 * Reads an edge list, an adjacency list or an adjacency matrix. Plain rows do not say which they are, so every
 * plausible reading is tried, and the cluster's size decides. Throws `ScenarioError`.
 */
export function readGraphTable(source: NamedFile, hints: GraphHints): NamedGraph {
  const { rows, separator } = graphRows(source);
  const graph = graphInRows(
    source,
    hints.header === undefined ? withCommentedHeader(source, separator, rows) : rows,
    hints,
  );
  const firstEdge = graph.attributes.get(0)?.line ?? 0;
  graph.table = { separator, titles: rows.filter(({ line }) => line < firstEdge).map(({ written }) => written) };
  // As SNAP and KONECT say it, or by arrows.
  if (/^# Directed|^% ?asym|^(?![#%]).* -> /m.test(source.text.slice(0, 4096))) graph.isDirected = true;
  return graph;
}

function graphInRows(source: NamedFile, rows: readonly GraphRow[], hints: GraphHints): NamedGraph {
  const { file, text } = source;
  if (/^% ?bip\b/.test(text))
    refuseGraph(file, "this is a bipartite KONECT file, whose two sides share their numbers", 1);
  const format = hints.format ?? (hints.ends === undefined ? formatOf(source) : "edge-list");
  if (hints.format === undefined && isMetis(rows))
    refuseGraph(
      file,
      "this is a METIS file; convert it to an edge list, or set cluster.overlay.format if it is not",
      1,
    );
  const layout = edgeLayoutOf(rows, hints);
  if (format === "edge-list") return readEdgeList(layout);
  if (format === "adjacency-matrix")
    return readAdjacencyMatrix(
      squareTableOf(rows) ?? refuseGraph(file, "expected an adjacency matrix: a square table of numbers"),
    );
  const marked = markedLists(rows);
  const lists = marked === null ? readMultilineList(rows) : readAdjacencyList(marked);
  if (format === "adjacency-list")
    return lists ?? readAdjacencyList(rows.slice(hints.header ? 1 : 0).map(({ cells }) => cells));
  const readings =
    lists === null ? plausibleReadings(rows, layout, hints) : [{ graph: lists, setting: "format: adjacency-list" }];
  const fitting = readings.filter(({ graph }) => hints.count === undefined || graph.names.length === hints.count);
  const graph = chooseReading(file, fitting) ?? edgesDespiteLooks(layout, readings, hints.count) ?? readings[0]?.graph;
  if (graph !== undefined) return graph;
  // A row without two nodes is the likeliest mistake, and this throws with its place.
  readEdgeList(layout);
  return refuseGraph(file, "the rows differ in length; set cluster.overlay.format to edge-list or adjacency-list");
}

/**
 * Chooses among a table's possible interpretations: a plain edge list wins with a remark, unless it has self-loops.
 * Throws `ScenarioError`.
 */
function chooseReading(file: string, fitting: readonly Reading[]): NamedGraph | undefined {
  const [first] = fitting;
  if (first === undefined || fitting.length === 1) return first?.graph;
  const choices = fitting
    .map(({ graph, setting }) => `${graph.format} of ${distinctEdges(graph.edges).size} edges (${setting})`)
    .join(" or ");
  const advice = "add one of these settings to cluster.overlay";
  if (first.setting !== asEdges || first.graph.edges.some(([a, b]) => a === b))
    refuseGraph(file, `this could be ${choices}; ${advice}`);
  first.graph.remarks.push(`the overlay's file could be ${choices}, and was read as the first; ${advice}`);
  return first.graph;
}

/** Rows that look like something else are still edges if only that gives the cluster's size. */
function edgesDespiteLooks(
  layout: EdgeLayout,
  tried: readonly Reading[],
  count: number | undefined,
): NamedGraph | undefined {
  const { body, ends } = layout;
  const isEdge = ({ cells }: GraphRow) => new Set(ends.flatMap((end) => cells[end] || [])).size === 2;
  if (tried.some(({ setting }) => setting === asEdges)) return undefined;
  if (!body.every(isEdge) || nodesInColumns(body, ends).size !== count) return undefined;
  const graph = readEdgeList(layout);
  graph.remarks.push(
    "only two columns of the overlay's file were read; set cluster.overlay.format to adjacency-list if the others are neighbours, or to edge-list to confirm",
  );
  return graph;
}

/** By the extension, or by what networkx writes: a time stamp above adjacency lists. */
function formatOf({ file, text }: NamedFile): GraphHints["format"] {
  if (/\.adjlist$/i.test(file) || /^#.*\n# GMT /.test(text)) return "adjacency-list";
  return /\.(?:edgelist|ncol)$/i.test(file) ? "edge-list" : undefined;
}

/** The numbers of nodes and edges, then the neighbours of node i alone in row i, so that each edge is there twice. */
function isMetis([head, ...rows]: readonly GraphRow[]): boolean {
  const [nodes, edges = 0] = head?.cells.map(Number) ?? [];
  const listed = rows.reduce((sum, { cells }) => sum + cells.length, 0);
  if (nodes !== rows.length || listed !== 2 * edges) return false;
  return isMutual(rows.map(({ cells }, index) => [`${index + 1}`, ...cells]));
}

/** Whether every neighbour in these adjacency lists names the node in return. */
function isMutual(lists: readonly (readonly string[])[]): boolean {
  const neighbours = new Map(lists.map(([node, ...others]) => [node, new Set(others)]));
  return lists.every(([node = "", ...others]) =>
    others.every((other) => other !== node && neighbours.get(other)?.has(node)),
  );
}

/** The likeliest first. */
function plausibleReadings(rows: readonly GraphRow[], layout: EdgeLayout, { count }: GraphHints): Reading[] {
  const transposed = inTwoRows(rows, count);
  if (transposed !== null) return [{ graph: transposed, setting: asEdges }];
  const square = squareTableOf(rows) ?? squareTableOf(layout.body);
  const isMatrix = square !== null && (looksLikeMatrix(square) || square.left > 0);
  const matrix = isMatrix ? [{ graph: readAdjacencyMatrix(square), setting: "format: adjacency-matrix" }] : [];
  const lists = layout.body.map(({ cells }) => cells);
  const hasLoop = lists.some(([a, b]) => a === b);
  if (isMatrix && (square.left > 0 || square.rows.length > 3 || hasLoop || count === 2)) return matrix;
  if (!isMatrix && nodesInColumns(layout.body, layout.ends).size !== count) {
    refuseDamagedMatrix(rows, count ?? rows.length);
    refuseDamagedNamedMatrix(rows);
  }
  const edgeList = () => ({ graph: readEdgeList(layout), setting: asEdges });
  const widths = new Set(lists.map(({ length }) => length));
  const isUniform = widths.size === 1;
  const header = layout.head?.kind === "header" && layout.remark === undefined ? layout.head.row.cells : null;
  const isShort = header !== null && widths.has(header.length + 1) && layout.ends.includes(0);
  if (header !== null || (isUniform && widths.has(2)))
    return [edgeList(), ...(isShort ? afterRowNumbers(layout, count) : []), ...matrix];
  const adjacency = { graph: readAdjacencyList(lists), setting: "format: adjacency-list" };
  const { names } = adjacency.graph;
  adjacency.graph.mayBeOther = names.length > lists.length;
  const hasRowEach = new Set(lists.map(([node]) => node)).size === lists.length;
  if (hasRowEach && isMutual(lists)) return [adjacency];
  // Further columns that hold anything but nodes are attributes, which some rows may lack.
  const hasAttributes = names.some(isWholeNumber) && !names.every(isWholeNumber);
  const mayBeEdges = !widths.has(1) && (hasAttributes || widths.size <= 2);
  const hasRepeats = lists.some((list) => new Set(list).size < list.length);
  const mayBeLists =
    hasRowEach && !(mayBeEdges && (hasRepeats || hasAttributes)) && [count, lists.length].includes(names.length);
  return [
    ...(mayBeEdges ? [edgeList()] : []),
    ...(mayBeLists || (hasRowEach && widths.size > 2 && !hasAttributes) ? [adjacency] : []),
    ...(isUniform && !widths.has(1) ? afterRowNumbers(layout, count) : []),
    ...matrix,
  ];
}

/** Sources above targets, as in PyTorch Geometric's `edge_index`. Unlike in an adjacency list, a row repeats nodes. */
function inTwoRows(rows: readonly GraphRow[], count: number | undefined): NamedGraph | null {
  if (rows.length !== 2) return null;
  const [from = [], to = []] = rows.map(({ cells }) => cells);
  const hasRepeats = [from, to].some((cells) => new Set(cells).size < cells.length);
  const { size } = new Set([...from, ...to]);
  if (!hasRepeats || from.length !== to.length || size <= 4 || size !== (count ?? size)) return null;
  const graph = new NamedGraph("an edge list in two rows");
  for (const [index, name] of from.entries()) graph.connect(name, to[index] ?? "");
  return graph;
}

/** pandas writes row numbers even without a header. */
function afterRowNumbers(layout: EdgeLayout, count: number | undefined): Reading[] {
  const { body } = layout;
  if (!isRowNumbered(body) || body.some(({ cells: [, a, b] }) => !a || !b || a === b)) return [];
  const graph = readEdgeList({ ...layout, ends: [1, 2] });
  const isWeight = new Set(body.map(({ cells }) => cells[2])).size === 1;
  const areNodes =
    numberedIndices(graph.names, count ?? graph.names.length) !== null || !graph.names.some(isWholeNumber);
  return areNodes && !isWeight ? [{ graph, setting: "ends: [2, 3]" }] : [];
}
