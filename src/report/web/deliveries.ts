// Deliveries in a recording, counted as the `dissemination` metrics count them.

import type { Duration, Time } from "../../kernel/time.ts";
import { wildcard } from "../../scenario/wildcard.ts";
import type { ReportedModel } from "./reported-series.ts";
import type { Version } from "./run-model.ts";

/**
 * For the `wanted` versions of a key: when each node first had it or a newer one, ascending; infinity for never. The
 * nodes are those that were live at the publication, unless they went down without it.
 */
export function deliveryTimes(
  { run, data }: ReportedModel,
  key: string,
  wanted: ReadonlySet<Version>,
): Map<Version, Time[]> {
  // For housekeeping, a newer version counts however late it comes.
  const isPerishable = data.header.keys?.some((pattern) => wildcard(pattern)(key)) ?? false;
  const heldFrom = new Map<number, Time>();
  const found = new Map<Version, Time[]>();
  for (const version of run.versionsOf(key).toReversed()) {
    if (run.header.thinned.versions > 1) heldFrom.clear();
    for (const { node, time } of run.arrivalsOf(version, data.header.closedAt))
      heldFrom.set(node, Math.min(time, heldFrom.get(node) ?? time));
    if (!wanted.has(version)) continue;
    const times: Time[] = [];
    for (let node = 1; node <= run.header.nodes; node++) {
      const time = heldFrom.get(node) ?? Number.POSITIVE_INFINITY;
      const isExpired = isPerishable && node !== version.origin && time >= version.expires;
      if (run.staysLive(node, version.time, time)) times.push(isExpired ? Number.POSITIVE_INFINITY : time);
    }
    found.set(
      version,
      times.sort((a, b) => (a < b ? -1 : 1)),
    );
  }
  return found;
}

/** How long a version with these `deliveryTimes` took to a share of the nodes; null if it never got so far. */
export function timeToReach(version: Version, times: readonly Time[], share: number): Duration | null {
  const last = times[Math.ceil(times.length * share) - 1] ?? version.time;
  return Number.isFinite(last) ? last - version.time : null;
}
