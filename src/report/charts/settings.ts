import type { ChartSettings } from "../../scenario/charts.ts";
import type { Picture } from "./picture.ts";

/** Applies a scenario's `charts`. An unknown name is only a warning, since another command may draw that chart. */
export function withSettings(
  pictures: readonly Picture[],
  { title, titles = {}, ...size }: ChartSettings,
  warn: (warning: string) => void,
): Picture[] {
  const files = pictures.map(({ file }) => file);
  for (const name of Object.keys(titles).filter((name) => !files.includes(name)))
    warn(`charts.titles: no chart here is named ${JSON.stringify(name)}; the charts are ${files.join(", ")}`);
  return pictures.map((picture, index) => {
    const heading = titles[picture.file] ?? (index === 0 || title === "" ? title : undefined);
    if (heading !== undefined) return { ...picture, size, heading, notes: heading === "" ? [] : picture.notes };
    return { ...picture, size, notes: title === undefined ? picture.notes : [`part of “${title}”`, ...picture.notes] };
  });
}
