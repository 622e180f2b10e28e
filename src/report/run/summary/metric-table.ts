import { elidedList } from "../../../kernel/words.ts";
import { minSeedsForInterval } from "../../../measure/stats/statistics.ts";
import { labelOf } from "../../../scenario/metrics/wording.ts";
import { absentMetric, describeMetric, formatMetric } from "../../format.ts";
import { metricNamed } from "../../metric-named.ts";
import { rowLabel } from "../../scorecard/rows.ts";
import { formatTypical, isKeyMetric, keyMetrics } from "../key-metrics.ts";
import { isPending, type Replication, type Report } from "../report.ts";

/** The headings, and a row for each key metric that is not among the `shown`. */
export function keyMetricTable(report: Report, shown: readonly (string | null)[] = []): string[][] {
  const metrics = [...keyMetrics]
    .filter((name) => isKeyMetric(name, report.scenario) && !shown.includes(name))
    .map(metricNamed);
  const rows = metrics.map((metric) => [
    rowLabel(metric.name) === metric.name ? labelOf(metric) : rowLabel(metric.name),
    ...metricCells(report, metric.name),
  ]);
  return [
    // The scorecard has rows of the same names for the time before a fault.
    [report.runs.some(({ measurements }) => measurements.beforeFaults) ? "whole run" : "", ...metricHeadings(report)],
    ...rows.filter(([, ...cells]) => cells.length > 1 || (cells[0] ?? "–") !== "–"),
  ];
}

/** The headings above `metricCells`. */
export function metricHeadings({ runs }: Report): string[] {
  return runs.length > 1
    ? ["median", runs.length < minSeedsForInterval ? "mean" : "mean ± 95 %", "worst (seed)"]
    : ["value"];
}

/** A metric's value, or its statistics if there are several seeds. */
export function metricCells(report: Report, name: string): readonly string[] {
  if (report.runs.length === 1 || isPending(name, report)) return [formatTypical(report, name)];
  const replication = report.replications.find((candidate) => candidate.name === name);
  return replication === undefined ? [] : formatReplication(replication);
}

function formatReplication({ name, unit, over, missing }: Replication): string[] {
  const seeds = elidedList(missing, 3);
  if (over === null) return [absentMetric(name), "", seeds === "" ? "" : `all ${missing.length} seeds`];
  const metric = (value: number, statistic: "mean" | "median" | "worst") =>
    describeMetric({ name, unit }, value, over.censored?.includes(statistic));
  // An interval ends at the metric's own limits, so one half may be cut short.
  const [low, high] = (over.censored?.includes("mean") ? null : over.interval) ?? [over.mean, over.mean];
  const half = Math.max(high - over.mean, over.mean - low);
  const worst = `${metric(over.worst.value, "worst")} (${over.worst.seed})`;
  return [
    over.median === null ? absentMetric(name) : metric(over.median, "median"),
    metric(over.mean, "mean") + (half === 0 ? "" : ` ± ${formatMetric(half, unit)}`),
    seeds === "" ? worst : `${absentMetric(name)} (${seeds})`,
  ];
}
