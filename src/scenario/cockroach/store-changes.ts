import type { BackgroundOptions } from "../../gossip/releases/background-options.ts";
import type { Random } from "../../kernel/random.ts";

/** With three replicas, a store holds the leases of a third of its ranges. */
const leaseShare = 1 / 3;

/** Larger thresholds are scaled down to this, so that the time to draw does not grow with them. */
const maxSteps = 16;

/**
 * Draws after how many changes a store publishes its descriptor early. Ranges and leases have a threshold
 * each. A change is as likely to concern a lease as a range, and as likely to add one as to remove one: the cluster is
 * rebalancing, not growing.
 *
 * Rules: B.12.
 */
export function changesUntilPublished(options: BackgroundOptions, random: Random): number {
  const { rangesPerStore, storeChangeShare, minStoreChanges, maxStoreChanges, storeChangeRule = "count" } = options;
  const threshold = (count: number) => Math.ceil(Math.max(minStoreChanges, storeChangeShare * count));
  const ofRanges = Math.min(maxStoreChanges, threshold(rangesPerStore));
  const ofLeases = threshold(Math.floor(rangesPerStore * leaseShare));
  const stride = Math.max(1, Math.min(ofRanges, ofLeases) / maxSteps);
  const isNet = storeChangeRule === "net";
  let [ranges, leases, steps] = [0, 0, 0];
  for (; Math.abs(ranges) < ofRanges / stride && Math.abs(leases) < ofLeases / stride; steps++) {
    const kind = random.below(4);
    const change = isNet && kind % 2 === 0 ? -1 : 1;
    if (kind < 2) ranges += change;
    else leases += change;
  }
  // A random walk takes n² steps to get n away.
  return Math.round(steps * (isNet ? stride * stride : stride));
}
