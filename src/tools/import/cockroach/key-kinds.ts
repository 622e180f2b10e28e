import { meanOrNull } from "../../../kernel/sum.ts";
import type { Duration } from "../../../kernel/time.ts";
import { type ObservedCluster, publishingInterval } from "./cluster.ts";
import { tidied } from "./tidied.ts";

/** All infos whose keys differ only in the number at their end. */
export interface KeyKind {
  /** `store:*`, or the key itself. */
  readonly pattern: string;
  readonly count: number;
  /** Mean bytes of a value, rounded. */
  readonly size: number;
  /** How often each is published, in the mean of those of which several versions were seen; null where none was. */
  readonly interval: Duration | null;
  /** The longest; infinity for no expiry, null if unknown. */
  readonly ttl: Duration | null;
  /** The most connections that one had crossed when it was first seen. */
  readonly maxHops: number;
}

/** In the order of their patterns. */
export function keyKinds(cluster: ObservedCluster): KeyKind[] {
  const kinds = Map.groupBy(cluster.infos, ({ key }) => key.replace(/:\d+$/, ":*"));
  return [...kinds].map(([pattern, members]) => ({
    pattern,
    count: members.length,
    size: Math.round(meanOrNull(members.map(({ size }) => size)) ?? 0),
    interval: tidiedOrNull(meanOrNull(members.flatMap((info) => publishingInterval(info, cluster) ?? []))),
    ttl: maxOf(members.flatMap(({ ttl }) => ttl ?? [])),
    maxHops: maxOf(members.map(({ hops }) => hops)) ?? 0,
  }));
}

function tidiedOrNull(duration: Duration | null): Duration | null {
  return duration === null ? null : tidied(duration);
}

function maxOf(values: readonly number[]): number | null {
  return values.reduce<number | null>((most, value) => (most === null || value > most ? value : most), null);
}
