import { mean } from "../../kernel/sum.ts";
import type { RunMetrics } from "../../measure/metric-values.ts";
import type { Metric } from "../../scenario/metrics/metric.ts";
import { formatShare } from "../delivery.ts";
import { absentMetric, describeMetric, isMilestone } from "../format.ts";

/** One metric over the runs of one side. */
export interface MeanValue {
  /** The mean; null unless every run has a value, since the mean of the others would flatter the side. */
  readonly value: number | null;
  /** The value of some run is only a lower bound, and so is the mean. */
  readonly isCensored: boolean;
  /** Some run never got there. */
  readonly isNever?: true;
  /** `1.32 s`, `> 55 s`, `never`, `never (1 of 3 seeds)`. */
  readonly words: string;
}

export function meanValueOf(runs: readonly RunMetrics[], { name, unit }: Pick<Metric, "name" | "unit">): MeanValue {
  const values = runs.flatMap(({ metrics }) => metrics[name] ?? []).filter(Number.isFinite);
  const missing = runs.length - values.length;
  if (runs.length === 0) return { value: null, isCensored: false, words: absentMetric("") };
  if (missing > 0 && values.length > 0 && !isMilestone(name)) {
    const others = meanValueOf(
      runs.filter(({ metrics }) => Number.isFinite(metrics[name])),
      { name, unit },
    );
    return { ...others, value: null, words: `${others.words} (${values.length} of ${runs.length} seeds)` };
  }
  if (missing > 0) {
    const some = values.length === 0 ? "" : ` (${missing} of ${runs.length} seeds)`;
    return {
      value: null,
      isCensored: false,
      ...(isMilestone(name) && { isNever: true }),
      words: `${absentMetric(name)}${some}`,
    };
  }
  const value = mean(values);
  const isCensored = runs.some(({ censored }) => censored?.includes(name));
  return {
    value,
    isCensored,
    words: unit === "share" ? formatShare(value) : describeMetric({ name, unit }, value, isCensored),
  };
}
