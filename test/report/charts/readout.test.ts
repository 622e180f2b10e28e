import { expect, test } from "vitest";
import { briefLabel, faultBands, unmeasuredBands } from "../../../src/report/charts/bands.ts";
import { withBandsNamedOnce } from "../../../src/report/charts/figures.ts";
import type { Panel } from "../../../src/report/charts/picture.ts";
import { withSettings } from "../../../src/report/charts/settings.ts";
import { runPictures } from "../../../src/report/run/charts/charts.ts";
import type { FigureSettings } from "../../../src/scenario/charts.ts";
import { reportOf } from "../simulated-report.ts";
import { drawn, svgOf } from "./support.ts";

function panelOf(y: Panel["y"], top: number): Panel {
  const points = [0.001, 1].map((share, x) => ({ x, y: share * top }));
  return {
    x: { title: "x", quantity: "count" },
    y,
    curves: [{ label: "new", points, kind: "line", look: { colour: "black" } }],
  };
}

function styled(panels: Panel[], settings: FigureSettings) {
  const picture = { file: "f", title: "", heading: "", notes: [], panels };
  const { files, warnings } = drawn([picture], { figures: { f: settings } });
  return { figure: files[0]!, warnings };
}

test("a log axis says so under any title, and a linear share ends at 100 %", { tags: "slow" }, async () => {
  const share = panelOf({ title: "share", quantity: "share", logarithmic: true, from: 0.001, to: 1.3 }, 1);
  const svgWith = (y: FigureSettings["y"]) => svgOf(styled([share], { y }).figure);
  for (const title of ["reached", "reached (%)", "", "log entries", "reached, log scale"])
    expect((await svgWith({ title })).match(/log scale/g), title).toHaveLength(1);
  const ticks = [...(await svgWith({ scale: "linear" })).matchAll(/>(\d+)\s*</g)].map(([, tick]) => Number(tick));
  expect(Math.max(...ticks)).toBe(100);
});

test("settings that fit only a spare panel draw it", () => {
  const panels = [
    panelOf({ title: "wire", quantity: "B/s" }, 500),
    { ...panelOf({ title: "payload", quantity: "B" }, 500), isSpare: true },
  ];
  for (const [max, title] of [
    ["1 KiB", "payload"],
    ["1 KiB/s", "wire"],
  ]) {
    const { figure, warnings } = styled(panels, { y: { max }, labels: { new: "mine" } });
    expect(warnings).toEqual([]);
    expect(figure.panels).toMatchObject([{ y: { title, max: 1024 }, curves: [{ label: "mine" }] }]);
  }
  expect(styled(panels, { y: { max: "1 s" } }).warnings).toHaveLength(1);
});

test("an optional curve is left to the CSV unless a setting names it", () => {
  const panel = panelOf({ title: "y", quantity: "count" }, 5);
  const panels = [{ ...panel, curves: [{ ...panel.curves[0], isOptional: true }] }];
  expect(styled(panels, {}).figure.panels).toMatchObject([{ curves: [], undrawn: [{ label: "new" }] }]);
  expect(styled(panels, { labels: { new: "mine" } }).figure.panels).toMatchObject([{ curves: [{ label: "mine" }] }]);
});

test.for(["", "warmup: 2 s"])("the axes of a run's convergence are those of its deliveries: %s", (warmup) => {
  const report = reportOf(`duration: 6 s\nnetwork: { sites: { latency: 1 ms } }\n${warmup}\ncluster: { nodes: 3 }
workload: [{ key: k, from: 1, at: 3 s, size: 9 B }]\nfaults: [{ at: 2.5 s, for: 1 s, partition: [[1], [2, 3]] }]`);
  const [{ panels }] = withSettings(runPictures(report), { figures: { convergence: { y: { title: "mine" } } } }).files;
  expect(panels.map(({ y }) => y.ownTitle ?? y.title)).toEqual(["time to 99 % of nodes", "mine"]);
  expect(panels[0].bands.at(-1).label).toMatch(/^partition/);
});

test("faults get a band although runs differ in their victims, lengths or times", () => {
  const crash = (node: number, from: number, to: number | null) => ({ from, to, words: `crash of node ${node}` });
  expect(faultBands([[crash(1, 2, null)], [crash(5, 2, null)]], 9)).toEqual([
    { from: 2, to: 9, label: "crash, for good" },
  ]);
  expect(faultBands([[crash(1, 2, 3)], [crash(1, 2, 4)]], 9)).toEqual([
    { from: 2, to: 4, label: "crash of node 1, of varying length" },
    { from: 2, to: 3, label: "crash of node 1, of varying length" },
  ]);
  const scattered = [1, 2, 3, 4, 5].map((from) => [crash(1, from, from + 2)]);
  expect(faultBands(scattered, 9)).toEqual([{ from: 1, to: 7, label: "crash at varying times" }]);
  const churn = [1, 2, 3, 4, 5].map((from) => crash(from, from, from + 1));
  expect(faultBands([[...churn, { from: 3, to: 4, words: "partition of a from b" }]], 9)).toEqual([
    { from: 1, to: 6, label: "crash, 5 times" },
    { from: 3, to: 4, label: "partition" },
  ]);
  const close = faultBands([[...churn, { from: 3, to: 4, words: "pause of node 1" }]], 900);
  expect(close.map(({ label }) => label)).toEqual(["crash, 5 times + pause", ""]);
});

test("short faults within a long one do not shorten its band", () => {
  const pauses = [8, 3, 4, 5, 6].map((to, index) => ({ from: index + 1, to, words: "pause of node 1" }));
  expect(faultBands([pauses], 9)).toEqual([{ from: 1, to: 8, label: "pause, 5 times" }]);
});

test("only the time that no side measures is shaded", () => {
  const sides = [
    { from: 3, to: 8 },
    { from: 2, to: 6 },
  ].map((measure) => ({ measure, warmup: measure.from }));
  expect(unmeasuredBands(sides, 9)).toMatchObject([
    { from: 0, to: 2, label: "warm-up" },
    { from: 8, to: 9, label: "not measured" },
  ]);
  expect(unmeasuredBands([...sides, { measure: {} }], 9)).toEqual([]);
});

test("a figure names each fault once", () => {
  const partition = { from: 2, to: 4, label: "partition" };
  const bands = [partition, { ...partition, to: 3 }];
  const panels = withBandsNamedOnce([{}, { bands }, { bands: [...bands, { ...partition, from: 7, to: 8 }] }]);
  expect(panels.map(({ bands }) => bands!.map(({ label }) => label))).toEqual([
    [],
    ["partition", ""],
    ["", "", "partition"],
  ]);
});

test.for([
  ["partition of eu from us, of varying length", "partition, of varying length"],
  ["power off at eu, for good, in some runs", "power off, in some runs"],
  ["partition of eu from us", "partition of eu from us"],
])("a narrow panel labels %j as %j", ([label, brief]) => {
  expect(briefLabel(label)).toBe(brief);
});
