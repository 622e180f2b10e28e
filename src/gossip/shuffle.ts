// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import type { Environment } from "./environment.ts";

/** A source of random numbers. An object, since V8 does not inline a function of which each node has its own. */
export type Dice = Pick<Environment, "uniform">;

/**
 * The items in an order drawn at random (Fisher and Yates), for what the original leaves to the order of a Go map (B.15). The list
 * itself is left as it is.
 *
 * Rules: B.15.
 */
export function shuffled<T>(items: readonly T[], dice: Dice): readonly T[] {
  if (items.length < 2) return items;
  const result = items.slice();
  for (let rest = result.length; rest > 1; rest--) {
    const chosen = Math.floor(dice.uniform() * rest);
    const last = result[rest - 1]!;
    result[rest - 1] = result[chosen]!;
    result[chosen] = last;
  }
  return result;
}

/** Draws as many numbers as `shuffled` would for so many items, where their order does not matter. */
export function skipShuffle(count: number, dice: Dice): void {
  for (let rest = count; rest > 1; rest--) dice.uniform();
}
