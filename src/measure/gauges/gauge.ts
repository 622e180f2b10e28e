import type { Time } from "../../kernel/time.ts";
import type { GaugeSettings } from "../../scenario/metrics/gauge-settings.ts";

export interface GaugeMeasurement extends Omit<GaugeSettings, "nodes"> {
  /** The time from which every live node stayed within the tolerance, or null if they were not within it at the end. */
  readonly time: Time | null;
  /** The number of live nodes without a value at the end. */
  readonly silent: number;
  /** Which nodes ended with which values, in words; absent if the gauge converged. */
  readonly holders?: string;
  /** The values over time as steps, which are exact at the end of each bin and of the run. */
  readonly series: readonly GaugePoint[];
}

/** A gauge's statistics at one time, over the live nodes that have a value. They are null if none has. */
export interface GaugePoint {
  readonly time: Time;
  readonly min: number | null;
  readonly median: number | null;
  readonly max: number | null;
}

export const noGaugeValues = { min: null, median: null, max: null };

export function finalValues({ series }: GaugeMeasurement): Omit<GaugePoint, "time"> {
  const { min, median, max } = series.at(-1) ?? noGaugeValues;
  return { min, median, max };
}

/** A gauge can have any magnitude, so it gets significant digits rather than decimals. */
export function formatGaugeValue(value: number): string {
  return String(Number.isInteger(value) ? value : Number(value.toPrecision(6)));
}

/** Formats a gauge's tolerance, as in "within 1 % of 14" or "within 0.5 of each other". */
export function formatGaugeTolerance({ tolerance, isRelative, target }: GaugeMeasurement): string {
  const distance = isRelative ? `${formatGaugeValue(100 * tolerance)} %` : formatGaugeValue(tolerance);
  return `within ${distance} of ${target ?? "each other"}`;
}

/** Formats a gauge's final values, as in "13.9 to 14.2 at the end, median 14". */
export function formatGaugeEnd(gauge: GaugeMeasurement): string {
  const { min, median, max } = finalValues(gauge);
  if (min === null || median === null || max === null)
    return gauge.series.length === 0 ? "no node set this gauge" : "no live node has a value at the end";
  const [low, middle, high] = [min, median, max].map(formatGaugeValue);
  const silent = gauge.silent === 0 ? "" : `; no value at ${gauge.silent} of the live nodes`;
  return `${low === high ? `${low} at the end` : `${low} to ${high} at the end, median ${middle}`}${silent}`;
}
