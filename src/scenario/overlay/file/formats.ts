import { refuseBinary } from "../../document.ts";
import type { NamedFile } from "../../named-file.ts";
import { parseGml } from "../../sites/gml.ts";
import { dotFormat, unsupportedGraphFormats } from "../../sites/graph-formats.ts";
import { parseGraphml } from "../../sites/graphml.ts";
import type { WrittenGraph } from "../../sites/written-graph.ts";
import { readDot } from "./dot.ts";
import type { GraphHints } from "./graph-rows.ts";
import { readGraphTable } from "./graph-table.ts";
import { readJsonGraph } from "./json.ts";
import { readMatrixMarket } from "./matrix-market.ts";
import { NamedGraph, refuseGraph } from "./named-graph.ts";

/** Reads a graph in whichever format its content shows. Throws `ScenarioError`. */
export function readGraph(source: NamedFile, hints: GraphHints): NamedGraph {
  const { file } = source;
  const text = source.text.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");
  const start = afterComments(text);
  const other = unsupportedGraphFormats.find(
    ({ begins, extension }) => begins?.test(start) || (hints.format === undefined && extension?.test(file)),
  );
  if (other !== undefined) refuseGraph(file, `this is ${other.name}; convert it to an edge list or GraphML`, 1);
  const packing = Object.entries(signatures).find(([, signature]) => text.startsWith(signature));
  if (packing !== undefined) refuseGraph(file, `this is ${packing[0]}`);
  refuseBinary(text, (line, column) => ({ file, line, column }));
  const graph = readStructured({ file, text }, start, hints.count);
  if (graph === null) return readGraphTable({ file, text }, hints);
  const setting = (["format", "header", "ends"] as const).find((name) => hints[name] !== undefined);
  if (setting !== undefined) refuseGraph(file, `this is ${graph.format}; remove cluster.overlay.${setting}`);
  return graph;
}

/** Null for plain rows. */
function readStructured({ file, text }: NamedFile, start: string, count: number): NamedGraph | null {
  if (/^\s*%%?MatrixMarket/i.test(text)) return readMatrixMarket(file, text);
  if (start.startsWith("<")) return fromWritten(parseGraphml(file, text));
  if (dotFormat.begins.test(start)) return readDot(file, text);
  if (/^(?:graph\s*\[|(?:creator|comment)\s*")/i.test(start)) return fromWritten(parseGml(file, text));
  if (/^(?:\{|\[\s*[[{(])/.test(start)) return readJsonGraph(file, text, count);
  // A damaged file gets the error of its own format.
  if (/\.gml$/i.test(file)) return fromWritten(parseGml(file, text));
  if (/\.(?:graphml|xml)$/i.test(file)) return fromWritten(parseGraphml(file, text));
  if (/\.json$/i.test(file)) return readJsonGraph(file, text, count);
  return /\.(?:dot|gv)$/i.test(file) ? readDot(file, text) : null;
}

function afterComments(text: string): string {
  const comment = /\s+|(?:#|\/\/|%|c ).*|\/\*[\s\S]*?\*\//y;
  let at = 0;
  while (comment.test(text)) at = comment.lastIndex;
  return text.slice(at, at + 2000);
}

function fromWritten({ format, nodes, edges }: WrittenGraph): NamedGraph {
  const graph = new NamedGraph(format);
  for (const { id, attributes } of nodes) {
    const index = graph.node(id);
    const label = attributes.get("label") ?? attributes.get("name");
    if (label !== undefined) graph.labels.set(index, label);
  }
  for (const { from, to } of edges) graph.edges.push([from, to]);
  return graph;
}

/** SNAP, KONECT and Network Repository publish their graphs compressed. The bytes are as UTF-8 decodes them. */
const signatures = {
  "a gzip file; unpack it with gunzip": "\x1f\uFFFD",
  "a bzip2 file; unpack it with bunzip2": "BZh91AY",
  "a zip archive or a spreadsheet; unpack it, or save it as CSV": "PK\x03\x04",
};
