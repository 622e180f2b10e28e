import { formatBytes, formatCount, formatDuration, formatPercent } from "../kernel/units.ts";
import { formatGaugeValue } from "../measure/gauges/gauge.ts";
import type { Summary } from "../measure/stats/statistics.ts";
import type { Distribution } from "../scenario/distribution.ts";
import { metricByName, traitsOf } from "../scenario/metrics/catalog.ts";
import { gaugeIn } from "../scenario/metrics/gauge-settings.ts";
import type { Metric, MetricUnit, Statistic } from "../scenario/metrics/metric.ts";

/**
 * A metric's value for people, with its unit: `1.32 s`, `24.1 MiB`, `61.2 %`, `2.31 ×`. A censored one is a lower
 * bound: `> 55 s`.
 *
 * @example
 * formatMetric(1_320_000_000, "ns"); // "1.32 s"
 */
export function formatMetric(value: number, unit: MetricUnit, censored = false): string {
  if (censored) return `> ${formatMetric(value, unit)}`;
  switch (unit) {
    case "ns":
      return formatDuration(value);
    case "B":
      return formatBytes(value);
    case "B/s":
      return `${formatBytes(value)}/s`;
    case "share":
      return formatPercent(value);
    case "ratio":
      return `${Math.abs(value) < 100 ? value.toFixed(2) : formatCount(value)} ×`;
    case "count":
      return formatMean(value);
  }
}

/** Formats a metric's value, which may be missing. */
export function describeMetric(
  { name, unit }: Pick<Metric, "name" | "unit">,
  value: number | null,
  censored = false,
): string {
  if (value === null) return absentMetric(name);
  return unit === "count" && gaugeIn(name) ? formatGaugeValue(value) : formatMetric(value, unit, censored);
}

/** One statistic of a distribution; null for an empty one. */
export function formatStatistic(summary: Summary<number>, statistic: Statistic, unit: MetricUnit): string | null {
  const value = summary[statistic];
  return value === null ? null : formatMetric(value, unit, summary.censored?.includes(statistic));
}

/** A quantity, or what it is drawn from: `20 s`, `1 s to 3 s`, `20 s on average (exponential)`. */
export function formatQuantity(quantity: number | Distribution, format: (value: number) => string): string {
  if (typeof quantity === "number") return format(quantity);
  switch (quantity.kind) {
    case "uniform":
      return `${format(quantity.min)} to ${format(quantity.max)}`;
    case "exponential":
      return `${format(quantity.mean)} on average (exponential)`;
    case "lognormal":
      return `${format(quantity.mean)} on average (log-normal with sigma ${quantity.sigma})`;
  }
}

/** What a null under that name means. */
export function absentMetric(name: string): string {
  return isMilestone(name) ? "never" : "–";
}

/** Whether the metric is the time of something that every healthy run reaches. */
export function isMilestone(name: string): boolean {
  return traitsOf(name).awaits === "milestone" && metricByName.get(name)?.unit === "ns";
}

/** A count that need not be whole: two decimals below a hundred, as whole numbers are written otherwise. */
export function formatMean(value: number): string {
  if (Number.isInteger(value) || Math.abs(value) >= 100) return formatCount(value);
  return value.toFixed(2);
}

/** Share of the whole, "0 %" of nothing. */
export function shareOf(part: number, whole: number): string {
  return formatPercent(whole === 0 ? 0 : part / whole);
}
