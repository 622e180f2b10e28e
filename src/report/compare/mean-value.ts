import { mean } from "../../kernel/sum.ts";
import type { RunMetrics } from "../../measure/metrics/metric-values.ts";
import type { Metric } from "../../scenario/metrics/metric.ts";
import { formatShare } from "../delivery.ts";
import { absentMetric, describeMetric, isMilestone } from "../format.ts";

/** One metric over the runs of one side. */
export interface MeanValue {
  /** The mean; null if only some runs have a value, or only some finished, since their mean would flatter the side. */
  readonly value: number | null;
  /** The value of some run is only a lower bound. */
  readonly isCensored: boolean;
  /** Some run never got there. */
  readonly isNever?: true;
  /** `1.32 s`, `> 55 s`, `never`, `never (1 of 3 seeds)`, `131 ms, unfinished in 1 of 5 seeds`. */
  readonly words: string;
  /** Where `words` goes on to count seeds: the value, and those clauses. */
  readonly parts?: readonly string[];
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
    return withClause(others, " ", `(${values.length} of ${runs.length} seeds)`);
  }
  if (missing > 0) {
    const absent: MeanValue = {
      value: null,
      isCensored: false,
      ...(isMilestone(name) && { isNever: true }),
      words: absentMetric(name),
    };
    return values.length === 0 ? absent : withClause(absent, " ", `(${missing} of ${runs.length} seeds)`);
  }
  const finished = runs.filter(({ censored }) => !censored?.includes(name));
  const isCensored = finished.length < runs.length;
  if (isCensored && finished.length > 0 && unit !== "share") {
    const clause = `unfinished in ${runs.length - finished.length} of ${runs.length} seeds`;
    return withClause({ ...meanValueOf(finished, { name, unit }), isCensored }, ", ", clause);
  }
  const value = mean(values);
  return {
    value,
    isCensored,
    words: unit === "share" ? formatShare(value) : describeMetric({ name, unit }, value, isCensored),
  };
}

function withClause({ words, parts = [words], ...rest }: MeanValue, separator: string, clause: string): MeanValue {
  return { ...rest, value: null, words: words + separator + clause, parts: [...parts, clause] };
}
