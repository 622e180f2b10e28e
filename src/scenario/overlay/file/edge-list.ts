import { isNumberCell, isValueCell } from "../../sites/latencies/cells.ts";
import { isFooter, isUnitRow } from "../../table/extra-rows.ts";
import { endIn, headingWords } from "../../table/headings.ts";
import { cellText, failAt, sampleSize } from "../../table/rows.ts";
import { show } from "../../written.ts";
import {
  dictionaryIn,
  type GraphHints,
  type GraphRow,
  isWholeNumber,
  nodeInCell,
  nodesInColumns,
} from "./graph-rows.ts";
import { NamedGraph } from "./named-graph.ts";

/** Where the edges are in a table. */
export interface EdgeLayout {
  readonly body: readonly GraphRow[];
  /** Columns, from 0. */
  readonly ends: readonly number[];
  /** The row just above the body: the names of the columns, a title, or the numbers of nodes and edges. */
  readonly head: { readonly row: GraphRow; readonly kind: "header" | "title" | "counts" } | null;
  /** What was assumed about the first row, if it could be something else. */
  readonly remark?: string | undefined;
}

/** Throws `ScenarioError` for a row without both ends. */
export function readEdgeList({ body, ends, head, remark }: EdgeLayout): NamedGraph {
  const [from = 0, to = 1] = ends;
  const graph = new NamedGraph(`an edge list${from + to === 1 ? "" : ` (columns ${from + 1} and ${to + 1})`}`);
  const header = head?.kind === "header" ? head.row.cells.join() : null;
  const units =
    header !== null && body[0] && /^[-–—]?$/.test(cellText(body[0], from)) && isUnitRow(body[0]) ? body[0] : undefined;
  const headings = head?.kind === "header" ? [...head.row.cells] : [];
  // R writes no heading above its row numbers.
  if (!ends.includes(0) && body.every(({ cells }) => cells.length > headings.length)) headings.unshift("");
  const headingOf = (column: number) => {
    const name = headings[column];
    return name === undefined || isWholeNumber(name)
      ? `column ${column + 1}`
      : `${name} ${units?.cells[column] ?? ""}`.trim();
  };
  for (const row of body.slice(units ? 1 : 0)) {
    // Files that were concatenated repeat their header.
    if (row.cells.join() === header && !isWholeNumber(row.cells[0])) continue;
    if (!row.cells[to] && isFooter(row)) continue;
    const end = (column: number) =>
      nodeInCell(graph, row.cells[column] || failAt(row, column, "expected the two nodes of a connection"));
    const others = [...row.cells.keys()].filter((column) => !ends.includes(column));
    const attributes = others.map((column) => [headingOf(column), cellText(row, column)] as const);
    graph.link(end(from), end(to), [...attributes, ...dictionaryIn(row)], row.line);
  }
  graph.mayBeOther = mayBeOtherTable(body, [from, to], headings);
  if (remark !== undefined) graph.remarks.push(remark);
  // networkx writes nothing but the two nodes before its attributes.
  const split = body.find(({ cells, written }) => cells.length > 2 && / \{(?:'.*)?\}$/.test(written));
  if (split !== undefined)
    graph.remarks.push(
      `names in line ${split.line} of the overlay's file seem to contain spaces; write it with tabs between them`,
    );
  return graph;
}

/** No heading speaks of edges, and the rows hold other words, or pair numbers with words. */
function mayBeOtherTable(
  body: readonly GraphRow[],
  ends: readonly [number, number],
  headings: readonly string[],
): boolean {
  const [from, to] = ends;
  const isNamed =
    ends.every((column) => endIn(headings[column] ?? "")) ||
    headings.some((name) => /rtt|latenc|delay|weight|ms\b/i.test(name));
  const isWord = (cell: string, column: number) => !ends.includes(column) && !isValueCell(cell);
  const areUnlike = body.every(({ cells }) => isNumberCell(cells[from] ?? "") !== isNumberCell(cells[to] ?? ""));
  return !isNamed && (areUnlike || body.every(({ cells }) => cells.some(isWord)));
}

export function edgeLayoutOf(rows: readonly GraphRow[], { count, header, ends }: GraphHints): EdgeLayout {
  const below = (index: number, kind: "header" | "title" | "counts"): EdgeLayout => {
    const [row, body] = [rows[index], rows.slice(index + 1)];
    const columns =
      ends?.map((column) => column - 1) ?? (row && kind === "header" ? endsBelow(row, body, count) : [0, 1]);
    return { body, ends: columns, head: row === undefined ? null : { row, kind } };
  };
  if (header !== undefined) return below(header ? 0 : -1, "header");
  const named = rows.slice(0, sampleSize).findIndex((_, index) => isHeader(rows, index));
  if (named >= 0) return below(named, "header");
  const numbers = ({ cells }: GraphRow) => cells.slice(0, 2).filter(isWholeNumber).length;
  const start = rows.findIndex((row) => numbers(row) > 0);
  if (start > 0 && rows.slice(start).every(({ cells }) => cells.slice(0, 2).every(isWholeNumber))) {
    const missing = (rows[start]?.cells.length ?? 0) - (rows[start - 1]?.cells.length ?? 0);
    return below(start - 1, missing === 0 || (missing === 1 && isRowNumbered(rows.slice(start))) ? "header" : "title");
  }
  const [first = [], second = []] = rows.slice(0, 2).map(({ cells }) => cells);
  const rest = nodesInColumns(rows.slice(1));
  const isSize = (cell: string | undefined) => cell === `${rest.size}` || cell === `${count}`;
  if (first.length === 1 && isSize(first[0]) && rows.slice(2).every(({ cells }) => cells.length > 1))
    return below(second.join() === `${rows.length - 2}` ? 1 : 0, "counts");
  const judged = judgeFirstRow(rows, count);
  if (judged !== null)
    return { ...(judged.kind === "edge" ? below(-1, "header") : below(0, judged.kind)), remark: judged.remark };
  // Unknown words above named nodes are a header if the cluster has no room for them.
  // Without a stated size, it takes a word above a column of numbers.
  const isFull =
    count === undefined
      ? first.some((cell, at) => !isNumberCell(cell) && isNumberCell(second[at] ?? ""))
      : rest.size === count;
  const isSpare = isFull && first.every((cell) => !rest.has(cell) && !isWholeNumber(cell));
  return below(isSpare ? 0 : -1, "header");
}

const usualHeaders = /^(node (knows|peers?|neighbou?rs?)|node ?(a|1) node ?(b|2)|parent child|child parent)$/;

function isHeader(rows: readonly GraphRow[], index: number): boolean {
  const cells = rows[index]?.cells ?? [];
  if (index === 0 && cells.length > 2 && cells[0] === "" && rows[1]?.cells[0] !== "") return true;
  const words = cells.map(headingWords);
  const ends = words.map((word) => (/\d/.test(word) ? undefined : endIn(word)));
  if (!usualHeaders.test(words.slice(0, 2).join(" ")) && !(ends.includes("from") && ends.includes("to"))) return false;
  // "node1 node2" and "client server" are edges if other edges have these nodes too.
  const names = cells.filter(Boolean);
  const below = rows.slice(index + 1).filter((row) => row.cells.join() !== cells.join());
  return below.length > 0 && !below.some((row) => row.cells.slice(0, 2).some((cell) => names.includes(cell)));
}

const otherColumn =
  /^(?:unnamed \d+|index|row|(?:edge|link)(?: id)?|id|[mun]s|km|time(?:stamp)?|(?:weight|cost|latency|delay|rtt|distance|length)\b.*)?$/;

function endsBelow({ cells }: GraphRow, body: readonly GraphRow[], count: number | undefined): number[] {
  const fits = (columns: readonly number[]) => nodesInColumns(body, columns).size === count;
  // R's write.table has no cell above its row numbers, which it quotes. A path with unnamed weights looks much the
  // same.
  const isShort = cells.length > 1 && body.every((row) => row.cells.length === cells.length + 1) && isRowNumbered(body);
  const hasRowNumbers =
    isShort && (body.every(({ written }) => written.startsWith('"')) || (count !== undefined && !fits([0, 1])));
  const words = [...(hasRowNumbers ? [""] : []), ...cells.map(headingWords)];
  const ends = words.map(endIn);
  if (ends.includes("from") && ends.includes("to")) return [ends.indexOf("from"), ends.indexOf("to")];
  const columns = words.flatMap((word, column) => (otherColumn.test(word) ? [] : column)).slice(0, 2);
  // "id" may be that of the edge or of its first node.
  const isNodeId = words[0] === "id" && fits([0, 1]) && !fits(columns);
  return columns.length < 2 || isNodeId ? [0, 1] : columns;
}

/** Whether the first column counts the rows, from 0 or from 1. */
export function isRowNumbered(rows: readonly GraphRow[]): boolean {
  return [0, 1].some((first) => rows.every(({ cells }, index) => cells[0] === `${first + index}`));
}

const meanings = { edge: "an edge", header: "pandas' column numbers", counts: "the numbers of nodes and edges" };

interface FirstRow {
  readonly kind: keyof typeof meanings;
  /** Absent where there is no doubt. */
  readonly remark?: string;
}

/** Decides on a first row of numbers that may be a header instead of an edge. Null for any other first row. */
function judgeFirstRow(rows: readonly GraphRow[], count: number | undefined): FirstRow | null {
  const [first, ...rest] = rows;
  if (first === undefined || rest[0] === undefined || first.cells.length < 2) return null;
  const { cells, line, written } = first;
  const [all, below] = [nodesInColumns(rows).size, nodesInColumns(rest).size];
  const hasNoRoom = count === undefined ? all === below + 2 : all > count && below === count;
  const doubted = (header: FirstRow["kind"], isEdge: boolean): FirstRow => {
    const [kind, other] = isEdge ? (["edge", header] as const) : ([header, "edge"] as const);
    const remark = `the first line of the overlay's file, ${show(written.trim())}, was read as ${meanings[kind]}; set cluster.overlay.header to ${isEdge} if it is ${meanings[other]}, or to ${!isEdge} to confirm`;
    return { kind, remark };
  };
  const isSize = (cell: string) => cell === `${below}` || cell === `${count}`;
  if (cells.slice(0, -1).every(isSize) && cells.at(-1) === `${rest.length}`) {
    if (count === undefined) return doubted("counts", cells[0] !== cells[1] && rest[0].cells.length === cells.length);
    if (all !== count || (below === count && rest.every((row) => row.cells.length !== cells.length)))
      return { kind: "counts" };
    // A ring may begin with its own counts, as "5 4" does.
    return doubted("counts", below < count || isRegular(rows) || cells.includes(rest[0].cells[0] ?? ""));
  }
  // SNAP's files often have the edge "0 1" below their comments, and attributes or decimals are no column numbers.
  const mayBePandas = (line === 1 || /[,;]/.test(written)) && !/[.{]/.test(written);
  const isNumbering = mayBePandas && cells.every((cell, index) => cell === `${index}`);
  const isRepeated = rest.some((row) => row.cells.slice(0, 2).sort().join() === "0,1");
  return isNumbering && !isRepeated ? doubted("header", !hasNoRoom) : null;
}

/** Whether these edges give all nodes the same degree, which a line of counts would hardly do by chance. */
function isRegular(rows: readonly GraphRow[]): boolean {
  const degrees = new Map<string, number>();
  for (const node of rows.flatMap(({ cells }) => cells.slice(0, 2))) degrees.set(node, (degrees.get(node) ?? 0) + 1);
  return new Set(degrees.values()).size === 1;
}
