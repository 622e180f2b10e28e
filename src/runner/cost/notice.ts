import { countOf } from "../../report/format.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Io } from "../terminal/io.ts";
import { quickRun } from "./run-cost.ts";
import { longCommand, shortcutsFor } from "./shortcuts.ts";
import { formatTime } from "./time-words.ts";

/** Milliseconds of work from which the rest is extrapolated, and between two notices. */
const observed = 3000;

/**
 * Says how long a whole command takes, unless it is quick, and again whenever that proves wrong by a factor of two. The
 * command's first moments serve as the trial, so short ones pay nothing. Call the result often; it returns the lines.
 */
export function costNotice(
  io: Pick<Io, "now" | "processorTime">,
  {
    runs,
    jobs,
    left,
  }: { readonly runs: readonly Scenario[]; readonly jobs: number; readonly left: () => number | null },
): () => string | null {
  const [startedAt, worked] = [io.now(), workClock(io, jobs)];
  let due = observed;
  let told = 0;
  let isAdvised = false;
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
    const advises = total > longCommand && !isAdvised && rest > total / 2 && (isNews || told > 0);
    if (!isNews && !advises) return null;
    const heading = told === 0 ? `${countOf(runs.length, "run")} on ${countOf(jobs, "thread")}` : "new estimate";
    const scenarios = [...new Set(runs)];
    const shortcuts = advises ? shortcutsFor(scenarios, Math.min(...scenarios.map(({ seeds }) => seeds.length))) : [];
    told = total;
    isAdvised ||= advises;
    const advice = shortcuts.length === 0 ? "" : `. To shorten it:${shortcuts.map((text) => `\n  - ${text}`).join("")}`;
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
