// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.

import type { Environment } from "../environment.ts";
import { IntList } from "./records/int-list.ts";

/** A source of random numbers. An object, since V8 does not inline a function of which each node has its own. */
export type Rng = Pick<Environment, "uniform">;

/**
 * The items in an order drawn at random (Fisher and Yates), for what the original leaves to the order of a Go map
 * (B.15). The list itself is left as it is.
 *
 * Rules: B.15.
 */
export function shuffled<T>(items: readonly T[], rng: Rng): readonly T[] {
  if (items.length < 2) return items;
  return Array.from(drawOrder(items.length, rng, new IntList()).values(), (place) => items[place]!);
}

/** Fills `order` with the numbers below `count`, in the order in which `shuffled` would put them. */
export function drawOrder(count: number, rng: Rng, order: IntList): IntList {
  order.length = 0;
  for (let place = 0; place < count; place++) order.push(place);
  for (let rest = count; rest > 1; rest--) {
    const chosen = Math.floor(rng.uniform() * rest);
    const last = order.at(rest - 1);
    order.set(rest - 1, order.at(chosen));
    order.set(chosen, last);
  }
  return order;
}

/** Draws as many numbers as `shuffled` would for so many items, where their order does not matter. */
export function skipShuffle(count: number, rng: Rng): void {
  for (let rest = count; rest > 1; rest--) rng.uniform();
}
