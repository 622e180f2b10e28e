import { assertDefined } from "../../../kernel/assert.ts";
import { paretoFront } from "../../../report/charts/pareto-front.ts";
import { formatLoss } from "../../../report/compare/delivery-gap.ts";
import { formatSubject } from "../../../report/subject.ts";
import type { SweepRun } from "../../sweep/report/sweep.ts";
import { comparedMetrics } from "../report/compared.ts";
import type { SkippedCandidate, TunedSettings, TuningResult } from "../report/result.ts";
import { withOutcome } from "../report/verdict.ts";
import type { Levels, SearchStage } from "../search/problem.ts";
import type { Candidate } from "../search/race.ts";
import type { Searched } from "../search/search.ts";
import { meanCosts } from "../search/standings.ts";
import { finishedAmong } from "./candidate-runs.ts";
import { configurationFor } from "./declared.ts";
import { judgeCandidate, type RunsOf } from "./judge.ts";
import type { TuningPlan } from "./plan.ts";
import { isGain, tuningScorecard } from "./tuning-scorecard.ts";
import { warningsOn } from "./warnings.ts";

/** A candidate that was skipped before its first run. */
export interface Unrun extends Omit<SkippedCandidate, "settings"> {
  readonly levels: Levels;
}

/** What a finished search has found. */
export function tuningResult(
  plan: TuningPlan,
  searched: Searched,
  runsOf: RunsOf,
  unrun: readonly Unrun[],
): TuningResult {
  const { scenario, space, objectives, seeds, budget } = plan;
  const { race, finalists, nearest } = searched;
  const runsBy = new Map<TunedSettings, readonly SweepRun[]>();
  const describe = (one: Candidate) => {
    const stage = one.confirmation === null ? "search" : "confirmation";
    const settings = described(plan, runsOf, one, stage);
    runsBy.set(settings, finishedAmong(runsOf(stage, one.levels)));
    return settings;
  };
  const runsAt = (one: TunedSettings) => assertDefined(runsBy.get(one));
  const usual = describe(race.present);
  const passed = finalists.filter((one) => race.isConfirmed(one)).map(describe);
  const recommended =
    objectives.length > 1
      ? frontOf([...(usual.meets ? [usual] : []), ...passed], plan)
      : passed.filter((one) => !usual.meets || isGain(assertDefined(objectives[0]), runsAt(one), runsAt(usual)));
  const isTuned = recommended.some((one) => one !== usual);
  const closest = nearest === null ? null : describe(nearest);
  const sideOf = (one: TunedSettings, name: string) => ({ ...one, name, runs: runsAt(one) });
  const sides = [
    sideOf(usual, "present"),
    ...recommended.flatMap((one, index) =>
      one === usual ? [] : sideOf(one, objectives.length > 1 ? `option ${index + 1}` : "tuned"),
    ),
    ...(closest?.settings.length ? [sideOf(closest, "nearest")] : []),
  ];
  const result: TuningResult = {
    format: "gossipsim-tuning/1",
    name: scenario.name,
    subject: formatSubject([scenario]),
    outcome: nearest !== null ? "infeasible" : isTuned ? "tuned" : usual.meets ? "unchanged" : "unconfirmed",
    objectives: objectives.map(({ metric: { name, unit }, direction }) => ({ metric: name, unit, direction })),
    axes: space.axes.map(({ path, values, presentValue }) => ({ path, values, present: presentValue })),
    seeds,
    runs: { budget, done: race.spent },
    present: usual,
    recommended: isTuned ? recommended : [],
    rejected: [
      ...finalists.filter((one) => !race.isConfirmed(one)).map(describe),
      ...passed.filter((one) => !recommended.includes(one)),
    ],
    nearest: closest,
    candidates: race.candidates.map((one) => ({
      settings: space.settingsAt(one.levels),
      foundAt: one.foundAt,
      seeds: one.search.seeds,
      meets: one.search.meets,
      safeguards: safeguardsAgainst(one, plan, runsOf),
      means: one.search.costs === null ? null : meanCosts(one).map((cost, index) => signOf(plan, index) * cost),
    })),
    skipped: [
      ...unrun.map(({ levels, kind, reason }) => ({ settings: space.settingsAt(levels), kind, reason })),
      ...race.candidates.flatMap(({ levels }) => failureOf(levels, plan, runsOf)),
    ],
  };
  return { ...result, scorecard: withOutcome(tuningScorecard(plan, sides), result) };
}

function described(plan: TuningPlan, runsOf: RunsOf, candidate: Candidate, stage: SearchStage): TunedSettings {
  const { space, objectives } = plan;
  const { levels } = candidate;
  const settings = space.settingsAt(levels);
  const runs = finishedAmong(runsOf(stage, levels));
  const usual = finishedAmong(runsOf(stage, space.presentPoint));
  // Only the present settings get to the confirmation without having met the requirements before.
  const judgedOn = !candidate.search.meets && candidate.confirmation?.meets !== false ? "search" : stage;
  const { requirements, meets } = judgeCandidate(plan, runsOf, judgedOn, levels);
  const seeds = runsOf(stage, levels).map(({ seed }) => seed);
  return {
    settings,
    values: space.axes.map(({ values, presentValue }, axis) => values[assertDefined(levels[axis])] ?? presentValue),
    set: plan.setLine(settings),
    command: plan.commandFor(settings, seeds),
    configuration: configurationFor(
      space.scenarioAt(levels),
      space.axes.map(({ path }) => path),
    ),
    seeds,
    meets,
    requirements: requirements.map(({ excess: _, isRefuted: __, ...requirement }) => requirement),
    warnings: warningsOn(plan, settings, runs, usual),
    loss: formatLoss(runs),
    metrics: comparedMetrics(
      objectives.map(({ metric }) => metric.name),
      runs,
      usual,
    ),
  };
}

function safeguardsAgainst({ levels, search }: Candidate, plan: TuningPlan, runsOf: RunsOf): string[] {
  if (search.meets) return [];
  const unmet = judgeCandidate(plan, runsOf, "search", levels).requirements.filter(({ met }) => !met);
  return unmet.every(({ isImplied }) => isImplied) ? unmet.map(({ subject }) => subject) : [];
}

function signOf({ objectives }: TuningPlan, objective: number): number {
  return objectives[objective]?.direction === "maximize" ? -1 : 1;
}

/** By the means on the new seeds. */
function frontOf(passed: readonly TunedSettings[], plan: TuningPlan): TunedSettings[] {
  const costOf = ({ metrics }: TunedSettings, objective: number) =>
    signOf(plan, objective) * Number(metrics[objective]?.mean);
  return paretoFront(passed, (one) => [costOf(one, 0), costOf(one, 1)]);
}

function failureOf(levels: Levels, { space }: TuningPlan, runsOf: RunsOf): SkippedCandidate[] {
  const run = [...runsOf("search", levels), ...runsOf("confirmation", levels)].find((one) => "failure" in one);
  if (run === undefined) return [];
  const kind = run.isAbandoned ? "abandoned" : "failed";
  return [{ settings: space.settingsAt(levels), kind, reason: `${run.failure} (seed ${run.seed})` }];
}
