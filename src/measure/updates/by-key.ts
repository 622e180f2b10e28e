import type { TracedKey } from "../../simulation/traced.ts";

/** A map from keys, stored as an array by key index, since probes look up every info that is sent or stored. */
export class ByKey<T> {
  readonly #byIndex: (T | undefined)[] = [];
  readonly #values: T[] = [];

  get(index: number): T | undefined {
    return index < this.#byIndex.length ? this.#byIndex[index] : undefined;
  }

  /** Adds the value of a key, which must not have one yet. */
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
