import { sumBy } from "../../kernel/sum.ts";
import type { Time } from "../../kernel/time.ts";
import type { Paths } from "../paths.ts";
import type { OverdueTraffic } from "./overdue-traffic.ts";
import { hasVersion } from "./sequence.ts";
import type { SpreadVersion } from "./version.ts";

/** After this many messages between nodes with and without an update, the protocol is taken not to repair it. */
export const maxMessagesInVain = 20;

/** Of those, this many must have gone in each direction, since only a request may draw a copy. */
const minMessagesEachWay = 3;

type Hop = readonly [from: number, to: number];

/**
 * For a protocol without lasting connections: the holders whose messages since `from` may yet bring a version to the
 * nodes that lack it. `isLast`: the run cannot wait any longer.
 */
export function activeHolders(
  paths: Paths,
  traffic: OverdueTraffic,
  version: SpreadVersion,
  { holders, lacking, from, isLast }: { holders: number[]; lacking: number[]; from: Time; isLast: boolean },
): number[] {
  const copies = traffic.byKey.get(version.key);
  // When the wait runs out, only retries count: copies forwarded just once have taken the same paths all along. Under
  // loss, a retry may have to wait long for a request to get through.
  const retriedFrom = paths.isLossy() ? traffic.since : from;
  const senders = holders.filter((node) => {
    const sent = copies?.senders.get(node);
    return sent !== undefined && (isLast ? sent.repeatedAt >= retriedFrom : sent.at >= from);
  });
  // Each newer value starts afresh, and may get past the holders at which the last one stopped.
  if (!isLast && senders.some((node) => (copies?.senders.get(node)?.value ?? 0) > version.valueTime)) return holders;
  if (!paths.keepsToOverlay()) return senders;
  // Anti-entropy sends no copy before a digest has crossed the bottleneck, in the direction that the protocol needs.
  const isActive = (node: number): boolean => (traffic.lastSent.get(node) ?? -Infinity) >= from;
  const outward = lacking.flatMap((node) =>
    (paths.neighboursOf(node) ?? []).filter((peer) => hasVersion(peer, version)).map((peer): Hop => [peer, node]),
  );
  const inward = outward.map(([holder, node]): Hop => [node, holder]);
  const inVain = (hops: readonly Hop[]): number => sumBy(hops, ([a, b]) => traffic.arrivals.get(a)?.get(b) ?? 0);
  // A node that asks several peers may yet pick this one.
  const mayTake = ([a, b]: Hop): boolean => {
    const peers = traffic.asked.get(a);
    return isActive(a) && paths.passes(a, b) && peers !== undefined && (peers.size > 1 || peers.has(b));
  };
  if ([outward, inward].some((hops) => inVain(hops) < minMessagesEachWay && hops.some(mayTake))) return holders;
  const mayRepair = !isLast && (inVain(outward) + inVain(inward) < maxMessagesInVain || paths.isLossy());
  return mayRepair ? holders.filter(isActive) : senders;
}
