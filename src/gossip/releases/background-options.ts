/**
 * What the nodes of a release publish by themselves, beside their own descriptors. Durations in nanoseconds, sizes in
 * bytes. versions.ts has the values of each release, and the scenario schema a field for each option. Null: the release
 * does not publish such infos.
 *
 * Rules: B.12.
 */
export interface BackgroundOptions {
  /** How long the sentinel lives. The lease holder of range 1 publishes it again after half of that. */
  readonly sentinelTtl: number;
  /** How many of a cluster's nodes hold range 1; all of them where there are fewer. Each publishes the cluster id. */
  readonly rangeReplicas: number;
  /** How long a lease lives without renewal. Nodes renew their liveness records after half of that. */
  readonly leaseDuration: number;
  /**
   * Which liveness records a node publishes when it takes over the lease of their range: those that changed, or all.
   */
  readonly livenessTakeover: "changed" | "all";
  /** Minimum size of a node descriptor. */
  readonly nodeSize: number;
  readonly storesPerNode: number;
  /** Minimum size of a store descriptor. */
  readonly storeSize: number;
  /** How often a store's descriptor is published. It lives twice as long. */
  readonly storeInterval: number;
  /** Ranges of a store. */
  readonly rangesPerStore: number;
  /** Mean time between two changes of a store's ranges or leases; Infinity for none. */
  readonly storeChangeInterval: number;
  /** Whether each change counts (the default), or only the net difference from what was published. */
  readonly storeChangeRule?: "count" | "net";
  /**
   * A store's descriptor is published early after this many changes: a share of its ranges or of its leases, at least
   * the minimum, and for ranges at most the maximum.
   */
  readonly storeChangeShare: number;
  readonly minStoreChanges: number;
  readonly maxStoreChanges: number;
  /** Minimum time between a store's last publication and one ahead of its turn. */
  readonly storeSpacing: number;
  /**
   * Queries a second of a store on average; 0 for an idle one. A descriptor is published ahead of its turn when its
   * load has changed by half.
   */
  readonly storeQueries: number;
  /** Deviation of the logarithm of a store's load. */
  readonly storeQueriesSpread: number;
  /** Size of the system configuration, which the first node publishes at its start. */
  readonly systemConfig: number | null;
  /** Mean time between two new table statistics in the cluster; Infinity for none. Their keys stay for ever. */
  readonly tableStatistics: number | null;
  readonly tables: number;
  /** Whether each node publishes the version of its query engine at its start. */
  readonly distsqlVersion: boolean;
  /**
   * How many nodes were removed before the run whose infos without expiry are still there, and with them the nodes'
   * high-water stamps.
   */
  readonly removedNodes: number;
  /** How many dropped tables have left a key behind. */
  readonly droppedTables: number;
}
