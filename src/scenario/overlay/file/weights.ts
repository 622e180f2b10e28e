import { assertDefined } from "../../../kernel/assert.ts";
import type { Duration } from "../../../kernel/time.ts";
import { parseDuration, parseSpeed } from "../../../kernel/units.ts";
import { defaults } from "../../defaults.ts";
import { suggestion } from "../../nearest-name.ts";
import { throwMistakes } from "../../scenario-error.ts";
import { graphSites } from "../../sites/graph-file-sites.ts";
import { latencyAlong, maxSites } from "../../sites/graph-sites.ts";
import { LatencyCells } from "../../sites/latencies/cells.ts";
import { columnAdvice, latencyColumns } from "../../sites/latencies/latency-column.ts";
import { type Measurement, readMeasurements, sitesOfPair } from "../../sites/latencies/measurements.ts";
import { formatLatencies, readLatency } from "../../sites/latency-value.ts";
import type { Link, Sites } from "../../sites/settings.ts";
import { siteNames } from "../../sites/site-names.ts";
import type { WrittenGraph } from "../../sites/written-graph.ts";
import { nameFinder } from "../../spelling.ts";
import { checkWidths } from "../../table/grid.ts";
import { isDistance } from "../../table/headings.ts";
import { plainNumber, statedMark } from "../../table/numbers.ts";
import { cellText, commentsAbove } from "../../table/rows.ts";
import { show } from "../../written.ts";
import { walkOverlay } from "../graph.ts";
import { type NamedGraph, refuseGraph } from "./named-graph.ts";
import { nodeOrder, ranksIn, shownNames } from "./node-ids.ts";
import { weightSettings } from "./schema.ts";
import type { OverlayFile, OwnNetwork } from "./settings.ts";

const within = parseDuration(defaults.within);

const noWeight = /^(?:|#|id|key|index|row|unnamed: 0|(?:edge|link)[ _]?id|penwidth|fontsize|color|pos)$/i;

/** The names of the edges' attributes that have a value of this form, except those that number or draw them. */
export function attributeNames({ attributes }: NamedGraph, form = /./): string[] {
  const names = new Set<string>();
  for (const { values } of attributes.values()) for (const [name, text] of values) if (form.test(text)) names.add(name);
  return [...names].filter((name) => !noWeight.test(name)).sort();
}

/** The names of the edges' numeric attributes. */
export function weightNames(graph: NamedGraph): string[] {
  return attributeNames(graph, /^[+-]?[.,]?\d/);
}

/** Takes the weights of edges for latencies. Throws `ScenarioError`. */
export function ownNetwork(overlay: OverlayFile): OwnNetwork {
  const { source, graph, settings } = overlay;
  const count = graph.names.length;
  const refuse = (problem: string) => refuseGraph(source.file, `${problem}; ${addSites}`);
  if (count > maxSites) refuse(`a graph can supply the latencies of at most ${maxSites} nodes, and this has ${count}`);
  if (count < overlay.count) refuse(`the graph has latencies for ${count} of the cluster's ${overlay.count} nodes`);
  const isUnnamed = settings.column?.startsWith("column ") || graph.table?.header?.fields.length === 2;
  if (graph.table?.separator === "," && !isUnnamed) checkWidths(graph.table);
  const [first, cutOff] = walkOverlay(count, graph.edges).parts.map(([node = 0]) => show(shownNames(graph)[node]));
  const pair = graph.isQuotable ? `from ${first} to ${cutOff}` : "from some nodes to others";
  if (cutOff !== undefined) refuse(`no path leads ${pair}, so their latency is unknown`);
  const weights = weightNames(graph);
  const column = latencyColumn(overlay, weights);
  const homes = ranksIn(nodeOrder(graph));
  const { written } = graph;
  if (written && weightSettings.every((name) => !(name in settings)) && isNetworkMap(written, column))
    return { sites: mapSites(overlay, written, homes), homes };
  if (column === undefined)
    return refuse(`the edges have no latencies${weights.length > 0 ? ` (${columnAdvice(weights)})` : ""}`);
  return { sites: weightedSites(overlay, column, homes), homes };
}

/** As `network.sites.graphml` reads it by default, except that every link leads both ways. */
function mapSites({ source, graph }: OverlayFile, written: WrittenGraph, homes: readonly number[]): Sites {
  const isMutual = graph.oneWayEdges() === 0;
  const edges = written.edges.map((edge) => ({
    ...edge,
    from: homes[edge.from] ?? 0,
    to: homes[edge.to] ?? 0,
    directed: edge.directed && isMutual,
  }));
  const nodes = nodeOrder(graph).map((node) => assertDefined(written.nodes[node]));
  const options = { within, propagation: parseSpeed(defaults.propagation), rate: Infinity, missing: defaults.missing };
  return graphSites(source.file, { ...written, nodes, edges }, options);
}

const addSites = 'write "network: { sites: { latency: 5 ms } }", or a table of latencies';

function latencyColumn({ source, settings }: OverlayFile, weights: readonly string[]): string | undefined {
  const { column } = settings;
  if (column !== undefined) {
    const problem = `the edges have no numbers called ${show(column)}${suggestion(column, weights)}`;
    return weights[nameFinder(weights)(column)] ?? refuseGraph(source.file, problem);
  }
  const [best, other] = latencyColumns(weights, settings.unit);
  if (other !== undefined)
    refuseGraph(source.file, `is the latency ${show(best)} or ${show(other)}? Name it with "column"`);
  return best;
}

/** Whether the file says more than weights can: coordinates in their place, or speeds and losses beside a delay. */
function isNetworkMap({ nodes, edges }: WrittenGraph, column: string | undefined): boolean {
  const has = (form: RegExp) =>
    [...nodes, ...edges].some(({ attributes }) => attributes.keys().some((name) => form.test(name)));
  if (column === undefined || column === "label" || isDistance(column)) return has(/^lat(?:itude)?$/i);
  return /^(?:latency|delay|rtt)(?:_?\w?s)?$/i.test(column) && has(/loss|bandwidth|capacity|^bw|speed|unit/i);
}

/** A connection takes as long as its edge says, even where a detour is quicker. Other pairs get the shortest path. */
function weightedSites(overlay: OverlayFile, column: string, homes: readonly number[]): Sites {
  const { source, graph } = overlay;
  const nodes = nodeOrder(graph).map((node) => ({
    id: assertDefined(graph.names[node]),
    label: graph.labels.get(node),
  }));
  const { names } = siteNames(nodes);
  const cells = cellsOf(overlay, column);
  const others = attributeNames(graph)
    .filter((name) => name !== column)
    .slice(0, maxAttributes);
  // Formats that only hold graphs repeat an edge for a parallel link, and tables for another measurement.
  const areParallel = graph.written !== undefined || graph.format === "DOT";
  const rows = edgeRows(overlay, homes, [column, ...others]).filter(({ from, to }) => from !== to || !areParallel);
  const columns = { column: 0, others: new Map(others.map((name, index) => [index + 1, name])) };
  const { latencies, limits } = readMeasurements(rows, columns, cells, areParallel);
  const links = linksOf(rows, latencies, ({ row, from, to }) => {
    const [a, b] = [from, to].map((site) => show(shownNames(graph)[homes.indexOf(site)]));
    cells.add(row, 0, `the edge between ${a} and ${b} has no ${show(column)}`);
  });
  throwMistakes(cells.mistakes);
  if (links.some(({ from, to }) => from === to)) cells.note(`a self-loop gives the latency within its site`);
  const latency = latencyAlong(names.length, links, within);
  for (const link of links) latency[link.from * names.length + link.to] = link.latency;
  const assumed = cells.assumed() && `${show(column)} ${cells.assumed()}`;
  return {
    graphNodes: nodes,
    names,
    latency,
    links: null,
    limits,
    ...cells.remarksOn({ names, latency }, limits),
    reading: `${source.file}: ${show(column)} as ${cells.describe()}; ${formatLatencies({ names, latency })}`,
    ...(assumed && { assumed }),
  };
}

function cellsOf({ source, graph, settings }: OverlayFile, column: string): LatencyCells {
  const decimal = graph.table === undefined ? "point" : statedMark(source.text);
  const titles = graph.table?.titles ?? commentsAbove(source.text).map(({ text }) => text);
  const cells = new LatencyCells(
    { ...settings, within, ...(decimal && { decimal }) },
    graph.table?.separator ?? ",",
    titles,
    (mark) => `"# decimal: ${mark}" above the table`,
  );
  const unit = [`${column}_unit`, "unit", "units"].map((name) => graph.properties.get(name)).find(Boolean) ?? "";
  const texts = () => Array.from(graph.attributes.values(), ({ values }) => values.get(column) ?? "");
  cells.begin(`${column} ${unit}`, texts, /ping/i.test(column) ? "round-trip" : "one-way");
  return cells;
}

/** Bounds the size of the edges' table, where every edge has attributes of its own. */
const maxAttributes = 100;

/** The edges as rows of a table with these columns. An undirected edge has a row for each direction. */
function edgeRows({ source, graph }: OverlayFile, homes: readonly number[], columns: readonly string[]): Measurement[] {
  return graph.edges.flatMap(([a, b], index) => {
    const [from = 0, to = 0] = [homes[a], homes[b]];
    const { line = 0, values } = graph.attributes.get(index) ?? {};
    const fields = columns.map((name) => ({ text: values?.get(name) ?? "", column: Math.min(line, 1) }));
    const edge = { from, to, row: { file: source.file, line, fields } };
    return graph.isDirected === false && from !== to ? [edge, { ...edge, from: to, to: from }] : [edge];
  });
}

/** Each direction once. One without a value is like its opposite, and an edge with nothing but 0 takes no time. */
function linksOf(
  rows: readonly Measurement[],
  latencies: ReadonlyMap<number, Duration>,
  reportMissing: (edge: Measurement) => void,
): Link[] {
  const all = new Map(latencies);
  for (const edge of rows) {
    const [there, back] = [edge.from * maxSites + edge.to, edge.to * maxSites + edge.from];
    if (there === back) continue;
    const known = all.get(there) ?? all.get(back);
    if (known === undefined && readLatency(plainNumber(cellText(edge.row, 0)), 1) === null) reportMissing(edge);
    for (const pair of [there, back]) all.getOrInsert(pair, known ?? 0);
  }
  return Array.from(all, ([pair, latency]) => ({ ...sitesOfPair(pair), latency, rate: Number.POSITIVE_INFINITY }));
}
