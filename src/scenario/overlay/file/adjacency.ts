import { latencyRank, metresIn } from "../../table/headings.ts";
import { cellText, failAt } from "../../table/rows.ts";
import { show } from "../../written.ts";
import { dictionaryIn, type GraphRow, isWholeNumber, nodeInCell, nodesInColumns } from "./graph-rows.ts";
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
export function markedLists(rows: readonly GraphRow[]): string[][] | null {
  const split = ({ cells }: GraphRow) =>
    cells
      .join(" ")
      .split(/:(?= |$)|[\s,;[\]']/)
      .filter(Boolean);
  const hasRowEach = nodesInColumns(rows, [0]).size === rows.length;
  const hasOneCell = rows.every(({ cells }) => cells.length <= 2);
  // A third heading, as in "node,peers,ms", names an attribute of an edge.
  const hasAttributes = rows[0]?.cells.slice(2).some((cell) => !/^(?:neighbou?r|peer|$)/i.test(cell));
  if ((hasRowEach || hasOneCell) && /^(?:neighbou?rs|peers)$/i.test(rows[0]?.cells[1] ?? "")) {
    const lists = rows.slice(1).map((row) => split(hasAttributes ? { ...row, cells: row.cells.slice(0, 2) } : row));
    return hasAttributes && lists.every(({ length }) => length === 2) ? null : lists;
  }
  if (rows.every(({ cells }) => /^[^\s:]+ ?:(?: |$)/.test(cells.join(" ")))) return rows.map(split);
  return null;
}

/** networkx's multiline form: a node and its degree, then a line for each neighbour. Null for other rows. */
export function readMultilineList(rows: readonly GraphRow[]): NamedGraph | null {
  const graph = new NamedGraph("an adjacency list");
  const heads = new Set<number>();
  for (let at = 0; at < rows.length; ) {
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

/** A square table of numbers. */
export interface SquareTable {
  /** Null where neither rows nor columns have names. */
  readonly names: readonly string[] | null;
  /** In the order of the columns. */
  readonly rows: readonly GraphRow[];
  /** The column in which the numbers begin. */
  readonly left: number;
  /** The cell above the names of the rows, which may say what the numbers are. */
  readonly corner?: string | undefined;
}

/** Null unless the rows are a matrix, with names above it, above and beside it, or nowhere. */
export function squareTableOf(rows: readonly GraphRow[]): SquareTable | null {
  // A title, or the number of nodes, may stand above it.
  const all = rows.slice(
    Math.max(
      0,
      rows.findIndex(({ cells }) => cells.length > 1),
    ),
  );
  const [top = [], body] = [all[0]?.cells, all.slice(1)];
  const names = top.slice(-body.length);
  const hasNames = body.length > 0 && new Set(names).size === body.length && top.length <= body.length + 1;
  const byName = new Map(body.map((row) => [row.cells[0]?.toLowerCase(), row]));
  const named = (hasNames ? names : []).flatMap(
    (name) => body.find(({ cells }) => cells[0] === name) ?? byName.get(name.toLowerCase()) ?? [],
  );
  const forms: (SquareTable | false)[] = [
    hasNames &&
      !(top.length > names.length && isWholeNumber(top[0])) &&
      named.length === names.length && { names, rows: named, left: 1, corner: top.at(-names.length - 1) },
    { names: null, rows: all, left: 0 },
    hasNames && top.length === names.length && { names, rows: body, left: 0 },
  ];
  const isSquare = ({ rows, left }: SquareTable) =>
    rows.every(
      ({ cells, fields }) =>
        cells.length <= left + rows.length &&
        fields.length >= left + rows.length &&
        cells.slice(left).every((cell) => !Number.isNaN(weightIn(cell))),
    );
  return forms.filter((form) => form !== false).find(isSquare) ?? null;
}

/** Whether a square table is unlikely to be anything else: it has only 0 and 1, an empty diagonal, or symmetry. */
export function looksLikeMatrix({ rows, left }: SquareTable): boolean {
  const at = (a: number, b: number) => weightIn(rows[a]?.cells[left + b] ?? "");
  const holds = (test: (a: number, b: number) => boolean) => rows.every((_, a) => rows.every((_, b) => test(a, b)));
  return (
    holds((a) => at(a, a) === 0) ||
    holds((a, b) => at(a, b) <= 1) ||
    (rows.length > 2 && holds((a, b) => at(a, b) === at(b, a)))
  );
}

/** Throws `ScenarioError` for a negative entry, which is an edge in a Laplacian and none in a table of distances. */
export function readAdjacencyMatrix({ names, rows, left, corner = "" }: SquareTable): NamedGraph {
  const heading = Number.isFinite(latencyRank(corner)) || metresIn(corner) ? corner : "weight";
  const graph = new NamedGraph("an adjacency matrix", true);
  for (const [a, row] of rows.entries()) {
    graph.node(names?.[a] ?? `${a + 1}`);
    for (const [b, weight] of row.cells.slice(left).map(weightIn).entries()) {
      if (weight < 0) failAt(row, left + b, "expected 0 or a positive weight in an adjacency matrix");
      if (weight > 0) graph.link(a, b, [[heading, cellText(row, left + b)]], row.line);
    }
  }
  return graph.withoutUnitWeights();
}

/** Throws `ScenarioError` if rows that could not be read are mostly 0 and 1, like a matrix of `count` nodes. */
export function refuseDamagedMatrix(rows: readonly GraphRow[], count: number): void {
  const isBinary = ({ cells }: GraphRow) =>
    cells.filter((cell) => cell === "0" || cell === "1").length >= Math.max(3, count / 2);
  const binary = rows.filter(isBinary);
  if (binary[0] === undefined || binary.length < rows.length / 2) return;
  for (const row of binary) {
    const column = row.cells.findIndex((cell, index) => index > 0 && Number.isNaN(weightIn(cell)));
    if (column > 0) failAt(row, column, `expected a number in an adjacency matrix, found ${show(row.cells[column])}`);
  }
  const odd = binary.find(({ cells }) => cells.length !== count && cells.length !== count + 1) ?? binary[0];
  failAt(
    odd,
    0,
    `expected an adjacency matrix of ${count} rows and columns; if this is none, set cluster.overlay.format`,
  );
}

/** Throws `ScenarioError` if rows that could not be read are numbers beside the names that stand above them. */
export function refuseDamagedNamedMatrix([top, ...body]: readonly GraphRow[]): void {
  const isWord = (cell: string) => Number.isNaN(weightIn(cell));
  const names = new Set(top?.cells.filter(isWord));
  const named = body.filter(
    ({ cells }) =>
      cells.filter((cell) => names.has(cell)).length === 1 && cells.length > 2 * cells.filter(isWord).length,
  );
  if (top === undefined || names.size < 4 || named.length < Math.max(3, body.length / 2)) return;
  for (const row of body) {
    const column = row.cells.findIndex((cell, index) => (index === 0 ? !names.has(cell) : isWord(cell)));
    const expected = column === 0 ? "the name of a column" : "a number";
    if (column >= 0)
      failAt(row, column, `expected ${expected} in an adjacency matrix, found ${show(row.cells[column])}`);
  }
  failAt(top, 0, "expected an adjacency matrix with one row for each column");
}

function weightIn(cell: string): number {
  if (/^(?:false|nan|n\/?a|inf|[-–—])$/i.test(cell)) return 0;
  return /^true$/i.test(cell) ? 1 : Number(cell.replace(",", "."));
}
