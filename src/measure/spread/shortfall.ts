import type { Time } from "../../kernel/time.ts";
import type { PathBound } from "../bound.ts";
import type { Reach } from "../reach.ts";
import type { Audience } from "./audience.ts";
import type { Patience } from "./overdue.ts";
import type { Shortfall } from "./samples.ts";
import { crosses, type SpreadVersion, thresholds } from "./version.ts";

/** How things stand when a run ends. */
export interface Ending {
  readonly time: Time;
  readonly audience: Audience;
  readonly patience: Patience;
  readonly reach: Reach;
  readonly bound: PathBound;
}

/**
 * The live nodes that lack a version; null for none. `held`: by node id, the index of the version of that key that it
 * holds. A node that started after the publication is owed the version only if it is the latest of its key, has not
 * expired and is still held somewhere, and only from its start.
 */
export function shortfallOf(
  version: SpreadVersion,
  { held, isLatest }: { readonly held: Int32Array; readonly isLatest: boolean },
  { time, audience, patience, reach, bound: pathBound }: Ending,
): Shortfall | null {
  if (version.isOutranked) return null;
  const isHeld = () => audience.hasRunSince(version.origin, version) || held.includes(version.index);
  const isOwedToLate = isLatest && version.expiry > time && isHeld();
  let [age, bound, first] = [-1, 0, 0];
  let [late, overdue, overdueLate] = [0, 0, 0];
  for (let node = 1; node < held.length; node++) {
    const isLate = isOwedToLate && audience.isLateFor(node, version);
    if (isLate) late++;
    if ((held[node] ?? 0) >= version.index || !(isLate || audience.awaits(node, version))) continue;
    const waited = time - Math.max(version.publishedAt, audience.upSince(node));
    age = Math.max(age, waited);
    if (!patience.isOverdue(version, node, waited, reach)) continue;
    overdue++;
    first ||= node;
    if (isLate) overdueLate++;
    bound = Math.max(bound, pathBound(version.origin, node));
  }
  if (age < 0) return null;
  const isBlocked = (threshold: number) =>
    !crosses(version.audience - (overdue - overdueLate), version.audience, threshold) ||
    !crosses(version.audience + late - overdue, version.audience + late, threshold);
  const blockedFrom = thresholds.findIndex((_, threshold) => isBlocked(threshold));
  return { age, overdue, bound, node: first, blockedFrom: blockedFrom < 0 ? thresholds.length : blockedFrom };
}
