// All of these add from left to right. Floating-point addition is not associative, and baselines hold the last digit.

export function sum(values: Iterable<number>): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}

export function sumBy<Item>(items: Iterable<Item>, select: (item: Item, index: number) => number): number {
  let total = 0;
  let index = 0;
  for (const item of items) total += select(item, index++);
  return total;
}

/** The arithmetic mean; NaN for an empty list. */
export function mean(values: readonly number[]): number {
  return sum(values) / values.length;
}

/** The arithmetic mean of one value per item; NaN for an empty list. */
export function meanBy<Item>(items: readonly Item[], select: (item: Item, index: number) => number): number {
  return sumBy(items, select) / items.length;
}

/** The arithmetic mean; null for an empty list. */
export function meanOrNull(values: readonly number[]): number | null {
  return values.length === 0 ? null : mean(values);
}

/** The largest of the values that are there; null for none. */
export function maxOrNull(values: readonly (number | null | undefined)[]): number | null {
  return values.reduce<number | null>((most, one) => (one == null ? most : Math.max(most ?? one, one)), null);
}

/** The unbiased variance of a sample of at least two values. */
export function sampleVariance(values: readonly number[]): number {
  return squaredDeviations(values) / (values.length - 1);
}

/** The mean squared deviation from the mean; 0 for a single value. */
export function populationVariance(values: readonly number[]): number {
  return squaredDeviations(values) / values.length;
}

function squaredDeviations(values: readonly number[]): number {
  const centre = mean(values);
  return sumBy(values, (value) => (value - centre) * (value - centre));
}
