import type { ServerVersion, Tier } from "../../../gossip/wire/descriptors.ts";
import { sum, sumBy } from "../../../kernel/sum.ts";
import type { Duration } from "../../../kernel/time.ts";
import { UserError } from "../../../kernel/user-error.ts";

/** A real cluster as described by its gossip, from a tap or from snapshots of nodes. Collected by `ClusterObserver`. */
export interface ObservedCluster {
  /** A UUID; null if unknown. */
  readonly clusterId: string | null;
  /** By id. Nodes that were removed or are not live are not among them, though their infos may be. */
  readonly nodes: readonly ObservedNode[];
  /** In the order of their keys. */
  readonly infos: readonly ObservedInfo[];
  /** Client and server of each connection; empty if unknown. */
  readonly connections: readonly ObservedConnection[];
  /** Measured round-trip times between nodes. */
  readonly roundTrips: readonly RoundTrip[];
  /** Ids of the nodes that hold range 1; empty if unknown. */
  readonly rangeReplicas: readonly number[];
  /** How long a renewed liveness record is valid; null if unknown. */
  readonly leaseDuration: Duration | null;
  /**
   * Whether every version of each info was seen, as by a tap, or only those that were there at the moment of a
   * snapshot.
   */
  readonly isContinuous: boolean;
  /** Data that could not be used, and why: one line each. */
  readonly skipped: readonly string[];
  /** Assumptions that were necessary to combine the data: one line each. */
  readonly assumed: readonly string[];
}

export interface ObservedNode {
  readonly id: number;
  /** Host and port; empty if unknown. */
  readonly address: string;
  /** From the widest tier to the narrowest. */
  readonly locality: readonly Tier[];
  /** Null if unknown. */
  readonly version: ServerVersion | null;
  /** The name of the build, such as "v24.1.3"; empty if unknown. */
  readonly buildTag: string;
  /** Ids in ascending order. */
  readonly stores: readonly number[];
}

/** Why a node that a source names is no part of the cluster. */
export type Absence = "decommissioned" | "not live";

export interface ObservedInfo {
  readonly key: string;
  /** Who published its last version. */
  readonly nodeId: number;
  /** The time to live of a version, infinity for no expiry; null if unknown. */
  readonly ttl: Duration | null;
  /** Bytes of the last version's value, without the five of its header. */
  readonly size: number;
  /** The last version's value, without its header. */
  readonly value: Uint8Array;
  /** How many connections it had crossed when it was first seen. */
  readonly hops: number;
  /**
   * When the versions that were seen entered the gossip network, in nanoseconds since 1970, ascending; empty where
   * nobody said.
   */
  readonly originStamps: readonly bigint[];
}

export interface ObservedConnection {
  readonly client: number;
  readonly server: number;
}

export interface RoundTrip {
  readonly from: number;
  readonly to: number;
  readonly duration: Duration;
}

/**
 * How often an info is published; null when no more than one version was seen. Between two snapshots versions are
 * missed: there the interval is the one that nodes usually have for such an info if it fits what was seen, and
 * otherwise the longest that does, which may be too long.
 */
export function publishingInterval(info: ObservedInfo, cluster: ObservedCluster): Duration | null {
  const { originStamps } = info;
  const gaps = originStamps.slice(1).map((stamp, index) => Number(stamp - (originStamps[index] ?? stamp)));
  const total = sum(gaps);
  if (total === 0) return null;
  if (cluster.isContinuous) return total / gaps.length;
  const seen = commonInterval(gaps);
  const usual = usualInterval(info, cluster);
  if (usual === null) return seen;
  const missed = Math.round(seen / usual);
  return Math.abs(seen / missed - usual) < 0.02 * usual ? seen / missed : seen;
}

/**
 * The longest interval of which all gaps are multiples, or nearly; where none is, the shortest gap is about one
 * interval.
 */
function commonInterval(gaps: readonly Duration[]): Duration {
  const total = sum(gaps);
  const shortest = gaps.reduce((least, gap) => Math.min(least, gap));
  const countFor = (interval: Duration) => sumBy(gaps, (gap) => Math.round(gap / interval));
  for (let parts = 1; parts <= maxParts; parts++) {
    const interval = shortest / parts;
    if (gaps.every((gap) => Math.abs(gap / interval - Math.round(gap / interval)) < 0.01))
      return total / countFor(interval);
  }
  return total / countFor(shortest);
}

/** With more, any gaps would fit. */
const maxParts = 6;

/**
 * Infos are published again after half of their time to live; those that live for ever, after half of that which they
 * are about.
 */
function usualInterval({ key, ttl }: ObservedInfo, { infos, leaseDuration }: ObservedCluster): Duration | null {
  if (ttl !== null && Number.isFinite(ttl)) return ttl / 2;
  if (key.startsWith("liveness:")) return leaseDuration === null ? null : leaseDuration / 2;
  if (key !== "cluster-id" && key !== "first-range") return null;
  const sentinelTtl = infos.find((info) => info.key === "sentinel")?.ttl ?? null;
  return sentinelTtl !== null && Number.isFinite(sentinelTtl) ? sentinelTtl / 2 : null;
}

/** Rounds to three significant digits, since timers have round intervals and measurements do not. */
export function tidied(duration: Duration): Duration {
  return Math.round(Number(duration.toPrecision(3)));
}

/** An observation that cannot be read, or of which no scenario can be made. The message is one line. */
export class ObservationError extends Error {
  override readonly name = "ObservationError";
}

/** Turns an `ObservationError` of `action` into a `UserError`, which names the `source` if there is one. */
export function asUserError<T>(source: string | null, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof ObservationError)) throw error;
    throw new UserError(source === null ? error.message : `${source}: ${error.message}`);
  }
}
