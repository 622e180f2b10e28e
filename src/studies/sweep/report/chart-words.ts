import { kindsWith } from "../../../measure/metrics/kind-metrics.ts";
import type { ChartAxis } from "../../../report/charts/picture.ts";
import { absentMetric } from "../../../report/format.ts";
import { rowLabel } from "../../../report/scorecard/rows.ts";
import { shortened } from "../../../report/text-layout.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import type { Metric } from "../../../scenario/metrics/metric.ts";
import { wordingOf } from "../../../scenario/metrics/wording.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { labelAt, type SweepStatistics } from "./statistics.ts";
import { formatIncomplete, formatSeedsPerPoint } from "./words.ts";

/** "regions: settled against cluster.nodes", cut where it would not fit on one line. */
export function sweepHeading({ sweep }: SweepStatistics, shows: string): string {
  const what = shortened(shows, Math.max(66, 82 - sweep.name.length));
  return `${shortened(sweep.name, 82 - what.length)}: ${what}`;
}

/** The title of a chart of `y` against `x`. What follows a comma in a metric's label goes into brackets. */
export function againstTitle(y: string, x: string): string {
  return `${y.replace(/, (.*)/, " ($1)")} against ${x}`;
}

/** A line on the conditions, and one with the remarks and what did not finish. */
export function sweepNotes(statistics: SweepAnalysis, remarks: readonly (string | null)[]): string[] {
  const { seeds, subject = null } = statistics.sweep;
  const perPoint = seeds.length === 1 ? `seed ${seeds[0]}` : `mean of ${formatSeedsPerPoint(statistics)}`;
  return [
    [perPoint, subject],
    [...remarks, formatIncomplete(statistics)],
  ]
    .map((parts) => parts.flatMap((part) => (part === null ? [] : shortened(part, maxChars))).join(" · "))
    .filter(Boolean);
}

/** About two lines below the heading. */
const maxChars = 200;

/** What a run without a value of the metric did: "never", "no value". */
export function formatAbsent(name: MetricName): string {
  return absentMetric(name) === "never" ? "never" : "no value";
}

export const allKeys = "all keys";

/** An axis under the scorecard's name for the metric, if it has one. The catalogue's name heads the column of the CSV. */
export function metricAxis(
  { sweep, points }: Pick<SweepStatistics, "sweep" | "points">,
  metric: Pick<Metric, "name" | "label" | "unit">,
): ChartAxis & { readonly ownTitle: string } {
  const title = wordingOf(metric);
  const runs =
    rowLabel(metric.name) === metric.name ? [] : [0, sweep.points.length - 1].flatMap((point) => sweep.runsOf(point));
  const label = rowLabel(metric.name, runs);
  // In the scorecard, "all nodes" and the like stand in the group "traffic".
  const group = metric.unit === "B/s" && !label.includes("traffic") ? "traffic, " : "";
  // The scorecard has a row for each kind of key.
  const pooled = kindsWith(metric.name, runs).length > 1 ? `, ${allKeys}` : "";
  return {
    title,
    ownTitle: label === metric.name ? title : group + labelAt({ points }, metric.name, label) + pooled,
    quantity: metric.unit,
    ...(metric.unit === "share" && { from: 0, to: 1 }),
  };
}
