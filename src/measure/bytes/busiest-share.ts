import { assertDefined } from "../../kernel/assert.ts";
import { sum } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";

interface BusiestNode {
  readonly share: number;
  /** The id of the busiest node, or null if its lead is mostly luck. */
  readonly node: number | null;
}

const maxSnapshots = 32;

/** Each node's wire bytes at evenly spaced times, kept because only a run's end shows when its steady state began. */
export class SenderHistory {
  next: Time;
  readonly #start: Time;
  #step: Duration;
  #snapshots: Float64Array[] = [];

  constructor(start: Time, bin: Duration) {
    this.next = start;
    this.#start = start;
    this.#step = bin;
  }

  /** Takes the snapshots that are due by `time`. The steps widen, so that a long run takes no more room. */
  record(time: Time, sent: Float64Array): void {
    const snapshot = sent.slice();
    while (this.next <= time) {
      if (this.#snapshots.push(snapshot) > maxSnapshots) {
        this.#snapshots = this.#snapshots.filter((_, index) => index % 2 === 0);
        this.#step *= 2;
      }
      this.next = this.#start + this.#snapshots.length * this.#step;
    }
  }

  /**
   * The busiest node from about `from` on, and its long-term share of the traffic; null without traffic. `queued` has
   * the bytes that each node queued, and `sent` the part of them that its links carried.
   */
  busiestSince(from: Time, queued: Float64Array, sent: Float64Array): BusiestNode | null {
    const count = this.#snapshots.length;
    if (count === 0) return null;
    const first = Math.min(Math.max(0, Math.ceil((from - this.#start) / this.#step)), count - 1);
    const before = assertDefined(this.#snapshots[first]);
    const since = (totals: Float64Array): Float64Array =>
      totals.map((bytes, node) => ((bytes - (before[node] ?? 0)) * (sent[node] ?? 0)) / (queued[node] || 1));
    return busiestNode(since(this.#snapshots[Math.ceil((first + count) / 2)] ?? queued), since(queued));
  }
}

/**
 * The busiest node's long-term share of the traffic, from each node's bytes in the first half of a window and in all of
 * it; null without traffic. The window's own maximum overstates it, since some node is always unlucky. So unless it
 * leads in both halves, its lead over the mean counts only as far as the nodes' differences repeat (the split-half
 * reliability).
 */
export function busiestNode(firstHalf: Float64Array, whole: Float64Array): BusiestNode | null {
  const [total, ofFirst] = [sum([...whole]), sum([...firstHalf])];
  if (!(total > 0)) return null;
  const top = whole.reduce((a, b) => Math.max(a, b));
  const [even, most] = [1 / whole.length, top / total];
  let [common, variance] = [0, 0];
  for (const [node, bytes] of whole.entries()) {
    const first = firstHalf[node] ?? 0;
    common += (first / ofFirst - even) * ((bytes - first) / (total - ofFirst) - even);
    variance += (bytes / total - even) * (bytes / total - even);
  }
  const node = whole.indexOf(top);
  const halves = [firstHalf, whole.map((bytes, other) => bytes - (firstHalf[other] ?? 0))];
  const leadsTwice = halves.every((half) => half.every((bytes, other) => other === node || bytes < (half[node] ?? 0)));
  // An empty half, or equal nodes, leave nothing to compare.
  const reliability =
    !leadsTwice && Number.isFinite(common / variance) ? Math.min(1, Math.max(0, common / variance)) : 1;
  return { share: most - (1 - reliability) * (most - even), node: reliability < 0.5 ? null : node + 1 };
}
