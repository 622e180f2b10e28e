import type * as z from "zod";
import type { BackgroundOptions } from "../../gossip/releases/background-options.ts";
import {
  boolean,
  duration,
  enumOf,
  isMapping,
  mapping,
  oneOf,
  positiveDuration,
  positiveDurationOr,
  real,
  share,
  size,
  whole,
} from "../fields.ts";
import { maxValueSize } from "../workload/settings.ts";
import { version } from "./schema.ts";

const valueSize = () => size(0, maxValueSize);

/** One field for each option, of the same type: an option without a field does not compile. */
const options = {
  sentinelTtl: positiveDuration()
    .exactOptional()
    .describe("How long the sentinel lives; the lease holder of range 1 publishes it again after half of that."),
  rangeReplicas: whole(1, 99)
    .exactOptional()
    .describe("How many nodes hold range 1 and publish the cluster id; three in a cluster of fewer nodes than this."),
  leaseDuration: positiveDuration()
    .exactOptional()
    .describe("How long a lease lives without renewal; nodes renew their liveness records after half of that."),
  livenessTakeover: enumOf("changed", "all")
    .exactOptional()
    .describe(
      "Which liveness records a node publishes when it takes over the lease of their range: those that changed, or all at once.",
    ),
  nodeSize: valueSize()
    .exactOptional()
    .describe(
      "Size of a node descriptor. Its real fields take 44 B in 2.1, 70 B from 19.2 on and 94 B from 22.1 on, where host names are short, and the rest is padding; with long names, localities and build tags they take about 110 B, 145 B and 180 B.",
    ),
  storesPerNode: whole(0, 1000).exactOptional().describe("Stores of each node."),
  storeSize: valueSize()
    .exactOptional()
    .describe("Size of a store descriptor; its real fields take about 230 B, and the rest is padding."),
  storeInterval: positiveDuration()
    .exactOptional()
    .describe("How often a store's descriptor is published; it lives twice as long."),
  rangesPerStore: whole(1, 10_000_000)
    .exactOptional()
    .describe("Ranges of a store; it holds the leases of a third of them."),
  storeChangeInterval: positiveDurationOr("off")
    .exactOptional()
    .describe(
      "Mean time between two changes of a store's ranges or leases, or `off` for none; ranges and leases are equally likely to change, up or down. After enough changes its descriptor is published early.",
    ),
  storeChangeRule: enumOf("count", "net")
    .exactOptional()
    .describe(
      "Whether each change counts (`count`, up to 22.2), or only the `net` difference from what was published.",
    ),
  storeChangeShare: share()
    .exactOptional()
    .describe(
      "The threshold for publishing early, as a share of the store's ranges or of its leases, counted separately.",
    ),
  minStoreChanges: whole(1, 1_000_000).exactOptional().describe("Lower limit of that threshold, in changes."),
  maxStoreChanges: whole(1, 1_000_000).exactOptional().describe("Upper limit of the threshold for ranges."),
  storeSpacing: duration()
    .exactOptional()
    .describe("Minimum time between a store's last publication and an early one."),
  storeQueries: real(0, 1e9)
    .exactOptional()
    .describe(
      "Queries a second of each store on average, 0 for an idle cluster. Every 10 s a store compares its load with what it published, and publishes its descriptor early when the load has changed by more than half, and by more than 100 queries a second.",
    ),
  storeQueriesSpread: real(0, 3)
    .exactOptional()
    .describe("How much the load of a store varies: the standard deviation of its natural logarithm."),
  systemConfig: valueSize()
    .exactOptional()
    .describe("Size of the system configuration, which node 1 publishes at its start, `0 B` for none; up to 21.2."),
  tableStatistics: positiveDurationOr("off")
    .exactOptional()
    .describe("Mean time between two new table statistics in the cluster, or `off`; from 2.1 to 21.1."),
  tables: whole(1, 1_000_000)
    .exactOptional()
    .describe("Tables that have statistics, each with a key that never expires."),
  distsqlVersion: boolean()
    .exactOptional()
    .describe("Whether each node publishes the version of its query engine at its start."),
  removedNodes: whole(0, 100_000)
    .exactOptional()
    .describe(
      "How many nodes were removed before the run; each has left a key and a liveness record that never expire, and its high-water stamp.",
    ),
  droppedTables: whole(0, 100_000)
    .exactOptional()
    .describe("How many tables were dropped before the run; each has left a key that never expires."),
} satisfies { readonly [Name in keyof BackgroundOptions]-?: z.ZodType<NonNullable<BackgroundOptions[Name]>> };

/** `use`: the name of a release, or a release with options. */
export const useField = () =>
  oneOf(
    {
      name: version(),
      options: mapping({
        version: version().describe("The release that supplies the defaults."),
        ...options,
      }),
    },
    (value) => (isMapping(value) ? "options" : "name"),
  );

export type DeclaredUse = z.output<ReturnType<typeof useField>>;
