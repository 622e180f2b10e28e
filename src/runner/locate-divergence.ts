import { assertDefined } from "../kernel/assert.ts";
import type { Comparison } from "../report/compare/comparison.ts";
import { formatDivergence, type ShownDivergence } from "../report/compare/comparison-text.ts";
import { firstDifference, type ReplayableRun } from "../report/compare/first-difference.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { Simulator } from "./threads/simulator.ts";

/** Candidate events to show when the first different event is not known exactly. */
const maxCandidates = 6;

/**
 * Finds the first event in which the runs of the first diverging seed differ. With both scenarios at hand both are
 * replayed and the exact event is shown; with `after` alone, the candidates; with neither, only the number of the
 * event. Null when no run diverges.
 */
export async function locateDivergence(
  comparison: Comparison,
  { before, after }: { readonly before: Scenario | null; readonly after: Scenario | null },
  simulator: Pick<Simulator, "replay">,
): Promise<ShownDivergence | null> {
  const first = comparison.divergences[0];
  if (first?.divergence == null) return null;
  const { seed, divergence } = first;
  const course = (runs: Comparison["before"]["runs"]) => assertDefined(runs.find((run) => run.seed === seed)).course;
  const courses = { before: course(comparison.before.runs), after: course(comparison.after.runs) };
  const words = formatDivergence(divergence, courses.before.events);
  if (after === null) return { seed, time: null, words, lines: [] };
  if (before !== null) {
    const replayable = (scenario: Scenario, course: ReplayableRun["course"]): ReplayableRun => ({
      course,
      replay: (window) => simulator.replay({ scenario, seed, wire: "counted", ...window }),
    });
    const found = await firstDifference(replayable(before, courses.before), replayable(after, courses.after));
    if (found !== null) {
      const exactly = formatDivergence({ after: found.event - 1, by: found.event }, courses.before.events);
      const common = found.common.map((line) => `both    ${line}`);
      return { seed, time: found.time, words: exactly, lines: [...common, `before  ${found.a}`, `now     ${found.b}`] };
    }
  }
  const { after: same, by } = divergence;
  const window = { from: Math.max(1, same), to: Math.min(by, same + maxCandidates) };
  const { lines } = await simulator.replay({ scenario: after, seed, wire: "counted", ...window });
  const more = by > window.to ? [`now     … up to event ${by}`] : [];
  const marked = lines.map((line, index) => `${index === 0 && same > 0 ? "both  " : "now   "}  ${line}`);
  return { seed, time: null, words, lines: [...marked, ...more] };
}
