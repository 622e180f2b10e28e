import * as z from "zod";
import type { ChartSettings, FigureSettings } from "../../scenario/charts.ts";
import { partNames, withSinglePanels } from "../charts/figures.ts";
import type { Panel, Picture } from "../charts/picture.ts";
import { isAmong, unknownSeries } from "../charts/series-settings.ts";

export const oldFiguresFormats = [
  "gossipsim-figures/1",
  "gossipsim-figures/2",
  "gossipsim-figures/3",
  "gossipsim-figures/4",
];

/** Labels, each with another name by which the stored settings may call it. */
export const aliasesSchema = z.array(z.tuple([z.string(), z.string()]));

/** These formats also hold second drawings and columns (`former`, `formerY`), which nothing reads. */
interface OldPicture extends Picture {
  readonly aliases?: z.infer<typeof aliasesSchema>;
}

/** The figures without aliases, and their settings in terms of the labels, so that they draw as they did. */
export function migratedFigures(
  settings: ChartSettings,
  pictures: readonly OldPicture[],
): { settings: ChartSettings; pictures: Picture[] } {
  const named = pictures.map((picture) => ({ ...picture, panels: namedPanels(picture) }));
  const all = withSinglePanels(named);
  const { figures } = settings;
  const isMapping = typeof figures === "object" && !Array.isArray(figures);
  const ofFigures = Object.entries(isMapping ? figures : {}).map(([name, own]) => {
    const figure = all.filter(({ file }) => file === name);
    return [name, own && byLabels(own, figure)];
  });
  return {
    settings: { ...byLabels(settings, named), ...(isMapping && { figures: Object.fromEntries(ofFigures) }) },
    pictures: named.map(({ aliases: _, ...picture }) => picture),
  };
}

function byLabels<Settings extends FigureSettings>(settings: Settings, pictures: readonly OldPicture[]): Settings {
  const aliases = pictures.flatMap((picture) => picture.aliases ?? []);
  const namesFor = (name: unknown): string[] => {
    const names = new Set([String(name)]);
    // An alias may have an alias of its own, which comes later in the list.
    for (const [label, alias] of aliases.toReversed()) if (isAmong(alias, [...names])) names.add(label);
    const known = [...names].filter((one) => unknownSeries(pictures, { hide: [one] }).length === 0);
    return known.length > 0 ? known : [String(name)];
  };
  const byName = <Value>(values: Readonly<Record<string, Value>>) =>
    Object.fromEntries(Object.entries(values).flatMap(([name, value]) => namesFor(name).map((one) => [one, value])));
  const { labels, colours, order, hide } = settings;
  return {
    ...settings,
    ...(labels && { labels: byName(labels) }),
    ...(colours && { colours: byName(colours) }),
    ...(order && { order: order.flatMap(namesFor) }),
    ...(hide && { hide: hide.flatMap(namesFor) }),
  };
}

/** The file of a single panel was named after the alias of its title. */
function namedPanels({ file, panels, aliases }: OldPicture): readonly Panel[] {
  if (panels.length === 1) return panels;
  const titles = panels.map(({ title = "", x }) => (new Map(aliases).get(title) ?? title) || x.title);
  const names = partNames(file, titles);
  return panels.map((panel, index) => ({ name: names[index] ?? file, ...panel }));
}
