import { mean, meanOrNull, sum } from "../kernel/sum.ts";

/**
 * The busiest node's long-term share of the traffic, from each node's bytes in the first half of a window and in all of
 * it; null without traffic. The window's own maximum overstates it, since some node is always unlucky, and
 * cross-validation (choosing the node in one half, and measuring it in the other) understates it. This is their mean.
 */
export function busiestShare(firstHalf: Float64Array, whole: Float64Array): number | null {
  const secondHalf = whole.map((bytes, node) => bytes - (firstHalf[node] ?? 0));
  const shareIn = (measured: Float64Array, chosenIn: Float64Array): number =>
    (measured[chosenIn.indexOf(chosenIn.reduce((a, b) => Math.max(a, b)))] ?? 0) / sum([...measured]);
  const crossValidated = mean([shareIn(firstHalf, secondHalf), shareIn(secondHalf, firstHalf)]);
  const estimates = [shareIn(whole, whole), crossValidated].filter(Number.isFinite);
  return meanOrNull(estimates);
}
