import { sumBy } from "../../kernel/sum.ts";
import type { NodePoint } from "./shape-layout.ts";
import { type Circles, zoneCircles } from "./zone-layout.ts";

/** Where nodes are drawn, in pixels, with a circle around those of each site. */
export interface Layout {
  readonly x: Float64Array;
  readonly y: Float64Array;
  readonly nodeRadius: number;
  readonly sites: Circles;
  /** Where the sites are zones, the circles around them. */
  readonly regions?: Circles;
}

export interface Placement {
  readonly width: number;
  readonly height: number;
  readonly siteNames: readonly string[];
  /** Where the sites are zones, the name of each one's region. */
  readonly siteRegions?: readonly string[] | undefined;
  /** In a plane of any scale. */
  readonly siteX: ArrayLike<number>;
  readonly siteY: ArrayLike<number>;
  /** By node id - 1. */
  readonly nodeSite: ArrayLike<number>;
}

/**
 * Sites where their latencies put them, moved apart until their circles do not overlap; the nodes of each in a ring, or
 * a disk if they are many.
 */
export function layoutNodes(placement: Placement): Layout {
  const { width, height, siteNames, siteRegions, siteX, siteY, nodeSite } = placement;
  const members: number[][] = siteNames.map(() => []);
  for (let node = 1; node <= nodeSite.length; node++) members[nodeSite[node - 1] ?? 0]?.push(node);
  if (siteRegions !== undefined) {
    const { sites: regions, nodeRadius: largest } = layoutNodes(byRegion(placement, siteRegions));
    const sites = zoneCircles(regions, siteNames, siteRegions);
    const fitting = sites.map(({ radius }, site) => radius / siteRadius(members[site]?.length ?? 0, 1, Infinity));
    const nodeRadius = Math.max(1, Math.min(largest, ...fitting));
    return { ...placeNodes(members, sites, nodeRadius, 1), nodeRadius, sites, regions };
  }
  const room = Math.min(width, height);
  let nodeRadius = Math.max(
    1.5,
    Math.min(9, (0.3 * Math.sqrt(width * height)) / Math.sqrt(nodeSite.length + 20) / 2.2),
  );
  const circles = members.map((nodes, site) => ({
    radius: siteRadius(nodes.length, nodeRadius, members.length === 1 ? room / 2 - 28 : Number.POSITIVE_INFINITY),
    x: siteX[site] ?? 0,
    y: siteY[site] ?? 0,
    name: siteNames[site] ?? "",
  }));
  if (circles.length > 1) enlarge(circles, width, height);
  // Sites that do not find room beside each other become smaller, with their nodes.
  const sizes = circles.map(({ radius }) => radius);
  for (let size = 1; !spread(circles, width, height) && size > 0.6 && circles.length <= maxNamedSites;) {
    size *= 0.93;
    for (const [site, circle] of circles.entries()) circle.radius = size * (sizes[site] ?? 0);
    nodeRadius = Math.max(1.5, 0.96 * nodeRadius);
  }
  // A site that has the picture for itself fills its width.
  const stretch = circles.length > 1 ? 1 : Math.max(1, Math.min(maxStretch, (width / 2 - 28) / (room / 2 - 28)));
  return { ...placeNodes(members, circles, nodeRadius, stretch), nodeRadius, sites: circles };
}

/** The regions as sites, each at the place of one of its zones, which are close together. */
function byRegion(placement: Placement, siteRegions: readonly string[]): Placement {
  const { width, height, siteX, siteY, nodeSite } = placement;
  const siteNames = [...new Set(siteRegions)];
  const firsts = siteNames.map((name) => siteRegions.indexOf(name));
  const regionOf = siteRegions.map((name) => siteNames.indexOf(name));
  return {
    width,
    height,
    siteNames,
    siteX: firsts.map((site) => siteX[site] ?? 0),
    siteY: firsts.map((site) => siteY[site] ?? 0),
    nodeSite: Array.from(nodeSite, (site) => regionOf[site] ?? 0),
  };
}

function placeNodes(
  members: readonly number[][],
  circles: readonly Circle[],
  nodeRadius: number,
  stretch: number,
): Pick<Layout, "x" | "y"> {
  const x = new Float64Array(sumBy(members, ({ length }) => length) + 1);
  const y = new Float64Array(x.length);
  for (const [site, nodes] of members.entries()) {
    const circle = circles[site];
    if (circle === undefined) continue;
    for (const [index, node] of nodes.entries()) {
      const { angle, distance } = placeInCircle(index, nodes.length, circle.radius - 1.9 * nodeRadius);
      x[node] = circle.x + distance * stretch * Math.cos(angle);
      y[node] = circle.y + distance * Math.sin(angle);
    }
  }
  return { x, y };
}

/** The names of more sites than this would cover the picture. */
export const maxNamedSites = 100;

/** Up to this many nodes are placed in a ring, so that no connection runs behind a third node. */
const maxRing = 60;

function siteRadius(nodes: number, nodeRadius: number, only: number): number {
  if (Number.isFinite(only)) return only;
  if (nodes <= 1) return 2.2 * nodeRadius;
  const ring = (nodes * 2.7 * nodeRadius) / (2 * Math.PI);
  const disk = 1.5 * nodeRadius * Math.sqrt(nodes);
  return (nodes <= maxRing ? Math.max(ring, 1.6 * nodeRadius) : disk) + 2.4 * nodeRadius;
}

/** Few sites are drawn larger than their nodes need: connections within them are then easier to see. */
function enlarge(circles: { radius: number }[], width: number, height: number): void {
  const area = sumBy(circles, ({ radius }) => Math.PI * radius * radius);
  const largest = Math.max(...circles.map(({ radius }) => radius));
  const factor = Math.min(2.2, Math.sqrt((0.42 * width * height) / area), (0.4 * Math.min(width, height)) / largest);
  if (factor > 1) for (const circle of circles) circle.radius *= factor;
}

function placeInCircle(index: number, count: number, radius: number): { angle: number; distance: number } {
  if (count === 1) return { angle: 0, distance: 0 };
  if (count <= maxRing) return { angle: (2 * Math.PI * index) / count - Math.PI / 2, distance: radius };
  // Sunflower seeds: even, and in no rows that connections would follow.
  return { angle: index * 2.399963229728653, distance: radius * Math.sqrt((index + 0.5) / count) };
}

const maxStretch = 1.8;

interface Circle {
  x: number;
  y: number;
  radius: number;
}

/** Fits the circles into the canvas and moves them apart. False when some still overlap. */
function spread(circles: Circle[], width: number, height: number): boolean {
  const margin = { x: 14, top: 26, bottom: 14 };
  const [left, right] = [Math.min(...circles.map(({ x }) => x)), Math.max(...circles.map(({ x }) => x))];
  const [top, bottom] = [Math.min(...circles.map(({ y }) => y)), Math.max(...circles.map(({ y }) => y))];
  const clamp = (circle: Circle) => {
    circle.x = Math.max(margin.x + circle.radius, Math.min(width - margin.x - circle.radius, circle.x));
    circle.y = Math.max(margin.top + circle.radius, Math.min(height - margin.bottom - circle.radius, circle.y));
  };
  const room = Math.max(...circles.map(({ radius }) => radius));
  const [wide, high] = [width - 2 * (margin.x + room), height - margin.top - margin.bottom - 2 * room];
  const scaleX = right === left ? 0 : wide / (right - left);
  const scaleY = bottom === top ? 0 : high / (bottom - top);
  // A map may be stretched to fill the canvas, but sites on a line stay on it.
  const [x, y] = [Math.min(scaleX, scaleY * maxStretch || scaleX), Math.min(scaleY, scaleX * maxStretch || scaleY)];
  for (const circle of circles) {
    circle.x = width / 2 + (circle.x - (left + right) / 2) * x;
    circle.y = margin.top + room + high / 2 + (circle.y - (top + bottom) / 2) * y;
  }
  const gap = 16;
  const rounds = circles.length > 400 ? 0 : 200;
  for (let round = 0; round < rounds; round++) {
    let moved = false;
    for (const [index, a] of circles.entries()) {
      for (const b of circles.slice(index + 1)) {
        const [dx, dy] = [b.x - a.x || 0.1 * (index + 1), b.y - a.y || 0.1];
        const distance = Math.hypot(dx, dy);
        const overlap = a.radius + b.radius + gap - distance;
        if (overlap <= 0.5) continue;
        moved = true;
        const push = overlap / 2 / distance;
        a.x -= dx * push;
        a.y -= dy * push;
        b.x += dx * push;
        b.y += dy * push;
      }
      clamp(a);
    }
    for (const circle of circles) clamp(circle);
    if (!moved) return true;
  }
  return false;
}

/** Stretches places of any scale over the canvas. */
export function fitPlaces(places: readonly NodePoint[], width: number, height: number): Layout {
  const along = (axis: "x" | "y", length: number) => {
    const values = places.map((place) => place[axis]);
    const [min, max] = [Math.min(...values), Math.max(...values)];
    const room = Math.min(length, 2.2 * height) - 48;
    return Float64Array.from(
      [min, ...values],
      (value) => length / 2 + (max - min < 1e-6 ? 0 : ((value - min) / (max - min) - 0.5) * room),
    );
  };
  const nodeRadius = Math.max(1.5, Math.min(10, (0.12 * Math.sqrt(width * height)) / Math.sqrt(places.length)));
  return { x: along("x", width), y: along("y", height), nodeRadius, sites: [] };
}
