import { type Cell, csvLines, nameWithUnit } from "../tables/table.ts";
import type { ChartAxis, Interval, Panel, Picture } from "./picture.ts";

/** Tells a figure's CSV from a user's own file. */
export const figureCsvStart = "figure,series,";

/** A row for each point, and a column for each variable, in base units. A range does not cut the data. */
export function figureCsv({ file, panels }: Pick<Picture, "file" | "panels">): string {
  const records = panels.flatMap((panel) => recordsOf(panel, panel.name ?? file));
  const names = new Set(["figure", "series"]);
  for (const record of records) for (const name of record.keys()) names.add(name);
  if (names.delete("caveat")) names.add("caveat");
  const columns = [...names].map((name) => ({ name, type: "text" as const }));
  const rows = records.map((record) => columns.map(({ name }) => record.get(name) ?? null));
  return [...csvLines({ columns, rows })].join("");
}

function recordsOf({ x, y, curves, undrawn = [] }: Panel, figure: string): Map<string, Cell>[] {
  const [across, up] = [cellsOn(x, "category"), cellsOn(y.title === x.title ? { ...y, title: "" } : y, "value")];
  return [...curves, ...undrawn].flatMap((curve) =>
    curve.points.flatMap((point, index) => {
      if (Number.isNaN(point.y)) return [];
      const record = new Map<string, Cell>([
        ["figure", figure],
        ["series", point.name ?? curve.name ?? (curve.label || y.title)],
        ...across(point.x, curve.intervals?.[index]?.x),
        ...up(point.y, curve.intervals?.[index]?.y),
      ]);
      const caveat = point.caveat ?? curve.caveat;
      return caveat === undefined ? record : record.set("caveat", caveat);
    }),
  );
}

function cellsOn({ title, quantity, ticks = [] }: ChartAxis, untitled: string) {
  const words =
    title
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu)
      ?.join("_") ?? untitled;
  const column = /^(?:figure|series|caveat)$/.test(words) ? `${words}_${untitled}` : words;
  const [own = "", ...ends] = ["", "_low", "_high"].map((end) => nameWithUnit(column + end, quantity));
  const categories = new Map(ticks.map(({ value, name }) => [value, name]));
  return (value: number, interval?: Interval): [string, Cell][] => [
    // Points of one category stand a little apart.
    [own, categories.get(Math.round(value)) ?? value],
    ...(interval ?? []).map((end, index): [string, Cell] => [ends[index] ?? "", end]),
  ];
}
