import { XMLParser, XMLValidator } from "fast-xml-parser";
import { refuseBinary } from "../document.ts";
import { positionInText, readAll, ScenarioError, type SourcePosition } from "../scenario-error.ts";
import { joinElements, type WrittenElement, type WrittenGraph } from "./written-graph.ts";

/**
 * Reads a graph in GraphML (Brandes and others 2002). Ports are passed over. `file` is for messages. Throws
 * `ScenarioError`.
 */
export function parseGraphml(file: string, text: string): WrittenGraph {
  const { roots, placeOf } = parseXml(file, text);
  const fail = (element: Element | undefined, problem: string): never => {
    throw new ScenarioError(placeOf(element), problem);
  };
  const found = Object.keys(roots).find((name) => !name.startsWith("?"));
  const graphml =
    roots.graphml?.[0] ?? fail(undefined, `expected GraphML, whose outermost element is graphml, found ${found}`);
  const [graph = fail(graphml, "expected a graph, found none"), second] = children(graphml, "graph");
  if (second !== undefined) fail(second, "expected one graph, found a second");
  const [hyperedge] = children(graph, "hyperedge");
  if (hyperedge !== undefined) fail(hyperedge, "a hyperedge joins more than two nodes; write an edge for each pair");
  const elementOf = elementReader(children(graphml, "key"), placeOf);
  const nodes = readAll(children(graph, "node"), (node) => {
    if (children(node, "graph").length > 0) fail(node, "expected a node, found a graph inside it");
    return { ...elementOf(node, "node"), id: attribute(node, "id") };
  });
  const byDefault = attribute(graph, "edgedefault") === "directed";
  const edges = children(graph, "edge").map((edge) => {
    const [source, target, directed] = ["source", "target", "directed"].map((name) => attribute(edge, name));
    return { ...elementOf(edge, "edge"), source, target, directed: directed ? directed === "true" : byDefault };
  });
  const { attributes } = elementOf(graph, "graph");
  return { ...joinElements(placeOf(graph), nodes, edges), format: "GraphML", attributes };
}

/** An XML element: `@name` is an attribute, `#text` what stands in it, all else its children by name. */
interface Element {
  readonly [name: string]: readonly Element[] | string | undefined;
}

type PlaceOf = (element: Element | undefined) => SourcePosition;

function parseXml(file: string, text: string): { roots: Record<string, readonly Element[]>; placeOf: PlaceOf } {
  const placeAt = (line: number, column: number): SourcePosition => ({ file, line, column });
  refuseBinary(text, placeAt);
  const valid = XMLValidator.validate(text);
  if (valid !== true) {
    const { line = 1, col = 1, msg } = valid.err as { line?: number; col?: number; msg: string };
    // The parser quotes the text, which may be no graph at all.
    const problem = /<graph/.test(text) ? `not valid XML: ${inShort(msg)}` : "expected GraphML, found other text";
    throw new ScenarioError(placeAt(line, col), problem);
  }
  const start = XMLParser.getMetaDataSymbol() as unknown as keyof Element;
  const placeOf: PlaceOf = (element) => {
    const at = (element?.[start] as { startIndex?: number } | undefined)?.startIndex ?? 0;
    return positionInText(file, text, at);
  };
  try {
    return { roots: parser.parse(text), placeOf };
  } catch (error) {
    // Input that the parser rejects although it is well-formed: malicious names and entities, very deep nesting.
    throw new ScenarioError(placeAt(1, 1), `not XML that can be read: ${inShort((error as Error).message)}`);
  }
}

const parser = new XMLParser({
  ignoreAttributes: false,
  attributeNamePrefix: "@",
  parseAttributeValue: false,
  parseTagValue: false,
  alwaysCreateTextNode: true,
  removeNSPrefix: true,
  captureMetaData: true,
  // Characters by their number among them.
  htmlEntities: true,
  isArray: (_name, _path, _isLeaf, isAttribute) => !isAttribute,
});

type ElementOf = (element: Element, kind: "node" | "edge" | "graph") => WrittenElement;

/** Names attributes as the file's keys do, and adds those that have a default. */
function elementReader(keys: readonly Element[], placeOf: PlaceOf): ElementOf {
  const idOf = (key: Element) => attribute(key, "id") ?? "";
  const nameOf = (key: Element) => attribute(key, "attr.name") ?? idOf(key);
  const names = new Map(keys.map((key) => [idOf(key), nameOf(key)]));
  const defaults = keys.flatMap((key) => {
    const [value] = children(key, "default");
    return value === undefined ? [] : { kind: attribute(key, "for") ?? "all", name: nameOf(key), text: textOf(value) };
  });
  return (element, kind) => {
    const data = new Map<string, Element>();
    for (const each of children(element, "data")) {
      const key = attribute(each, "key") ?? "";
      data.set(names.get(key) ?? key, each);
    }
    const usual = defaults.filter((each) => each.kind === kind || each.kind === "all");
    const attributes = new Map(usual.map(({ name, text }) => [name, text]));
    for (const [name, each] of data) attributes.set(name, textOf(each));
    return { attributes, placeOf: (name) => placeOf((name === undefined ? undefined : data.get(name)) ?? element) };
  };
}

function children(element: Element, name: string): readonly Element[] {
  const found = element[name];
  return typeof found === "object" ? found : [];
}

function attribute(element: Element, name: string): string | undefined {
  const found = element[`@${name}`];
  return typeof found === "string" ? found : undefined;
}

function textOf(element: Element): string {
  const text = element["#text"];
  return typeof text === "string" ? text.trim() : "";
}

/** The validator lists all elements that are open at the end of a file. */
function inShort(message: string): string {
  if (message.startsWith("Invalid '[")) return "the file ends before all of its elements do.";
  const text = message.charAt(0).toLowerCase() + message.slice(1);
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
}
