import { mean, meanOrNull } from "../../../kernel/sum.ts";
import { isCensored } from "../../../measure/metric-values.ts";
import { metricNamed, type RecordedMetric, type RecordedRun } from "../../run/record.ts";
import { isClearMajority, looseMarginOfMean, marginOfMean } from "./noise.ts";
import { finiteValue, isUnfinished, type Outlier, outliersOf, signOf, valuesOf } from "./outliers.ts";

/**
 * `worse` and `better`: by more than the threshold, and beyond noise. `ok`: within the threshold, and twice the
 * threshold is ruled out. `undecided`: none of these. `unmeasured`: no run on either side has a value.
 */
export type MetricResult = "ok" | "better" | "worse" | "undecided" | "unmeasured";

/** One metric against its baseline and a threshold. Values are in the metric's unit. */
export interface JudgedMetric {
  readonly metric: RecordedMetric;
  readonly result: MetricResult;
  /** Means over the seeds that have a value on both sides. Without any, only `before` can have one. */
  readonly before: number | null;
  readonly after: number | null;
  /** Half the confidence interval of their difference; null for fewer than two seeds. */
  readonly margin: number | null;
  /** How many seeds have no value, or only a lower bound. */
  readonly unfinished: { readonly before: number; readonly after: number };
  readonly outliers: readonly Outlier[];
  /** The seed that regressed most; null if none did. */
  readonly worstSeed: number | null;
}

type Pair = readonly [before: RecordedRun, after: RecordedRun];

/**
 * A paired t-test, and a test for outliers. Pairing removes nearly all noise where a change keeps the random numbers,
 * and costs little where it does not.
 */
export function judgeMetric(
  name: string,
  threshold: number,
  before: readonly RecordedRun[],
  after: readonly RecordedRun[],
): JudgedMetric {
  const metric = metricNamed(name);
  const pairs = pairedRuns(before, after);
  const values = pairs.flatMap(([a, b]) => {
    const [was, is] = [finiteValue(a, name), finiteValue(b, name)];
    return was === null || is === null ? [] : [{ seed: a.seed, was, is, regression: signOf(metric) * (is - was) }];
  });
  const regressions = values.map(({ regression }) => regression);
  const recorded = meanOrNull(values.map(({ was }) => was));
  const outliers = outliersOf(metric, threshold, before, after);
  const ofMean = resultOf(regressions, threshold * Math.abs(recorded ?? 0));
  const [worst] = values.filter(({ regression }) => regression > 0).sort((a, b) => b.regression - a.regression);
  const stuck = pairs.find(([a, b]) => !isUnfinished(a, name) && isUnfinished(b, name))?.[1];
  const unfinished = (side: 0 | 1) => pairs.filter((pair) => isUnfinished(pair[side], name)).length;
  return {
    metric,
    result: outliers.length > 0 ? "worse" : withUnfinished(ofMean, pairs, name),
    before: recorded ?? meanOrNull(valuesOf(before, name)),
    after: meanOrNull(values.map(({ is }) => is)),
    margin: values.length < 2 ? null : marginOfMean(regressions),
    unfinished: { before: unfinished(0), after: unfinished(1) },
    outliers,
    worstSeed: (outliers[0] ?? stuck ?? worst)?.seed ?? null,
  };
}

export function pairedRuns(before: readonly RecordedRun[], after: readonly RecordedRun[]): Pair[] {
  const bySeed = new Map(before.map((run) => [run.seed, run]));
  return after.flatMap((run): Pair[] => {
    const recorded = bySeed.get(run.seed);
    return recorded === undefined ? [] : [[recorded, run]];
  });
}

/** `regressions`: by how much each seed got worse. */
function resultOf(regressions: readonly number[], allowed: number): MetricResult {
  if (regressions.length === 0) return "unmeasured";
  if (regressions.every((regression) => regression === 0)) return "ok";
  const [shift, margin] = [mean(regressions), marginOfMean(regressions)];
  if (Math.abs(shift) > Math.max(allowed, margin)) return shift > 0 ? "worse" : "better";
  // A few seeds that got far worse widen the interval, and would hide that all the others got worse too.
  const worseSeeds = regressions.filter((regression) => regression > allowed).length;
  if (shift > allowed && isClearMajority(worseSeeds, regressions.length)) return "worse";
  return shift <= allowed && shift + looseMarginOfMean(regressions) <= 2 * allowed ? "ok" : "undecided";
}

/** The mean flatters a side in which more seeds never finished, and lower bounds prove nothing. */
function withUnfinished(ofMean: MetricResult, pairs: readonly Pair[], name: string): MetricResult {
  const stuck = pairs.map(([a, b]) => Number(isUnfinished(b, name)) - Number(isUnfinished(a, name)));
  const ofStuck = resultOf(stuck, 0);
  if (ofStuck === "worse" || ofStuck === "better") return ofStuck;
  if (ofMean === "worse") return ofMean;
  const isOpen = pairs.some(([a, b]) => isCensored(b, name) && a.metrics[name] !== b.metrics[name]);
  return isOpen || mean(stuck) > 0 ? "undecided" : ofMean;
}
