import { resolve } from "node:path";
import { type ChartFormat, drawCharts } from "../../cli/commands/draw-charts.ts";
import { openFile } from "../../cli/commands/open-file.ts";
import { formatRuns } from "../../cli/commands/sweep/announce.ts";
import { Remarks } from "../../cli/remarks.ts";
import type { PageChoice } from "../../cli/report-options.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { UserError } from "../../kernel/user-error.ts";
import { countOf } from "../../kernel/words.ts";
import { renderPage, renderSummary } from "../../report/html/page.ts";
import { writeJson } from "../../report/json.ts";
import { visibleText } from "../../report/safe-text.ts";
import { hanging } from "../../report/text-layout.ts";
import { hasModule } from "../../runner/code/permission.ts";
import type { TimeLeft } from "../../runner/cost/time-left.ts";
import { pageTemplate } from "../../runner/files/page-template.ts";
import { checkReportFolder, writeReportFolder } from "../../runner/files/report-folder.ts";
import { resumeAdvice } from "../../runner/jobs/fresh-start.ts";
import { withSearchJournal } from "../../runner/jobs/open-journals.ts";
import { refuseIfTooLarge } from "../../runner/memory/memory-shortfall.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { createProgress } from "../../runner/terminal/progress.ts";
import { reportFailure } from "../../runner/terminal/report-failure.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Study } from "../../scenario/sweep/study.ts";
import { isCodeFile } from "../../scenario/workload/code-file.ts";
import { type Executor, type ExecutorChoice, withExecutor } from "../../studies/sweep/plan/executor.ts";
import type { TuningMeans } from "./plan/candidate-runs.ts";
import { tuningJournal } from "./plan/journal.ts";
import type { TuningPlan } from "./plan/plan.ts";
import { tuneScenario } from "./plan/tune.ts";
import type { TuningResult } from "./report/result.ts";
import { tuningPage, tuningTerminal } from "./report/summary.ts";
import { formatAim } from "./report/words.ts";
import type { SearchStage } from "./search/problem.ts";

export interface TuningOptions extends PageChoice {
  readonly executor: ExecutorChoice;
  /** The folder of the report's folder, as the user would name it. */
  readonly out: string;
  readonly charts: ChartFormat;
  /** Announce the search and stop. */
  readonly dryRun: boolean;
  /** Start even a scenario that is too large for this machine. */
  readonly yes: boolean;
  readonly json: boolean;
  readonly quiet: boolean;
}

/**
 * Searches and reports. The same command resumes, since it takes the same course through the runs of the journal.
 * Returns the exit code.
 */
export async function runTuning(plan: TuningPlan, options: TuningOptions, io: Io): Promise<number> {
  const { scenario, seeds, budget } = plan;
  const { dryRun, quiet } = options;
  const folder = `${options.out}/${scenario.name}-tune`;
  checkReportFolder(resolve(io.cwd, folder), folder);
  if (refusesTooLarge(options)) refuseIfTooLarge([scenario]);
  new Remarks([scenario]).show(options, io);
  const work = { study: presentStudy(scenario), seed: assertDefined(seeds.search[0]), runs: budget, quiet };
  return withExecutor(options.executor, work, io, async (executor) => {
    if (dryRun || !quiet) (dryRun ? io.out : io.err)(await announceTuning(plan, executor, io.textWidth()));
    if (dryRun) return exitCode.ok;
    const { result, code } = await search(plan, executor, `${folder}.journal`, options, io);
    await writeTuning(result, scenario, folder, options, io);
    const isMet = result.outcome === "tuned" || result.outcome === "unchanged";
    return Math.max(code, isMet ? exitCode.ok : exitCode.violated);
  });
}

function refusesTooLarge({ yes, executor }: TuningOptions): boolean {
  return !yes && executor.kind === "threads";
}

/** `code` is what the failures of runs ask for. */
async function search(plan: TuningPlan, { runner }: Executor, journal: string, options: TuningOptions, io: Io) {
  const { quiet } = options;
  const progress = tuningProgress(plan.budget, quiet, io);
  let code: number = exitCode.ok;
  // Settings on which a user's module throws are a result of the search. A defect of ours is not.
  const onFailure: TuningMeans["onFailure"] = (error, settings, seed) => {
    if (error instanceof UserError || code !== exitCode.ok) return;
    progress.clear();
    const what = [...settings, `seed ${seed}`].join(", ");
    code = reportFailure(error, { what, command: plan.commandFor(settings, [seed]) }, io);
  };
  try {
    const { tick, onRun } = progress;
    const means = { interrupted: io.interrupted, tick, onRun, onFailure, skipsTooLarge: refusesTooLarge(options) };
    const hasCode = hasModule(plan.scenario) || plan.space.axes.some(({ values }) => values.some(isCodeFile));
    const result = await withSearchJournal(journal, { format: tuningJournal, hasCode }, io, (opened, start) =>
      tuneScenario(plan, { ...means, runner: start.applyTo(runner), journal: opened }),
    );
    return { result, code };
  } finally {
    progress.clear();
    const { done, reused } = progress.counts;
    if (!quiet && reused > 0) io.err(visibleText(`gossipsim: took ${countOf(reused, "run")} from ${journal}\n`));
    if (!quiet && io.interrupted.aborted)
      io.err(visibleText(`gossipsim: ${countOf(done, "run")} saved in ${journal}; ${resumeAdvice(io.noCache)}\n`));
  }
}

async function writeTuning(
  result: TuningResult,
  scenario: Scenario,
  folder: string,
  { charts, html, open, json, quiet }: TuningOptions,
  io: Io,
): Promise<void> {
  const { interrupted } = io;
  const text = writeJson(result);
  const files = new Map<string, string | Uint8Array>([["tuning.json", text]]);
  const warn = (warning: string): void => {
    if (!quiet) io.err(`gossipsim: ${warning}\n`);
  };
  const makePictures = async () => (await import("./report/chart.ts")).tuningPictures(result, scenario.assumed);
  const page = tuningPage(result, await drawCharts(makePictures, files, { charts, html, interrupted, warn }));
  files.set("summary.md", renderSummary(page));
  if (html) files.set("report.html", renderPage(pageTemplate(), page));
  const report = html ? `${folder}/report.html` : folder;
  await writeReportFolder(resolve(io.cwd, folder), folder, files, interrupted);
  if (json) io.out(text);
  else if (!quiet) io.out(visibleText(`${tuningTerminal(result, io.textWidth())}  report          ${report}\n`));
  if (open) await openFile(resolve(io.cwd, report), io);
}

/** A sweep of one point, by which the time of all candidates is estimated. */
function presentStudy(scenario: Scenario): Study {
  const sweep = { axes: [], points: [[]], metrics: null };
  return {
    scenario,
    sweep,
    charts: {},
    settingsAt: () => [],
    commonSettings: () => [],
    scenarioAt: () => scenario,
    expectingAt: () => scenario,
  };
}

/** What varies, the seeds, and about how long the search takes. */
async function announceTuning(
  { scenario, space, objectives, seeds, budget }: TuningPlan,
  executor: Executor,
  width: number,
): Promise<string> {
  const estimate = await executor.estimate([0]);
  const rows = [
    ...space.axes.map(
      ({ path, values, presentValue }) =>
        [path, `${listed(values)}${presentValue === null ? "" : ` (now ${presentValue})`}`] as const,
    ),
    ["seeds", `${countOf(seeds.search.length, "seed")} to search, and ${seeds.confirmation.length} others to confirm`],
    ["to do", `at most ${formatRuns([0], { seeds: budget, estimate }, executor)}`],
  ] as const;
  const column = Math.max(...rows.map(([name]) => name.length)) + 2;
  const aim = formatAim(objectives.map(({ metric, direction }) => ({ metric: metric.name, direction })));
  const lines = rows.flatMap(([name, text]) => hanging(name.padEnd(column), text, width));
  return visibleText([`${scenario.name}: searching for the ${aim}`, ...lines, ""].join("\n"));
}

const mostListed = 50;

function listed(values: readonly string[]): string {
  if (values.length <= mostListed) return values.join(", ");
  return `${values.slice(0, 5).join(", ")}, …, ${values.at(-1)}: ${countOf(values.length, "value")}`;
}

/** Shows how much of its budget a search has spent. */
function tuningProgress(budget: number, quiet: boolean, io: Io) {
  const counts = { done: 0, reused: 0 };
  let doing = "searching";
  let startedAt = io.now();
  // Runs from the journal take no time, and say nothing of the pace.
  const timeLeft: TimeLeft = {
    begin: () => ({ end: () => {} }),
    now() {
      const ran = counts.done - counts.reused;
      return ran < 3 ? null : ((io.now() - startedAt) * (budget - counts.done)) / ran;
    },
  };
  const formatDone = () => `${doing}: ${counts.done} of at most ${countOf(budget, "run")} done`;
  const { tick, clear } = createProgress(io, { total: budget, timeLeft, quiet, formatDone });
  const onRun = (stage: SearchStage, from: "journal" | "runner"): void => {
    if (stage === "confirmation") doing = "confirming";
    counts.done++;
    if (from === "journal" && ++counts.reused === counts.done) startedAt = io.now();
    tick();
  };
  return { counts, tick, clear, onRun };
}
