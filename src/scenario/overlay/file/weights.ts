import { parseDuration, parseSpeed } from "../../../kernel/units.ts";
import { defaults } from "../../defaults.ts";
import { suggestion } from "../../nearest-name.ts";
import { throwMistakes } from "../../scenario-error.ts";
import { graphSites } from "../../sites/graph-file-sites.ts";
import { latencyAlong, maxSites } from "../../sites/graph-sites.ts";
import { LatencyCells } from "../../sites/latencies/cells.ts";
import { bestNamed } from "../../sites/latencies/pairs.ts";
import { formatLatencies, implausibleLatencies, readLatency } from "../../sites/latency-value.ts";
import type { Link, Sites } from "../../sites/settings.ts";
import { siteNames } from "../../sites/site-names.ts";
import type { WrittenGraph } from "../../sites/written-graph.ts";
import { nameFinder } from "../../spelling.ts";
import { isOtherTime, timeUnitOf } from "../../table/headings.ts";
import { plainNumber, statedMark } from "../../table/numbers.ts";
import { commentsAbove } from "../../table/rows.ts";
import { show } from "../../written.ts";
import { walkOverlay } from "../graph.ts";
import { firstNames, type NamedGraph, refuseGraph } from "./named-graph.ts";
import { nodeOrder, shownNames } from "./node-ids.ts";
import { weightSettings } from "./schema.ts";
import type { OverlayFile, OwnNetwork } from "./settings.ts";

const within = parseDuration(defaults.within);

const noWeight = /^(?:|#|id|key|index|row|unnamed: 0|(?:edge|link)[ _]?id|penwidth|fontsize|color|pos)$/i;

/** The names of the edges' numeric attributes. */
export function weightNames({ attributes }: NamedGraph): string[] {
  const names = new Set<string>();
  for (const { values } of attributes.values())
    for (const [name, text] of values) if (/^[+-]?[.,]?\d/.test(text)) names.add(name);
  return [...names].filter((name) => !noWeight.test(name)).sort();
}

/** Takes the weights of edges for latencies. Throws `ScenarioError`. */
export function ownNetwork(overlay: OverlayFile): OwnNetwork {
  const { source, graph, settings } = overlay;
  const count = graph.names.length;
  const refuse = (problem: string) => refuseGraph(source.file, `${problem}; ${addSites}`);
  if (count > maxSites) refuse(`a graph can supply the latencies of at most ${maxSites} nodes, and this has ${count}`);
  if (count < overlay.count) refuse(`the graph has latencies for ${count} of the cluster's ${overlay.count} nodes`);
  const [first, cutOff] = walkOverlay(count, graph.edges).parts.map(([node = 0]) => show(shownNames(graph)[node]));
  if (cutOff !== undefined) refuse(`no path leads from ${first} to ${cutOff}, so their latency is unknown`);
  const weights = weightNames(graph);
  const column = latencyColumn(overlay, weights);
  const order = nodeOrder(graph);
  const homes = graph.names.map((_, node) => order.indexOf(node));
  const { written } = graph;
  if (written && weightSettings.every((name) => !(name in settings)) && isNetworkMap(written, column))
    return { sites: mapSites(overlay, written, homes), homes };
  if (column === undefined) {
    const choose = ` (if ${weights.map(show).join(" or ")} is one, name it with "column")`;
    return refuse(`the edges have no latencies${weights.length > 0 ? choose : ""}`);
  }
  return { sites: weightedSites(overlay, column, homes), homes };
}

/** A graph's nodes in the order of their sites. */
function bySite<Node>(nodes: readonly Node[], homes: readonly number[]): Node[] {
  return homes.flatMap((_, site) => nodes[homes.indexOf(site)] ?? []);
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
  const options = { within, propagation: parseSpeed(defaults.propagation), rate: Infinity, missing: defaults.missing };
  return graphSites(source.file, { ...written, nodes: bySite(written.nodes, homes), edges }, options);
}

const addSites = 'write "network: { sites: { latency: 5 ms } }", or a table of latencies';

/** A capacity or a distance is never taken for a latency unless the scenario says so. */
function latencyColumn({ source, settings }: OverlayFile, weights: readonly string[]): string | undefined {
  const { column } = settings;
  if (column !== undefined) {
    const problem = `the edges have no numbers called ${show(column)}${suggestion(column, weights)}`;
    return weights[nameFinder(weights)(column)] ?? refuseGraph(source.file, problem);
  }
  const candidates = [...weights.keys()].filter((index) => !isOtherTime(weights[index] ?? ""));
  const named = bestNamed(candidates, (index) => weights[index] ?? "")?.map((index) => weights[index]);
  const plain = [/^(?:weight|w|value|column \d+)$/i, /^label$/].map((form) =>
    weights.filter((name) => form.test(name)),
  );
  const [best, other] = named ?? plain.find(({ length }) => length > 0) ?? [];
  if (other !== undefined)
    refuseGraph(source.file, `is the latency ${show(best)} or ${show(other)}? Name it with "column"`);
  return best;
}

/** Whether the file says more than weights can: coordinates in their place, or speeds and losses beside a delay. */
function isNetworkMap({ nodes, edges }: WrittenGraph, column: string | undefined): boolean {
  const has = (form: RegExp) =>
    [...nodes, ...edges].some(({ attributes }) => [...attributes.keys()].some((name) => form.test(name)));
  if (column === undefined || column === "label") return has(/^lat(?:itude)?$/i);
  return /^(?:latency|delay|rtt)(?:_?\w?s)?$/i.test(column) && has(/loss|bandwidth|capacity|^bw|speed|unit/i);
}

/** A connection takes as long as its edge says, even where a detour is quicker. Other pairs get the shortest path. */
function weightedSites(overlay: OverlayFile, column: string, homes: readonly number[]): Sites {
  const { source, graph } = overlay;
  const nodes = bySite(
    graph.names.map((id, node) => ({ id, label: graph.labels.get(node) })),
    homes,
  );
  const { names } = siteNames(nodes);
  const cells = cellsOf(overlay, column);
  const links = linksOf(overlay, homes, column, cells);
  const latency = latencyAlong(names.length, links, within);
  for (const link of links) latency[link.from * names.length + link.to] = link.latency;
  const warnings = implausibleLatencies({ names, latency }, "table");
  const others = weightNames(graph).filter((name) => name !== column);
  const assumed = [
    cells.assumed() && `${show(column)} ${cells.assumed()}`,
    others.length > 0 && `${firstNames(others)} dropped`,
  ]
    .filter(Boolean)
    .join("; ");
  return {
    graphNodes: nodes,
    names,
    latency,
    links: null,
    remarks: [...cells.remarks(), ...warnings],
    warnings,
    reading: `${source.file}: ${show(column)} as ${cells.describe()}; ${formatLatencies({ names, latency })}`,
    ...(assumed && { assumed }),
  };
}

function cellsOf({ source, graph, settings }: OverlayFile, column: string): LatencyCells {
  const decimal = graph.table === undefined ? "point" : statedMark(source.text);
  const titles = [...commentsAbove(source.text).map(({ text }) => text), ...(graph.table?.titles ?? [])];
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

/** Each direction once: the quickest of parallel edges, or else as the opposite direction. */
function linksOf(
  { source, graph }: OverlayFile,
  homes: readonly number[],
  column: string,
  cells: LatencyCells,
): Link[] {
  const links = new Map<number, Link>();
  const add = (from: number, to: number, latency: number) => {
    const least = Math.min(latency, links.get(from * maxSites + to)?.latency ?? latency);
    links.set(from * maxSites + to, { from, to, latency: least, rate: Number.POSITIVE_INFINITY });
  };
  const names = shownNames(graph);
  for (const [index, [a, b]] of graph.edges.entries()) {
    const [from = 0, to = 0] = [homes[a], homes[b]];
    if (from === to) continue;
    const { line = 0, values } = graph.attributes.get(index) ?? {};
    const text = values?.get(column) ?? "";
    const row = { file: source.file, line, fields: [{ text, column: Math.min(line, 1) }] };
    if (readLatency(plainNumber(text), 1) === null)
      cells.add(row, 0, `the edge between ${show(names[a])} and ${show(names[b])} has no ${show(column)}`);
    const latency = cells.latency(row, 0, { from, to, unit: timeUnitOf(values?.get("unit") ?? "") }) ?? 0;
    add(from, to, latency);
    if (graph.isDirected === false) add(to, from, latency);
  }
  throwMistakes(cells.mistakes);
  for (const { from, to, latency } of links.values()) if (!links.has(to * maxSites + from)) add(to, from, latency);
  return [...links.values()];
}
