import { exactPercent, formatPercent } from "../../../kernel/units.ts";
import type { RunMetrics } from "../../../measure/metric-values.ts";
import { formatRelative, signed } from "../../compare/change-words.ts";
import { type DeliveryGap, formatDeliveryGap, gapOf } from "../../compare/delivery-gap.ts";
import { countOf, formatMetric, shortList } from "../../format.ts";
import { keysOf } from "../../run/record.ts";
import { rowLabel, withoutDetails } from "../../scorecard/rows.ts";
import { isUnsteady } from "../../scorecard/rule.ts";
import { type GateResult, openMetrics } from "./gate.ts";
import type { JudgedMetric } from "./judge.ts";
import { maxSeeds, minSeeds, type Sensitivity } from "./sensitivity.ts";

/** The verdict, after any shortfall that it must be read with. */
export function formatGateWith(gate: GateResult, shortfall: DeliveryGap | null): string {
  if (shortfall === null || gate.lapses?.length) return formatGate(gate);
  const parts = [formatDeliveryGap(shortfall), formatGate(gate)];
  return (gate.result === "worse" ? parts.reverse() : parts).join("; ");
}

/** `worse by more than 5 %: wire bytes +12 %; most in infos (load)`. */
export function formatGate(gate: GateResult): string {
  const [lapse] = gate.lapses ?? [];
  if (lapse !== undefined) return formatDeliveryGap(gapOf(lapse));
  const { result, metrics } = gate;
  const threshold = exactPercent(gate.threshold);
  const list = (some: readonly JudgedMetric[]) =>
    shortList(
      largestFirst(some).map((one) => `${rowLabel(one.metric.name)} ${formatShift(one)}`),
      3,
    );
  const gatesBytes = metrics.some(({ metric: { unit } }) => unit === "B" || unit === "B/s");
  if (result === "ok")
    return `no regression beyond the threshold of ${threshold}${gatesBytes ? "" : "; baseline.metrics gates no bytes"}`;
  if (result === "undecided") return `cannot tell at a threshold of ${threshold}: ${list(openMetrics(metrics))}`;
  const moved = metrics.filter((one) => one.result === result);
  const source = moved.some(({ metric }) => isTotal(metric)) ? mainSource(gate) : "";
  if (moved.some(({ outliers }) => outliers.length === 0))
    return `${result} by more than ${threshold}: ${list(moved)}${source}`;
  const seeds = [...new Set(moved.flatMap(({ outliers }) => outliers.map(({ seed }) => seed)))];
  const which =
    seeds.length > maxOutliers ? `${seeds.length} seeds` : `seed${seeds.length > 1 ? "s" : ""} ${seeds.join(", ")}`;
  return `worse: ${which} far outside the baseline in ${moved.map(({ metric }) => rowLabel(metric.name)).join(", ")}${source}`;
}

const maxOutliers = 4;

function largestFirst(metrics: readonly JudgedMetric[]): JudgedMetric[] {
  const size = ({ before, after }: JudgedMetric) =>
    before && after ? Math.max(after / before, before / after) : Number.MAX_VALUE;
  return withoutDetails(metrics).toSorted((a, b) => size(b) - size(a));
}

/** Only the totals are broken down by source. */
export function isTotal({ name, unit }: JudgedMetric["metric"]): boolean {
  return unit === "B" && !/^bytes\.(?:per|crossSite)/.test(name);
}

function mainSource({ sources }: GateResult): string {
  const payload = sources.find(({ area }) => area === "bytes");
  const part = payload?.parts[0]?.metric.name;
  const overhead = sources.find(({ area }) => area === "wire")?.parts[0];
  if (Math.abs(overhead?.difference ?? 0) > Math.abs(payload?.total?.difference ?? 0))
    return "; most in transport overhead";
  if (part === undefined) return "";
  const key = part === "bytes.infos" ? keysOf(payload?.keys[0]?.metric.name ?? "") : null;
  return `; most in ${part.split(".").at(-1)}${key === null ? "" : ` (${key})`}`;
}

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
