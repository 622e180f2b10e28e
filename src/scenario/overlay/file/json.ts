import { isMapping } from "../../fields.ts";
import { endsIn } from "../../table/headings.ts";
import { asRecords, parseJson } from "../../table/json.ts";
import { show } from "../../written.ts";
import { type Attributes, NamedGraph, refuseGraph } from "./named-graph.ts";

type Fail = (problem: string) => never;

/** Reads node-link JSON, Maelstrom's topology, or plain lists and maps. Throws `ScenarioError`. */
export function readJsonGraph(file: string, text: string, count: number | undefined): NamedGraph {
  const json = parseJson({ file, text });
  const records = asRecords(json, (columns) => endsIn(columns) !== undefined);
  const graph = graphIn(records, count, (problem) => refuseGraph(file, problem));
  const { directed, options, graph: properties } = Object(json);
  if (typeof directed === "boolean") graph.isDirected = directed;
  else if (options?.type === "directed") graph.isDirected = true;
  graph.properties = new Map([...attributesOf(json), ...attributesOf(properties)]);
  return graph;
}

function graphIn(json: unknown, count: number | undefined, fail: Fail): NamedGraph {
  if (Array.isArray(json)) return matrixIn(json, count) ?? nodeRecords(json, fail) ?? nodeLink([], json, fail);
  const { nodes = [], links, edges = links, adjacency, elements, body, topology = body?.topology } = Object(json);
  if (elements !== undefined) fail("this is Cytoscape JSON; convert it to node-link JSON or GraphML");
  if (Array.isArray(nodes) && Array.isArray(edges)) return nodeLink(nodes, edges, fail);
  if (Array.isArray(nodes) && Array.isArray(adjacency)) {
    const lists = nodes.map((node, index) => [nameOf(node) ?? `${index}`, adjacency[index]] as const);
    return neighbourMap("adjacency JSON", lists, fail);
  }
  if (topology !== undefined) return neighbourMap("Maelstrom JSON", Object.entries(Object(topology)), fail);
  const entries = Object.entries(Object(json));
  const lists = entries.filter((entry): entry is [string, unknown[]] => Array.isArray(entry[1]));
  const records = lists.map(([, list]) => nodeRecords(list, fail)).filter((graph) => graph !== null);
  if (records.length > 1) fail("this JSON has several lists of nodes; keep one");
  // Such a key names a list, and is not the hub of a star.
  const keys = new Set<unknown>(entries.map(([key]) => key));
  const [list] =
    lists.find(
      ([key, items]) =>
        (listKey.test(key) || (lists.length === 1 && items.some(isMapping))) &&
        !items.some((item) => keys.has(nameOf(item))),
    ) ?? [];
  if (records[0] === undefined && list !== undefined)
    fail(`this JSON has ${show(list)} but no edges; expected "links" beside "nodes", or "peers" in each node`);
  return records[0] ?? neighbourMap("a JSON map of neighbours", entries, fail);
}

const listKey = /^(?:nodes|vertices|hosts|members|peers|servers|items|data|results?)$/i;
const neighboursKey = /^(?:peers|neighbou?rs|connections|links|edges|adjacent|adj)$/i;

function neighboursIn(record: unknown): unknown {
  if (!isMapping(record)) return undefined;
  return Object.entries(record).find(([key, value]) => neighboursKey.test(key) && typeof value === "object")?.[1];
}

/** `[{ "name": "a", "peers": ["b"] }]`; null for any other list. */
function nodeRecords(records: readonly unknown[], fail: Fail): NamedGraph | null {
  if (!records.some(neighboursIn)) return null;
  const entries = records.map((record, index): [string, unknown] => [
    nameOf(record) ?? fail(`JSON node ${index + 1}: expected "id" or "name"`),
    neighboursIn(record) ?? [],
  ]);
  const graph = neighbourMap("JSON records", entries, fail);
  const stranger = graph.names[new Set(entries.map(([name]) => name)).size];
  return stranger === undefined ? graph : fail(`the neighbour ${show(stranger)} is not among the nodes`);
}

/** A number alone is a weight. graphology keeps attributes under a key of their own. */
function attributesOf(edge: unknown): Attributes {
  if (isScalar(edge)) return [["weight", String(edge)]];
  if (!isMapping(edge)) return [];
  return Object.entries({ ...edge, ...Object(edge).attributes })
    .filter(([name, value]) => isScalar(value) && !/^(?:source|target|from|to|name)$/i.test(name))
    .map(([name, value]) => [name, String(value)]);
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
  const areWeighted = areWeightedPairs(links);
  const pairs = links.map((link): unknown[] => {
    const field = (name: string) => Object.entries(Object(link)).find(([key]) => key.toLowerCase() === name)?.[1];
    if (!Array.isArray(link)) return [field("source") ?? field("from"), field("target") ?? field("to")];
    return link.length === 2 || isMapping(link[2]) || areWeighted ? link.slice(0, 2) : [];
  });
  const known = new Set<string | undefined>(graph.names);
  const ends = pairs.flat();
  // D3 and networkx 1 refer to a node by its position in the list.
  const isByIndex =
    !ends.every((end) => known.has(nameOf(end))) && ends.every((end) => typeof end === "number" && end in nodes);
  for (const [index, node] of nodes.entries()) {
    const { name, label = name } = Object(node);
    if (isByIndex || isScalar(label)) graph.aliases.set(index, `${isByIndex ? index : label}`);
  }
  for (const [index, pair] of pairs.entries()) {
    const [a, b] = pair.map((end) => (isByIndex ? graph.names[Number(end)] : nameOf(end)));
    if (a === undefined || b === undefined) fail(`JSON edge ${index + 1}: expected a pair, or "source" and "target"`);
    const stranger = [a, b].find((name) => nodes.length > 0 && !known.has(name));
    if (stranger !== undefined) fail(`JSON edge ${index + 1}: ${show(stranger)} is not among the nodes`);
    const link = links[index];
    graph.connect(a, b, attributesOf(Array.isArray(link) ? link[2] : link));
  }
  return graph;
}

/** `[["a", "b", 5]]`, unless the rows could as well list three neighbours of each node. */
function areWeightedPairs(links: readonly unknown[]): boolean {
  const isTriple = (link: unknown) =>
    Array.isArray(link) && link.length === 3 && typeof link[2] === "number" && link[0] !== link[1];
  const cells = new Set(links.flat());
  const mayBeLists =
    cells.size === links.length && [...cells].every((cell) => Number.isInteger(cell) && Number(cell) <= links.length);
  return links.every(isTriple) && !mayBeLists;
}

function neighbourMap(format: string, entries: readonly (readonly [string, unknown])[], fail: Fail): NamedGraph {
  const graph = new NamedGraph(format, true);
  for (const [name] of entries) graph.node(name);
  // In { "a": { "b": 5 } } the inner keys are nodes; in { "a": { "port": 80 } } none is.
  const known = new Set(graph.names);
  const hasWeights = entries.some(([, value]) =>
    Object.keys(Object(neighboursIn(value) ?? value)).some((key) => known.has(key)),
  );
  for (const [name, value] of entries) {
    const neighbours = neighboursIn(value) ?? value;
    const problem = `this JSON is neither node-link data nor a topology: ${show(name)} is not a list of neighbours`;
    if (Array.isArray(neighbours)) {
      for (const each of neighbours)
        graph.connect(name, nameOf(each) ?? fail(problem), isMapping(each) ? attributesOf(each) : []);
      continue;
    }
    for (const [other, edge] of Object.entries(isMapping(neighbours) ? neighbours : fail(problem))) {
      if (!isMapping(edge) && !(typeof edge === "number" && hasWeights)) fail(problem);
      if (edge !== 0) graph.connect(name, other, attributesOf(edge));
    }
  }
  return graph;
}

/** Two rows of two numbers are a matrix only in a cluster of two. */
function matrixIn(rows: readonly unknown[], count: number | undefined): NamedGraph | null {
  const isRow = (row: unknown, index: number): row is unknown[] =>
    Array.isArray(row) && row.length === rows.length && row[index] === 0 && row.every((cell) => cell >= 0);
  if (!rows.every(isRow) || (rows.length === 2 && count !== 2)) return null;
  const graph = new NamedGraph("a JSON adjacency matrix", true);
  for (const [a, row] of rows.entries()) {
    graph.node(`${a + 1}`);
    for (const [b, cell] of row.entries()) if (Number(cell) !== 0) graph.link(a, b, attributesOf(cell));
  }
  return graph.withoutUnitWeights();
}
