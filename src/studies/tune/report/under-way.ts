import { mean } from "../../../kernel/sum.ts";
import { percentDown } from "../../../report/run/tally.ts";
import type { SweepRun } from "../../sweep/report/sweep.ts";

// Versions that are under way when a run ends count as neither lost nor late, and their bytes are not yet sent: slow
// settings look better than they are.

/**
 * How far their share may exceed that of the present settings. With a steady workload, any slower setting has a few
 * more.
 */
export const underWayTolerance = 0.05;

/** The mean share of a run's versions that are neither complete nor overdue. Null if nothing is published. */
export function underWayIn(runs: readonly SweepRun[]): number | null {
  const shares = runs.flatMap(({ metrics }) => {
    const count = (name: string) => metrics[`dissemination.${name}`] ?? 0;
    return count("published") === 0 ? [] : 1 - (count("complete") + count("incomplete")) / count("published");
  });
  return shares.length === 0 ? null : mean(shares);
}

/** Null unless `runs` leave clearly more under way than the `usual` ones. */
export function formatUnderWay(runs: readonly SweepRun[], usual: readonly SweepRun[]): string | null {
  const [share, before] = [underWayIn(runs), underWayIn(usual)];
  if (share === null || before === null || share <= before + underWayTolerance) return null;
  return `${percentDown(share)} of the updates were under way at the end (now ${percentDown(before)}), which flatters times and bytes; try a longer duration, or an earlier measure.to`;
}
