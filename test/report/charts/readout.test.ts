import { expect, test } from "vitest";
import { faultBands } from "../../../src/report/charts/bands.ts";
import type { Panel } from "../../../src/report/charts/picture.ts";
import { renderSvg } from "../../../src/report/charts/render.ts";
import { withSettings } from "../../../src/report/charts/settings.ts";
import type { FigureSettings } from "../../../src/scenario/charts.ts";

function panelOf(y: Panel["y"], top: number): Panel {
  const points = [0.001, 1].map((share, x) => ({ x, y: share * top }));
  return {
    x: { title: "x", quantity: "count" },
    y,
    curves: [{ label: "new", points, kind: "line", look: { colour: "black" } }],
  };
}

function styled(panels: Panel[], settings: FigureSettings) {
  const warnings: string[] = [];
  const picture = { file: "f", title: "", heading: "", notes: [], panels, aliases: [["new", "old"] as const] };
  const [figure] = withSettings([picture], { figures: { f: settings } }, (warning) => warnings.push(warning)).files;
  return { figure: figure!, warnings };
}

test("a log axis says so under any title, and a linear share ends at 100 %", { tags: "slow" }, async () => {
  const share = panelOf({ title: "share", quantity: "share", logarithmic: true, from: 0.001, to: 1.3 }, 1);
  const svgWith = async (y: FigureSettings["y"]) =>
    new TextDecoder().decode(await renderSvg(styled([share], { y }).figure));
  for (const title of ["reached", "reached (%)", "", "log entries", "reached, log scale"])
    expect((await svgWith({ title })).match(/log scale/g), title).toHaveLength(1);
  const ticks = [...(await svgWith({ scale: "linear" })).matchAll(/>(\d+)\s*</g)].map(([, tick]) => Number(tick));
  expect(Math.max(...ticks)).toBe(100);
});

test("settings for a figure's former panel or label still apply", () => {
  const panels = [
    panelOf({ title: "wire", quantity: "B/s" }, 500),
    { ...panelOf({ title: "payload", quantity: "B" }, 500), isSpare: true },
  ];
  for (const [max, title] of [
    ["1 KiB", "payload"],
    ["1 KiB/s", "wire"],
  ]) {
    const { figure, warnings } = styled(panels, { y: { max }, labels: { old: "mine" } });
    expect(warnings).toEqual([]);
    expect(figure.panels).toMatchObject([{ y: { title, max: 1024 }, curves: [{ label: "mine" }] }]);
  }
  expect(styled(panels, { y: { max: "1 s" } }).warnings).toHaveLength(1);
});

test("faults get a band although runs differ in their victims, lengths or times", () => {
  const crash = (node: number, from: number, to: number | null) => ({ from, to, words: `crash of node ${node}` });
  expect(faultBands([[crash(1, 2, null)], [crash(5, 2, null)]], 9)).toEqual([
    { from: 2, to: 9, label: "crash, for good" },
  ]);
  expect(faultBands([[crash(1, 2, 3)], [crash(1, 2, 4)]], 9)).toEqual([
    { from: 2, to: 4, label: "crash of node 1, of varying length" },
  ]);
  const scattered = [1, 2, 3, 4, 5].map((from) => [crash(1, from, from + 2)]);
  expect(faultBands(scattered, 9)).toEqual([{ from: 1, to: 7, label: "1 fault at varying times" }]);
});
