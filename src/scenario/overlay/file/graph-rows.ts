import { formatCount } from "../../../kernel/units.ts";
import { maxNodes } from "../../cluster/node-fields.ts";
import type { NamedFile } from "../../named-file.ts";
import { bestNamed } from "../../sites/latencies/latency-column.ts";
import { plainName } from "../../spelling.ts";
import { type Grid, readGrid } from "../../table/grid.ts";
import { endsIn, headingWords } from "../../table/headings.ts";
import { cellText, sampleSize, type TableRow, textsOf, widthOf } from "../../table/rows.ts";
import { type Attributes, type NamedGraph, refuseGraph } from "./named-graph.ts";
import type { GraphSettings } from "./schema.ts";

/** What the scenario says about its graph file. */
export interface GraphHints extends Pick<GraphSettings, "format" | "header" | "ends"> {
  /** The cluster's number of nodes, if it is stated. */
  readonly count: number | undefined;
}

export interface GraphRow extends TableRow {
  /** The texts of the fields, with whole numbers in their plain form and without empty cells at the end. */
  readonly cells: readonly string[];
  /** Its line, with networkx's attributes. */
  readonly written: string;
}

export interface GraphGrid extends Grid {
  readonly header: GraphRow | undefined;
  readonly body: readonly GraphRow[];
}

/** A table of nodes, whose cells are without networkx's attributes. Throws `ScenarioError`. */
export function readGraphGrid({ file, text }: NamedFile, hints: GraphHints): GraphGrid {
  // networkx names the nodes of a grid "(0, 1)", and does not quote them.
  const hasTuples = /^\([\d, ]+\)[ \t,;]\(|^\([\d, ]+\) \d+$/m.test(text);
  const written = text.split("\n");
  const lines = written.map((line) => {
    if (/^\s*%/.test(line)) return "";
    const bare = line.slice(0, /[\s,;]"?\{['"}]/.exec(line)?.index).replace(/ (?:--|<?->) /, "\t");
    return hasTuples ? bare.replace(/\([\d, ]+\)/g, '"$&"') : bare;
  });
  // The columns of the nodes are not known yet, but the second holds some, also behind row numbers.
  const nodes = new Set<string>();
  const check = (row: TableRow) => {
    if (!hints.ends && nodes.add(cellText(row, 1)).size > maxNodes + sampleSize)
      refuseGraph(file, tooManyNodes, row.line);
  };
  const isComplete = (row: TableRow) => cellText(row, 1) !== "";
  const kind = { rate, ofComment: 2, hasEdges: true, header: hints.header, isComplete, check };
  const grid = readGrid({ file, text: lines.join("\n") }, kind);
  const graphRow = (row: TableRow): GraphRow => ({
    ...row,
    written: written[row.line - 1] ?? "",
    cells: textsOf(row)
      .slice(0, widthOf([row]))
      .map(plainNumber),
  });
  const body = grid.body.map(graphRow).filter(({ cells }) => !cells.every((cell) => /^[-–—]?$/.test(cell)));
  return { ...grid, header: grid.header && graphRow(grid.header), body };
}

const usualHeaders = /^,?(?:node,(?:knows|peers?|neighbou?rs?)|node ?[a1],node ?[b2]|parent,child|child,parent)(?:,|$)/;

/** 1 for the names of both ends or of a list of neighbours, and 2 if a latency is named too. */
function rate(cells: readonly string[]): number {
  const words = cells.map(headingWords);
  const isHeader =
    endsIn(words.filter((word) => !/\d/.test(word))) !== undefined ||
    usualHeaders.test(words.join()) ||
    /^(?:neighbou?rs|peers)$/.test(words[1] ?? "");
  return isHeader ? 1 + Number(bestNamed(cells).length > 0) : 0;
}

/** What networkx writes after an edge, as a Python dictionary. */
export function dictionaryIn({ written }: GraphRow): Attributes {
  const entries = written.matchAll(/[{,] ?['"]+([^'"]{1,100})['"]+: ?(?:np\.\w+\()?['"]*([^,'")}]*)/g);
  return Array.from(entries, ([, name = "", value = ""]) => [name, value]);
}

export const tooManyNodes = `the graph has more than ${formatCount(maxNodes)} nodes, which is the limit for a cluster`;

/** NumPy writes 4 as 4.000000000000000000e+00, and pandas as 4.0. */
function plainNumber(text: string): string {
  const isNumber = /^\d+(?:\.0*|(?:\.\d+)?e\+\d+)?$/i.test(text);
  return isNumber && Number.isSafeInteger(Number(text)) ? `${Number(text)}` : text;
}

/** Tables are often typed by hand, so names that differ only by case or spacing are one node. */
export function nodeInCell(graph: NamedGraph, cell: string): number {
  return graph.node(cell, /^-?\d+$/.test(cell) ? cell : plainName(cell));
}

/** The distinct cells of these columns, counted from 0. */
export function nodesInColumns(rows: readonly GraphRow[], columns: readonly number[] = [0, 1]): Set<string> {
  return new Set(rows.flatMap(({ cells }) => columns.flatMap((column) => cells[column] ?? [])));
}
