import type { Chart } from "chart.js";
import { visibleLine } from "../safe-text.ts";
import { maxNamedSites } from "../web/layout.ts";
import type { ArrivalScale } from "./arrival-scale.ts";
import type { Graph } from "./picture.ts";
import { colours, font } from "./style.ts";

type Context = Chart["ctx"];
type Size = { readonly width: number; readonly height: number };

type PlacedName = { readonly x: number; readonly y: number; readonly half: number };

const maxNamedNodes = 60;

/** Writes the ids of nodes, and the names of sites and nodes, where there is room. The graph is in pixels. */
export function drawNames(ctx: Context, graph: Graph, scale: ArrivalScale | null, frame: Size): void {
  ctx.save();
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  if (graph.nodeRadius >= 6 && graph.nodes.length < 100) drawIds(ctx, graph, scale);
  const { sites, nodes, nodeRadius: radius } = graph;
  // A node that has a site to itself is named through that.
  const named = nodes.flatMap(({ name, x, y }) => (name && sites.length < nodes.length ? { name, x, y, radius } : []));
  const taken: PlacedName[] = [];
  if (sites.length <= maxNamedSites) drawBeside(ctx, sites, frame, taken);
  if (named.length <= maxNamedNodes) drawBeside(ctx, named, frame, taken);
  ctx.restore();
}

function drawIds(ctx: Context, { nodes, nodeRadius }: Graph, scale: ArrivalScale | null): void {
  ctx.font = font(Math.round(1.1 * nodeRadius));
  for (const { id, x, y, state, arrival = 0 } of nodes) {
    const isLight = state === "unreached" || state === "restarted" || (scale?.position(arrival) ?? 0) > 0.6;
    ctx.fillStyle = isLight ? colours.ink : "#ffffff";
    if (state !== "down") ctx.fillText(String(id), x, y);
  }
}

/** On the first side of its circle where a name covers neither a site nor another name. A few sites try their outer side first. */
function drawBeside(ctx: Context, sites: Graph["sites"], frame: Size, taken: PlacedName[]): void {
  const size = sites.length > 8 ? 9 : 11;
  const middle = sites.reduce((total, { y }) => total + y, 0) / sites.length;
  ctx.font = font(size);
  for (const site of sites) {
    const text = visibleLine(site.name, 24);
    const half = ctx.measureText(text).width / 2 + 1;
    const [across, down] = [
      site.radius + half + 2,
      (sites.length <= 6 && site.y > middle + 1 ? 1 : -1) * (site.radius + size / 2 + 2),
    ];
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
