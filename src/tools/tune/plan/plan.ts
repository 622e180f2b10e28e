import { assertDefined } from "../../../kernel/assert.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { countOf } from "../../../kernel/words.ts";
import { readSource } from "../../../runner/files/load-scenario.ts";
import type { Source } from "../../../runner/files/piped.ts";
import { codeOption, runCommand, shellCommand } from "../../../runner/terminal/command-lines.ts";
import type { Simulator } from "../../../runner/threads/simulator.ts";
import type { ScenarioSource } from "../../../scenario/layers.ts";
import { metricByName } from "../../../scenario/metrics/catalog.ts";
import { whyNotApplicable } from "../../../scenario/metrics/meaning.ts";
import { withSharesFor } from "../../../scenario/metrics/timed-shares.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { autoValuesOf, durationSetting, isAuto, pinnedSettings } from "../../../scenario/timeline/auto-settings.ts";
import { hasOwnCode } from "../../../scenario/timeline/warm-up.ts";
import { type Objective, objectivesOf, type Tuning } from "../../../scenario/tune/tuning.ts";
import { leastBudget } from "../search/confirm.ts";
import type { SearchStage } from "../search/problem.ts";
import { tunableOptionsOf } from "./declared.ts";
import { readTuned, type TuningSpace, tuningSpace } from "./space.ts";

/** What a caller asks beyond the scenario's `tune`; null and empty lists leave it to that. */
export interface TuningRequest {
  readonly minimize: readonly string[];
  readonly maximize: readonly string[];
  readonly overrides: readonly string[];
  readonly runs: number | null;
  readonly confirm: number | null;
  readonly seeds: readonly number[] | null;
  /** The seed of the search itself. */
  readonly seed: number;
}

/** All that decides the result of a search. */
export interface TuningPlan {
  readonly scenario: Scenario;
  readonly space: TuningSpace;
  /** One or two. */
  readonly objectives: readonly Objective[];
  readonly seeds: Readonly<Record<SearchStage, readonly number[]>>;
  readonly budget: number;
  readonly seed: number;
  /** Options that give the scenario file these settings, with those that the caller has set. */
  readonly setLine: (settings: readonly string[]) => string;
  /** The shell command that runs it so. */
  readonly commandFor: (settings: readonly string[], seeds: readonly number[]) => string;
}

/** Like `planTuning`, with an `auto` duration that covers the timers which the code sets under its present settings. */
export async function planWithTimers(
  file: string,
  request: TuningRequest,
  source: Source,
  simulator: Simulator,
): Promise<TuningPlan> {
  let plan = planTuning(file, request, source);
  const { scenario } = readTuned(readSource(file, request.overrides, source));
  while (isAuto(scenario, "duration") && hasOwnCode(scenario)) {
    const job = { scenario: plan.scenario, seed: assertDefined(plan.seeds.search[0]), wire: "counted" } as const;
    // The search meets a failure again, and reports it.
    const needed = (await simulator.simulate(job, () => {}).catch(() => null))?.run.measurements.timersNeed;
    if (needed === undefined) break;
    plan = planTuning(file, { ...request, overrides: [...request.overrides, durationSetting(needed)] }, source);
  }
  return plan;
}

/** Throws `ScenarioError` or `UserError`. */
export function planTuning(file: string, request: TuningRequest, source: Source): TuningPlan {
  const tuned = readTuned(readSource(file, request.overrides, source));
  const { scenario, tuning } = tuned;
  // Candidates must be comparable with each other, and any of them may need descriptors.
  const { warmup, duration } = autoValuesOf(scenario);
  const pinned = pinnedSettings(scenario, { warmup, duration, "cluster.descriptors": 1 });
  if (pinned.length > 0) return planTuning(file, { ...request, overrides: [...request.overrides, ...pinned] }, source);
  const objectives = objectivesFor(request, tuning, scenario);
  const named = [...objectives.map(({ metric }) => metric.name), ...scenario.expect.map(({ metric }) => metric)];
  const measuring = withSharesFor(scenario, named);
  const search = request.seeds ?? [
    ...scenario.seeds,
    ...unusedSeeds(scenario.seeds, 1, leastSeeds - scenario.seeds.length),
  ];
  const confirm = request.confirm ?? tuning.confirm ?? Math.max(leastConfirming, search.length);
  const least = leastBudget({ search: search.length, confirmation: confirm });
  const budget = request.runs ?? tuning.runs ?? objectives.length * Math.max(usualRuns, 5 * least);
  if (budget < least) {
    const seeds = `${countOf(search.length, "seed")} and ${confirm} to confirm`;
    throw new UserError(`${scenario.name}: expected at least ${least} runs for ${seeds}, found ${budget}`);
  }
  const own = request.overrides.filter((override) => !/^tune[.=]/.test(override));
  const pathOf = (setting: string) => setting.slice(0, setting.indexOf("="));
  const withOwn = (settings: readonly string[]) => [
    ...own.filter((override) => !settings.some((setting) => pathOf(setting) === pathOf(override))),
    ...settings,
  ];
  return {
    scenario: measuring,
    space: tuningSpace({ ...tuned, scenario: measuring }, tunableOptionsOf(scenario, named)),
    objectives,
    seeds: { search, confirmation: unusedSeeds(search, firstConfirming, confirm) },
    budget,
    seed: request.seed,
    setLine: (settings) => shellCommand(withOwn(settings).flatMap((setting) => ["--set", setting])),
    commandFor: (settings, seeds) => runCommand(file, seeds, withOwn(settings), ...codeOption(source)),
  };
}

/** Throws `ScenarioError` for a value in the scenario's `tune` that can never be used. */
export function checkTuning(source: ScenarioSource): void {
  const tuned = readTuned(source);
  tuningSpace(tuned, tunableOptionsOf(tuned.scenario, [...metricByName.keys()]));
}

/** With fewer, the search would choose what suits these seeds. */
const leastSeeds = 5;
const leastConfirming = 10;
const firstConfirming = 1001;
const usualRuns = 300;

function unusedSeeds(used: readonly number[], first: number, count: number): number[] {
  const taken = new Set(used);
  const seeds: number[] = [];
  for (let seed = first; seeds.length < count; seed++) if (!taken.has(seed)) seeds.push(seed);
  return seeds;
}

function objectivesFor(
  { minimize, maximize }: TuningRequest,
  tuning: Tuning,
  scenario: Scenario,
): readonly Objective[] {
  const asked = objectivesOf(minimize, maximize, (direction, problem) => {
    throw new UserError(`--${direction}: ${problem}`);
  });
  const objectives = asked.length > 0 ? asked : tuning.objectives;
  if (objectives.length === 0) {
    throw new UserError(
      "tune: expected a metric, such as --minimize bytes.wire, or `tune: { minimize: bytes.wire }` in the scenario",
    );
  }
  for (const { metric } of objectives) {
    const why = whyNotApplicable(metric.name, scenario);
    if (why !== null) throw new UserError(`${scenario.name}: ${metric.name} ${why}`);
  }
  return objectives;
}
