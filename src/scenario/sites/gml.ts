import { refuseBinary } from "../document.ts";
import { positionInText, ScenarioError } from "../scenario-error.ts";
import { show } from "../written.ts";
import { joinElements, type WrittenElement, type WrittenGraph } from "./written-graph.ts";

/**
 * Reads a graph in GML (Himsolt 1996), as networkx and igraph write it, the Internet Topology Zoo publishes it and
 * Shadow takes it: `graph [ directed 0 node [ id 0 label "a" ] edge [ source 0 target 1 ] ]`. `file` is for messages.
 * Throws `ScenarioError`.
 */
export function parseGml(file: string, text: string): WrittenGraph {
  refuseBinary(text, (line, column) => ({ file, line, column }));
  const placeAt = (offset: number) => positionInText(file, text, offset);
  const fail = (offset: number, problem: string): never => {
    throw new ScenarioError(placeAt(offset), problem);
  };
  const all = entriesIn(text, (offset, problem) => fail(offset, `not valid GML: ${problem}`));
  const [graph = fail(0, "expected GML with a graph, found none"), second] = listsOf(all, "graph");
  if (second !== undefined) fail(second.at, "expected one graph, found a second");
  const elementOf = ({ value: entries, at }: List): WrittenElement => ({
    attributes: new Map(entries.flatMap(({ key, value }) => (typeof value === "string" ? [[key, value]] : []))),
    placeOf: (attribute) => placeAt(entries.find(({ key }) => key === attribute)?.at ?? at),
  });
  const nodes = listsOf(graph.value, "node")
    .map(elementOf)
    .map((node) => ({ ...node, id: node.attributes.get("id") }));
  const directed = graph.value.some(({ key, value }) => key === "directed" && value === "1");
  const edges = listsOf(graph.value, "edge").map((list) => {
    const { attributes: all, placeOf } = elementOf(list);
    const attributes = new Map([...all].filter(([name]) => name !== "source" && name !== "target"));
    return { attributes, placeOf, source: all.get("source"), target: all.get("target"), directed };
  });
  return { ...joinElements(placeAt(graph.at), nodes, edges), format: "GML", attributes: elementOf(graph).attributes };
}

/** `key value` or `key [ … ]`; offsets into the text. */
interface Entry {
  readonly key: string;
  readonly value: string | readonly Entry[];
  readonly at: number;
}

interface List extends Entry {
  readonly value: readonly Entry[];
}

function listsOf(entries: readonly Entry[], name: string): List[] {
  return entries.filter((entry): entry is List => entry.key.toLowerCase() === name && typeof entry.value !== "string");
}

/** Nothing of a graph nests deeper. */
const maxDepth = 20;

function entriesIn(text: string, fail: (offset: number, problem: string) => never): Entry[] {
  // A comment, a text, a bracket, or a word.
  const tokens = /#.*|"[^"]*"?|[[\]]|[^\s"[\]]+/g;
  const next = () => {
    let token = tokens.exec(text);
    while (token?.[0].startsWith("#")) token = tokens.exec(text);
    return token;
  };
  const textOf = ({ 0: token, index }: RegExpExecArray) => {
    if (!token.startsWith('"')) return token;
    if (token.length === 1 || !token.endsWith('"')) fail(index, "a quotation mark is not closed");
    return withoutEntities(token.slice(1, -1)).trim();
  };
  const listAt = (depth: number): Entry[] => {
    const entries: Entry[] = [];
    for (let token = next(); token !== null; token = next()) {
      const { 0: key, index: at } = token;
      if (key === "]" && depth > 0) return entries;
      if (/^[\]["]/.test(key)) fail(at, `expected a key such as node, found ${show(key)}`);
      const value = next();
      if (value === null || value[0] === "]") return fail(at, `expected a value after ${show(key)}`);
      if (depth >= maxDepth) fail(at, `nested more than ${maxDepth} deep`);
      entries.push({ key, value: value[0] === "[" ? listAt(depth + 1) : textOf(value), at });
    }
    return depth === 0 ? entries : fail(text.length, "the file ends before all of its brackets are closed");
  };
  return listAt(0);
}

const entities = new Map(Object.entries({ quot: '"', amp: "&", lt: "<", gt: ">", apos: "'" }));

function withoutEntities(text: string): string {
  return text.replace(/&(?:#(\d{1,7})|(\w{1,8}));/g, (all, code = "0", name = "") =>
    Number(code) > 31 && Number(code) <= 0x10ffff ? String.fromCodePoint(Number(code)) : (entities.get(name) ?? all),
  );
}
