import { present } from "../../kernel/assert.ts";
import { failAt, readRows, separatorOf } from "../csv-rows.ts";
import type { NamedFile } from "../named-file.ts";
import { ScenarioError } from "../scenario-error.ts";
import { parseGraphFile } from "../sites/graph-file.ts";
import type { Edge } from "../sites/graph-shapes.ts";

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
  return edges.map(([a, b]) => [present(indices[a]), present(indices[b])]);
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
  /^(from to|source target|source destination|src dst|src dest|node (knows|peer|neighbou?r)|node_?(a|1) node_?(b|2)|client server|parent child|child parent)$/i;

function edgeListIn(file: string, text: string): NamedGraph {
  const indices = new Map<string, number>();
  const indexOf = (name: string): number => {
    if (!indices.has(name)) indices.set(name, indices.size);
    return present(indices.get(name));
  };
  const rows = [...readRows(file, text, separatorOf(text))].filter(
    ({ fields }) => fields.some((field) => field.text !== "") && !fields[0]?.text.startsWith("#"),
  );
  const pairs = rows.map((row): readonly [string, string] => {
    const [a = "", b = ""] = row.fields.map((field) => field.text.normalize());
    if (a === "" || b === "") failAt(row, a === "" ? 0 : 1, "expected the two nodes of a connection");
    return [a, b];
  });
  const edges = pairs.slice(hasHeader(pairs) ? 1 : 0).map(([a, b]): Edge => [indexOf(a), indexOf(b)]);
  return { names: [...indices.keys()], edges };
}

/** A usual header, or any words above rows of numbers. */
function hasHeader([first, ...rest]: readonly (readonly [string, string])[]): boolean {
  const isNumber = (name: string) => /^\d+$/.test(name);
  if (first === undefined) return false;
  return headers.test(first.join(" ")) || (rest.length > 0 && !first.some(isNumber) && rest.flat().every(isNumber));
}
