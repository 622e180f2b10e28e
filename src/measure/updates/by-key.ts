import type { TracedKey } from "../../simulation/traced.ts";

/**
 * A map from keys. It is an array by their numbers, since probes look up the key of each info that is sent or stored.
 */
export class ByKey<T> {
  readonly #byIndex: (T | undefined)[] = [];
  readonly #values: T[] = [];

  /** `index` is that of the key. */
  get(index: number): T | undefined {
    return index < this.#byIndex.length ? this.#byIndex[index] : undefined;
  }

  /** A key is set once. */
  set({ index }: TracedKey, value: T): void {
    while (this.#byIndex.length <= index) this.#byIndex.push(undefined);
    this.#byIndex[index] = value;
    this.#values.push(value);
  }

  /** The values, in insertion order. */
  values(): readonly T[] {
    return this.#values;
  }
}
