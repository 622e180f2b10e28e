import { expect, test } from "vitest";
import { extentOf, namesAxis, scaleOf } from "../../../src/report/charts/axis.ts";
import { figureCsv } from "../../../src/report/charts/csv.ts";
import { legendOf } from "../../../src/report/charts/legend.ts";
import { layOut, panelConfig } from "../../../src/report/charts/panel.ts";
import { withSettings } from "../../../src/report/charts/settings.ts";
import { replayPicture } from "../../../src/report/web/time-panel.ts";
import { overridePath } from "../../../src/scenario/override-path.ts";
import { drawn } from "./support.ts";

const pictures = ["time", "bytes"].map((file) => ({ file, title: file, heading: file, notes: [], panels: [] }));

test.each([
  [{ title: "Growth" }, ["Growth", "bytes"]],
  [{ title: "" }, ["", ""]],
  [{ title: "", titles: { bytes: "Cost" } }, ["", "Cost"]],
])("charts: %j gives the headings %j", (settings, headings) => {
  expect(withSettings(pictures, settings, expect.unreachable).files.map(({ heading }) => heading)).toEqual(headings);
});

test.each([
  ["a title for an unknown chart gets a warning with the names", { titles: { byte: "Cost" } }, /"byte".*time, bytes/],
  ["names with commas between them get a hint", { figures: "time,bytes" }, /"\[time,bytes\]"/],
])("%s", (_, settings, warning) => {
  expect(drawn(pictures, settings).warnings).toContainEqual(expect.stringMatching(warning));
});

const line = (label: string, ...values: number[]) => ({
  label,
  kind: "line",
  look: { colour: "grey" },
  points: values.map((y, at) => ({ x: at * 1e9, y })),
});
const panel = {
  x: { title: "time", quantity: "ns" },
  y: { title: "reached", quantity: "share" },
  curves: [line("ring", 0, 0.5), { ...line("5 %", 0, 0.25), caveat: "delivered less" }],
};

function styled(own: object, shown: object = panel) {
  const { files, warnings } = drawn([{ ...pictures[0], panels: [shown] }], { figures: { time: own } });
  return { picture: files[0]!, ...files[0]!.panels[0]!, warnings };
}

test("labels, order and colours reach the legend and the CSV, where a formula stays text", () => {
  const { picture, warnings } = styled({ labels: { "5%": "=a,b" }, order: ["=a,b"], colours: { Ring: "red" } });
  expect(warnings).toEqual([]);
  expect(legendOf(picture).map(({ label }) => label)).toEqual(["=a,b", "ring", "delivered less"]);
  expect(legendOf(picture)[1]!.look.colour).toBe("red");
  expect(figureCsv(picture)).toBe(`figure,series,time_ns,reached_share,caveat
time,"'=a,b",0,0,delivered less
time,"'=a,b",1000000000,0.25,delivered less
time,ring,0,0,
time,ring,1000000000,0.5,
`);
});

test("categories take their values and error bars with them", () => {
  const points = [0.1, 0.2, 0.3].map((y, x) => ({ x, y }));
  const curves = [{ ...line("s"), kind: "dots", points, intervals: points.map(({ y }) => ({ y: [0, 2 * y] })) }];
  const { picture } = styled(
    { order: ["c"], hide: ["b"], labels: { a: "A" } },
    { ...panel, x: namesAxis("shape", ["a", "b", "c"]), curves },
  );
  expect(figureCsv(picture).split("\n").slice(1, -1)).toEqual(["time,s,c,0.3,0,0.6", "time,s,A,0.1,0,0.2"]);
});

test("categories without error bars can be reordered too", () => {
  const curves = [{ ...line("s"), kind: "dots", points: [0.1, 0.2].map((y, x) => ({ x, y })) }];
  const { picture } = styled({ order: ["b"] }, { ...panel, x: namesAxis("shape", ["a", "b"]), curves });
  expect(figureCsv(picture).split("\n").slice(1, -1)).toEqual(["time,s,b,0.2", "time,s,a,0.1"]);
});

test.each([
  ["a range", { min: "200 ms", max: "0.5 s" }, { min: 2e8, max: 5e8 }],
  ["a unit in its title", { title: "delay [s]", max: 3 }, { max: 3e9, unit: { name: "s", size: 1e9 } }],
  ["a quantity as its unit", { unit: "200 ms" }, { unit: { name: "", size: 2e8 } }],
])("an axis takes %s", (_, settings, extent) => {
  expect(extentOf(styled({ x: settings }).x, [0, 1e9])).toMatchObject(extent);
});

test.each([
  [{ x: { min: "2 s" } }, /x: the range from 2 s holds no data.* to 1 s$/],
  [{ y: { min: "60 %" } }, /y: the range from 60 % holds no data.* to 50 %$/],
  [{ x: { min: "1 s", max: "1 ms" } }, /holds no data/],
  [{ x: { max: "1 MiB" } }, /such as 200 ms/],
  [{ y: { scale: "log", min: 0 } }, /no place for 0/],
  [{ x: { scale: "log", max: "500 ms" } }, /holds no data/],
  [{ order: ["rign"] }, /"rign"; the series are "ring", "5 %"/],
  [{ hide: ["ring", "5 %"] }, /leaves no data/],
])("%j gets a warning, and is ignored", (own, warning) => {
  const { warnings, x, y, curves } = styled(own);
  expect(warnings).toEqual([expect.stringMatching(warning)]);
  expect([x.min, x.max, y.min, curves.length]).toEqual([undefined, undefined, undefined, 2]);
});

test("each panel is a figure, with a name that is safe for a file", () => {
  const panels = ["../A b", "c"].map((title) => ({ ...panel, title }));
  const { files } = withSettings([{ ...pictures[0], panels }], { figures: ["time.a-b"] }, expect.unreachable);
  expect(files.map(({ file, panels }) => [file, panels.length])).toEqual([["time.a-b", 1]]);
});

test.each([
  "charts|figures|detection.dead.max|y|max",
  "charts|figures|gauge.x|x|min",
  "charts|figures|tail|labels|0.5 %",
])("--set finds the steps %s", (steps) => {
  expect(overridePath(steps.replaceAll("|", "."))).toEqual(steps.split("|"));
});

test("a line leaves out time 0 on a log scale", () => {
  const { data } = panelConfig(layOut({}, styled({ x: { scale: "log" } }), 480), 0);
  expect(data.datasets[0].data.map(({ y }) => y)).toEqual([Number.NaN, 50]);
});

test("of too many curves, order chooses those to draw, and the CSV has all", () => {
  const many = { ...panel, curves: [line("a", 1), { ...line("b", 1), isSpare: true }] };
  for (const [own, label] of [
    [{}, "a"],
    [{ order: ["b"] }, "b"],
  ]) {
    const { curves, picture } = styled(own, many);
    expect(curves).toMatchObject([{ label }]);
    expect(figureCsv(picture).match(/^time,[ab],/gm)).toHaveLength(2);
  }
});

test("a colour reaches a bar's outline and a fault, and any fault is named fault", () => {
  const bars = { ...panel, curves: [{ ...line("a", 1), kind: "bars", area: "blue" }], bands: [{ label: "crash" }] };
  expect(styled({ colours: { a: "red", crash: "teal" }, labels: { fault: "outage" } }, bars)).toMatchObject({
    warnings: [],
    curves: [{ area: "red", look: { colour: "red" } }],
    bands: [{ label: "outage", colour: "teal" }],
  });
});

test("a side's updates that never arrived are hollow, and follow its settings", () => {
  const points = () => ({ times: [1], values: [1] });
  const series = ["a", "b"].flatMap((label, colour) => [
    { label, colour, points },
    { label: "lost", colour: 2 + colour, points, caveat: "never" },
  ]);
  const [shown] = replayPicture({ series, look: "points", y: panel.y }, [], { from: 0, to: 2 }).panels;
  const second = { label: "B", look: { colour: "#d55e00" } };
  expect(styled({ hide: ["a"], labels: { b: "B" } }, shown).curves).toMatchObject([
    second,
    { ...second, caveat: "never" },
  ]);
});

test("the legend explains crosses, and no hollow marker that is absent", () => {
  const curves = [{ ...line("a"), points: [{ x: 1, y: Number.NaN, caveat: "less" }] }];
  const entries = legendOf({ panels: [{ curves, marks: [{ kind: "cross" }] }] });
  expect(entries.map(({ label }) => label)).toEqual(["a", "runs without a value"]);
});

test("a tick that would overprint its neighbour is left out", () => {
  const axis = { ...panel.y, ticks: [0, 0.1, 1, 10].map((value) => ({ value, label: `${value} %` })) };
  const [scale, built] = [scaleOf(axis, extentOf(axis, [0, 10]), false), { chart: { width: 480 } }];
  scale.afterBuildTicks(built);
  expect(built.ticks.map(({ value }) => scale.ticks.callback(value))).toEqual(["0 %", "1 %", "10 %"]);
});
