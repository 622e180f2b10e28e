import { basename, dirname, resolve } from "node:path";
import type { Baseline } from "../../report/check/baseline.ts";
import { BaselineFolder } from "../../runner/files/baseline-folder.ts";
import { pathOf } from "../scenarios.ts";
import type { AssertScenarioOptions } from "./options.ts";

export const updateCommand = "GOSSIPSIM_UPDATE=1 npm test";

export function wantsUpdate({ baseline, update }: AssertScenarioOptions): boolean {
  return Boolean(baseline) && (update ?? /^(?:1|true)$/i.test(process.env.GOSSIPSIM_UPDATE ?? ""));
}

/** Null without a baseline. */
export function baselineFolder(
  { baseline }: AssertScenarioOptions,
  scenario: string,
  cwd: string,
): BaselineFolder | null {
  if (!baseline) return null;
  const path = baseline === true ? "reports/baselines" : pathOf(baseline);
  if (!/\.ya?ml$/.test(path)) return new BaselineFolder(path, cwd);
  return new BaselineFolder(dirname(path), cwd, basename(path) === `${scenario}.yaml` ? undefined : basename(path));
}

/** What this process has recorded, by the baseline's path. */
const recorded = new Map<string, string>();

/** Throws if another test has recorded other runs here: updating a whole suite would silently keep only the last. */
export function claimBaseline(folder: BaselineFolder, { scenario, runs }: Baseline): void {
  const file = folder.fileOf(scenario);
  const key = `${resolve(file)} ${scenario}`;
  const fingerprints = runs.map(({ fingerprint }) => fingerprint).join();
  if ((recorded.get(key) ?? fingerprints) !== fingerprints)
    throw new Error(
      `assertScenario: another test has just recorded ${file}; give this one a file of its own, or { update: false }`,
    );
  recorded.set(key, fingerprints);
}
