import { describe, expect, it } from "vitest";
import type { Curve, Picture } from "../../../src/report/charts/picture.ts";
import { renderPng } from "../../../src/report/charts/render.ts";
import { looksOf } from "../../../src/report/charts/style.ts";
import type { MetricName } from "../../../src/scenario/metrics/catalog.ts";
import { analyseSweep } from "../../../src/studies/sweep/report/analysis.ts";
import { sweepPictures as picturesOf } from "../../../src/studies/sweep/report/charts.ts";
import { sweepStatistics } from "../../../src/studies/sweep/report/statistics.ts";
import type { SweepResult } from "../../../src/studies/sweep/report/sweep.ts";
import { outlineOf } from "../../report/charts/outline.ts";
import { madeSweeps } from "./made-sweeps.ts";
import { makeSweep, names, noise, numbers } from "./support.ts";

const sweepPictures = (sweep: SweepResult) => picturesOf(analyseSweep(sweep));
const second = 1e9;
const nodes = numbers("cluster.nodes", [10, 30, 100, 300, 1000], { scale: "log" });
const version = names("version", ["v2.0", "v2.1", "v2.1, delta"]);
const latency = numbers("network.latency", [1e6, 5e6], { unit: "ns" });

/** More nodes take longer and send more, later versions less. */
function plausible(size: number, step: number, seed: number): Partial<Record<MetricName, number | null>> {
  return {
    "membership.time": (1 + size / 400 - step / 4) * second * (1 + noise(seed, size) / 10),
    "bytes.total": size * size * 400 * (3 - step) * (1 + noise(seed, size + 1) / 10),
    "bound.time": 0.4 * second,
    "bound.bytes": size * size * 130,
  };
}

const sizeAt = (level: number | undefined) => nodes.levels[level ?? 0]?.number ?? 0;
const byNodesAndVersion = makeSweep({ axes: [version, nodes] }, ([step, size], seed) =>
  plausible(sizeAt(size), step ?? 0, seed),
);

function pictureOf(sweep: SweepResult, file: string): Picture {
  return sweepPictures(sweep).find((picture) => picture.file === file) as Picture;
}

/** Those with points: all but bounds. */
function linesOf(picture: Picture): Curve[] {
  return (picture.panels[0]?.curves ?? []).filter(({ radius }) => radius);
}

it("all charts of a sweep, in outline", { tags: "slow" }, async () => {
  const outlines = (["two-axes", "three-axes", "sample"] as const).flatMap((name) =>
    sweepPictures(madeSweeps[name]!()).map(outlineOf),
  );
  await expect(`${outlines.join("\n\n")}\n`).toMatchFileSnapshot("snapshots/charts.txt");
});

describe("a metric against the parameters", () => {
  it("has a line for each level of the second axis, with means and intervals", { tags: "slow" }, () => {
    const statistics = sweepStatistics(byNodesAndVersion);
    const lines = linesOf(pictureOf(byNodesAndVersion, "membership.time"));
    expect(lines.map(({ label }) => label)).toEqual(["v2.0", "v2.1", "v2.1, delta"]);
    for (const [step, { points, intervals }] of lines.entries()) {
      const over = statistics.points
        .filter(({ levels }) => levels[0] === step)
        .map(({ metrics }) => metrics.get("membership.time")?.over);
      expect(points.map(({ y }) => y)).toEqual(over.map((metric) => metric?.mean));
      expect(intervals?.map(({ y }) => y)).toEqual(over.map((metric) => metric?.interval));
    }
  });

  it("shows the range, not a confidence interval, of fewer than five seeds", () => {
    const few = makeSweep({ axes: [nodes], seeds: [1, 2, 3, 4] }, ([size], seed) => plausible(sizeAt(size), 0, seed));
    const picture = pictureOf(few, "membership.time");
    expect(linesOf(picture)[0]?.intervals?.every(({ y }) => y !== null)).toBe(true);
    expect(picture.notes.join()).toContain("lowest to highest seed");
    expect(picture.notes.join()).not.toContain("confidence");
  });

  it("has a logarithmic y axis if the x axis is logarithmic and the values more than double", { tags: "slow" }, () => {
    const typesOf = (file: string) =>
      pictureOf(byNodesAndVersion, file).panels.map(({ x, y }) => [x, y].map(({ logarithmic }) => logarithmic));
    expect(typesOf("bytes.total")).toEqual([[true, true]]);
    expect(typesOf("membership.time")).toEqual([[true, true]]);
  });

  it("draws a nearby bound, and mentions a distant one", () => {
    const near = pictureOf(byNodesAndVersion, "bytes.total");
    expect(near.panels[0]?.curves[0]).toMatchObject({ label: "fewest possible bytes" });
    expect(near.panels[0]?.curves[0]?.points[2]).toEqual({ x: 100, y: 1_300_000 });
    const far = makeSweep({ axes: [nodes] }, ([size], seed) => ({
      ...plausible(sizeAt(size), 0, seed),
      "bound.bytes": 1024,
    }));
    expect(pictureOf(far, "bytes.total").notes.join()).toContain("fewest possible bytes: 1 KiB");
    expect(pictureOf(far, "bytes.total").panels[0]?.curves).toHaveLength(1);
  });

  it("marks points where some seeds have no value, and leaves a gap where all lack one", () => {
    const sweep = makeSweep({ axes: [version, nodes] }, ([step, size], seed) => {
      const never = (step === 1 && size === 4) || (step === 0 && size === 3 && seed <= 2);
      return { ...plausible(sizeAt(size), step ?? 0, seed), ...(never ? { "membership.time": null } : {}) };
    });
    const picture = pictureOf(sweep, "membership.time");
    expect(picture.panels[0]?.marks?.map(({ x, label }) => [x, label])).toEqual([
      [300, "2/15"],
      [1000, "5/15"],
    ]);
    expect(linesOf(picture)[1]?.points[4]).toEqual({ x: 1000, y: Number.NaN, index: 9 });
  });

  it("mentions unfinished runs and omitted panels", { tags: "slow" }, () => {
    const failing = makeSweep({ axes: [nodes] }, ([size], seed) =>
      size === 1 && seed === 1 ? "failed" : size === 2 ? "missing" : plausible(9, 0, seed),
    );
    expect(pictureOf(failing, "membership.time").notes.join()).toContain(
      "19 of 25 runs finished, 1 failed, 5 were not run",
    );
    expect(sweepPictures(makeSweep({ axes: [nodes] }, () => "missing"))).toEqual([]);
    const axes = [nodes, version, numbers("a", [1, 2, 3, 4]), numbers("b", [1, 2, 3])];
    const many = pictureOf(
      makeSweep({ axes, seeds: [1] }, (_, seed) => plausible(9, 0, seed)),
      "membership.time",
    );
    expect([many.panels.length, many.panels[0]?.title, many.panels[8]?.title]).toEqual([9, "a 1 · b 1", "a 4 · b 3"]);
    expect(many.notes.join()).toContain("9 of 12 combinations are drawn");
  });
});

it("has lines that can be distinguished without colours", () => {
  const looks = looksOf(12);
  expect(new Set(looks.map(({ dash, shape }) => JSON.stringify([dash, shape]))).size).toBe(12);
  const grey = (colour: string) =>
    [0.299, 0.587, 0.114].reduce(
      (sum, weight, part) => sum + weight * Number.parseInt(colour.slice(1 + 2 * part, 3 + 2 * part), 16),
      0,
    );
  const greys = looks.map(({ colour }) => grey(colour));
  expect(greys).toEqual(greys.toSorted((a, b) => a - b));
  expect((greys.at(-1) ?? 0) - (greys[0] ?? 0)).toBeGreaterThan(100);
});

it.each([
  [
    "panels",
    makeSweep({ axes: [nodes, version, latency] }, ([size, step], seed) => plausible(sizeAt(size), step ?? 0, seed)),
  ],
  ["one point", makeSweep({ axes: [numbers("cluster.nodes", [65])], seeds: [1] }, () => plausible(65, 0, 1))],
  ["nothing but zeros", makeSweep({ axes: [nodes] }, () => ({}))],
])("can be drawn: %s", { tags: "slow" }, async (_, sweep) => {
  const pictures = sweepPictures(sweep);
  expect(pictures).toHaveLength(3);
  for (const picture of pictures) expect((await renderPng(picture)).length).toBeGreaterThan(5000);
});
