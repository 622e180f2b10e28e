import { plainFactor } from "../../measure/significance.ts";
import { metricNamed } from "../run/record.ts";

/** `7.7 × slower in each of 3 seeds`; null unless `values` are plainly above `base`. */
export function formatPlainDifference(
  metric: string,
  values: readonly number[],
  base: readonly number[],
): string | null {
  const factor = plainFactor(values, base);
  if (factor === null) return null;
  const word = metricNamed(metric).unit === "ns" ? "slower" : "higher";
  return `${factor.toFixed(1)} × ${word} in each of ${values.length} seeds`;
}

export function formatRankingNeeds(seeds: number | null): string {
  return `ranking needs ${seeds === null ? "more" : `about ${seeds}`}`;
}
