import type { Duration, Time } from "../../kernel/time.ts";

/** How long one update took to reach 99 % of the nodes. */
export interface UpdateTime {
  readonly publishedAt: Time;
  readonly took: Duration;
  /** Set if the update never reached 99 % of the nodes; `took` is then the time for which it was followed. */
  readonly censored?: true;
}

export const maxSlowestUpdates = 128;

/** Keeps the slowest update in each bin of publication time. Bins widen as they fill, which bounds the memory. */
export class SlowestUpdates {
  readonly #byBin = new Map<number, UpdateTime>();
  #width: Duration = 1;

  add(update: UpdateTime): void {
    this.#keep(update);
    while (this.#byBin.size > maxSlowestUpdates) {
      const kept = this.list();
      this.#width *= 2;
      this.#byBin.clear();
      for (const one of kept) this.#keep(one);
    }
  }

  /** The kept updates, in order of publication. */
  list(): UpdateTime[] {
    return [...this.#byBin.values()].sort((a, b) => a.publishedAt - b.publishedAt);
  }

  #keep(update: UpdateTime): void {
    const bin = Math.floor(update.publishedAt / this.#width);
    const other = this.#byBin.get(bin);
    // An update that never arrived is slower than any that did.
    const isSlower =
      other === undefined || (other.censored === update.censored ? update.took > other.took : update.censored);
    if (isSlower) this.#byBin.set(bin, update);
  }
}
