import { UserError } from "../../../kernel/user-error.ts";
import { memoryShortfall } from "../../../runner/memory/memory-shortfall.ts";
import { isOf } from "../../../scenario/metrics/catalog.ts";
import { suggestion } from "../../../scenario/nearest-name.ts";
import type { SweepRun } from "../../../studies/sweep/report/sweep.ts";
import type { SkippedCandidate, TuningResult } from "../report/result.ts";
import type { Problem } from "../search/problem.ts";
import { searchSettings } from "../search/search.ts";
import { CandidateRuns, finishedAmong, type TuningMeans } from "./candidate-runs.ts";
import { judgeCandidate, type RunsOf } from "./judge.ts";
import type { TuningPlan } from "./plan.ts";
import { tuningResult } from "./result.ts";
import { mistakeAt } from "./space.ts";

/**
 * Searches, and confirms what it finds. Rejects as `CandidateRuns.run` does, and with `UserError` if an objective is
 * not measured.
 */
export async function tuneScenario(plan: TuningPlan, means: TuningMeans): Promise<TuningResult> {
  const { space, seeds, objectives, budget } = plan;
  const runs = new CandidateRuns(plan, means);
  const runsOf: RunsOf = (stage, levels) => runs.of(stage, levels);
  const unrun: SkippedCandidate[] = [];
  let isFirst = true;
  const problem: Problem = {
    axes: space.axes.map(({ values, isOrdered, present }) => ({ size: values.length, isOrdered, present })),
    objectives: objectives.length,
    seeds: { search: seeds.search.length, confirmation: seeds.confirmation.length },
    budget,
    isValid(levels) {
      const mistake = mistakeAt(levels, space.scenarioAt);
      const reason = mistake ?? (means.skipsTooLarge ? memoryShortfall(space.scenarioAt(levels)) : null);
      const kind = mistake === null ? "abandoned" : "invalid";
      if (reason !== null) unrun.push({ settings: space.settingsAt(levels), kind, reason });
      return reason === null;
    },
    async assess(stage, requests) {
      await runs.run(stage, requests);
      if (isFirst) checkMeasured(plan, finishedAmong(requests.flatMap(({ levels }) => runsOf(stage, levels))));
      isFirst = false;
      return requests.map(({ levels }) => judgeCandidate(plan, runsOf, stage, levels));
    },
  };
  return tuningResult(plan, await searchSettings(problem, plan.seed), runsOf, unrun);
}

/** Other settings may complete what the present ones never do, but they bring no fault, and no workload. */
function checkMeasured({ scenario, objectives }: TuningPlan, runs: readonly SweepRun[]): void {
  const known = Object.keys(runs[0]?.metrics ?? {});
  const isIdle = runs.every(({ metrics }) => metrics["dissemination.published"] === 0);
  for (const { name } of objectives.map(({ metric }) => metric)) {
    const refuse = (why: string) => new UserError(`${scenario.name}: ${why}`);
    if (!known.includes(name)) throw refuse(`the protocol has no metric ${name}${suggestion(name, known)}`);
    if (runs.some(({ metrics }) => metrics[name] !== null)) continue;
    if (isOf(name, "detection", "recovery") && scenario.faults.length === 0)
      throw refuse(`${name} has no value without faults`);
    if (isOf(name, "dissemination", "bound", "age", "hops") && isIdle)
      throw refuse(`${name} has no value, since nothing is published`);
  }
}
