// The median update time jumps between modes. The interquartile mean does not.

import { ofAllKinds } from "../../scenario/metrics/by-key.ts";

export const medianMetric = "dissemination.t99.p50";
export const iqmMetric = "dissemination.t99.iqm";

/** For the median update time, the interquartile mean of the same keys; null for any other metric. */
export function iqmOf(name: string): string | null {
  return ofAllKinds(name) === medianMetric ? iqmMetric + name.slice(medianMetric.length) : null;
}
