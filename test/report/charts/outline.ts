import type { ChartAxis, Panel, Picture, Point } from "../../../src/report/charts/picture.ts";

/** What a picture shows in a few lines, for snapshots: a line for each axis, curve, band and mark. */
export function outlineOf(picture: Picture): string {
  const head = [
    `${picture.file}: ${picture.heading.replaceAll("\n", " / ")}`,
    ...picture.notes.map((note) => `  ${note}`),
  ];
  return [...head, ...picture.panels.flatMap(panelLines)].join("\n");
}

function panelLines({ title = "", x, y, curves, bands = [], marks = [], labels = [] }: Panel): string[] {
  return [
    `  panel ${title}`.trimEnd(),
    `    x ${axisLine(x)}`,
    `    y ${axisLine(y)}`,
    ...curves.map(({ label, kind, points }) => `    ${kind} "${label}": ${points.length} points, ${ends(points)}`),
    ...bands.map(({ from, to, label }) => `    band ${from} to ${to}: ${label}`),
    ...marks.map(({ x, label, kind }) => `    mark ${x}: ${kind} "${label}"`),
    ...(labels.length === 0 ? [] : [`    labels: ${labels.map(({ text }) => text).join(" | ")}`]),
  ];
}

function axisLine({ title, quantity, logarithmic = false, ticks = [] }: ChartAxis): string {
  const labels = ticks.map(({ label }) => [label].flat().join(" ")).join(", ");
  return `"${title}", ${quantity}${logarithmic ? ", logarithmic" : ""}${labels === "" ? "" : `: ${labels}`}`;
}

function ends(points: readonly Point[]): string {
  const shown = ({ x, y }: Point) => `(${Number(x.toPrecision(6))}, ${Number(y.toPrecision(4))})`;
  return points.length === 0 ? "none" : [...points.slice(0, 1), ...points.slice(-1)].map(shown).join(" to ");
}
