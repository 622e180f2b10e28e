import { type Duration, millisecond } from "../../../kernel/time.ts";

export type SitePair = readonly [from: number, to: number];

/**
 * The pairs whose 0 means "in one place". Measured matrices also write 0 for a lost probe, so a table's zeros count only
 * if the sites of each such pair are equally far from all others.
 */
export function colocatedPairs(
  names: readonly string[],
  latency: readonly (Duration | undefined)[],
  zeros: readonly SitePair[],
): SitePair[] {
  const size = names.length;
  const measured = (a: number, b: number) => latency[a * size + b] ?? latency[b * size + a];
  const pairs = zeros.filter(([a, b]) => measured(a, b) === undefined);
  if (pairs.length === 0) return [];
  const known = Float64Array.from(latency, (_, at) => measured(Math.floor(at / size), at % size) ?? Number.NaN);
  for (const [a, b] of pairs) known[a * size + b] = known[b * size + a] = 0;
  const areAlike = ([a, b]: SitePair) =>
    names.every((_, other) => other === a || other === b || !differ(known[a * size + other], known[b * size + other]));
  // One pair for each site is evidence enough, and keeps the time quadratic.
  return [...new Map(pairs)].every(areAlike) ? pairs : [];
}

/** By more than rounding and noise; false if either is unknown. */
function differ(a: Duration = Number.NaN, b: Duration = Number.NaN): boolean {
  return Math.abs(a - b) > millisecond / 2 + 0.15 * Math.min(a, b);
}
