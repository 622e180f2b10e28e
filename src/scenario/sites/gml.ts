import { refuseBinary } from "../document.ts";
import { readAll, ScenarioError, type SourcePosition } from "../scenario-error.ts";
import { show } from "../written.ts";
import type { WrittenEdge, WrittenElement, WrittenGraph, WrittenNode } from "./written-graph.ts";

/**
 * Reads a graph in GML (Himsolt 1996), as networkx and igraph write it, the Internet Topology Zoo publishes it and
 * Shadow takes it: `graph [ directed 0 node [ id 0 label "a" ] edge [ source 0 target 1 ]
 * ]`. `file` is for messages. Throws `ScenarioError`.
 */
export function parseGml(file: string, text: string): WrittenGraph {
  refuseBinary(text, (line, column) => ({ file, line, column }));
  const reader = new Reader(file, text);
  const [graph, second] = listsOf(reader.read(), "graph");
  if (graph === undefined) throw new ScenarioError(reader.placeAt(0), "expected GML with a graph, found none");
  if (second !== undefined) throw new ScenarioError(reader.placeAt(second.at), "expected one graph, found a second");
  const indices = new Map<string, number>();
  const elementOf = ({ entries, at }: List): WrittenElement => ({
    attributes: new Map(entries.flatMap(({ key, value }) => (typeof value === "string" ? [[key, value]] : []))),
    placeOf: (attribute) => reader.placeAt(entries.find(({ key }) => key === attribute)?.at ?? at),
  });
  const nodes = readAll(listsOf(graph.entries, "node"), (list, index): WrittenNode => {
    const element = elementOf(list);
    const id = element.attributes.get("id");
    if (id === undefined) throw new ScenarioError(element.placeOf(), "expected a node with an id");
    if (indices.has(id)) throw new ScenarioError(element.placeOf("id"), `duplicate node ${show(id)}`);
    indices.set(id, index);
    return { ...element, id };
  });
  if (nodes.length === 0) throw new ScenarioError(reader.placeAt(graph.at), "expected nodes, found none");
  const directed = graph.entries.some(({ key, value }) => key === "directed" && value === "1");
  const edges = readAll(listsOf(graph.entries, "edge"), (list): WrittenEdge => {
    const element = elementOf(list);
    const end = (name: "source" | "target"): number => {
      const id = element.attributes.get(name);
      if (id === undefined) throw new ScenarioError(element.placeOf(), `expected an edge with a ${name}`);
      const index = indices.get(id);
      if (index === undefined) {
        throw new ScenarioError(element.placeOf(name), `the ${name} of this edge, ${show(id)}, is no node`);
      }
      return index;
    };
    const attributes = new Map([...element.attributes].filter(([name]) => name !== "source" && name !== "target"));
    return { ...element, attributes, from: end("source"), to: end("target"), directed };
  });
  return { place: reader.placeAt(graph.at), format: "GML", attributes: elementOf(graph).attributes, nodes, edges };
}

/** `key value` or `key [ … ]`; offsets into the text. */
interface Entry {
  readonly key: string;
  readonly value: string | readonly Entry[];
  readonly at: number;
}

interface List {
  readonly entries: readonly Entry[];
  readonly at: number;
}

function listsOf(entries: readonly Entry[], name: string): List[] {
  return entries.flatMap(({ key, value, at }) =>
    key.toLowerCase() === name && typeof value !== "string" ? [{ entries: value, at }] : [],
  );
}

/** Nothing of a graph nests deeper. */
const maxDepth = 20;

class Reader {
  readonly #file: string;
  readonly #text: string;
  /** A comment, a text, a bracket, or a word. */
  readonly #tokens = /#.*|"[^"]*"?|[[\]]|[^\s"[\]]+/g;

  constructor(file: string, text: string) {
    this.#file = file;
    this.#text = text;
  }

  read(): Entry[] {
    return this.#entries(0);
  }

  placeAt(offset: number): SourcePosition {
    const before = this.#text.slice(0, offset);
    return { file: this.#file, line: before.split("\n").length, column: offset - before.lastIndexOf("\n") };
  }

  #entries(depth: number): Entry[] {
    const entries: Entry[] = [];
    for (;;) {
      const key = this.#next();
      if (key === null && depth > 0)
        this.#fail(this.#text.length, "the file ends before all of its brackets are closed");
      if (key === null || (key.token === "]" && depth > 0)) return entries;
      if (/^[\]["]/.test(key.token)) this.#fail(key.at, `expected a key such as node, found ${show(key.token)}`);
      const value = this.#next();
      if (value === null || value.token === "]") return this.#fail(key.at, `expected a value after ${show(key.token)}`);
      if (depth >= maxDepth) this.#fail(key.at, `nested more than ${maxDepth} deep`);
      const read = value.token === "[" ? this.#entries(depth + 1) : this.#valueOf(value);
      entries.push({ key: key.token, value: read, at: key.at });
    }
  }

  #valueOf({ token, at }: Token): string {
    if (!token.startsWith('"')) return token;
    if (token.length === 1 || !token.endsWith('"')) this.#fail(at, "a quotation mark is not closed");
    return token
      .slice(1, -1)
      .replace(/&(?:#(\d{1,7})|(\w{1,8}));/g, (all, code?: string, name?: string) => {
        const point = code === undefined ? undefined : Number(code);
        if (point !== undefined) return point > 31 && point <= 0x10ffff ? String.fromCodePoint(point) : all;
        return entities.get(name ?? "") ?? all;
      })
      .trim();
  }

  #next(): Token | null {
    for (;;) {
      const found = this.#tokens.exec(this.#text);
      if (found === null) return null;
      if (!found[0].startsWith("#")) return { token: found[0], at: found.index };
    }
  }

  #fail(offset: number, problem: string): never {
    throw new ScenarioError(this.placeAt(offset), `not valid GML: ${problem}`);
  }
}

interface Token {
  readonly token: string;
  readonly at: number;
}

const entities = new Map([
  ["quot", '"'],
  ["amp", "&"],
  ["lt", "<"],
  ["gt", ">"],
  ["apos", "'"],
]);
