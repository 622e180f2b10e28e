import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { UserError } from "../../../kernel/user-error.ts";
import { type Baseline, BaselineError } from "../../../report/check/baseline.ts";
import { misfitOf } from "../../../report/check/baseline-comparison.ts";
import { type Inputs, sectionDigests } from "../../../report/check/inputs.ts";
import { fnv1a } from "../../../report/fnv.ts";
import { packageVersion } from "../../../report/package-folder.ts";
import { settingsOf } from "../../../report/run/record.ts";
import { reportedScenario } from "../../../report/run/reported-scenario.ts";
import { packagesOf } from "../../../runner/code/packages.ts";
import { codeOption } from "../../../runner/command-lines.ts";
import type { BaselineFolder } from "../../../runner/files/baseline-folder.ts";
import { type LoadedScenario, loadScenarios } from "../../../runner/files/load-scenarios.ts";
import { scenarioFiles } from "../../../runner/files/scenario-files.ts";
import type { Io } from "../../../runner/io.ts";
import { shellCommand } from "../../../runner/shell-command.ts";
import { protocolModuleOf } from "../../../scenario/protocol/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { applicationOf } from "../../../scenario/workload/settings.ts";
import type { PageChoice } from "../../page-options.ts";
import type { Reporter } from "./reporter-choice.ts";

/** The options of `check`. */
export interface CheckRequest extends PageChoice {
  /** Files and folders; null: everything under scenarios/. */
  readonly files: readonly string[] | null;
  readonly overrides: readonly string[];
  /** Folder of the baselines; null: check the scenarios' expectations only. */
  readonly baselines: string | null;
  /** Record instead of compare. */
  readonly update: boolean;
  /** Fail on an undecided scenario. */
  readonly strict: boolean;
  /** In addition to the table, or instead of it. */
  readonly reporters: readonly Reporter[];
  readonly quiet: boolean;
  /** Start even runs that need several times the machine's memory. */
  readonly yes: boolean;
  /** Details of every scenario that is not ok, instead of the worst one's. */
  readonly verbose: boolean;
  /** Parallel runs; null: one per core. */
  readonly jobs: number | null;
}

export interface PlannedCheck {
  readonly inputs: Inputs;
  readonly loaded: LoadedScenario;
  /** Null when there is none, or baselines are off. */
  readonly baseline: Baseline | null;
  /** With `--set`: the scenario without it, if the baseline was recorded from that; else null. */
  readonly original: Scenario | null;
}

/** Loads the scenarios and their baselines. Throws `UserError`. */
export function planChecks(request: CheckRequest, folder: BaselineFolder | null, io: Io): PlannedCheck[] {
  const scenarios = load(request, io);
  const baselines = folder === null ? [] : readBaselines(scenarios, folder, request, io);
  const files = scenarios.map(({ file }) => file);
  const originals = request.overrides.length === 0 ? [] : loadScenarios(files, [], io).loaded;
  return scenarios.map((loaded, index) => {
    const baseline = baselines[index] ?? null;
    const original = originals.find(({ file }) => file === loaded.file)?.scenario ?? null;
    const isRecorded = original !== null && settingsOf(original) === baseline?.settings;
    return { loaded, baseline, inputs: inputsOf(loaded.scenario, io.cwd), original: isRecorded ? original : null };
  });
}

function load({ files, overrides }: CheckRequest, io: Io): readonly LoadedScenario[] {
  const { loaded, problems } = loadScenarios(scenarioFiles(files ?? [usualFiles(io.cwd)], io.cwd), overrides, io);
  if (problems.length > 0) throw new UserError(...problems);
  const byName = new Map<string, string>();
  for (const { file, scenario } of loaded) {
    const other = byName.get(scenario.name);
    if (other !== undefined) {
      throw new UserError(
        `${other} and ${file} are both named ${JSON.stringify(scenario.name)}: they would share a baseline`,
      );
    }
    byName.set(scenario.name, file);
  }
  return loaded;
}

/** What is checked when no files are named: the folder of a project, or the file that `init` writes. */
function usualFiles(cwd: string): string {
  const found = ["scenarios", "scenario.yaml"].find((name) => existsSync(resolve(cwd, name)));
  if (found !== undefined) return found;
  throw new UserError(
    'found neither scenarios/ nor scenario.yaml; "npx gossipsim init" writes a scenario to start from',
  );
}

/** One for each scenario; null when there is none yet, which is fine only with `--update`. Throws `UserError`. */
function readBaselines(
  scenarios: readonly LoadedScenario[],
  folder: BaselineFolder,
  { update }: CheckRequest,
  io: Io,
): (Baseline | null)[] {
  const problems: string[] = [];
  const baselines = scenarios.map(({ file, scenario }) => {
    const path = folder.fileOf(scenario.name);
    const remedy = `record it with: ${recordCommand(file, io, folder.shown)}`;
    try {
      const baseline = folder.read(scenario.name);
      const misfit = baseline === null ? `no baseline of ${file}` : misfitOf(scenario, baseline, `${file} now has`);
      if (scenario.gate !== undefined && folder.isInTable(scenario.name))
        problems.push(`${path}: ${scenario.name} has a threshold, and needs a baseline file; remove its rows`);
      else if (!update && misfit !== null) problems.push(`${path}: ${misfit}; ${remedy}`);
      return baseline;
    } catch (error) {
      if (!(error instanceof BaselineError)) throw error;
      const { message, isReplaceable } = error;
      if (!update || !isReplaceable) problems.push(`${path}: ${message}${isReplaceable ? `; ${remedy}` : ""}`);
      return null;
    }
  });
  if (problems.length > 0) throw new UserError(...problems);
  return baselines;
}

export function recordCommand(file: string, io: Io, baselines: string | null = null): string {
  const folder = baselines === null || baselines === "reports/baselines" ? [] : ["--baselines", baselines];
  return shellCommand(["npx", "gossipsim", "check", file, "--update", ...folder, ...codeOption(io)]);
}

function inputsOf(scenario: Scenario, cwd: string): Inputs {
  const modules = [applicationOf(scenario)?.module, protocolModuleOf(scenario), scenario.customPolicy?.module].filter(
    (module) => module != null,
  );
  const files = new Map<string, string>();
  // An application and a policy may each have a file of one name.
  for (const { path, text } of modules.flatMap((module) => module.files))
    files.set(path, fnv1a((files.get(path) ?? "") + text));
  return {
    gossipsim: packageVersion(),
    settings: sectionDigests(reportedScenario(scenario)),
    modules: Object.fromEntries(files),
    packages: Object.assign({}, ...modules.map((module) => packagesOf(module, cwd))),
  };
}
