import { mean, sampleVariance } from "../../kernel/sum.ts";
import { isOf } from "../../scenario/metrics/catalog.ts";

/** Which difference is tested, and the number of comparisons from which it was picked (Bonferroni's correction). */
export interface Hypothesis {
  readonly metric: string;
  readonly tests: number;
  /** The two-sided significance level of all these tests together. */
  readonly level?: number;
  /** This many seeds may prove a difference, however many tests there are. */
  readonly enoughSeeds?: number;
}

/** The significance level for one metric. A verdict covers about ten, and may be wrong among equals in 5 % of cases. */
const usualLevel = 0.005;

/** The relative difference that is too small to matter, unless a gate sets its own. */
export const usualThreshold = 0.05;

const maxSeeds = 1000;

/** Whether the mean of paired differences is clearly not 0, by Student's t test. */
export function isSignificant(differences: readonly number[], hypothesis: Hypothesis): boolean {
  return wouldShow(effectSize(differences), differences.length, hypothesis);
}

/** The number of seeds with which a difference like this one would be clear, or null if a thousand would not do. */
export function seedsToShow(differences: readonly number[], hypothesis: Hypothesis): number | null {
  // The effect is discounted, since a few seeds overrate it as often as not.
  const effect = 0.7 * effectSize(differences);
  const counts = [5, 10, 20, 50, 100, 200, 500, maxSeeds];
  return counts.find((count) => count > differences.length && wouldShow(effect, count, hypothesis)) ?? null;
}

/** Whether `count` of `total` is more than half beyond chance, by the exact sign test. */
export function isClearMajority(count: number, total: number, hypothesis: Hypothesis): boolean {
  return 2 * upperTail(count, 0, total, (k) => (total - k) / (k + 1)) < levelOf(hypothesis);
}

function levelOf({ level = usualLevel, tests }: Hypothesis): number {
  return level / tests;
}

export interface Proportion {
  readonly hits: number;
  readonly count: number;
}

/** The chance that `b` gets at least its share of all hits if both have the same rate (Fisher's exact test). */
export function fisherTail(a: Proportion, b: Proportion): number {
  const hits = a.hits + b.hits;
  const step = (k: number) => ((hits - k) * (b.count - k)) / ((k + 1) * (a.count - hits + k + 1));
  return upperTail(b.hits, Math.max(0, hits - a.count), Math.min(hits, b.count), step);
}

/** The chance of `observed` or more. `step(k)` is the chance of k + 1 over that of k, since factorials overflow. */
function upperTail(observed: number, least: number, most: number, step: (k: number) => number): number {
  let [tail, rest] = [1, 0];
  for (let k = observed, term = 1; k < most; k++) {
    term *= step(k);
    tail += term;
  }
  for (let k = observed, term = 1; k > least; k--) {
    term /= step(k - 1);
    rest += term;
  }
  return 1 / (1 + rest / tail);
}

/** The mean in units of the standard deviation. */
function effectSize(differences: readonly number[]): number {
  const centre = mean(differences);
  return centre === 0 ? 0 : Math.abs(centre) / Math.sqrt(sampleVariance(differences));
}

/**
 * The fewest seeds that can rank `pairs` pairs of sides. The t test is fooled by values with two modes, such as times a
 * redial apart: one side gets the lower and the other the higher in a quarter of the seeds. With this many seeds, that
 * happens in all of them for under 5 % of the comparisons, up to seven sides.
 */
export function seedsToRank(pairs: number): number {
  return pairs <= 1 ? 3 : pairs <= 6 ? 4 : 5;
}

/** The fewest seeds that can show a difference. Sums of bytes have one mode, so the fewest of all will do. */
function minSeeds({ metric, tests }: Hypothesis): number {
  return seedsToRank(isOf(metric, "traffic", "steady") ? 1 : tests);
}

function wouldShow(effect: number, seeds: number, hypothesis: Hypothesis): boolean {
  if (seeds < Math.min(minSeeds(hypothesis), hypothesis.enoughSeeds ?? maxSeeds)) return false;
  return (
    effect === Number.POSITIVE_INFINITY || studentTails(effect * Math.sqrt(seeds), seeds - 1) < levelOf(hypothesis)
  );
}

/** The chance that Student's t exceeds ±`t` (Abramowitz and Stegun, 26.7.3 and 26.7.4). */
export function studentTails(t: number, freedom: number): number {
  const cosineSquared = freedom / (freedom + t * t);
  const isOdd = freedom % 2 === 1;
  let series = 0;
  let term = isOdd ? Math.sqrt(cosineSquared) : 1;
  for (let power = freedom % 2; power <= freedom - 2; power += 2) {
    series += term;
    term *= (cosineSquared * (power + 1)) / (power + 2);
  }
  const within = Math.sqrt(1 - cosineSquared) * series;
  return 1 - (isOdd ? (2 / Math.PI) * (arcTangent(t / Math.sqrt(freedom)) + within) : within);
}

/** The arc tangent by halving the angle, since the last digit of the built-in function depends on the engine. */
function arcTangent(tangent: number): number {
  return tangent > 1e-8 ? 2 * arcTangent(tangent / (1 + Math.sqrt(1 + tangent * tangent))) : tangent;
}
