import { expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { middle, positionOf } from "../../../src/kernel/sphere.ts";
import { siteLayout } from "../../../src/measure/recording/site-layout.ts";
import { ids, pairsOf } from "../rig.ts";

const distances = (points) => points.flatMap((a) => points.map((b) => Math.hypot(a.x - b.x, a.y - b.y)));
const byLatency = (latency: number[]) => siteLayout({ sites: ids(Math.sqrt(latency.length)), latency });

test.for([3, 5, 7, 9])(
  "the latencies between %i points of a plane give that plane back, the first site at the top left",
  (count) => {
    const random = new Random(`sites ${count}`);
    const wanted = distances(ids(count).map(() => ({ x: random.below(1000), y: random.below(1000) })));
    // Only the mean of both directions counts.
    const layout = byLatency(wanted.map((mean, at) => mean + 5 * Math.sign((at % count) - Math.floor(at / count))));
    const found = distances(layout);
    const scale = Math.max(...found) / Math.max(...wanted);
    expect(Math.max(...found.map((length, at) => Math.abs(length - scale * wanted[at])))).toBeLessThan(5);
    expect([layout[0].x <= layout.at(-1).x, layout[0].y <= layout.at(-1).y]).toEqual([true, true]);
    const coordinates = layout.flatMap(({ x, y }) => [x, y]);
    expect([Math.min(...coordinates), Math.max(...coordinates)]).toEqual([0, 10_000]);
  },
);

test("the longest axis is horizontal, and sites without latency between them coincide", () => {
  const points = pairsOf("3-0 0-2 5-5 5-5 7-1 10-2").map(([x, y]) => ({ x, y }));
  const layout = byLatency(distances(points));
  expect(layout.map(({ x, y }) => ({ x: Math.round(x / 50) / 20, y: Math.round(y / 50) / 20 }))).toEqual(points);
});

test("four equidistant sites, which fit no plane, become a square", () => {
  const found = distances(byLatency(ids(16).map((at) => (at % 5 === 1 ? 1 : 9)))).sort((a, b) => a - b);
  expect([found[11] / found[4], found[12] / found[4]]).toEqual([expect.closeTo(1), expect.closeTo(Math.SQRT2)]);
});

test("sites without latencies form a grid, and a single one is centred", () => {
  const grid = byLatency(Array(25).fill(0)).map(({ x, y }) => `${Math.round(x / 100)} ${Math.round(y / 100)}`);
  expect(grid).toEqual(["0 0", "50 0", "100 0", "0 50", "50 50"]);
  expect(byLatency([1])).toEqual([{ x: 5000, y: 5000 }]);
});

test.for([
  { latitudes: [50, 39, -23, 1], longitudes: [8, -77, -46, 104] },
  { latitudes: [60, 60, 60, 60], longitudes: [0, 90, 180, -90] },
])("the coordinates %j follow Lambert's azimuthal projection, north up", ({ latitudes, longitudes }) => {
  const degrees = latitudes.map((latitude, at) => [latitude, longitudes[at]]);
  const { sin, cos, PI } = Math;
  const positions = degrees.map(([latitude, longitude]) => positionOf(latitude, longitude));
  const centre = middle(positions);
  const [phi0, lambda0] = [Math.asin(centre.z), centre.z === 1 ? 0 : Math.atan2(centre.y, centre.x)];
  // The textbook form, in latitude and longitude.
  const points = degrees.map(([latitude, longitude]) => {
    const [phi, lambda] = [(latitude * PI) / 180, (longitude * PI) / 180 - lambda0];
    const k = Math.sqrt(2 / (1 + sin(phi0) * sin(phi) + cos(phi0) * cos(phi) * cos(lambda)));
    return [k * cos(phi) * sin(lambda), -k * (cos(phi0) * sin(phi) - sin(phi0) * cos(phi) * cos(lambda))];
  });
  const moved = points.map((point) =>
    point.map((value, axis) => value - Math.min(...points.map((other) => other[axis]))),
  );
  const near = (value: number) => expect.closeTo((10_000 * value) / Math.max(...moved.flat()), -0.5);
  expect(siteLayout({ positions })).toEqual(moved.map(([x, y]) => ({ x: near(x), y: near(y) })));
});

test("latencies that fit no plane are all off by the same share, so short ones stay recognizable", () => {
  // On a line, (x - 1)² / 1 + (y - 3)² / 3 + (x + y - 8)² / 8 is least at x = 4 / 3 and y = 4.
  const [, near, far] = distances(byLatency([0, 1, 3, 1, 0, 8, 3, 8, 0]));
  expect(far / near).toBeCloseTo(3, 1);
});
