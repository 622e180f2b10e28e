import { sum } from "../kernel/sum.ts";

/**
 * The busiest node's long-term share of the traffic, from each node's bytes in the first half of a window and in all of
 * it; null without traffic. The window's own maximum overstates it, since some node is always unlucky. So its lead over
 * the mean counts only as far as the nodes' differences repeat in both halves (the split-half reliability).
 */
export function busiestShare(firstHalf: Float64Array, whole: Float64Array): number | null {
  const [total, ofFirst] = [sum([...whole]), sum([...firstHalf])];
  if (!(total > 0)) return null;
  const [even, most] = [1 / whole.length, whole.reduce((a, b) => Math.max(a, b)) / total];
  let [common, variance] = [0, 0];
  for (const [node, bytes] of whole.entries()) {
    const first = firstHalf[node] ?? 0;
    common += (first / ofFirst - even) * ((bytes - first) / (total - ofFirst) - even);
    variance += (bytes / total - even) * (bytes / total - even);
  }
  // An empty half, or equal nodes, leave nothing to compare.
  const reliability = Number.isFinite(common / variance) ? Math.min(1, Math.max(0, common / variance)) : 1;
  return most - (1 - reliability) * (most - even);
}
