import { sum } from "../kernel/sum.ts";
import { type Duration, second, type Time } from "../kernel/time.ts";

/**
 * The network reports bytes when a host queues them. This follows what the uplinks have not carried by the end of each
 * bin, so that those bytes count in the bin in which they leave, or not at all.
 */
export class UplinkBacklog {
  readonly #bin: Duration;
  /** By node id - 1: the bytes that fit into one bin, and those that wait or have left in the current one. */
  readonly #capacities: readonly number[];
  readonly #loads: Float64Array;
  readonly #backlogs: number[] = [];

  /** `rates`: bits per second, by node id - 1. */
  constructor(rates: readonly number[], bin: Duration) {
    this.#bin = bin;
    this.#capacities = rates.map((rate) => (rate * bin) / (8 * second));
    this.#loads = new Float64Array(rates.length);
  }

  add(time: Time, node: number, bytes: number): void {
    this.#advance(time);
    this.#loads[node - 1] = (this.#loads[node - 1] ?? 0) + bytes;
  }

  /** The bytes that wait in all uplinks at the end of each bin. The last bin may be cut short. */
  finish(time: Time): readonly number[] {
    this.#advance(time);
    if (time % this.#bin > 0) this.#closeBin((time % this.#bin) / this.#bin);
    return this.#backlogs;
  }

  #advance(time: Time): void {
    while (time >= (this.#backlogs.length + 1) * this.#bin) this.#closeBin(1);
  }

  #closeBin(share: number): void {
    for (const [index, capacity] of this.#capacities.entries())
      this.#loads[index] = Math.max(0, (this.#loads[index] ?? 0) - share * capacity);
    this.#backlogs.push(Math.ceil(sum(this.#loads)));
  }
}
