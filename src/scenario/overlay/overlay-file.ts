import { assertDefined } from "../../kernel/assert.ts";
import { nodeIdIn } from "../cluster/node-names.ts";
import type { NamedFile } from "../named-file.ts";
import { ScenarioError } from "../scenario-error.ts";
import { parseGraphFile } from "../sites/graph-file.ts";
import type { Edge } from "../sites/graph-shapes.ts";
import { plainName } from "../spelling.ts";
import { endIn, headingWords } from "../table/headings.ts";
import { cellText, failAt, readRows, sampleSize, separatorOf, type TableRow } from "../table/rows.ts";

interface NamedGraph {
  /** In order of appearance. */
  readonly names: readonly string[];
  /** Indices into `names`. */
  readonly edges: readonly Edge[];
}

/** The edges in an edge list, a GraphML or a GML file, between `count` nodes counted from 0. Throws `ScenarioError`. */
export function edgesInFile({ file, text }: NamedFile, count: number): Edge[] {
  const isGraph = /\.(graphml|gml|xml)$/i.test(file) || /^\s*(<|graph\s*\[)/i.test(text);
  const { names, edges } = isGraph ? graphIn(file, text) : edgeListIn(file, text);
  if (names.length !== count) {
    const problem = `the graph has ${names.length} nodes and the cluster has ${count}; they must be as many`;
    throw new ScenarioError({ file, line: 0, column: 0 }, problem);
  }
  const indices = indicesOf(names);
  return edges.map(([a, b]) => [assertDefined(indices[a]), assertDefined(indices[b])]);
}

/** Nodes that are numbered without gaps, from 0 or from 1 (also as n1 or node-1), keep their order. */
function indicesOf(names: readonly string[]): number[] {
  const numbers = names.map((name) => Number(/^(?:n|node)?[-_ ]?(\d+)$/i.exec(name)?.[1]));
  const first = numbers.includes(0) ? 0 : 1;
  const isNumbered = new Set(numbers).size === names.length && numbers.every((number) => number - first < names.length);
  return numbers.map((number, index) => (isNumbered ? number - first : index));
}

function graphIn(file: string, text: string): NamedGraph {
  const { nodes, edges } = parseGraphFile(file, text);
  return { names: nodes.map(({ id }) => id), edges: edges.map(({ from, to }) => [from, to]) };
}

const headers =
  /^(from to|source target|source destination|src dst|src dest|node (knows|peer|neighbou?r)|node ?(a|1) node ?(b|2)|client server|parent child|child parent)$/;

function edgeListIn(file: string, text: string): NamedGraph {
  const names: string[] = [];
  const indices = new Map<string, number>();
  const indexOf = (row: TableRow, column: number): number => {
    const name = cellText(row, column).replace(/^\d[\d.E+]*$/, (digits) => `${nodeIdIn(digits) ?? digits}`);
    if (name === "") failAt(row, column, "expected the two nodes of a connection");
    if (!indices.has(plainName(name))) indices.set(plainName(name), names.push(name) - 1);
    return assertDefined(indices.get(plainName(name)));
  };
  const separator = separatorOf(text, (rows) => rows.filter((cells) => cells.length > 1).length);
  const { body, from, to } = belowHeader([...readRows({ file, text }, separator)]);
  const edges = body
    .filter((row) => !row.fields.every(({ text }) => /^[-–—]?$/.test(text)))
    .map((row): Edge => [indexOf(row, from), indexOf(row, to)]);
  return { names, edges };
}

/** The rows below a usual header, or below any words above rows of numbers; and the columns of the two ends. */
function belowHeader(rows: readonly TableRow[]): { body: readonly TableRow[]; from: number; to: number } {
  for (const [index, { fields }] of rows.slice(0, sampleSize).entries()) {
    const words = fields.map(({ text }) => headingWords(text));
    const ends = words.map(endIn);
    const body = rows.slice(index + 1);
    if (headers.test(words.slice(0, 2).join(" "))) return { body, from: 0, to: 1 };
    const isNamed = index === 0 || words.length > 2;
    if (isNamed && ends.includes("from") && ends.includes("to") && !words.some((word) => /\d/.test(word))) {
      return { body, from: ends.indexOf("from"), to: ends.indexOf("to") };
    }
  }
  const numbers = (row: TableRow) => [0, 1].filter((column) => /^\d+$/.test(cellText(row, column))).length;
  const start = rows.findIndex((row) => numbers(row) > 0);
  const isNumbered = start > 0 && rows.slice(start).every((row) => numbers(row) === 2);
  return { body: isNumbered ? rows.slice(start) : rows, from: 0, to: 1 };
}
