import { finalValues, type GaugeMeasurement } from "./gauge.ts";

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
