// Deliveries in a recording, counted as the `dissemination` metrics count them.

import type { Duration, Time } from "../../kernel/time.ts";
import { wildcard } from "../../scenario/wildcard.ts";
import type { ReportedModel } from "./reported-series.ts";
import type { RecordedArrival, Version } from "./run-model.ts";

type Receipt = RecordedArrival & { readonly version: Version };

/** A key's versions, newest first, each with what first brought it or a newer one to each node. The map is reused. */
function* receipts({ run, data }: ReportedModel, key: string): Generator<[Version, ReadonlyMap<number, Receipt>]> {
  const first = new Map<number, Receipt>();
  for (const version of run.versionsOf(key).toReversed()) {
    for (const arrival of run.arrivalsOf(version, data.header.closedAt))
      if (arrival.time <= (first.get(arrival.node)?.time ?? arrival.time))
        first.set(arrival.node, { ...arrival, version });
    yield [version, first];
  }
}

/** By node: how it first got a version or, if it skipped that, a newer one. A node that missed it has no entry. */
export function receiptsOf(model: ReportedModel, wanted: Version): ReadonlyMap<number, Receipt> {
  for (const [version, first] of receipts(model, model.run.header.keys[wanted.key] ?? ""))
    if (version === wanted) return first;
  return new Map();
}

/**
 * For the `wanted` versions of a key: when each node first had it or a newer one, ascending; infinity for never. The
 * nodes are those that were live at the publication, unless they went down without it.
 */
export function deliveryTimes(model: ReportedModel, key: string, wanted: ReadonlySet<Version>): Map<Version, Time[]> {
  const { run, data } = model;
  // For housekeeping, a newer version counts however late it comes.
  const isPerishable = data.header.keys?.some((pattern) => wildcard(pattern)(key)) ?? false;
  const found = new Map<Version, Time[]>();
  for (const [version, first] of receipts(model, key)) {
    if (!wanted.has(version)) continue;
    const times: Time[] = [];
    for (let node = 1; node <= run.header.nodes; node++) {
      const receipt = first.get(node);
      // A thinned recording may lack the newer version that came first.
      const isKnown = receipt !== undefined && (receipt.version === version || run.header.thinned.versions === 1);
      const time = isKnown ? receipt.time : Number.POSITIVE_INFINITY;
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
