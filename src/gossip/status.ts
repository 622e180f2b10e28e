import type { Metrics } from "./peers/metrics.ts";

/** One connection; `age` in nanoseconds. */
export interface ConnectionStatus {
  readonly nodeId: number;
  readonly address: string;
  readonly age: number;
}

/** What a node knows of the whole network, from the `gossip-clients:` infos. */
export interface Connectivity {
  /** Who published the sentinel; 0 when there is none. */
  readonly sentinelNodeId: number;
  /** [client, server], ascending. */
  readonly clients: readonly (readonly [number, number])[];
}

export interface GossipStatus {
  readonly client: {
    readonly connections: readonly (ConnectionStatus & { readonly metrics: Metrics })[];
    readonly maxConnections: number;
  };
  readonly server: {
    readonly connections: readonly ConnectionStatus[];
    readonly maxConnections: number;
    /** Counters that include this node's clients, as in CockroachDB's log (B.13). */
    readonly metrics: Metrics;
  };
  readonly connectivity: Connectivity;
}
