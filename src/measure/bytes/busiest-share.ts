import { assertDefined } from "../../kernel/assert.ts";
import { sum } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";

interface BusiestNode {
  readonly share: number;
  /** The id of the busiest node, or null if its lead is mostly luck. */
  readonly node: number | null;
}

interface Snapshot {
  readonly time: Time;
  readonly sent: Float64Array;
}

/** The gap between two snapshots may grow to this share of their age. */
const maxGap = 1 / 8;

/**
 * Each node's wire bytes at earlier times, kept because only a run's end shows when its steady state began. Old
 * snapshots are thinned out, so a long run takes little room, and a short span at its end still has two halves.
 */
export class SenderHistory {
  next: Time;
  readonly #bin: Duration;
  readonly #snapshots: Snapshot[] = [];

  constructor(start: Time, bin: Duration) {
    this.next = start;
    this.#bin = bin;
  }

  /** The history so far, which later snapshots do not thin out. */
  copy(): SenderHistory {
    const copy = new SenderHistory(this.next, this.#bin);
    copy.#snapshots.push(...this.#snapshots);
    return copy;
  }

  /** Takes a snapshot for the bin of `now`, before its first message. */
  record(now: Time, sent: Float64Array): void {
    const time = now - ((now - this.next) % this.#bin);
    const all = this.#snapshots;
    for (let index = all.length - 2; index > 0; index--) {
      const [earlier, later] = [assertDefined(all[index - 1]).time, assertDefined(all[index + 1]).time];
      if (later - earlier <= maxGap * (time - later)) all.splice(index, 1);
    }
    all.push({ time, sent: sent.slice() });
    this.next = time + this.#bin;
  }

  /** The busiest node from about `from` on, and its long-term share of the traffic; null without traffic. */
  busiestSince(from: Time, sent: Float64Array): BusiestNode | null {
    const firstFrom = (start: Time): Snapshot | undefined => this.#snapshots.find(({ time }) => time >= start);
    const first = firstFrom(from) ?? this.#snapshots.at(-1);
    if (first === undefined) return null;
    const since = (totals: Float64Array): Float64Array =>
      totals.map((bytes, node) => Math.max(0, bytes - (first.sent[node] ?? 0)));
    return busiestNode(since(firstFrom((first.time + this.next) / 2)?.sent ?? sent), since(sent));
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
