import { formatPercent } from "../../../kernel/units.ts";
import type { RunMetrics } from "../../../measure/metric-values.ts";
import { formatRelative, signed } from "../../compare/change-words.ts";
import { countOf, formatMetric, shortList } from "../../format.ts";
import { isUnsteady } from "../../scorecard/rule.ts";
import { type GateResult, openMetrics } from "./gate.ts";
import type { JudgedMetric } from "./judge.ts";
import { maxSeeds, minSeeds, type Sensitivity } from "./sensitivity.ts";

const maxOutliers = 4;

function formatShift({ metric, before, after }: JudgedMetric): string {
  if (before === null || after === null) return "(no value)";
  if (before === after) return "0 %";
  return before === 0 ? signed(after, metric.unit) : formatRelative({ relative: (after - before) / Math.abs(before) });
}

/** A metric's name, both means, their change, its noise and the result. */
export function gateRow(judged: JudgedMetric): string[] {
  const { metric, before, after, margin, result, unfinished } = judged;
  const value = (mean: number | null) => (mean === null ? "–" : formatMetric(mean, metric.unit));
  const noise = margin === null ? "–" : `± ${before ? formatPercent(margin / Math.abs(before)) : value(margin)}`;
  const stuck =
    unfinished.before + unfinished.after === 0 ? "" : ` (unfinished seeds: ${unfinished.before} → ${unfinished.after})`;
  const shift = before === null ? "–" : formatShift(judged);
  return [
    metric.name,
    value(before),
    value(after),
    shift,
    noise,
    result === "unmeasured"
      ? "no value"
      : result + (judged.outliers.length > 0 ? `: ${countOf(judged.outliers.length, "outlier")}` : "") + stuck,
  ];
}

/** A line that names the metric's outliers; none if it has none. */
export function outlierLines({ metric: { name, unit }, outliers }: JudgedMetric): string[] {
  const [first] = outliers;
  if (first === undefined) return [];
  const seeds = outliers.map(
    ({ seed, value, isCensored }) =>
      `${value === null ? "no value" : formatMetric(value, unit, isCensored)} in seed ${seed}`,
  );
  return [
    `${name}: ${shortList(seeds, maxOutliers)}; the worst recorded seed had ${formatMetric(first.worstRecorded, unit)}`,
  ];
}

/** Why a recording goes on, up to `seeds`. */
export function formatMoreSeeds(all: readonly Sensitivity[], seeds: number): string {
  const noisiest = all.reduce((a, b) => (b.seedsNeeded > a.seedsNeeded ? b : a));
  return `recording ${seeds} seeds because of the noise in ${noisiest.metric}; for fewer, ${lessNoise}`;
}

/** What a baseline that was just recorded can detect, and what to do if that is too little. */
export function sensitivityLines(all: readonly Sensitivity[], seeds: number): string[] {
  const sizes = all.flatMap(({ metric, detectable }) =>
    detectable === null ? [] : `${formatPercent(detectable)} in ${metric}`,
  );
  const lines = [
    `recorded ${countOf(seeds, "seed")}${sizes.length === 0 ? "" : `; reliably detects a regression of ${sizes.join(", ")}`}`,
  ];
  for (const { metric, unfinished } of all.filter((one) => one.unfinished > 0))
    lines.push(
      `${metric} has no final value in ${unfinished} of ${countOf(seeds, "seed")}, and cannot be judged there`,
    );
  const noisy = all.filter(({ isTooNoisy }) => isTooNoisy);
  if (noisy.length > 0)
    lines.push(`too noisy for the threshold: ${noisy.map(({ metric }) => metric).join(", ")}; checks may be undecided`);
  if (seeds < minSeeds) lines.push(`so few seeds can miss rare regressions; ${removeSeeds}`);
  else if (noisy.length > 0) lines.push(...noiseAdvice(noisy));
  return lines;
}

function noiseAdvice(noisy: readonly Sensitivity[]): string[] {
  const needed = Math.max(...noisy.map(({ seedsNeeded }) => seedsNeeded));
  const seeds = needed <= 5 * maxSeeds ? `set seeds: ${needed}, ` : "more seeds hardly help; ";
  const startUp = "if most updates are published while nodes join, leave that phase out, as in measure: { from: 3 s }";
  return [seeds + lessNoise, ...(noisy.some(({ metric }) => metric.startsWith("dissemination.t")) ? [startUp] : [])];
}

/** What to do about an undecided check. */
export function undecidedAdvice({ metrics }: GateResult, runs: readonly RunMetrics[]): string {
  if (openMetrics(metrics).every(({ metric }) => isUnsteady(runs, metric.name)))
    return "to decide, run for longer: a rate that never settles may be a leak";
  if (openMetrics(metrics).every(({ unfinished }) => unfinished.after > 0))
    return "to decide, let every run reach a final value, or change baseline.metrics";
  return `to decide, ${runs.length < minSeeds ? removeSeeds : `record more seeds, ${lessNoise}`}`;
}

const removeSeeds = "remove `seeds` from the scenario, and --update records enough";
const lessNoise = "raise the threshold, or change baseline.metrics";
