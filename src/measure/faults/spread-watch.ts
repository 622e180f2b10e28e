import type { Duration, Time } from "../../kernel/time.ts";
import type { ActiveFault } from "../impact/active-fault.ts";
import { Sample } from "../stats/sample.ts";

/** A published version that reached every node, and how long that took. */
export interface CompletedSpread {
  readonly publishedAt: Time;
  readonly took: Duration;
}

/** A version that a live node has missed, and still lacks at the end. */
export interface LackingVersion {
  /** The time of the version's publication, or of the node's start if that was later. */
  readonly since: Time;
  readonly isExpired: boolean;
  /** The faults that lay on the version's way to the node. */
  readonly faults: readonly ActiveFault[];
}

interface WatchedFault {
  /** The time that 99 % of the versions before the fault took to reach every node. */
  usual: Duration | null;
  to: Time | null;
  /** The first version published after the fault that took no longer. */
  first: CompletedSpread | null;
}

/**
 * Measures how long after each fault infos spread as fast as before it. Each version is considered once, when it has
 * reached every node.
 */
export class SpreadWatch {
  readonly #took = new Sample();
  readonly #faults: WatchedFault[] = [];
  /** The faults that began with the latest event. A spread that ends at that moment still counts as before them. */
  #beginning: { readonly time: Time; readonly faults: WatchedFault[] } = { time: 0, faults: [] };
  /** The faults that are over, and from which dissemination has not recovered. */
  #open: WatchedFault[] = [];

  faultBegan(time: Time): void {
    const fault: WatchedFault = { usual: null, to: null, first: null };
    this.#faults.push(fault);
    if (time > this.#beginning.time) this.#settleBeginnings(time);
    this.#beginning.faults.push(fault);
  }

  /** Records the end of a fault. `index` is the number of faults that began before it. */
  faultEnded(time: Time, index: number): void {
    const fault = this.#faults[index];
    if (fault === undefined) return;
    fault.to = time;
    this.#open.push(fault);
  }

  spread(time: Time, spread: CompletedSpread): void {
    if (time > this.#beginning.time) this.#settleBeginnings(time);
    this.#took.add(spread.took);
    if (this.#open.length === 0) return;
    for (const fault of this.#open) {
      const { usual, to, first } = fault;
      if (usual === null || to === null || spread.took > usual || spread.publishedAt < to) continue;
      if (first === null || spread.publishedAt < first.publishedAt) fault.first = spread;
    }
    // An earlier version that spread as fast would have arrived by now.
    this.#open = this.#open.filter(
      ({ usual, first }) => usual !== null && (first === null || time <= first.publishedAt + usual),
    );
  }

  /** When the first version that spread as fast as before the fault had reached every node; null if none did. */
  recoveredAt(index: number): Time | null {
    const first = this.#faults[index]?.first ?? null;
    return first === null ? null : first.publishedAt + first.took;
  }

  #settleBeginnings(time: Time): void {
    const { faults } = this.#beginning;
    if (faults.length > 0) {
      const usual = this.#took.quantile(99);
      for (const fault of faults) fault.usual = usual;
    }
    this.#beginning = { time, faults: [] };
  }
}
