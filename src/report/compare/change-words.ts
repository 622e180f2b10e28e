import { formatBytes, formatPercent } from "../../kernel/units.ts";
import { countOf } from "../../kernel/words.ts";
import type { Metric, MetricUnit } from "../../scenario/metrics/metric.ts";
import { absentMetric, formatMean, formatMetric } from "../format.ts";
import { type Change, isUndecided } from "./comparison.ts";

/** A value of a change, exact where a change of one would not show otherwise: `613,304,512 B`. */
export function exactMetric(
  { name, unit }: Pick<Metric, "name" | "unit">,
  value: number | null,
  isCensored: boolean,
): string {
  if (value === null) return absentMetric(name);
  return unit === "B" ? `${formatMean(value)} B` : formatMetric(value, unit, isCensored);
}

/**
 * `+123 B`, `-1.2 ms`; `new` and `gone` where there was or is no value; the number of seeds where they differ in that.
 */
export function formatDifference(change: Change): string {
  const { metric, difference, pairs } = change;
  const appeared = pairs.filter(({ before, after }) => before === null && after !== null).length;
  const vanished = pairs.filter(({ before, after }) => before !== null && after === null).length;
  if (appeared + vanished === pairs.length || difference === null) return appeared > vanished ? "new" : "gone";
  const seeds = [...times(appeared, "new"), ...times(vanished, "gone")].join(", ");
  if (difference === 0 && seeds !== "") return seeds;
  const rest = seeds === "" ? "" : ` (${seeds})`;
  if (isUndecided(change)) return `unknown${rest}`;
  return `${boundSign(change)}${signed(difference, metric.unit)}${give(change)}${rest}`;
}

/** `+1.24 %`; empty where there is nothing to relate it to. */
export function formatRelative({ relative }: Pick<Change, "relative">): string {
  return relative === null || relative === 0 ? "" : `${sign(relative)}${formatPercent(Math.abs(relative))}`;
}

/** `+1.24 %`, `> +900 %`; the difference itself where there is nothing to relate it to, or a value comes or goes. */
export function changeSize(change: Change): string {
  const relative = relativeOf(change);
  return relative === "" || comesOrGoes(change) ? formatDifference({ ...change, interval: null }) : relative;
}

/** Whether some seed has a value on one side only. */
export function comesOrGoes({ pairs }: Change): boolean {
  return pairs.some(({ before, after }) => (before === null) !== (after === null));
}

/** `formatRelative` of values that may be censored. */
export function relativeOf(change: Change): string {
  const relative = isUndecided(change) ? "" : formatRelative(change);
  return relative === "" ? "" : `${boundSign(change)}${relative}`;
}

/** A difference to a censored value is itself a bound. */
function boundSign({ censored }: Change): string {
  return censored.after ? "> " : censored.before ? "< " : "";
}

/** Half the 95 % confidence interval of a mean over seeds, where there is any. */
function give({ metric, difference, interval }: Change): string {
  if (interval === null || interval[1] === difference) return "";
  return ` ± ${magnitude(interval[1] - (difference ?? 0), metric.unit)}`;
}

/** A difference with its sign. */
function signed(value: number, unit: MetricUnit): string {
  return `${sign(value)}${magnitude(Math.abs(value), unit)}`;
}

function sign(value: number): string {
  return value < 0 ? "-" : "+";
}

function magnitude(value: number, unit: MetricUnit): string {
  switch (unit) {
    case "B":
      return value < 10_000 ? `${formatMean(value)} B` : formatBytes(value);
    case "share":
      // Say "points", since a percentage of a percentage is ambiguous.
      return `${formatPercent(value).replace(" %", "")} points`;
    case "ratio":
      return `${Number(value.toPrecision(3))} ×`;
    default:
      return formatMetric(value, unit);
  }
}

function times(count: number, what: string): string[] {
  return count === 0 ? [] : [`${what} for ${countOf(count, "seed")}`];
}
