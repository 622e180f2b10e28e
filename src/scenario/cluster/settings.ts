import type { Duration } from "../../kernel/time.ts";
import type { FixedConnection, FixedOverlay } from "../overlay/settings.ts";

/** From the widest to the narrowest; `{site}`, `{group}` and `{node}` are filled in per node. */
export type Tiers = readonly { readonly key: string; readonly value: string }[];

export interface Localities {
  /** Locality tiers of a node's descriptor; empty for none. */
  readonly locality: Tiers;
  /** The localities of the groups that have their own; absent where none has. */
  readonly groupLocalities?: readonly { readonly group: string; readonly locality: Tiers }[];
}

export interface Cluster extends Localities {
  /** One entry a node; node ids are 1 … nodes.length in this order. */
  readonly nodes: readonly NodePlace[];
  /** Whose addresses each node knows at its start. */
  readonly join: Join;
  /** Fixed connections, with which `join` is not used. Absent where the cluster organizes itself. */
  readonly overlay?: FixedOverlay;
  /** Client and server of each connection that is opened at time 0. Absent without any. */
  readonly initialConnections?: readonly FixedConnection[];
  /** The leaseholder of range 1, then the nodes preferred for its other replicas. Absent without any. */
  readonly initialReplicas?: readonly number[];
  readonly start: {
    /**
     * `new`: the first node makes the cluster, and the others join it. `restart`: all have been members before, and
     * know each other's addresses.
     */
    readonly as: "new" | "restart";
    /**
     * When a node that joins a new cluster gets its id: with its start, or once it has connected, either after a round
     * trip to the first range or after a fixed time. Until then it publishes nothing.
     */
    readonly ids: "at-start" | "round-trip" | Duration;
    /** Whether a node also dials its own address where it is in its join list. */
    readonly dialSelf: boolean;
    /** Each node starts at a random moment within this time. */
    readonly within: Duration;
    /** Whether a node takes streams in from its start on, or all do from time 0. */
    readonly listen: "at-start" | "early";
    /** Whether the nodes start in the order of their ids, or in any. */
    readonly order: "any" | "ids";
  };
  /** Whether nodes publish their descriptors (their `node:` infos). */
  readonly descriptors: boolean;
  /** Set where the simulator publishes the sentinel, because the nodes need it and the workload lacks it. */
  readonly autoSentinel?: true;
}

/**
 * `nodes`: everybody knows these (themselves included, as with a common start script); `ring` and `line`: node i knows
 * node i - 1, and in a ring node 1 knows the last; `random`: each node knows `count` others, drawn by seed;
 * `lists`: node i knows `lists[i - 1]`, which may be nobody, or none but itself. With `dns`, each join looks up at
 * most so many random running nodes; CockroachDB, whose join list is fixed, gets `nodes`.
 */
export type Join =
  | { readonly kind: "nodes"; readonly nodes: readonly number[]; readonly dns?: number }
  | { readonly kind: "ring" }
  | { readonly kind: "line" }
  | { readonly kind: "random"; readonly count: number }
  | { readonly kind: "lists"; readonly lists: readonly (readonly number[])[] };

/** The join list of node `id` of `count`, where it is not left to chance. */
export function fixedJoinList(join: Exclude<Join, { kind: "random" }>, id: number, count: number): readonly number[] {
  switch (join.kind) {
    case "nodes":
      return join.nodes;
    case "ring":
      return [id === 1 ? count : id - 1];
    case "line":
      return id === 1 ? [] : [id - 1];
    case "lists":
      return join.lists[id - 1] ?? [];
  }
}

export interface NodePlace {
  /** Group name; the empty string for a cluster without groups. */
  readonly group: string;
  /** Index into `network.sites`. */
  readonly site: number;
  /** Where that site is a zone, the name of its region. */
  readonly region?: string;
  /** Which cluster it belongs to, from 1; 0 while there is but one, whose id everybody leaves out. */
  readonly cluster: number;
  /** Its start is so much later than that of the others. */
  readonly startDelay: Duration;
  /** In a cluster that was scaled: the id of the written node that this one is a copy of. */
  readonly copyOf?: number;
}

export function withoutInitialConnections({ initialConnections: _, ...cluster }: Cluster): Cluster {
  return cluster;
}

export function hasSeveralSites(places: readonly { readonly site: number | string }[]): boolean {
  return places.some(({ site }) => site !== places[0]?.site);
}
