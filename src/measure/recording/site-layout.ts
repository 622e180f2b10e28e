import { type Coordinates, middle } from "../../kernel/sphere.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** Sites are laid out in a square of this width. */
const planeWidth = 10_000;

interface Place {
  readonly x: number;
  readonly y: number;
}

/**
 * Places the sites on a map: by their coordinates if those are known, and otherwise so that distances resemble
 * latencies. Uses exact operations only, so that every machine draws the same map.
 */
export function siteLayout({
  sites,
  latency,
  positions,
}: Pick<Scenario["network"], "sites" | "latency"> & Partial<Scenario["network"]>): readonly Place[] {
  const [first, ...others] = positions ?? [];
  if (first !== undefined) return scaled(projected([first, ...others]));
  return scaled(byLatency(sites.length, latency));
}

/** Lambert's azimuthal projection, centred on the middle of all places, with north at the top. */
function projected(positions: readonly [Coordinates, ...Coordinates[]]): Place[] {
  const centre = middle(positions);
  const flat = Math.sqrt(centre.x * centre.x + centre.y * centre.y);
  // At a pole every direction is south.
  const east = flat < 1e-9 ? { x: 0, y: 1 } : { x: -centre.y / flat, y: centre.x / flat };
  return positions.map(({ x, y, z }) => {
    const along = x * centre.x + y * centre.y + z * centre.z;
    const factor = Math.sqrt(2 / Math.max(1e-9, 1 + along));
    const north = -centre.z * (x * east.y - y * east.x) + z * flat;
    return { x: factor * (x * east.x + y * east.y), y: -factor * north };
  });
}

/** Lays out sites by latency with stress majorization (De Leeuw 1977), from a first guess by triangulation. */
function byLatency(count: number, latency: Scenario["network"]["latency"]): Place[] {
  const distance = (a: number, b: number) => ((latency[a * count + b] ?? 0) + (latency[b * count + a] ?? 0)) / 2;
  const farthest = (score: (site: number) => number) => {
    let best = 0;
    for (let site = 1; site < count; site++) if (score(site) > score(best)) best = site;
    return best;
  };
  const a = farthest((site) => distance(0, site));
  const b = farthest((site) => distance(a, site));
  const axis = distance(a, b);
  if (axis === 0) return grid(count);
  const c = farthest((site) => Math.min(distance(a, site), distance(b, site)));
  const along = (site: number) =>
    (distance(a, site) * distance(a, site) + axis * axis - distance(b, site) * distance(b, site)) / (2 * axis);
  const across = (site: number) =>
    Math.sqrt(Math.max(0, distance(a, site) * distance(a, site) - along(site) * along(site)));
  // Each site goes on the same side of the axis as c, or on the other if that fits its distance to c better.
  let places = Array.from({ length: count }, (_, site): Place => {
    const x = along(site);
    const y = across(site);
    const dx = x - along(c);
    const misfit = (side: number) => {
      const dy = side * y - across(c);
      return Math.abs(Math.sqrt(dx * dx + dy * dy) - distance(c, site));
    };
    // Sites start a little beside the axis, or those on a line would never leave it.
    return { x, y: (misfit(1) <= misfit(-1) ? y : -y) + ((site % 3) - 1) * axis * 0.001 };
  });
  const rounds = count <= 64 ? 300 : count <= 256 ? 60 : count <= 1024 ? 5 : 0;
  for (let round = 0; round < rounds; round++) places = majorize(places, distance);
  return firstOnTheLeft(places);
}

/** Mirrors the map to put the first site left of and above the last, since latencies give no orientation. */
function firstOnTheLeft(places: readonly Place[]): Place[] {
  const [first] = places;
  const last = places.at(-1);
  const [isTurned, isOnHead] = [(first?.x ?? 0) > (last?.x ?? 0), (first?.y ?? 0) > (last?.y ?? 0)];
  return places.map(({ x, y }) => ({ x: isTurned ? -x : x, y: isOnHead ? -y : y }));
}

function majorize(places: readonly Place[], distance: (a: number, b: number) => number): Place[] {
  return places.map((place, site) => {
    let x = 0;
    let y = 0;
    let weights = 0;
    for (let other = 0; other < places.length; other++) {
      const wanted = distance(site, other);
      const there = places[other];
      if (other === site || wanted === 0 || there === undefined) continue;
      const weight = 1 / wanted;
      const dx = place.x - there.x;
      const dy = place.y - there.y;
      const factor = wanted / Math.max(Math.sqrt(dx * dx + dy * dy), 1e-9 * wanted);
      x += weight * (there.x + dx * factor);
      y += weight * (there.y + dy * factor);
      weights += weight;
    }
    return weights === 0 ? place : { x: x / weights, y: y / weights };
  });
}

/** Scales and shifts the places into the square of `planeWidth`. */
function scaled(places: readonly Place[]): Place[] {
  const xs = places.map(({ x }) => x);
  const ys = places.map(({ y }) => y);
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  const width = Math.max(Math.max(...xs) - left, Math.max(...ys) - top);
  if (width === 0) return places.map(() => ({ x: planeWidth / 2, y: planeWidth / 2 }));
  return places.map(({ x, y }) => ({
    x: Math.round(((x - left) / width) * planeWidth),
    y: Math.round(((y - top) / width) * planeWidth),
  }));
}

function grid(count: number): Place[] {
  const columns = Math.ceil(Math.sqrt(count));
  const step = planeWidth / columns;
  return Array.from({ length: count }, (_, site) => ({
    x: Math.round(((site % columns) + 0.5) * step),
    y: Math.round((Math.floor(site / columns) + 0.5) * step),
  }));
}
