import { UserError } from "../../kernel/user-error.ts";
import { readSource } from "../../runner/files/load-scenario.ts";
import type { Io } from "../../runner/io.ts";
import type { ChartSettings } from "../../scenario/charts.ts";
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
export function viewSettings(
  stored: ChartSettings,
  { settingsFile, overrides }: SettingsRequest,
  io: Io,
): ChartSettings {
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
