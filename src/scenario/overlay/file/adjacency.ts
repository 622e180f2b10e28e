import { nameFinder } from "../../spelling.ts";
import { isWholeNumber } from "../../table/cell-kinds.ts";
import { hasRowNumbers, looksLikeMatrix } from "../../table/grid.ts";
import { latencyRank, metresIn } from "../../table/headings.ts";
import { cellText, failAt } from "../../table/rows.ts";
import { show } from "../../written.ts";
import { dictionaryIn, type GraphGrid, type GraphRow, nodeInCell, nodesInColumns } from "./graph-rows.ts";
import { NamedGraph } from "./named-graph.ts";

/** Each list is a node followed by its neighbours. */
export function readAdjacencyList(lists: readonly (readonly string[])[]): NamedGraph {
  const graph = new NamedGraph("an adjacency list");
  for (const list of lists) {
    const [node = 0, ...neighbours] = list.filter(Boolean).map((cell) => nodeInCell(graph, cell));
    for (const neighbour of neighbours) graph.link(node, neighbour);
  }
  return graph;
}

/** The lists of a file whose syntax marks them as such, and null for any other. */
export function markedLists({ header, body: rows }: GraphGrid): string[][] | null {
  const split = ({ cells }: GraphRow) =>
    cells
      .join(" ")
      .split(/:(?= |$)|[\s,;[\]']/)
      .filter(Boolean);
  const hasRowEach = nodesInColumns(rows, [0]).size === rows.length;
  const hasOneCell = rows.every(({ cells }) => cells.length <= 2);
  // A third heading, as in "node,peers,ms", names an attribute of an edge.
  const hasAttributes = header?.cells.slice(2).some((cell) => !/^(?:neighbou?r|peer|$)/i.test(cell));
  if ((hasRowEach || hasOneCell) && /^(?:neighbou?rs|peers)$/i.test(header?.cells[1] ?? "")) {
    const lists = rows.map((row) => split(hasAttributes ? { ...row, cells: row.cells.slice(0, 2) } : row));
    return hasAttributes && lists.every(({ length }) => length === 2) ? null : lists;
  }
  if (rows.every(({ cells }) => /^[^\s:]+ ?:(?: |$)/.test(cells.join(" ")))) return rows.map(split);
  return null;
}

/** networkx's multiline form: a node and its degree, then a line for each neighbour. Null for other rows. */
export function readMultilineList(rows: readonly GraphRow[]): NamedGraph | null {
  const graph = new NamedGraph("an adjacency list");
  const heads = new Set<number>();
  for (let at = 0; at < rows.length;) {
    const [name = "", degree, more] = rows[at++]?.cells ?? [];
    if (!isWholeNumber(degree) || more !== undefined) return null;
    const neighbours = rows.slice(at, at + Number(degree));
    if (neighbours.length < Number(degree) || neighbours.some(({ cells }) => cells.length > 1)) return null;
    const node = nodeInCell(graph, name);
    heads.add(node);
    for (const row of neighbours) graph.link(node, nodeInCell(graph, row.cells[0] ?? ""), dictionaryIn(row), row.line);
    at += neighbours.length;
  }
  return graph.edges.length > 0 && heads.size === graph.names.length ? graph : null;
}

/** Whether the header names the rows, or the cells are a square of numbers that would be odd as a list. */
export function isAdjacencyMatrix(grid: GraphGrid, count: number | undefined): boolean {
  const { body, side } = grid;
  if (side !== undefined) return true;
  const left = Number(hasRowNumbers(grid));
  const size = body.length;
  // A damaged matrix gets its own error: as edges, these rows would have only the nodes 0 and 1.
  const isBinary = (cell: string) => !(weightIn(cell) > 0) || weightIn(cell) === 1;
  const isOfTwo = ({ cells }: GraphRow) => cells.length > 2 && cells.slice(0, 2).every((cell) => /^[01]$/.test(cell));
  if (grid.header === undefined && (count ?? size) > 2 && body.every(isOfTwo)) return true;
  if (body.some(({ cells, fields }) => cells.length > left + size || fields.length < left + size)) return false;
  const values = body.map((row) => body.map((_, to) => weightIn(cellText(row, left + to))));
  if (values.flat().some(Number.isNaN) || size < 2 || (size === 2 && count !== 2 && grid.header === undefined))
    return false;
  // Three weighted edges are a square too, and may be symmetric by chance.
  const isPlain = values.every((row, from) => row[from] === 0) || body.every(({ cells }) => cells.every(isBinary));
  return isPlain || (size > 3 && looksLikeMatrix(values));
}

/** Throws `ScenarioError`, also for a negative entry: an edge in a Laplacian, and none in a table of distances. */
export function readAdjacencyMatrix(grid: GraphGrid): NamedGraph {
  const { header, body, side } = grid;
  const left = side === undefined ? Number(hasRowNumbers(grid)) : side + 1;
  const names = header?.cells.slice(left) ?? body.map((_, index) => `${index + 1}`);
  const corner = header?.cells[left - 1] ?? "";
  const heading = Number.isFinite(latencyRank(corner)) || metresIn(corner) ? corner : "weight";
  const refuse = (row: GraphRow, column: number, expected: string) =>
    failAt(row, column, `expected ${expected} in an adjacency matrix, found ${show(cellText(row, column))}`);
  const columnOf = nameFinder(names);
  const rows = new Map(
    body.map((row, index) => {
      const node = side === undefined ? index : columnOf(row.cells[side] ?? "");
      return [node < 0 ? refuse(row, left - 1, "the name of a column") : node, row];
    }),
  );
  const size = names.length;
  const isOdd = ({ cells, fields }: GraphRow) => cells.length > left + size || fields.length < left + size;
  const odd = rows.size === size && body.length === size ? body.find(isOdd) : (header ?? body[0]);
  const advice = "if this is none, set cluster.overlay.format";
  if (odd !== undefined) failAt(odd, 0, `expected an adjacency matrix with as many rows as columns; ${advice}`);
  const graph = new NamedGraph("an adjacency matrix", true);
  for (const [node, name] of names.entries())
    if (graph.node(name) !== node && header) refuse(header, left + node, "another name");
  for (const [a, row] of [...rows].sort(([a], [b]) => a - b)) {
    for (const [b, weight] of row.cells.slice(left).map(weightIn).entries()) {
      if (!(weight >= 0)) refuse(row, left + b, weight < 0 ? "0 or a positive weight" : "a number");
      if (weight > 0) graph.link(a, b, [[heading, cellText(row, left + b)]], row.line);
    }
  }
  return graph.withoutUnitWeights();
}

function weightIn(cell: string): number {
  if (/^(?:false|nan|n\/?a|inf|[-–—])$/i.test(cell)) return 0;
  return /^true$/i.test(cell) ? 1 : Number(cell.replace(",", "."));
}
