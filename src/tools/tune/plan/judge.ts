import { isCensored } from "../../../measure/metrics/metric-values.ts";
import { isTaskField } from "../../../report/compare/task.ts";
import type { Objective } from "../../../scenario/tune/tuning.ts";
import type { SweepRun } from "../../../studies/sweep/report/sweep.ts";
import type { Assessment, Levels, SearchStage } from "../search/problem.ts";
import { type CandidateRun, finishedAmong } from "./candidate-runs.ts";
import type { TuningPlan } from "./plan.ts";
import { far, type Judged, judgeExpectations, meanIn, refuted } from "./requirements.ts";
import { judgeHealth, judgeKeys, judgeSafeguards } from "./safeguards.ts";

/** A candidate's runs so far in a stage, in the order of its seeds. */
export type RunsOf = (stage: SearchStage, levels: Levels) => readonly CandidateRun[];

export interface CandidateVerdict extends Assessment {
  readonly requirements: readonly Judged[];
}

/** How a candidate stands on the seeds of a stage that it has run. */
export function judgeCandidate(
  { space, objectives, seeds }: Pick<TuningPlan, "space" | "objectives" | "seeds">,
  runsOf: RunsOf,
  stage: SearchStage,
  levels: Levels,
): CandidateVerdict {
  const all = runsOf(stage, levels);
  const failed = all.find((run) => "failure" in run);
  if (failed !== undefined) {
    const requirement = refuted("run", `${failed.failure} (seed ${failed.seed})`, 3 * far);
    return { costs: null, meets: false, excess: requirement.excess, isRefuted: true, requirements: [requirement] };
  }
  const runs = finishedAmong(all);
  const scenario = space.scenarioAt(levels);
  const usual = finishedAmong(runsOf(stage, space.presentPoint));
  const judging = { missing: seeds[stage].length - runs.length, needsConfidence: stage === "confirmation" };
  const unranked = objectives.flatMap((objective) => lackOf(objective, runs));
  const expected = judgeExpectations(scenario, runs, judging);
  const requirements = [
    ...expected,
    ...judgeHealth(scenario, runs).filter(
      ({ subject }) => !expected.some((one) => !one.met && one.subject === subject),
    ),
    ...judgeSafeguards(scenario, runs, usual),
    ...(space.settingsAt(levels).some(isTaskField) ? [] : judgeKeys(scenario, runs, usual)),
    ...unranked,
  ];
  const excess = Math.max(-far, ...requirements.map(({ excess }) => excess));
  return {
    costs: unranked.length > 0 ? null : objectives.map((objective) => costsOf(objective, runs)),
    meets: requirements.every(({ met }) => met),
    // Among those that have no measure, the one that lost least is nearest.
    excess: excess < far ? excess : excess + lostIn(runs),
    isRefuted: requirements.some(({ isRefuted }) => isRefuted),
    requirements,
  };
}

function costsOf({ metric, direction }: Objective, runs: readonly SweepRun[]): number[] {
  return runs.map(({ metrics }) => (direction === "minimize" ? 1 : -1) * Number(metrics[metric.name]));
}

/** The mean of the other seeds, or a lower bound, would flatter a candidate. */
function lackOf({ metric: { name } }: Objective, runs: readonly SweepRun[]): Judged[] {
  const run = runs.find((one) => (one.metrics[name] ?? null) === null || isCensored(one, name));
  if (run === undefined) return [];
  const finding = isCensored(run, name) ? "not over when the run ended" : "no value";
  return [{ ...refuted(name, `${finding} (seed ${run.seed}), so it cannot be ranked`, far), isUnranked: true }];
}

function lostIn(runs: readonly SweepRun[]): number {
  return 2 - (meanIn(runs, "dissemination.delivered") ?? 1) - (meanIn(runs, "membership.share") ?? 1);
}
