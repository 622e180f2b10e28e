import { countOf } from "../../kernel/words.ts";
import { visibleText } from "../../report/safe-text.ts";
import { isProgram } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { formatCost, longCommand, quickRun, untriedCost } from "../cost/run-cost.ts";
import { expectedTimeLeft } from "../cost/time-left.ts";
import { formatTime } from "../cost/time-words.ts";
import { transferWorkOf, withWarmUp, workOf } from "../cost/work.ts";
import type { Io } from "./io.ts";
import { createProgress, type Progress } from "./progress.ts";

/**
 * The progress of a command that has not announced its cost. `runs` has the scenario of each run that it has to
 * simulate; `jobs` of them are under way at once.
 */
export function progressOfRuns(
  io: Io,
  { runs, jobs, quiet }: { readonly runs: readonly Scenario[]; readonly jobs: number; readonly quiet: boolean },
): Progress<Scenario> {
  const shown = quiet ? [] : runs;
  // Even building such a cluster takes long, and its memory matters as much as its time.
  for (const scenario of new Set(shown)) {
    const cost = isProgram(scenario.protocol) ? null : untriedCost(scenario);
    if (cost !== null && cost.milliseconds > 60_000)
      io.err(visibleText(`gossipsim: ${scenario.name}: ${formatCost(scenario, cost)}\n`));
  }
  const width = Math.max(1, Math.min(jobs, runs.length));
  const timeLeft = expectedTimeLeft(shown, workOf, { width, clock: io.now, withWarmUp, unscaled: transferWorkOf });
  const notice = costNotice(io, { runs: runs.length, jobs: width, left: timeLeft.now });
  return createProgress(io, { total: runs.length, timeLeft, quiet, notice });
}

/** Milliseconds of work from which the rest is extrapolated, and between two notices. */
const observed = 3000;

/**
 * Says how long a whole command takes, unless it is quick, and again whenever that proves wrong by a factor of two. The
 * command's first moments serve as the trial, so short ones pay nothing. Call the result often; it returns the lines.
 */
export function costNotice(
  io: Pick<Io, "now" | "processorTime">,
  { runs, jobs, left }: { readonly runs: number; readonly jobs: number; readonly left: () => number | null },
): () => string | null {
  const [startedAt, worked] = [io.now(), workClock(io, jobs)];
  let due = observed;
  let told = 0;
  return () => {
    // On a busy machine, estimate from a shorter sample rather than keep the user waiting.
    const isOverdue = due === observed && io.now() - startedAt > 2 * observed && worked() > observed / 2;
    const rest = worked() < due && !isOverdue ? null : left();
    if (rest === null) return null;
    due = worked() + observed;
    const passed = io.now() - startedAt;
    const total = passed + rest;
    // Processor time decides, so that a small command stays silent on a busy machine.
    const isNews =
      told === 0 ? (total * worked()) / passed > quickRun && rest > observed : total > 2 * told || total < told / 2;
    if (!isNews) return null;
    const heading = told === 0 ? `${countOf(runs, "run")} on ${countOf(jobs, "thread")}` : "new estimate";
    const advice = total > longCommand && told <= longCommand ? "; docs/performance.md says how to shorten it" : "";
    told = total;
    return `${heading}: ${formatTime(total)} in all${advice}`;
  };
}

/**
 * Approximates one thread's processor time in milliseconds. Wall time overstates it on a busy machine, and the whole
 * process's time when several threads run.
 */
export function workClock({ now, processorTime }: Pick<Io, "now" | "processorTime">, threads = 1): () => number {
  if (processorTime === undefined) return now;
  const [wall, processor] = [now(), processorTime()];
  return () => Math.min(now() - wall, (processorTime() - processor) / threads);
}
