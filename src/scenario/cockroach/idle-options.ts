import type { BackgroundOptions } from "../../gossip/releases/background-options.ts";
import { backgrounds } from "../../gossip/releases/versions.ts";
import { formatDuration } from "../../kernel/units.ts";
import type { BackgroundSettings } from "./settings.ts";

/** Options that only have an effect together with another one. */
const dependent: readonly {
  readonly options: readonly (keyof BackgroundOptions)[];
  readonly isOn: (background: BackgroundSettings) => boolean;
  readonly without: string;
}[] = [
  {
    options: ["rangesPerStore", "storeChangeRule", "storeChangeShare", "minStoreChanges", "maxStoreChanges"],
    isOn: ({ storeChangeInterval }) => Number.isFinite(storeChangeInterval),
    without: "storeChangeInterval",
  },
  { options: ["storeSpacing"], isOn: publishesEarly, without: "storeChangeInterval or storeQueries" },
  { options: ["storeQueriesSpread"], isOn: ({ storeQueries }) => storeQueries > 0, without: "storeQueries" },
  {
    options: ["tables"],
    isOn: ({ tableStatistics, droppedTables }) => Number.isFinite(tableStatistics ?? Infinity) || droppedTables > 0,
    without: "tableStatistics or droppedTables",
  },
];

/** Options of `use` that are set and do nothing; a sentence each. */
export function idleOptions(background: BackgroundSettings): string[] {
  const release = backgrounds[background.use];
  const idle = dependent.flatMap(({ options, isOn, without }) =>
    isOn(background)
      ? []
      : options
          .filter((name) => background[name] !== release[name])
          .map((name) => `"${name}" of \`use\` does nothing without ${without}`),
  );
  const { storeSpacing, storeInterval } = background;
  if (!publishesEarly(background) || storeSpacing < storeInterval) return idle;
  const [spacing, interval] = [storeSpacing, storeInterval].map(formatDuration);
  return [
    ...idle,
    `stores never publish ahead of their turn: "storeSpacing" is ${spacing}, and their turn comes every ${interval}`,
  ];
}

function publishesEarly({ storeChangeInterval, storeQueries }: BackgroundSettings): boolean {
  return Number.isFinite(storeChangeInterval) || storeQueries > 0;
}
