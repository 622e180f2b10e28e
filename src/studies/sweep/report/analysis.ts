import { sumBy } from "../../../kernel/sum.ts";
import { type Best, bestOf } from "./best.ts";
import { type Contest, contestsIn } from "./contests.ts";
import { type LevelDifference, levelDifferences } from "./differences.ts";
import { type Growth, growths } from "./growth.ts";
import { type Front, sweepFront } from "./pareto.ts";
import { type SweepStatistics, sweepStatistics } from "./statistics.ts";
import type { RunCounts, SweepResult } from "./sweep.ts";

/** The contents of a sweep's report. */
export interface SweepAnalysis extends SweepStatistics {
  readonly differences: readonly LevelDifference[];
  readonly contests: readonly Contest[];
  readonly growths: readonly Growth[];
  /** Null where the sweep draws no time, or neither a size nor a rate. */
  readonly front: Front | null;
  /** Null where the scenario expects nothing. */
  readonly best: Best | null;
  readonly runs: RunCounts;
  /** Runs that neither finished nor failed, by point: the sweep was interrupted. Points without any are left out. */
  readonly missing: readonly { readonly point: number; readonly seeds: readonly number[] }[];
}

/** Reads every point once. */
export function analyseSweep(sweep: SweepResult): SweepAnalysis {
  const statistics = sweepStatistics(sweep);
  const counted = { ...statistics, runs: runCounts(statistics), missing: missingRuns(statistics) };
  if (sweep.isInterrupted) return { ...counted, differences: [], contests: [], growths: [], front: null, best: null };
  const contests = contestsIn(statistics);
  return {
    ...counted,
    contests,
    differences: levelDifferences(statistics),
    growths: growths(statistics),
    front: sweepFront(statistics),
    best: bestOf(statistics, contests),
  };
}

/** The number of runs by result. */
function runCounts({ sweep, points }: SweepStatistics): RunCounts {
  const total = sweep.points.length * sweep.seeds.length;
  const finished = sumBy(points, ({ seeds }) => seeds.length);
  const failed = sweep.failed.length;
  return { total, finished, failed, missing: total - finished - failed };
}

function missingRuns({ sweep, points }: SweepStatistics): SweepAnalysis["missing"] {
  const failed = new Set(sweep.failed.map(({ point, seed }) => `${point} ${seed}`));
  return points
    .map(({ point, seeds }) => {
      const finished = new Set(seeds);
      return { point, seeds: sweep.seeds.filter((seed) => !finished.has(seed) && !failed.has(`${point} ${seed}`)) };
    })
    .filter(({ seeds }) => seeds.length > 0);
}
