import { formatCount } from "../../../kernel/units.ts";
import { maxNodes } from "../../cluster/node-fields.ts";
import type { NamedFile } from "../../named-file.ts";
import { commentedHeader, namesEnds } from "../../sites/latencies/grid.ts";
import { bestNamed } from "../../sites/latencies/latency-column.ts";
import { plainName } from "../../spelling.ts";
import { readRows, sampleSize, separatorOf, type TableRow } from "../../table/rows.ts";
import type { Separator } from "../../table/split-line.ts";
import { type Attributes, type NamedGraph, refuseGraph } from "./named-graph.ts";

/** What the scenario says about its graph file. */
export interface GraphHints {
  /** The cluster's number of nodes, if it is stated. */
  readonly count: number | undefined;
  readonly format?: "edge-list" | "adjacency-list" | "adjacency-matrix";
  readonly header?: boolean;
  /** The columns of an edge's two ends, from 1. */
  readonly ends?: readonly number[];
}

export interface GraphRow extends TableRow {
  /** The texts of the fields, with whole numbers in their plain form and without empty cells at the end. */
  readonly cells: readonly string[];
  /** Its line as the file has it. */
  readonly written: string;
}

/** The rows of a table of nodes, without comments and networkx's attributes. Throws `ScenarioError`. */
export function graphRows({ file, text: original }: NamedFile): { rows: GraphRow[]; separator: Separator } {
  // networkx names the nodes of a grid "(0, 1)", and does not quote them.
  const hasTuples = /^\([\d, ]+\)[ \t,;]\(|^\([\d, ]+\) \d+$/m.test(original);
  const written = original.split("\n");
  const lines = written.map((line) => {
    if (/^\s*%/.test(line)) return "";
    const bare = line.slice(0, /[\s,;]"?\{['"}]/.exec(line)?.index).replace(/ (?:--|<?->) /, "\t");
    return hasTuples ? bare.replace(/\([\d, ]+\)/g, '"$&"') : bare;
  });
  const text = lines.join("\n");
  // KONECT mixes spaces and tabs, and a weight may have a decimal comma.
  const isSplit = (cells: readonly string[]) => cells.length > 1 && !/^\d+\s+\d/.test(cells[0] ?? "");
  // In "1, 2" or a title, a space is no separator: it has to split clearly more rows than any other.
  const separator = separatorOf(text, (rows, by) =>
    by === "," && hasCommasInNames(rows) ? 0 : rows.filter(isSplit).length * (/^ /.test(by) ? 0.5 : 1),
  );
  const rows: GraphRow[] = [];
  const distinct: Set<string>[] = [];
  for (const row of readRows({ file, text }, separator)) {
    const fields = separator === "|" && /^\s*[|│┃║]/.test(lines[row.line - 1] ?? "") ? row.fields.slice(1) : row.fields;
    const cells = fields.map(({ text }) => plainNumber(text));
    if (cells.every((cell) => /^[-–—]?$/.test(cell))) continue;
    cells.length = cells.findLastIndex(Boolean) + 1;
    rows.push({ file, line: row.line, fields, written: written[row.line - 1] ?? "", cells });
    if (lines.length > maxNodes && exceedsNodeLimit(distinct, cells.slice(0, 16)))
      refuseGraph(file, tooManyNodes, row.line);
  }
  return { rows, separator };
}

/** Whether rows that were split at commas are two names and numbers between spaces, as in `Austin,TX Boston,MA 10`. */
function hasCommasInNames(rows: readonly string[][]): boolean {
  const [header = [], ...body] = rows.map((cells) => cells.join().split(/ +/));
  if (rows[0]?.length === 1 && namesEnds(header) && body.every(({ length }) => length === header.length)) return true;
  // "Core Switch,Rack 1" has the same form.
  if (rows.every(({ length }) => length === 2)) return false;
  const isEdge = (cells: readonly string[]) => /^(?:(?!\d+,)\S+ +){2}[-\d][-\d. ]*(?:\p{L}?s)?$/u.test(cells.join());
  return rows.slice(rows.length > 1 ? 1 : 0).every(isEdge);
}

/** Adds a header that is written as a comment, if it names a latency. */
export function withCommentedHeader(source: NamedFile, separator: Separator, rows: GraphRow[]): GraphRow[] {
  const [header] = commentedHeader(source, separator, rows[0]);
  const cells = header?.fields.map(({ text }) => text) ?? [];
  return header && bestNamed(cells).length > 0 ? [{ ...header, cells, written: "" }, ...rows] : rows;
}

/** What networkx writes after an edge, as a Python dictionary. */
export function dictionaryIn({ written }: GraphRow): Attributes {
  const entries = written.matchAll(/[{,] ?['"]+([^'"]{1,100})['"]+: ?(?:np\.\w+\()?['"]*([^,'")}]*)/g);
  return Array.from(entries, ([, name = "", value = ""]) => [name, value]);
}

export const tooManyNodes = `the graph has more than ${formatCount(maxNodes)} nodes, which is the limit for a cluster`;

/**
 * Adds a row to the `distinct` cells of each column. Which two columns hold the nodes is not known yet, but if all
 * except one have too many, any two do.
 */
function exceedsNodeLimit(distinct: Set<string>[], cells: readonly string[]): boolean {
  for (const [column, cell] of cells.entries()) {
    distinct[column] ??= new Set();
    if (!/^\d*\.\d+$/.test(cell)) distinct[column].add(cell);
  }
  return distinct.filter(({ size }) => size > maxNodes + sampleSize).length >= Math.max(1, distinct.length - 1);
}

/** NumPy writes 4 as 4.000000000000000000e+00, and pandas as 4.0. */
function plainNumber(text: string): string {
  const isNumber = /^\d+(?:\.0*|(?:\.\d+)?e\+\d+)?$/i.test(text);
  return isNumber && Number.isSafeInteger(Number(text)) ? `${Number(text)}` : text;
}

export function isWholeNumber(cell: string | undefined): boolean {
  return /^\d+$/.test(cell ?? "");
}

/** Tables are often typed by hand, so names that differ only by case or spacing are one node. */
export function nodeInCell(graph: NamedGraph, cell: string): number {
  return graph.node(cell, /^-?\d+$/.test(cell) ? cell : plainName(cell));
}

/** The distinct cells of these columns, counted from 0. */
export function nodesInColumns(rows: readonly GraphRow[], columns: readonly number[] = [0, 1]): Set<string> {
  return new Set(rows.flatMap(({ cells }) => columns.flatMap((column) => cells[column] ?? [])));
}
