import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import Papa from "papaparse";
import { describe, expect, test } from "vitest";
import { mean, sum } from "../../../../src/kernel/sum.ts";
import { withKindMetrics } from "../../../../src/measure/metrics/kind-metrics.ts";
import { legendOf } from "../../../../src/report/charts/legend.ts";
import type { Curve, Panel, Picture } from "../../../../src/report/charts/picture.ts";
import { withSettings } from "../../../../src/report/charts/settings.ts";
import { looksOf } from "../../../../src/report/charts/style.ts";
import { runPictures } from "../../../../src/report/run/charts/charts.ts";
import type { Report } from "../../../../src/report/run/report.ts";
import type { FigureSettings } from "../../../../src/scenario/charts.ts";
import { folderWith, gossipsim } from "../../../cli/support.ts";

const scenario = (workload: string, more = "") => `version: 2
name: s
warmup: 4 s
duration: 20 s
cluster: { nodes: 12 }
network: { sites: { names: [eu, us], latency: 20 ms, within: 1 ms } }
workload: [${workload}]
${more}
`;
const news = "{ key: news, from: 1, at: 4 s, size: 500 B }";
const twoKinds =
  '{ key: big, from: 1, every: 5 s, size: 4 KiB }, { key: "beat:{node}", from: all, every: 4 s, size: 9 B }';
const overlays = ["star", "random"];
const shapes = `seeds: 2\nsweep: { cluster.overlay: [${overlays}] }`;

async function written(text: string, command: "run" | "compare" | "sweep") {
  const cwd = folderWith({ "s.yaml": text });
  const { code, err } = await gossipsim(cwd, [command, "s.yaml", "-q", "--no-html"]);
  expect(code, err).toBe(0);
  const folder = join(cwd, "reports", { run: "s", compare: "s-compared", sweep: "s-sweep" }[command]);
  // The folder is removed after the next test.
  const texts = new Map(readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), "utf8")]));
  const read = (file: string) => texts.get(file)!;
  const json = (file: string) => JSON.parse(read(`${file}.json`));
  return {
    json,
    pictures: (): Picture[] => (command === "run" ? runPictures(json("report")) : json("figures").pictures),
    csv: (figure: string) => Papa.parse(read(`${figure}.csv`).trim(), { header: true, dynamicTyping: true }),
  };
}

/** The figure as it is drawn with these settings, none of which may be refused. */
function drawn(pictures: readonly Picture[], name: string, settings: FigureSettings = {}): Picture {
  const warnings: string[] = [];
  const { files } = withSettings(pictures, { figures: { [name]: settings } }, (warning) => warnings.push(warning));
  expect(warnings).toEqual([]);
  expect(files.map(({ file }) => file)).toEqual([name]);
  return files[0]!;
}

/** The metrics of each overlay's runs, from `run`. */
async function metricsBySide(workload: string) {
  const sides = [];
  for (const overlay of overlays) {
    const text = scenario(workload, "seeds: 2").replace("nodes: 12", `nodes: 12, overlay: ${overlay}`);
    sides.push(((await written(text, "run")).json("report") as Report).runs.map(withKindMetrics));
  }
  return (metric: string) => sides.map((runs) => mean(runs.map(({ metrics }) => metrics[metric]!)));
}

const near = (values: readonly number[]) => values.map((value) => expect.closeTo(value, 3));
const heights = ({ curves }: Panel) => curves.flatMap(({ points }) => points.map(({ y }) => y));
const curveOf = ({ curves }: Panel, label: string) => curves.find((curve) => curve.label === label)!;
const areaBelow = ({ points }: Curve) =>
  sum(points.slice(1).map(({ x }, at) => (points[at]!.y * (x - points[at]!.x)) / 1e9));

describe("a run", async () => {
  const run = await written(scenario(news, "charts: { figures: [bandwidth, bytes] }"), "run");
  const report: Report = run.json("report");
  const metric = (name: string) => report.runs[0]!.metrics[name]!;

  test("`bandwidth` stacks the three costs, on an axis that suits the measured time", () => {
    const { panels, notes } = drawn(run.pictures(), "bandwidth");
    const [panel] = panels as [Panel];
    expect(panels).toHaveLength(1);
    expect(areaBelow(curveOf(panel, "updates"))).toBeCloseTo(metric("bytes.wirePerUpdate"), -1);
    expect(areaBelow(curveOf(panel, "background")) / 16).toBeCloseTo(metric("bytes.backgroundWireRate"), 0);
    expect(areaBelow(curveOf(panel, "start-up"))).toBeCloseTo(metric("warmup.wire"), 0);
    const total = curveOf(panel, "total on the wire").points;
    const measured = Math.max(...total.filter(({ x }) => x >= 4e9).map(({ y }) => y));
    expect(total[0]!.y).toBeGreaterThan(3 * measured);
    expect(panel.y.max! / measured).toBeCloseTo(1.2);
    expect(notes.join()).toMatch(/cut off: a peak of [\d.]+ KiB\/s at start-up/);
    expect(drawn(run.pictures(), "bandwidth", { y: { scale: "log" } }).panels[0]!.y.max).toBeUndefined();
  });

  test("the CSV of `bandwidth` has the curves that are drawn", () => {
    const { data, meta } = run.csv("bandwidth");
    expect(meta.fields).toEqual(["figure", "series", "virtual_time_ns", "sent_bytes_per_second"]);
    expect([...new Set(data.map(({ series }) => series))]).toEqual([
      "background",
      "updates",
      "start-up",
      "total on the wire",
    ]);
  });

  test("`bandwidth` of a report without the bytes of updates shows the components", () => {
    const old = run.json("report");
    delete old.runs[0].measurements.bytes.perSecond.updates;
    const names = drawn(runPictures(old), "bandwidth").panels[0]!.curves.map(({ name, label }) => name ?? label);
    expect(names).toEqual(["infos", "high-water stamps", "identity", "envelope", "total on the wire"]);
  });

  test("`bytes` counts the warm-up", () => {
    const { points } = drawn(run.pictures(), "bytes").panels[0]!.curves[0]!;
    expect(points.find(({ x }) => x === 4e9)!.y).toBe(metric("warmup.wire"));
    expect(points.at(-1)!.y).toBe(metric("warmup.wire") + metric("bytes.wire"));
    const { data, meta } = run.csv("bytes");
    expect(meta.fields).toEqual(["figure", "series", "virtual_time_ns", "wire_bytes"]);
    expect(data.at(-1).wire_bytes).toBe(points.at(-1)!.y);
  });
});

describe("one kind of key", async () => {
  const means = await metricsBySide(news);
  const compared = await written(scenario(news, shapes), "compare");

  test("`overview` has bars of bytes per update, with the part across sites", () => {
    const { panels } = drawn(compared.pictures(), "overview");
    expect(panels.map(({ name }) => name)).toEqual(["dissemination", "bytes-per-update"]);
    expect(heights(panels[1]!)).toEqual(
      near([...means("bytes.wirePerUpdate"), ...means("bytes.crossSiteWirePerUpdate")]),
    );
  });

  test("`busiest-node` is per update where updates do not recur", () => {
    const { panels } = drawn(compared.pictures(), "busiest-node");
    expect(panels.map(heights)).toEqual([near(means("bytes.busiestNodeWirePerUpdate"))]);
  });

  test("a comparison's `bandwidth` has a panel for updates and one for the rest", () => {
    const [updates, rest] = drawn(compared.pictures(), "bandwidth").panels.map(({ curves }) => curves.map(areaBelow));
    for (const side of overlays.keys()) {
      expect(updates![side]).toBeCloseTo(means("bytes.wirePerUpdate")[side]!, -1);
      expect(updates![side]! + rest![side]!).toBeCloseTo(means("warmup.wire")[side]! + means("bytes.wire")[side]!, 0);
    }
    expect(drawn(compared.pictures(), "bandwidth.background").panels).toHaveLength(1);
  });

  test("`time-and-bytes` plots bytes per update", async () => {
    const { data, meta } = (await written(scenario(news, shapes), "sweep")).csv("time-and-bytes");
    const [, , time = "", cost = ""] = meta.fields.filter((name) => !/_(?:low|high)_/.test(name));
    const column = (name: string) => overlays.map((overlay) => data.find(({ series }) => series === overlay)[name]);
    expect(column(time)).toEqual(near(means("dissemination.t99.p50")));
    expect(column(cost)).toEqual(near(means("bytes.wirePerUpdate")));
  });
});

describe("several kinds of key", async () => {
  const means = await metricsBySide(twoKinds);

  test("each has its cost in the notes of a run's `bandwidth`", async () => {
    const { notes } = drawn((await written(scenario(twoKinds), "run")).pictures(), "bandwidth");
    expect(notes[1]).toMatch(/^bytes per update, beat:\* [\d.]+ KiB · bytes per update, big [\d.]+ KiB/);
  });

  test("each has its bars in `overview`", async () => {
    const pictures = (await written(scenario(twoKinds, shapes), "compare")).pictures();
    const [, ...bars] = drawn(pictures, "overview").panels;
    expect(bars.map(({ title }) => title)).toEqual(["beat:*", "big"]);
    for (const panel of bars) expect(heights(panel)).toEqual(near(means(`bytes.wirePerUpdate.${panel.title}`)));
    expect(drawn(pictures, "bytes-per-update.big").graphs).toBeUndefined();
  });

  test("each has its plane in `time-and-bytes`", async () => {
    const { panels } = drawn((await written(scenario(twoKinds, shapes), "sweep")).pictures(), "time-and-bytes");
    expect(panels.map(({ title }) => title)).toEqual(["beat:*", "big"]);
    for (const { title, curves } of panels) {
      const spots = overlays.map((side) => curves.flatMap(({ points }) => points).find(({ name }) => name === side)!);
      expect(spots.map(({ x }) => x)).toEqual(near(means(`dissemination.t99.p50.${title}`)));
      expect(spots.map(({ y }) => y)).toEqual(near(means(`bytes.wirePerUpdate.${title}`)));
    }
  });
});

test("without a cost per update, `overview` has the total rate", async () => {
  const text = scenario("", shapes).replace("warmup: 4 s", "warmup: 0 s");
  const compared = await written(text, "compare");
  const bars = drawn(compared.pictures(), "overview").panels.at(-1)!;
  const { cells } = compared.json("comparison").scorecard.rows.find(({ metric }) => metric === "bytes.wireRate");
  expect(heights(bars)).toEqual(near(cells.map(({ value }) => value)));
  expect(compared.pictures().map(({ file }) => file)).not.toContain("bytes-per-update");
});

test("the legend of `time-and-bytes` names each topology", async () => {
  const sweep = "sweep: { network.loss: [0 %, 5 %], cluster.overlay: [star, full-mesh, line] }";
  const pictures = (await written(scenario(news, sweep), "sweep")).pictures();
  const legend = drawn(pictures, "time-and-bytes").panels[0]!.curves.map(({ label }) => label);
  expect(legend).toEqual(["star", "full-mesh", "line", "off the Pareto front"]);
});

test("`comparison` shows updates and background, and leaves the components to a figure of their own", async () => {
  const pictures = (await written(scenario(news, shapes), "compare")).pictures();
  const names = drawn(pictures, "comparison").panels.map(({ name }) => name);
  expect(names.slice(-3)).toEqual(["dissemination", "bandwidth.updates", "bandwidth.background"]);
  expect(drawn(pictures, "components").panels).toHaveLength(1);
});

describe("the curves of a sweep over two axes", async () => {
  const sweep = "sweep: { network.loss: [0 %, 2 %, 5 %], cluster.overlay: [star, line] }";
  const swept = await written(scenario(news, sweep), "sweep");
  const legendOf = ({ curves }: Panel) => curves.map(({ label, look }) => [label, look.colour]);

  test.each(["convergence", "dissemination", "bytes"])("have a panel for each level of one, in `%s`", (name) => {
    const { panels, legendTitle } = drawn(swept.pictures(), name);
    expect(panels.map(({ title }) => title)).toEqual(["0 %", "2 %", "5 %"].map((loss) => `packet loss ${loss}`));
    expect(legendTitle).toBe("topology");
    const ofMetric = legendOf(drawn(swept.pictures(), "bytes.wirePerUpdate").panels[0]!);
    for (const panel of panels) {
      expect(legendOf(panel)).toEqual(ofMetric);
      expect([panel.x, panel.y]).toEqual([panels[0]!.x, panels[0]!.y]);
      expect(panel.y.to).toBeGreaterThanOrEqual(Math.max(...panel.curves.map(({ points }) => points.at(-1)!.y)));
    }
  });

  test("are styled by level, or in one panel by point", () => {
    const byLevel = drawn(swept.pictures(), "dissemination", { colours: { line: "black" } });
    expect(byLevel.panels.map((panel) => legendOf(panel)[1])).toEqual(Array(3).fill(["line", "black"]));
    const byPoint = drawn(swept.pictures(), "dissemination", { colours: { "2 % · line": "black" } });
    expect(byPoint.panels.map((panel) => legendOf(panel)[3])).toEqual([["2 % · line", "black"]]);
  });

  test("keep the names of their figures and points in the CSV", () => {
    const rows = new Set(swept.csv("convergence").data.map(({ figure, series }) => `${figure}: ${series}`));
    for (const figure of ["dissemination", "bytes"]) expect(rows).toContain(`${figure}: 5 % · line`);
  });
});

test("along one axis of numbers, curves go from dark to light, and no point is called a Pareto front", async () => {
  const pictures = (await written(scenario(news, "sweep: { network.loss: [0 %, 2 %, 5 %] }"), "sweep")).pictures();
  expect(drawn(pictures, "dissemination").panels[0]!.curves.map(({ look }) => look)).toEqual(looksOf(3));
  expect(drawn(pictures, "time-and-bytes").notes.join()).not.toContain("Pareto");
});

test("`time-and-bytes` has a line for each topology, and its colours and markers show different axes", async () => {
  const axes = "cluster.nodes: [6, 12, 24], cluster.overlay: [star, ring], network.loss: [0 %, 1 %]";
  const sweep = await written(scenario(news, `sweep: { ${axes} }`), "sweep");
  const { curves, labels } = drawn(sweep.pictures(), "time-and-bytes").panels[0]!;
  const lines = curves.filter(({ kind }) => kind === "line");
  expect(lines.map(({ label }) => label)).toEqual(["star · 0 %", "star · 1 %", "ring · 0 %", "ring · 1 %"]);
  const firstWith = (of: (curve: Curve) => unknown) => lines.map((line) => lines.map(of).indexOf(of(line)));
  expect(firstWith(({ look }) => look.colour)).toEqual([0, 0, 2, 2]);
  expect(firstWith(({ look }) => look.shape!.style)).toEqual([0, 1, 0, 1]);
  expect(lines[2]!.points.map(({ name }) => name)).toEqual([6, 12, 24].map((nodes) => `${nodes} · ring · 0 %`));
  expect(new Set(labels!.map(({ text }) => text))).toEqual(new Set(["6", "12", "24"]));
  expect(sweep.csv("time-and-bytes").data).toHaveLength(12);
});

describe("a comparison by a setting", () => {
  const delays = "sweep: { protocol.batchDelay: [10 ms, 50 ms] }";

  test("names the setting once, and the sides by their values, by which `charts` finds them", async () => {
    const compared = await written(scenario(news, delays), "compare");
    const pictures = compared.pictures();
    const curves = drawn(pictures, "dissemination");
    expect([curves.legendTitle, ...legendOf(curves).map(({ label }) => label)]).toEqual([
      "batch delay",
      "10 ms",
      "50 ms",
    ]);
    const ticks = (settings: FigureSettings) =>
      drawn(pictures, "busiest-node", settings).panels[0]!.x.ticks!.flatMap(({ label }) => label);
    expect(ticks({})).toEqual(["10 ms", "50 ms"]);
    expect(legendOf(drawn(pictures, "busiest-node"))).toEqual([]);
    const labels = { "50 ms": "slow" };
    expect(ticks({ labels })).toEqual(["10 ms", "slow"]);
    expect(legendOf(drawn(pictures, "dissemination", { labels })).at(-1)!.label).toBe("slow");
  });

  test("leaves a membership that is complete within the warm-up to the CSV", async () => {
    const compared = await written(scenario(news, delays), "compare");
    const { panels } = drawn(compared.pictures(), "comparison");
    expect(panels.map(({ title }) => title)).toEqual(["dissemination", "updates", "background"]);
    expect(compared.csv("comparison").data.map(({ figure }) => figure)).toContain("membership");
  });

  test("shows a cold start on an axis of its own length", async () => {
    const text = scenario("", delays).replace("warmup: 4 s", "warmup: 0 s");
    const [{ name, x, curves }] = drawn((await written(text, "compare")).pictures(), "comparison").panels;
    const complete = Math.max(...curves.map(({ points }) => points.find(({ y }) => y === 1)!.x));
    expect(name).toBe("membership");
    expect(x.to! / complete).toBeCloseTo(1.08);
  });
});
