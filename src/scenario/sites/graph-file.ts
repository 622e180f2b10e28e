import { ScenarioError } from "../scenario-error.ts";
import { parseGml } from "./gml.ts";
import { dotFormat, type GraphFileFormat, unsupportedGraphFormats } from "./graph-formats.ts";
import { parseGraphml } from "./graphml.ts";
import type { WrittenGraph } from "./written-graph.ts";

/** Larger than any graph of as many sites as there may be; larger texts take long to read. */
const maxLength = 4 * 1024 * 1024;

/**
 * Reads a graph in GraphML or GML. `file` is for messages. Throws `ScenarioError`, which names formats that are not
 * read.
 */
export function parseGraphFile(file: string, original: string): WrittenGraph {
  if (original.length > maxLength) {
    throw new ScenarioError({ file, line: 0, column: 0 }, "it is larger than 4 MiB, which no graph of 1,000 nodes is");
  }
  const text = original.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");
  // Comments come first in most formats.
  const start = text
    .slice(0, 4096)
    .replace(/^(?:\s*(?:#|\/\/|%).*\n)+/, "")
    .trimStart();
  if (/^(?:graph|creator|version|comment|label|directed)\s*(?:\[|"|\d)/i.test(start)) return parseGml(file, text);
  const other = others.find(({ begins }) => begins?.test(start));
  if (other !== undefined) {
    const { name, networkx } = other;
    const how =
      networkx === undefined
        ? "write it as GraphML or GML"
        : `networkx converts it: nx.write_graphml(${networkx}, "network.graphml")`;
    throw new ScenarioError({ file, line: 1, column: 1 }, `this is ${name}, expected GraphML or GML; ${how}`);
  }
  return parseGraphml(file, text);
}

/** Only overlays are read from the last three. */
const others: readonly GraphFileFormat[] = [
  ...unsupportedGraphFormats,
  dotFormat,
  { name: "JSON", begins: /^[{[]/, networkx: "nx.node_link_graph(json.load(open(file)))" },
  { name: "a list of edges", begins: /^[\w.-]+[ \t,;]+[\w.-]+(?:[ \t,;\n]|$)/, networkx: "nx.read_edgelist(file)" },
];
