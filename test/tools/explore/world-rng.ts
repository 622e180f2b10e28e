import { assertDefined } from "../../../src/kernel/assert.ts";
import type { Random } from "../../../src/kernel/random.ts";

/** The draws of which random worlds are made. */
export class WorldRng {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  chance(share: number): boolean {
    return this.#random.uniform() < share;
  }

  /** A whole number from `least` to `most`. */
  between(least: number, most: number): number {
    return least + this.#random.below(most - least + 1);
  }

  of<T>(items: readonly T[]): T {
    return assertDefined(items[this.#random.below(items.length)]);
  }

  sample<T>(items: readonly T[], count: number): T[] {
    return this.#random.sample(items, count);
  }

  /** Some of the options. */
  some(share: number, options: readonly string[]): string[] {
    return options.filter(() => this.chance(share));
  }
}
