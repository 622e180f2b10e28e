import { isCockroach, isProgram } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { extrapolate, type RunMoment } from "./extrapolate.ts";
import type { Io } from "./io.ts";
import { formatCost, type TimeCost, untriedCost } from "./run-cost.ts";
import type { OnProgress } from "./simulator.ts";

/** Milliseconds of a run from which the rest is extrapolated: as long as `validate` tries it. */
const observed = 3000;
/** Milliseconds. Shorter runs need no warning. */
const long = 60_000;

/**
 * Gives `tell` the estimate of `validate` if a run will take more than a minute. The run's own first moments serve as
 * the trial, so that short runs pay nothing for it; clusters that are too large for a trial are estimated at once.
 */
export function noticeOfCost(scenario: Scenario, now: () => number, tell: (estimate: string) => void): OnProgress {
  // The first seconds of a program go into loading its packages, and say nothing about the rest.
  if (isProgram(scenario.protocol)) return () => {};
  const judge = (cost: TimeCost): void => {
    if (cost.milliseconds > long) tell(formatCost(scenario, cost));
  };
  const untried = untriedCost(scenario);
  if (untried !== null) judge(untried);
  let isJudged = untried !== null;
  let due = observed;
  const startedAt = now();
  const samples: RunMoment[] = [{ passed: 0, time: 0, membership: 0 }];
  return (time, membership) => {
    if (isJudged) return;
    const passed = now() - startedAt;
    samples.push({ passed, time, membership });
    if (passed < due || time === 0) return;
    const cost = extrapolate(scenario, samples);
    // An estimate of the join alone is repeated, until the pace after it is known.
    isJudged = cost.found !== "least" || isCockroach(scenario.protocol) || cost.milliseconds > long;
    due = passed + observed;
    judge(cost);
  };
}

/**
 * Approximates one thread's processor time in milliseconds. Wall time overstates it on a busy machine, and the whole
 * process's time when several threads run.
 */
export function workClock({ now, processorTime }: Pick<Io, "now" | "processorTime">): () => number {
  if (processorTime === undefined) return now;
  const [wall, processor] = [now(), processorTime()];
  return () => Math.min(now() - wall, processorTime() - processor);
}
