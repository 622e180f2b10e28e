import { UserError } from "../../kernel/user-error.ts";
import { readSource } from "../../runner/files/load-scenario.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { type ChartSettings, chosenFigures } from "../../scenario/charts.ts";
import { defaultScenarioFile } from "../../scenario/default-scenario.ts";
import { readLayers } from "../../scenario/layers.ts";
import { completeStudy } from "../../scenario/parse.ts";
import { ScenarioError } from "../../scenario/scenario-error.ts";

export interface SettingsRequest {
  /** Its `charts` replace the stored ones. */
  readonly settingsFile: string | null;
  readonly overrides: readonly string[];
}

/** Reads nothing of a scenario but `charts`, so it loads no code. Throws `UserError`. */
export function viewSettings(stored: ChartSettings, request: SettingsRequest, io: Io): ChartSettings {
  const settings = readSettings(stored, request, io);
  const others = request.overrides.filter((override) => !override.startsWith("charts.figures="));
  const isNames = typeof settings.figures === "string" || Array.isArray(settings.figures);
  if (!isNames || others.length === request.overrides.length) return settings;
  // Choosing figures by name keeps their settings. The title only makes sure that there is a `charts` to read.
  const before = chosenFigures(readSettings(stored, { ...request, overrides: [...others, "charts.title=any"] }, io));
  const figures = [...chosenFigures(settings).keys()].map((name) => [name, before.get(name) ?? {}] as const);
  return { ...settings, figures: Object.fromEntries(figures) };
}

function readSettings(stored: ChartSettings, { settingsFile, overrides }: SettingsRequest, io: Io): ChartSettings {
  if (settingsFile === null && overrides.length === 0) return stored;
  const other = overrides.find((override) => !/^charts[.=]/.test(override));
  if (other !== undefined) throw new UserError(`--set ${other}: view simulates nothing, so it can set only "charts"`);
  try {
    const host = readSource(defaultScenarioFile, [], io);
    const source =
      settingsFile === null
        ? { ...host, text: JSON.stringify({ charts: stored }), overrides }
        : readSource(settingsFile, overrides, io);
    const charts = readLayers(source).entries.get("charts");
    if (charts === undefined && settingsFile !== null) throw new UserError(`${settingsFile}: it has no "charts"`);
    if (charts === undefined) return {};
    // Within a valid scenario, mistakes get their usual messages.
    const tree = readLayers(host);
    return completeStudy({ ...tree, entries: new Map(tree.entries).set("charts", charts) }, host.read).charts;
  } catch (error) {
    throw error instanceof ScenarioError ? new UserError(...error.lines) : error;
  }
}
