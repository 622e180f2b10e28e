import { isMapping } from "../../fields.ts";
import { show } from "../../written.ts";
import { NamedGraph, refuseGraph } from "./named-graph.ts";

type Fail = (problem: string) => never;

/** Reads node-link JSON, Maelstrom's topology, or plain lists and maps. Throws `ScenarioError`. */
export function readJsonGraph(file: string, text: string, count: number): NamedGraph {
  const fail: Fail = (problem) => refuseGraph(file, problem);
  const json = parsed(file, text);
  if (Array.isArray(json)) return matrixIn(json, count) ?? nodeLink([], json, fail);
  const { nodes = [], links, edges = links, adjacency, elements, body, topology = body?.topology } = Object(json);
  if (elements !== undefined) fail("this is Cytoscape JSON; convert it to node-link JSON or GraphML");
  if (Array.isArray(nodes) && Array.isArray(edges)) return nodeLink(nodes, edges, fail);
  if (Array.isArray(nodes) && Array.isArray(adjacency))
    return neighbourMap(
      "adjacency JSON",
      nodes.map((node, index) => [nameOf(node) ?? `${index}`, adjacency[index]]),
      fail,
    );
  const pairs = pairsInColumns(json);
  if (pairs !== null) return nodeLink([], pairs, fail);
  if (topology !== undefined) return neighbourMap("Maelstrom JSON", Object.entries(Object(topology)), fail);
  return neighbourMap("a JSON map of neighbours", Object.entries(Object(json)), fail);
}

/** pandas' `to_json` writes each column as a map from row numbers to cells. */
function pairsInColumns(json: unknown): unknown[][] | null {
  const { source, target } = Object(json);
  if (!isMapping(source) || !isMapping(target) || Object.values(source).some(isMapping)) return null;
  return Object.entries(source).map(([row, node]) => [node, Reflect.get(target, row)]);
}

function parsed(file: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    const { message } = error as Error;
    const at = /position (\d+)/.exec(message)?.[1];
    const lines = at === undefined ? [] : text.slice(0, Number(at)).split("\n");
    return refuseGraph(file, `not valid JSON: ${message}`, lines.length, (lines.at(-1)?.length ?? -1) + 1);
  }
}

/** A node is its name, or an object that has one. networkx writes a tuple, as in a grid, as a list. */
function nameOf(node: unknown): string | undefined {
  const { id, key, name } = Object(node);
  const value: unknown = isMapping(node) ? (id ?? key ?? name) : node;
  if (Array.isArray(value)) return value.every(isScalar) ? `(${value.join(", ")})` : undefined;
  return isScalar(value) ? String(value) : undefined;
}

function isScalar(value: unknown): boolean {
  return typeof value === "string" || typeof value === "number";
}

function nodeLink(nodes: readonly unknown[], links: readonly unknown[], fail: Fail): NamedGraph {
  const graph = new NamedGraph(nodes.length === 0 ? "a JSON list of edges" : "node-link JSON");
  for (const [index, node] of nodes.entries())
    if (graph.node(nameOf(node) ?? `${index}`) !== index) fail(`duplicate node ${show(nameOf(node))}`);
  const pairs = links.map((link): unknown[] => {
    const { from, to, source = from, target = to } = Object(link);
    if (!Array.isArray(link)) return [source, target];
    return link.length === 2 || isMapping(link[2]) ? link.slice(0, 2) : [];
  });
  const known = new Set<string | undefined>(graph.names);
  const ends = pairs.flat();
  // D3 and networkx 1 refer to a node by its position in the list.
  const isByIndex =
    !ends.every((end) => known.has(nameOf(end))) && ends.every((end) => typeof end === "number" && end in nodes);
  for (const [index, pair] of pairs.entries()) {
    const [a, b] = pair.map((end) => (isByIndex ? graph.names[Number(end)] : nameOf(end)));
    if (a === undefined || b === undefined) fail(`JSON edge ${index + 1}: expected a pair, or "source" and "target"`);
    const stranger = [a, b].find((name) => nodes.length > 0 && !known.has(name));
    if (stranger !== undefined) fail(`JSON edge ${index + 1}: ${show(stranger)} is not among the nodes`);
    graph.connect(a, b);
  }
  return graph;
}

function neighbourMap(format: string, entries: readonly (readonly [string, unknown])[], fail: Fail): NamedGraph {
  const graph = new NamedGraph(format);
  for (const [name] of entries) graph.node(name);
  for (const [name, value] of entries) {
    const isDictionary = isMapping(value) && Object.values(value).every(isMapping);
    const neighbours = isDictionary ? Object.keys(value) : value;
    const problem = `this JSON is neither node-link data nor a topology: ${show(name)} is not a list of neighbours`;
    if (!Array.isArray(neighbours)) fail(problem);
    for (const neighbour of neighbours) graph.connect(name, nameOf(neighbour) ?? fail(problem));
  }
  return graph;
}

/** Two rows of two numbers are a matrix only in a cluster of two. */
function matrixIn(rows: readonly unknown[], count: number): NamedGraph | null {
  const isRow = (row: unknown, index: number): row is unknown[] =>
    Array.isArray(row) && row.length === rows.length && row[index] === 0 && row.every((cell) => cell >= 0);
  if (!rows.every(isRow) || (rows.length === 2 && count !== 2)) return null;
  const graph = new NamedGraph("a JSON adjacency matrix");
  for (const [a, row] of rows.entries()) {
    graph.node(`${a + 1}`);
    for (const [b, cell] of row.entries()) if (Number(cell) !== 0) graph.edges.push([a, b]);
  }
  return graph;
}
