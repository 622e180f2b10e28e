import { sumBy } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import { victimsOf } from "../alarms.ts";
import type { ActiveFault } from "../impact/active-fault.ts";
import type { SpreadVersion } from "./version.ts";

/**
 * The clock faults that take more than `share` of a version's lifetime, at the node or at a relay: for each such node,
 * the fault that puts its clock furthest ahead of the origin's.
 */
export function skewsAgainst(
  { node, version }: { readonly node: number; readonly version: SpreadVersion },
  faults: readonly ActiveFault[],
  share: number,
): ActiveFault[] {
  const { origin, publishedAt, expiry } = version;
  // One that begins later leaves the version some time.
  const skews = faults.filter(({ action, from }) => action === "skews" && (share < 1 || from <= publishedAt));
  const atOrigin = (fault: ActiveFault): Duration =>
    fault.from > publishedAt ? 0 : errorOf(fault, origin, publishedAt);
  const lifetime = expiry - publishedAt - sumBy(skews, atOrigin);
  const found = new Set<ActiveFault>();
  for (const other of new Set([node, ...skews.flatMap(({ effect }) => victimsOf(effect))])) {
    const leadOf = (fault: ActiveFault): Duration => errorOf(fault, other, publishedAt) - atOrigin(fault);
    const [largest] = skews.toSorted((a, b) => leadOf(b) - leadOf(a));
    if (largest !== undefined && sumBy(skews, leadOf) > share * lifetime) found.add(largest);
  }
  return [...found];
}

/** How far a fault puts a node's clock ahead at a time, or when it begins if that is later. */
function errorOf({ effect, from, hits }: ActiveFault, node: number, time: Time): Duration {
  return "offset" in effect && hits(node, node) ? effect.offset + effect.drift * Math.max(0, time - from) : 0;
}
