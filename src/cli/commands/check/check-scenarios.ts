import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { BaselineError } from "../../../report/check/baseline.ts";
import { type CheckedScenario, outcomeOf } from "../../../report/check/checked.ts";
import { checkedText } from "../../../report/check/text.ts";
import { compareRecords } from "../../../report/compare/comparison.ts";
import { type Recorded, recordOf, settingsOf } from "../../../report/run/record.ts";
import { buildReport, type FailedRun, type Report } from "../../../report/run/report.ts";
import { codeOption, runCommand } from "../../../runner/command-lines.ts";
import { exitCode } from "../../../runner/exit-code.ts";
import { BaselineFolder } from "../../../runner/files/baseline-folder.ts";
import { type LoadedScenario, loadScenarios } from "../../../runner/files/load-scenarios.ts";
import { scenarioFiles } from "../../../runner/files/scenario-files.ts";
import type { Io } from "../../../runner/io.ts";
import { runBatch } from "../../../runner/run-batch.ts";
import { shellCommand } from "../../../runner/shell-command.ts";
import type { Simulator } from "../../../runner/simulator.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { locateDivergence } from "../locate-divergence.ts";
import type { Reporter } from "./reporter-choice.ts";
import { Reporters } from "./reporters.ts";

/** The options of `check`. */
export interface CheckRequest {
  /** Files and folders; null: everything under scenarios/. */
  readonly files: readonly string[] | null;
  readonly overrides: readonly string[];
  /** Folder of the baselines; null: check the scenarios' expectations only. */
  readonly baselines: string | null;
  /** Record instead of compare. */
  readonly update: boolean;
  /** In addition to the table, or instead of it. */
  readonly reporters: readonly Reporter[];
  /** Whether to write the results as a page, where no reporter does. */
  readonly html: boolean;
  readonly quiet: boolean;
  /** Start even runs that need several times the machine's memory. */
  readonly yes: boolean;
  /** Details of every scenario that is not ok, instead of the worst one's. */
  readonly verbose: boolean;
  /** Parallel runs; null: one per core. */
  readonly jobs: number | null;
}

/**
 * Runs scenarios and compares them with their baselines, or records new ones. Mistakes of the user surface before the
 * first run; baselines are written after the last one, all or none.
 */
export async function checkScenarios(request: CheckRequest, simulator: Simulator, io: Io): Promise<number> {
  const { update, quiet, jobs, overrides } = request;
  const folder = request.baselines === null ? null : new BaselineFolder(request.baselines, io.cwd);
  const planned = plan(request, folder, io);
  if (update) notNull(folder).prepare();
  if (folder !== null && request.files === null && !quiet) warnOfOrphans(folder, planned, io);
  const reporters = new Reporters(request, io);
  const inOrder = longestFirst(planned);
  const checked = new Map<PlannedCheck, CheckedScenario>();
  const baselines: { record: Recorded; recordedBy: string }[] = [];

  const code = await runBatch(
    {
      scenarios: inOrder.map(({ loaded }) => loaded),
      jobs,
      wire: "counted",
      quiet,
      yes: request.yes,
      reproduction: ({ file }, seed) => runCommand(file, seed, overrides, ...codeOption(io)),
      async onDone({ loaded: { file, scenario }, index, runs, failed }) {
        const check = assertDefined(inOrder[index]);
        const report = runs.length === 0 ? null : buildReport(scenario, runs, failed);
        const record = report === null || folder === null ? null : folder.heldOf(recordOf(report));
        if (record !== null) baselines.push({ record, recordedBy: recordingOf(file, io) });
        checked.set(check, await checkedScenario(check, { report, record, failed }, update ? null : simulator));
      },
    },
    simulator,
    io,
  );
  const done = planned.map((check) => checked.get(check) ?? failedCheck(check.loaded));
  const obstacle = update ? obstacleTo(done) : null;
  const recording = !update ? "none" : obstacle === null ? "done" : "withheld";
  if (recording === "done") notNull(folder).write(baselines);
  if (reporters.showsTable && !quiet) io.out(checkedText(done, recording, request.verbose));
  const page = request.html ? await reporters.writePage(done, recording) : null;
  if (page !== null && !quiet && done.some((one) => outcomeOf(one) !== "ok")) io.err(`report: ${page}\n`);
  if (obstacle !== null) io.err(`gossipsim: baselines not updated: ${obstacle}\n`);
  await reporters.report(done, recording);
  const isFine = update ? obstacle === null : done.every((one) => outcomeOf(one) === "ok");
  if (code !== exitCode.ok) return code;
  return isFine ? exitCode.ok : exitCode.violated;
}

interface PlannedCheck {
  readonly loaded: LoadedScenario;
  /** Null when there is none, or baselines are off. */
  readonly baseline: Recorded | null;
  /** With `--set`: the scenario without it, if the baseline was recorded from that; else null. */
  readonly original: Scenario | null;
}

function plan(request: CheckRequest, folder: BaselineFolder | null, io: Io): PlannedCheck[] {
  const scenarios = load(request, io);
  const baselines = folder === null ? [] : readBaselines(scenarios, folder, request, io);
  const files = scenarios.map(({ file }) => file);
  const originals = request.overrides.length === 0 ? [] : loadScenarios(files, [], io).loaded;
  return scenarios.map((loaded, index) => {
    const baseline = baselines[index] ?? null;
    const original = originals.find(({ file }) => file === loaded.file)?.scenario ?? null;
    const isRecorded = original !== null && settingsOf(original) === baseline?.settings;
    return { loaded, baseline, original: isRecorded ? original : null };
  });
}

/** Warns of baselines whose scenario was deleted or renamed. */
function warnOfOrphans(folder: BaselineFolder, planned: readonly PlannedCheck[], io: Io): void {
  const names = new Set(planned.map(({ loaded }) => loaded.scenario.name));
  for (const orphan of folder.scenarios().filter((name) => !names.has(name))) {
    io.err(`gossipsim: ${folder.fileOf(orphan)}: no scenario under scenarios/ is named ${JSON.stringify(orphan)}\n`);
  }
}

/** Starts the longest runs first, going by their baselines, to keep all threads busy until the end. */
function longestFirst(planned: readonly PlannedCheck[]): PlannedCheck[] {
  const events = ({ baseline }: PlannedCheck) => baseline?.runs[0]?.course.events ?? 0;
  return [...planned].sort((a, b) => events(b) - events(a));
}

interface CheckedRuns {
  /** Null when all runs failed. */
  readonly report: Report | null;
  /** What a baseline holds of the report; null without baselines. */
  readonly record: Recorded | null;
  readonly failed: readonly FailedRun[];
}

/** With a simulator, the first divergence is located too. */
async function checkedScenario(
  { loaded: { file, scenario }, baseline, original }: PlannedCheck,
  { report, record, failed }: CheckedRuns,
  simulator: Simulator | null,
): Promise<CheckedScenario> {
  const { name, seeds, tolerances } = scenario;
  const current = report === null ? null : recordOf(report);
  const comparison = baseline === null || record === null ? null : compareRecords(baseline, record, tolerances);
  const divergence =
    comparison === null || simulator === null
      ? null
      : await locateDivergence(comparison, { before: original, after: scenario }, simulator);
  const expectations = (report?.verdicts ?? []).map(({ subject, met, finding }) => ({
    label: subject,
    met,
    words: finding,
  }));
  return { name, file, seeds, expectations, current, comparison, divergence, failed };
}

/** For a scenario whose comparison failed with an internal error, which has been reported. */
function failedCheck({ file, scenario: { name, seeds } }: LoadedScenario): CheckedScenario {
  const failed = seeds.map((seed) => ({ seed, reason: "an internal error prevented the comparison" }));
  return { name, file, seeds, expectations: [], current: null, comparison: null, divergence: null, failed };
}

/** Why baselines must not be recorded; null when they may be. */
function obstacleTo(done: readonly CheckedScenario[]): string | null {
  const outcomes = done.map(outcomeOf);
  if (outcomes.includes("failed")) return "not all runs finished";
  return outcomes.includes("violated") ? "a scenario violates its own expectations (expect)" : null;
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
): (Recorded | null)[] {
  const problems: string[] = [];
  const baselines = scenarios.map(({ file, scenario }) => {
    const path = folder.fileOf(scenario.name);
    const remedy = `record it with: ${recordingOf(file, io)}`;
    try {
      const baseline = folder.read(scenario.name);
      if (!update)
        problems.push(...misfits(baseline, scenario.seeds, path, file).map((misfit) => `${misfit}; ${remedy}`));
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

function misfits(baseline: Recorded | null, seeds: readonly number[], path: string, file: string): string[] {
  if (baseline === null) return [`${path}: no baseline of ${file}`];
  const recorded = baseline.runs.map(({ seed }) => seed);
  if (recorded.join() === seeds.join()) return [];
  return [`${path}: recorded with the seeds ${recorded.join(", ")}, but ${file} now has ${seeds.join(", ")}`];
}

function recordingOf(file: string, io: Io): string {
  return shellCommand(["npx", "gossipsim", "check", file, "--update", ...codeOption(io)]);
}
