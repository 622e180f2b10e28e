import { formatCount, formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { linkPairs, maxTopologyNodes, pathOf, type TopologyMeasurement } from "../../../measure/members/topology.ts";
import { siteLayout } from "../../../measure/recording/site-layout.ts";
import type { SampleUpdate } from "../../../measure/spread/sample-update.ts";
import { regionNameOf } from "../../../scenario/network/regions.ts";
import { graphLayout, type UnplacedGraph } from "../../charts/graph-layout.ts";
import type { DrawnNode, Graph, GraphLink, Picture } from "../../charts/picture.ts";
import { visibleLine } from "../../safe-text.ts";
import type { Layout } from "../../web/layout.ts";
import type { Report } from "../report.ts";
import type { ReportedScenario } from "../reported-scenario.ts";

interface Side extends Pick<Report, "scenario" | "runs"> {
  /** "" for a single run. */
  readonly label: string;
  readonly name: string;
}

/** The graph of each side in one seed. Null if there are neither links nor an update to show. */
export function topologyPicture(sides: readonly Side[], words: Pick<Picture, "heading" | "notes">): Picture | null {
  const seed = sides[0]?.runs[0]?.seed;
  const measured = sides.map(({ runs }) => runs.find((run) => run.seed === seed)?.measurements.topology);
  const isTooLarge = ({ scenario }: Side) => scenario.cluster.nodes > maxTopologyNodes;
  if (!measured.some((one) => one?.update || one?.links.from.length) && !sides.some(isTooLarge)) return null;
  const updates = measured.map((topology, index) => {
    if (!topology?.update) return "";
    const { key, publisher, publishedAt } = topology.update;
    const name = sides[index]?.scenario.nodeNames?.[publisher - 1] ?? `node ${publisher}`;
    return `${visibleLine(key, 40)} from ${visibleLine(name, 40)} at ${formatDuration(publishedAt)}`;
  });
  const [first, ...others] = new Set(updates.filter(Boolean));
  const graphs = sides.map((side, index): Graph => {
    const [topology, names] = [measured[index], { title: side.label, name: side.name }];
    if (topology === undefined) {
      const why = isTooLarge(side) ? `more than ${formatCount(maxTopologyNodes)} nodes` : "not recorded";
      return { ...emptyGraph, ...names, caption: `not drawn: ${why}` };
    }
    const graph = topologyGraph(side.scenario, topology, sides.length === 1 ? 1.6 : 1);
    const caption = [graph.caption, others.length > 0 && updates[index]].filter(Boolean).join("; ");
    return { ...graph, ...names, caption };
  });
  const shown = first === undefined ? [] : [`one update in seed ${seed}${others.length > 0 ? "" : ` (${first})`}`];
  return {
    file: "topology",
    title: "nodes and links",
    ...words,
    notes: [...words.notes, ...shown],
    panels: [],
    graphs,
  };
}

const emptyGraph = { width: 1, height: 0, nodeRadius: 1, nodes: [], sites: [], path: [], links: [] };

/** A run's nodes and links, laid out for a frame of this aspect ratio. */
function topologyGraph(scenario: ReportedScenario, topology: TopologyMeasurement, aspect: number): Graph {
  const { update } = topology;
  const [links, path] = [distinct(linkPairs(topology)), distinct(pathOf(update))];
  const { sites, siteRegions, nodeSite } = sitesOf(scenario, topology);
  const shape = scenario.cluster.overlay?.shape ?? null;
  const layout = graphLayout({ sites, siteRegions, nodeSite, shape, links, path }, 420 * aspect, 420);
  const { moved, ...size } = cropped(layout);
  const outcomeOf = outcomes(update);
  const nodes = nodeSite.map((site, index): DrawnNode => {
    const id = index + 1;
    const name = scenario.nodeNames?.[index];
    return {
      id,
      ...(name && { name }),
      site: sites[site]?.name ?? "",
      ...moved(layout.x[id], layout.y[id]),
      ...outcomeOf(id),
    };
  });
  const nodeRadius = rounded(layout.nodeRadius);
  const used = new Set(path.map(pairOf));
  const others = links.filter((link) => !used.has(pairOf(link)));
  const cutLinks = topology.cut ? linkPairs({ links: topology.cut }) : [];
  const cutPairs = new Set(cutLinks.map(pairOf));
  const oneWay = distinct(cutLinks.filter((_, index) => topology.cut?.oneWay[index]));
  const cut = [...path, ...others].filter((link) => cutPairs.has(pairOf(link)));
  const placed = (circles: Layout["sites"]) =>
    circles.map(({ name, x, y, radius }) => ({ name, ...moved(x, y), radius: rounded(radius) }));
  const cutCount = links.length > 0 ? formatCount(cut.length) : countOf(cut.length, "hop");
  return {
    title: "",
    name: scenario.name,
    caption: captionOf(links.length > 0 ? path.length + others.length : 0, formatCut(cutCount, topology), nodes),
    ...size,
    nodeRadius,
    nodes,
    sites:
      sites.length === nodes.length && !layout.regions
        ? nodes.map(({ site, name = site, x, y }) => ({ name, x, y, radius: nodeRadius }))
        : placed(layout.sites),
    ...(layout.regions && { regions: placed(layout.regions) }),
    path,
    links: others,
    ...(cut.length > 0 && { cut }),
    ...(oneWay.length > 0 && { oneWay }),
  };
}

function pairOf([a, b]: GraphLink): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

/** Two nodes may each have dialled the other. */
function distinct(links: readonly GraphLink[]): GraphLink[] {
  return [...new Map(links.map((link) => [pairOf(link), link])).values()];
}

function outcomes(update: SampleUpdate | null): (id: number) => Pick<DrawnNode, "state" | "arrival"> {
  if (update === null) return () => ({});
  const { arrivals, publisher } = update;
  const delays = new Map(arrivals.node.map((id, index) => [id, arrivals.delay[index]]));
  const [down, restarted] = [new Set(update.down), new Set(update.restarted?.node)];
  return (id) => {
    if (id === publisher) return { state: "publisher", arrival: 0 };
    if (restarted.has(id)) return { state: "restarted" };
    const arrival = delays.get(id);
    return arrival === undefined ? { state: down.has(id) ? "down" : "unreached" } : { state: "reached", arrival };
  };
}

/** The time tells whether the update met the cut. */
function formatCut(count: string, { cut }: TopologyMeasurement): string {
  const [first, ...later] = [...new Set(cut?.since)].sort((a, b) => a - b);
  return first === undefined ? "" : `${count} cut${later.length > 0 ? ", the first" : ""} at ${formatDuration(first)}`;
}

function captionOf(links: number, cut: string, nodes: readonly DrawnNode[]): string {
  const unreached = nodes.filter(({ state }) => state === "unreached").length;
  const last = Math.max(...nodes.map(({ arrival = 0 }) => arrival));
  const outcome = unreached > 0 ? `${formatCount(unreached)} unreached` : last > 0 && `done in ${formatDuration(last)}`;
  return [links > 0 && countOf(links, "link"), cut, outcome].filter(Boolean).join(", ");
}

/** A report keeps no latencies for very many sites. Without coordinates, those stand in a grid. */
function sitesOf(
  { cluster, network }: ReportedScenario,
  { map }: TopologyMeasurement,
): Pick<UnplacedGraph, "sites" | "siteRegions" | "nodeSite"> {
  const names = [...new Set(cluster.places.map(({ site }) => site))];
  const indices = names.map((name) => network.sites.indexOf(name));
  const rows = network.latency.kind === "rows" ? network.latency.rows : null;
  const latency = rows === null ? [] : indices.flatMap((from) => indices.map((to) => rows[from]?.[to] ?? 0));
  const places = map ? indices.map((site) => map[site]) : siteLayout({ sites: names, latency });
  const nodeSite = new Array<number>(cluster.nodes).fill(0);
  for (const { site, nodes } of cluster.places) for (const id of nodes) nodeSite[id - 1] = names.indexOf(site);
  const siteRegions = network.regions && indices.map((site) => regionNameOf(network, site));
  return { nodeSite, siteRegions, sites: names.map((name, at) => ({ name, x: 0, y: 0, ...places[at] })) };
}

/** The layout's bounding box, and the move that puts its corner at the origin. */
function cropped(layout: Layout) {
  const range = (axis: "x" | "y") => {
    const ends = [
      ...[...layout[axis].slice(1)].flatMap((at) => [at - layout.nodeRadius, at + layout.nodeRadius]),
      ...(layout.regions ?? layout.sites).flatMap((site) => [site[axis] - site.radius, site[axis] + site.radius]),
    ];
    return [Math.min(...ends), Math.max(...ends)] as const;
  };
  const [[left, right], [top, bottom]] = [range("x"), range("y")];
  const moved = (x = 0, y = 0) => ({ x: rounded(x - left), y: rounded(y - top) });
  return { width: rounded(right - left), height: rounded(bottom - top), moved };
}

function rounded(value: number): number {
  return Math.round(10 * value) / 10;
}
