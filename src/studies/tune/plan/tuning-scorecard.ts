import { isTaskField } from "../../../report/compare/task.ts";
import { rowsFor } from "../../../report/scorecard/rows.ts";
import { pairsAmong, usualThreshold } from "../../../report/scorecard/rule.ts";
import { type Scorecard, scorecardOf, textRow } from "../../../report/scorecard/scorecard.ts";
import { lossOf, standingOf } from "../../../report/scorecard/standing.ts";
import { formatLosses, formatVerdict } from "../../../report/scorecard/verdict.ts";
import type { SweepRun } from "../../sweep/report/sweep.ts";
import type { TunedSettings } from "../report/result.ts";
import { shortPath } from "../report/words.ts";
import type { TuningPlan } from "./plan.ts";

export interface TunedSide extends Pick<TunedSettings, "settings" | "values" | "meets"> {
  readonly name: string;
  readonly runs: readonly SweepRun[];
}

/** The settings of each side above its results. Only those that meet the requirements are ranked. */
export function tuningScorecard(
  { scenario, space, objectives }: Pick<TuningPlan, "scenario" | "space" | "objectives">,
  tuned: readonly TunedSide[],
): Scorecard {
  const sides = tuned.map(({ name, runs, settings, meets }) => ({
    name,
    runs: runs.map((run) => ({ ...run, task: settings.filter(isTaskField).join() })),
    pricePerGB: scenario.network.pricePerGB,
    ...(scenario.expect.length > 0 && { meets }),
  }));
  const rows = rowsFor(
    sides.flatMap(({ runs }) => runs),
    [...objectives.map(({ metric }) => metric.name), ...(scenario.scorecard ?? [])],
  );
  const ranked = sides.filter((_, index) => tuned[index]?.meets);
  const standing = standingOf(ranked, rows, { threshold: usualThreshold, tests: pairsAmong(ranked.length) });
  const sentences = [
    ranked.length > 1 ? formatVerdict(standing, "--confirm") : null,
    formatLosses(ranked, (side) => lossOf(standing, side)),
  ];
  const card = scorecardOf(sides, rows, { standings: [standing], sentences, assumed: scenario.assumed });
  const settings = space.axes.map(({ path }, axis) =>
    textRow(
      shortPath(path),
      tuned.map(({ values }) => values[axis] ?? "–"),
    ),
  );
  return { ...card, rows: [...settings, ...card.rows] };
}
