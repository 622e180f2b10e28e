import type { NamedFile } from "../../named-file.ts";
import { isWholeNumber } from "../../table/cell-kinds.ts";
import { show } from "../../written.ts";
import {
  isAdjacencyMatrix,
  markedLists,
  readAdjacencyList,
  readAdjacencyMatrix,
  readMultilineList,
} from "./adjacency.ts";
import { endColumns, readEdgeList } from "./edge-list.ts";
import { type GraphGrid, type GraphHints, type GraphRow, nodesInColumns, readGraphGrid } from "./graph-rows.ts";
import { NamedGraph, refuseGraph } from "./named-graph.ts";
import { numberedIndices } from "./node-ids.ts";

/** Reads an edge list, an adjacency list or an adjacency matrix. Throws `ScenarioError`. */
export function readGraphTable(source: NamedFile, hints: GraphHints): NamedGraph {
  const { file, text } = source;
  if (/^% ?bip\b/.test(text))
    refuseGraph(file, "this is a bipartite KONECT file, whose two sides share their numbers", 1);
  const format = hints.format ?? (hints.ends === undefined ? formatOf(source) : "edge-list");
  const grid = readGraphGrid(source, format === "adjacency-list" ? { header: false, ...hints } : hints);
  const advice = "convert it to an edge list, or set cluster.overlay.format if it is not";
  if (!hints.format && !grid.header && isMetis(grid.body)) refuseGraph(file, `this is a METIS file; ${advice}`, 1);
  const graph = graphIn(file, grid, { ...hints, ...(format && { format }) });
  graph.table = grid;
  // As SNAP and KONECT say it, or by arrows.
  if (/^# Directed|^% ?asym|^(?![#%]).* -> /m.test(text.slice(0, 4096))) graph.isDirected = true;
  return graph;
}

/** The scenario decides the layout, or else the header or the syntax, or else the cells. */
function graphIn(file: string, written: GraphGrid, { count, format, header, ends }: GraphHints): NamedGraph {
  if (format === undefined || format === "adjacency-list") {
    const marked = markedLists(written);
    const lists = marked === null ? readMultilineList(written.body) : readAdjacencyList(marked);
    if (lists !== null || format !== undefined)
      return lists ?? readAdjacencyList(written.body.map(({ cells }) => cells));
  }
  const isMatrix = (grid: GraphGrid) => format === undefined && isAdjacencyMatrix(grid, count);
  if (isMatrix(written)) return readAdjacencyMatrix(written);
  const grid = written.header === undefined && header === undefined ? judgeFirstRow(written, count) : written;
  if (format === "adjacency-matrix" || isMatrix(grid)) return readAdjacencyMatrix(grid);
  const isEdgeList =
    format !== undefined || grid.header !== undefined || grid.body.every(({ cells }) => cells.length === 2);
  const graph = isEdgeList
    ? readEdgeList(grid, ends?.map((column) => column - 1) ?? endColumns(grid, count))
    : readPlainRows(file, grid, count);
  if ("remark" in grid) graph.remarks.unshift(`${grid.remark}`);
  return graph;
}

/** Plain rows of more than two cells are edges with attributes, unless they can only be adjacency lists. */
function readPlainRows(file: string, grid: GraphGrid, count: number | undefined): NamedGraph {
  const lists = grid.body.map(({ cells }) => cells);
  const widths = new Set(lists.map(({ length }) => length));
  const adjacency = readAdjacencyList(lists);
  const { names } = adjacency;
  adjacency.mayBeOther = names.length > lists.length;
  const hasRowEach = new Set(lists.map(([node]) => node)).size === lists.length;
  // Further columns that hold anything but nodes are attributes, which some rows may lack.
  const hasAttributes = names.some(isWholeNumber) && !names.every(isWholeNumber);
  const hasRepeats = lists.some((list) => new Set(list).size < list.length);
  const isComplete = !hasRepeats && [count, lists.length].includes(names.length);
  const mayBeLists = hasRowEach && !hasAttributes && (isComplete || widths.size > 2);
  const fits = (columns: readonly number[]) => nodesInColumns(grid.body, columns).size === count;
  const isRagged = widths.has(1) || (widths.size > 2 && names.length === (count ?? names.length));
  const areLists = isRagged || (count !== undefined && !fits([0, 1]));
  if ((mayBeLists && areLists) || (hasRowEach && isMutual(lists))) return adjacency;
  const [sources = [], targets = []] = lists;
  // PyTorch Geometric writes sources above targets. Unlike in an adjacency list, a row repeats nodes.
  const isTransposed = lists.length === 2 && widths.size === 1 && hasRepeats && names.length > 4;
  if (isTransposed && names.length === (count ?? names.length)) {
    const graph = new NamedGraph("an edge list in two rows");
    for (const [index, name] of sources.entries()) graph.connect(name, targets[index] ?? "");
    return graph;
  }
  // pandas writes row numbers even without a header.
  const isNumbered = [0, 1].some((first) =>
    lists.every(([label, a, b], row) => label === `${first + row}` && b && a !== b),
  );
  const shifted =
    isNumbered && widths.size === 1 && new Set(lists.map((list) => list[2])).size > 1
      ? readEdgeList(grid, [1, 2])
      : undefined;
  const areNodes =
    shifted && (numberedIndices(shifted.names, count ?? shifted.names.length) || !shifted.names.some(isWholeNumber));
  if (areNodes && fits([1, 2]) && !fits([0, 1])) return shifted;
  const graph = readEdgeList(grid, [0, 1]);
  const others = [
    ...(mayBeLists ? ['"format: adjacency-list" if its rows list neighbours'] : []),
    ...(areNodes && (count === undefined || fits([1, 2]))
      ? ['"ends: [2, 3]" if its first column numbers the rows']
      : []),
  ].join(", or ");
  const advice = `add to cluster.overlay ${others}, or else "format: edge-list"`;
  if (others && graph.edges.some(([a, b]) => a === b)) refuseGraph(file, `this is no plain edge list; ${advice}`);
  if (others) graph.remarks.push(`the overlay's file was read as an edge list; ${advice}`);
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

/** The table without a first row that is no edge, and what was assumed about that row. */
type Judged = GraphGrid & { readonly remark?: string };

/** In a table without a known header, only the graph shows whether the first row is an edge. */
function judgeFirstRow(grid: GraphGrid, count: number | undefined): Judged {
  const [first, ...rest] = grid.body;
  const [next] = rest;
  if (first === undefined || next === undefined) return grid;
  const { cells, line, written } = first;
  const [all, nodes] = [nodesInColumns(grid.body).size, nodesInColumns(rest)];
  const below = nodes.size;
  const isSize = (cell: string) => cell === `${below}` || cell === `${count}`;
  const without = { ...grid, body: rest };
  const doubted = (meaning: string, isEdge: boolean): Judged => {
    const [taken, other] = isEdge ? ["an edge", meaning] : [meaning, "an edge"];
    const remark = `the first line of the overlay's file, ${show(written.trim())}, was read as ${taken}; set cluster.overlay.header to ${isEdge} if it is ${other}, or to ${!isEdge} to confirm`;
    return { ...(isEdge ? grid : without), remark };
  };
  // The numbers of nodes and of edges, each on a line of its own.
  if (cells.length === 1) {
    const body = rest.slice(next.cells.join() === `${rest.length - 1}` ? 1 : 0);
    const isCount = cells.every(isSize);
    return isCount && body.every(({ cells }) => cells.length > 1) ? { ...grid, body } : grid;
  }
  if (cells.slice(0, -1).every(isSize) && cells.at(-1) === `${rest.length}`) {
    const counts = "the numbers of nodes and edges";
    if (count === undefined) return doubted(counts, cells[0] !== cells[1] && next.cells.length === cells.length);
    if (all !== count || (below === count && rest.every((row) => row.cells.length !== cells.length))) return without;
    // A ring may begin with its own counts, as "5 4" does.
    return doubted(counts, below < count || isRegular(grid.body) || cells.includes(next.cells[0] ?? ""));
  }
  const hasNoRoom = count === undefined ? all === below + 2 : all > count && below === count;
  // SNAP's files often have the edge "0 1" below their comments, and attributes or decimals are no column numbers.
  const mayBePandas = (line === 1 || /[,;]/.test(written)) && !/[.{]/.test(written);
  const isRepeated = rest.some((row) => row.cells.slice(0, 2).sort().join() === "0,1");
  const isTable = cells.length === next.cells.length;
  if (mayBePandas && isTable && !isRepeated && cells.every((cell, index) => cell === `${index}`))
    return doubted("pandas' column numbers", !hasNoRoom);
  // Unknown words above named nodes are a header if the cluster has no room for them.
  const isSpare = below === count && cells.every((cell) => !nodes.has(cell) && !isWholeNumber(cell));
  return isSpare ? { ...without, header: first } : grid;
}

/** Whether these edges give all nodes the same degree, which a line of counts would hardly do by chance. */
function isRegular(rows: readonly GraphRow[]): boolean {
  const degrees = new Map<string, number>();
  for (const node of rows.flatMap(({ cells }) => cells.slice(0, 2))) degrees.set(node, (degrees.get(node) ?? 0) + 1);
  return new Set(degrees.values()).size === 1;
}
