import { isDistance, isOtherTime, latencyRank, metresIn } from "../../table/headings.ts";
import { show } from "../../written.ts";

/**
 * The headings that are likeliest to hold latencies; several where that is ambiguous. A distance counts only if its
 * heading or the scenario's `unit` says what it measures in.
 */
export function latencyColumns(headings: readonly string[], unit: string | undefined): string[] {
  const choices = [
    unit === "km" ? headings.filter(isDistance) : bestNamed(headings.filter((name) => !isOtherTime(name))),
    headings.filter((name) => /^(?:weight|w|value|column \d+)$/i.test(name)),
    headings.filter((name) => name === "label"),
    unit === undefined ? headings.filter(metresIn) : [],
  ];
  return choices.find(({ length }) => length > 0) ?? [];
}

/** None where no heading says anything of latencies. */
export function bestNamed(headings: readonly string[]): string[] {
  const ranks = headings.map(latencyRank);
  const best = ranks.reduce((least, rank) => Math.min(least, rank), Number.POSITIVE_INFINITY);
  return Number.isFinite(best) ? headings.filter((_, index) => ranks[index] === best) : [];
}

/** For numeric columns of which none is named as a latency. `column` alone would make milliseconds of any of them. */
export function columnAdvice(headings: readonly string[]): string {
  const distance = headings.find(isDistance);
  return distance === undefined
    ? `if ${headings.slice(0, 10).map(show).join(" or ")} is one, name it with "column", and give its "unit"`
    : `if ${show(distance)} is in kilometres, write "unit: km"; for a time, give its "column" and "unit"`;
}
