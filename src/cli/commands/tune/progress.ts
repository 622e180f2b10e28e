import { countOf } from "../../../report/format.ts";
import type { Io } from "../../../runner/io.ts";
import { createSweepProgress } from "../../../studies/sweep/plan/sweep-progress.ts";
import type { TimeLeft } from "../../../studies/sweep/plan/time-left.ts";
import type { SearchStage } from "../../../studies/tune/search/problem.ts";

/** Shows how much of its budget a search has spent. */
export function tuningProgress(budget: number, quiet: boolean, io: Io) {
  const counts = { done: 0, reused: 0 };
  let doing = "searching";
  let startedAt = io.now();
  // Runs from the journal take no time, and say nothing of the pace.
  const timeLeft: TimeLeft = {
    begin: () => ({ end: () => {} }),
    now() {
      const ran = counts.done - counts.reused;
      return ran < 3
        ? null
        : { milliseconds: ((io.now() - startedAt) * (budget - counts.done)) / ran, isLowerBound: false };
    },
  };
  const format = () => `${doing}: ${counts.done} of at most ${countOf(budget, "run")} done`;
  const { tick, clear } = createSweepProgress(io, { total: budget, timeLeft, quiet, format });
  const onRun = (stage: SearchStage, from: "journal" | "runner"): void => {
    if (stage === "confirmation") doing = "confirming";
    counts.done++;
    if (from === "journal" && ++counts.reused === counts.done) startedAt = io.now();
    tick();
  };
  return { counts, tick, clear, onRun };
}
