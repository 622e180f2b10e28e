import { meanBy } from "../../kernel/sum.ts";
import { formatCount } from "../../kernel/units.ts";
import type { RunMetrics } from "../../measure/metrics/metric-values.ts";
import { pairBySeed } from "../../measure/stats/pair-by-seed.ts";
import { isSignificant, usualThreshold } from "../../measure/stats/significance.ts";
import { type DeliveryGap, gapLabel, meanOfMetric } from "../compare/delivery-gap.ts";

/** One side's values in a row. Empty if the side has no ratio there. */
export type RowValues = readonly { readonly seed: number; readonly value: number }[];

/** A cluster that does not do its job looks cheap and fast. Gossip may miss a node now and then, which distorts nothing. */
export function hasRatios({ runs }: { readonly runs: readonly RunMetrics[] }): boolean {
  const isHampered = runs.some(({ metrics }) => metrics["recovery.split"] || metrics.overloaded);
  return !isHampered && (meanOfMetric(runs, "dissemination.delivered") ?? 1) >= 0.99;
}

/** How a chart marks a side for its `loss`; null for no mark. A few missed deliveries get none, as they leave the ratios. */
export function lossMark(side: { readonly runs: readonly RunMetrics[] }, loss: DeliveryGap | null): string | null {
  const label = loss && gapLabel(loss);
  return label === "delivered less" && hasRatios(side) ? null : label;
}

const meanOf = (sample: RowValues): number => meanBy(sample, ({ value }) => value);

/** For each sample, the ratio of its mean to the lowest: `2.6×` or `≈`. The lowest itself has none, nor has any if that is 0. */
export function ratiosOf(samples: readonly RowValues[]): (string | undefined)[] {
  const [lowest = []] = samples.filter(({ length }) => length > 0).sort((a, b) => meanOf(a) - meanOf(b));
  return samples.map((sample) => {
    if (sample.length === 0 || sample === lowest || meanOf(lowest) === 0) return undefined;
    const ratio = meanOf(sample) / meanOf(lowest);
    if (!(ratio > 1 + usualThreshold) || (ratio < maxNoise && isNoise(sample, lowest))) return "≈";
    return `${ratio < 9.95 ? ratio.toFixed(ratio < 1.195 ? 2 : 1) : formatCount(ratio)}×`;
  });
}

/** Few seeds prove little, and `≈` must not hide a difference this large. */
const maxNoise = 1.5;

/** Whether some seed has it the other way round, and a paired t test at 5 % cannot tell the means apart. */
function isNoise(sample: RowValues, lowest: RowValues): boolean {
  const rises = pairBySeed(lowest, sample).map(([low, high]) => high.value - low.value);
  return rises.some((rise) => rise < 0) && !isSignificant(rises, { metric: "", tests: 1, level: 0.05 });
}
