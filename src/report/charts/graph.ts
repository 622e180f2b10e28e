import type { ChartConfiguration, ChartDataset } from "chart.js";
import { assertDefined } from "../../kernel/assert.ts";
import { meanBy, sumBy } from "../../kernel/sum.ts";
import { visibleLine } from "../safe-text.ts";
import { wrap } from "../text-layout.ts";
import { maxNamedSites } from "../web/layout.ts";
import { zoneLabels } from "../web/zone-layout.ts";
import { type ArrivalScale, rampColour } from "./arrival-scale.ts";
import type { DrawnNode, Graph, GraphLink } from "./picture.ts";
import { type CanvasContext, colours, font } from "./style.ts";

export const nodeMarks = {
  publisher: { colour: "#e4431b", style: "rectRot", isHollow: false },
  unreached: { colour: colours.limit, style: "circle", isHollow: true },
  restarted: { colour: colours.ink, style: "rect", isHollow: true },
  down: { colour: colours.ink, style: "crossRot", isHollow: false },
} as const;

export const linkColours = { path: "#39424e", other: "#86abd1", cut: "#b0307f" } as const;

/** Dotted, as in the page's replay. */
export const cutDash = [2, 4] as const;

/** More strokes across cut links would hide the nodes. */
const maxStrokes = 40;

/** Beyond this many, and two for each node, links are a haze in which no line can be seen. */
const maxLinks = 500;

/** The links beside the update's path or, of too many, an even sample. Without them a mesh would look like a star. */
function drawnLinks({ links, nodes }: Graph): readonly GraphLink[] {
  const share = Math.max(maxLinks, 2 * nodes.length) / links.length;
  // Multiples of the golden ratio do not fall in step with the rows of a regular graph.
  return links.filter((_, index) => (index * 0.618034) % 1 < share);
}

/** The drawn links that no fault has cut. */
export function workingLinks(graph: Graph): readonly GraphLink[] {
  const cut = new Set(graph.cut?.map(String));
  return drawnLinks(graph).filter((link) => !cut.has(String(link)));
}

function endsOf({ nodes }: Graph, links: readonly GraphLink[]) {
  return links.map(([from, to]) => [assertDefined(nodes[from - 1]), assertDefined(nodes[to - 1])] as const);
}

function lengthOf(graph: Graph, links: readonly GraphLink[]): number {
  return sumBy(endsOf(graph, links), ([from, to]) => Math.hypot(to.x - from.x, to.y - from.y));
}

/** The lines above a graph of this width. */
function graphHeading(ctx: CanvasContext, graph: Graph, width: number) {
  const { title, caption, links } = graph;
  const lines = (text: string, style: string, colour: string, height: number) => {
    ctx.font = style;
    const room = Math.floor((text.length * (width - 12)) / ctx.measureText(text).width);
    return text === "" ? [] : wrap(text, room).map((line) => ({ line, style, colour, height }));
  };
  const omitted = links.length > drawnLinks(graph).length ? "a sample of the links is drawn" : "";
  return [
    ...lines(title, font(14, "bold"), colours.ink, 17).slice(0, 3),
    ...[caption, omitted].flatMap((text) => lines(text, font(11), colours.guide, 14)),
  ];
}

/** The height of the tallest heading, so that graphs side by side get one size. */
export function headingHeight(ctx: CanvasContext, graphs: readonly Graph[], width: number): number {
  return Math.max(...graphs.map((graph) => graphHeading(ctx, graph, width).reduce((y, { height }) => y + height, 4)));
}

interface Frame {
  readonly width: number;
  readonly height: number;
  /** Room for the heading. */
  readonly above: number;
}

/** A graph for Chart.js, as a scatter plot whose axes count pixels. Each point carries its node. */
export function graphConfig(graph: Graph, scale: ArrivalScale | null, frame: Frame): ChartConfiguration {
  const placed = fitted(graph, frame);
  const states = ["publisher", "down", "restarted", "unreached", "reached", undefined] as const;
  return {
    type: "scatter",
    data: { datasets: states.map((state) => datasetOf(placed, state, scale)) },
    options: {
      responsive: false,
      animation: false,
      layout: { autoPadding: false },
      plugins: { legend: { display: false }, tooltip: { enabled: false } },
      scales: {
        x: { display: false, min: 0, max: frame.width },
        y: { display: false, min: 0, max: frame.height, reverse: true },
      },
    },
    plugins: [
      {
        id: "graph",
        beforeDatasetsDraw({ ctx }) {
          ctx.save();
          ctx.strokeStyle = colours.grid;
          if (graph.title !== "") ctx.strokeRect(3, 1, frame.width - 6, frame.height - 4);
          drawHeading(ctx, placed, frame.width);
          drawSites(ctx, placed);
          // In a dense graph the path is a small part, and must not pass for the whole.
          const density = Math.min(6, Math.max(1, graph.links.length / graph.nodes.length / 2));
          drawLinks(ctx, placed, workingLinks(placed), linkColours.other, density);
          drawLinks(ctx, placed, placed.path, linkColours.path, 1 / Math.sqrt(density));
          drawCuts(ctx, placed);
          ctx.restore();
        },
        afterDatasetsDraw: ({ ctx }) => drawNames(ctx, placed, scale, frame),
      },
    ],
  };
}

/** The graph in pixels, as large as the frame allows. */
function fitted(graph: Graph, { width, height, above }: Frame): Graph {
  const margin = { x: 12, y: graph.nodes.some(({ site, name }) => name || site !== graph.nodes[0]?.site) ? 18 : 10 };
  const room = { x: width - 2 * margin.x, y: height - above - 2 * margin.y };
  const zoom = Math.max(0.01, Math.min(room.x / graph.width, room.y / graph.height, 14 / graph.nodeRadius));
  const [left, top] = [(width - zoom * graph.width) / 2, (above + height - zoom * graph.height) / 2];
  const moved = ({ x, y }: Pick<DrawnNode, "x" | "y">) => ({ x: left + zoom * x, y: top + zoom * y });
  const zoomed = (circles: Graph["sites"]) =>
    circles.map((one) => ({ ...one, ...moved(one), radius: zoom * one.radius }));
  return {
    ...graph,
    width: zoom * graph.width,
    height: zoom * graph.height,
    nodeRadius: zoom * graph.nodeRadius,
    nodes: graph.nodes.map((node) => ({ ...node, ...moved(node) })),
    sites: zoomed(graph.sites),
    ...(graph.regions && { regions: zoomed(graph.regions) }),
  };
}

function datasetOf({ nodes, nodeRadius }: Graph, state: DrawnNode["state"], scale: ArrivalScale | null): ChartDataset {
  const data = nodes.filter((node) => node.state === state);
  if (state === undefined || state === "reached") {
    const fills = data.map(({ arrival = 0 }) => (state ? rampColour(scale?.position(arrival) ?? 0) : colours.faint));
    return { data, pointRadius: nodeRadius, pointBackgroundColor: fills, pointBorderWidth: 0 };
  }
  const { colour, style, isHollow } = nodeMarks[state];
  const isPublisher = state === "publisher";
  const radii = {
    publisher: Math.max(7, 1.5 * nodeRadius),
    unreached: 0.9 * nodeRadius,
    restarted: 1.3 * nodeRadius,
    down: Math.max(2.5, nodeRadius),
  };
  return {
    data,
    pointStyle: style,
    pointRadius: radii[state],
    pointBackgroundColor: isHollow ? "#ffffff" : colour,
    pointBorderColor: isPublisher ? "#ffffff" : colour,
    pointBorderWidth: isPublisher ? 1.2 : Math.min(1.8, 0.3 + nodeRadius / 4),
  };
}

function drawHeading(ctx: CanvasContext, graph: Graph, width: number): void {
  let y = 4;
  for (const { line, style, colour, height } of graphHeading(ctx, graph, width)) {
    Object.assign(ctx, { font: style, fillStyle: colour, textAlign: "center", textBaseline: "middle" });
    ctx.fillText(line, width / 2, y + height / 2);
    y += height;
  }
}

function drawSites(ctx: CanvasContext, { sites, regions = [] }: Graph): void {
  for (const [index, { x, y, radius }] of [...regions, ...sites].entries()) {
    ctx.fillStyle = index < regions.length ? "#e2e2de" : regions.length > 0 ? "#f8f8f6" : "#f0f0ee";
    ctx.beginPath();
    ctx.arc(x, y, radius, 0, 2 * Math.PI);
    ctx.fill();
  }
}

/** Links fade as they crowd the picture. Each is stroked alone, so that bundles stand out. */
function drawLinks(ctx: CanvasContext, graph: Graph, links: readonly GraphLink[], colour: string, weight = 1): void {
  const length = (1 + lengthOf(graph, links)) / weight;
  const lineWidth = Math.min(1.4, 0.3 + graph.nodeRadius / 7);
  ctx.strokeStyle = colour;
  ctx.lineWidth = lineWidth;
  ctx.globalAlpha = Math.max(0.05, Math.min(0.9, (0.09 * graph.width * graph.height) / (length * lineWidth)));
  for (const [from, to] of endsOf(graph, links)) {
    ctx.beginPath();
    ctx.moveTo(from.x, from.y);
    const bow = bowOf(graph, from, to);
    if (bow > 0) ctx.quadraticCurveTo((from.x + to.x) / 2 + bow, (from.y + to.y) / 2 + bow, to.x, to.y);
    else ctx.lineTo(to.x, to.y);
    ctx.stroke();
  }
}

/** Drawn straight, a link that wraps around a torus would hide behind its row or column. */
function bowOf({ width, height, nodeRadius, nodes }: Graph, from: DrawnNode, to: DrawnNode): number {
  const [dx, dy] = [Math.abs(to.x - from.x), Math.abs(to.y - from.y)];
  const along = dy === 0 && dx > 0.8 * width ? "y" : dx === 0 && dy > 0.8 * height ? "x" : null;
  return along && nodes.filter((node) => node[along] === from[along]).length > 2 ? 3.5 * nodeRadius : 0;
}

/** Dots alone are easily missed on a short link, so each also gets a stroke across its middle, or an arrowhead. */
function drawCuts(ctx: CanvasContext, graph: Graph): void {
  const { cut = [], oneWay = [], nodeRadius } = graph;
  ctx.setLineDash([...cutDash]);
  drawLinks(ctx, graph, cut, linkColours.cut);
  ctx.setLineDash([]);
  const directed = new Set(oneWay.flatMap((link) => [String(link), String(link.toReversed())]));
  const twoWay = cut.length > maxStrokes ? [] : cut.filter((link) => !directed.has(String(link)));
  Object.assign(ctx, { globalAlpha: 1, lineWidth: 2 });
  for (const [index, [from, to]] of endsOf(graph, [...oneWay, ...twoWay]).entries()) {
    const shift = bowOf(graph, from, to) / 2;
    const [x, y] = [(from.x + to.x) / 2 + shift, (from.y + to.y) / 2 + shift];
    const scale = Math.max(5, 0.8 * nodeRadius) / Math.hypot(to.x - from.x, to.y - from.y);
    const [dx, dy] = [scale * (from.y - to.y), scale * (to.x - from.x)];
    ctx.beginPath();
    ctx.moveTo(x - dx, y - dy);
    if (index < oneWay.length) ctx.lineTo(x + 1.5 * dy, y - 1.5 * dx);
    ctx.lineTo(x + dx, y + dy);
    ctx.stroke();
  }
}

type PlacedName = { readonly x: number; readonly y: number; readonly half: number };

const maxNamedNodes = 60;

/** Writes the ids of nodes, and the names of sites and nodes, where there is room. The graph is in pixels. */
function drawNames(ctx: CanvasContext, graph: Graph, scale: ArrivalScale | null, frame: Frame): void {
  ctx.save();
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  if (graph.nodeRadius >= 6 && graph.nodes.length < 100) drawIds(ctx, graph, scale);
  const { sites, nodes, nodeRadius: radius } = graph;
  // A node that has a site to itself is named through that.
  const named = nodes.flatMap(({ name, x, y }) => (name && sites.length < nodes.length ? { name, x, y, radius } : []));
  const taken: PlacedName[] = [];
  const outer = graph.regions ?? sites;
  if (outer.length <= maxNamedSites) drawBeside(ctx, outer, frame, taken);
  Object.assign(ctx, { font: font(10), fillStyle: colours.ink });
  for (const { name, x, y } of zoneLabels(sites, graph.regions)) ctx.fillText(name, x, y);
  if (named.length <= maxNamedNodes) drawBeside(ctx, named, frame, taken);
  ctx.restore();
}

function drawIds(ctx: CanvasContext, { nodes, nodeRadius }: Graph, scale: ArrivalScale | null): void {
  ctx.font = font(Math.round(1.1 * nodeRadius));
  for (const { id, x, y, state, arrival = 0 } of nodes) {
    const isLight = state === "unreached" || state === "restarted" || (scale?.position(arrival) ?? 0) > 0.6;
    ctx.fillStyle = isLight ? colours.ink : "#ffffff";
    if (state !== "down") ctx.fillText(String(id), x, y);
  }
}

/** On the first side of its circle where a name covers neither a site nor another name. A few sites try their outer side first. */
function drawBeside(ctx: CanvasContext, sites: Graph["sites"], frame: Frame, taken: PlacedName[]): void {
  const size = sites.length > 8 ? 9 : 11;
  const middle = meanBy(sites, ({ y }) => y);
  ctx.font = font(size);
  for (const site of sites) {
    const text = visibleLine(site.name, 24);
    const half = ctx.measureText(text).width / 2 + 1;
    const across = site.radius + half + 2;
    const down = (sites.length <= 6 && site.y > middle + 1 ? 1 : -1) * (site.radius + size / 2 + 2);
    const offsets = [
      [0, down],
      [0, -down],
      [across, 0],
      [-across, 0],
    ] as const;
    const place = offsets
      .map(([dx, dy]) => ({ x: Math.max(half, Math.min(frame.width - half, site.x + dx)), y: site.y + dy, half }))
      .find(({ x, y }) => {
        const distanceTo = (other: { x: number; y: number }) =>
          Math.hypot(Math.max(0, Math.abs(other.x - x) - half), Math.max(0, Math.abs(other.y - y) - size / 2));
        return (
          sites.every((other) => distanceTo(other) >= other.radius) &&
          taken.every((other) => Math.abs(other.x - x) > other.half + half || Math.abs(other.y - y) > size)
        );
      });
    if (place === undefined) continue;
    taken.push(place);
    ctx.fillStyle = "rgba(255, 255, 255, 0.7)";
    ctx.fillRect(place.x - half, place.y - size / 2, 2 * half, size);
    ctx.fillStyle = colours.ink;
    ctx.fillText(text, place.x, place.y);
  }
}
