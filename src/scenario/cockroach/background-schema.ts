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
  sentinelTtl: positiveDuration().exactOptional().describe("The sentinel's lifetime; it is renewed halfway through."),
  rangeReplicas: whole(1, 99)
    .exactOptional()
    .describe("Replicas of range 1, which publish the cluster id; three if the cluster is smaller than this."),
  leaseDuration: positiveDuration()
    .exactOptional()
    .describe("A lease's lifetime; liveness records are renewed halfway through."),
  livenessTakeover: enumOf("changed", "all")
    .exactOptional()
    .describe("Which liveness records a new leaseholder publishes."),
  nodeSize: valueSize()
    .exactOptional()
    .describe(
      "Padded size of a node descriptor. Its fields take 44, 70 and 94 B in 2.1, 19.2 and 22.1; with long names, localities and build tags, about 110, 145 and 180 B.",
    ),
  storesPerNode: whole(0, 1000).exactOptional().describe("Stores of each node."),
  storeSize: valueSize().exactOptional().describe("Padded size of a store descriptor; its fields take about 230 B."),
  storeInterval: positiveDuration()
    .exactOptional()
    .describe("How often a store's descriptor is published; it lives twice as long."),
  rangesPerStore: whole(1, 10_000_000).exactOptional().describe("Ranges per store, a third of them with leases."),
  storeChangeInterval: positiveDurationOr("off")
    .exactOptional()
    .describe(
      "Mean time between changes to a store's ranges or leases, each equally likely to rise or fall. Enough changes trigger an early update.",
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
  storeSpacing: duration().exactOptional().describe("Minimum time between a store's last update and an early one."),
  storeQueries: real(0, 1e9)
    .exactOptional()
    .describe(
      "Mean queries per second per store. Every 10 s, a store publishes early if its load differs from the published one by more than both 50 % and 100 queries per second.",
    ),
  storeQueriesSpread: real(0, 3).exactOptional().describe("Standard deviation of the load's natural logarithm."),
  systemConfig: valueSize()
    .exactOptional()
    .describe("Size of the system configuration that node 1 publishes at start-up (up to 21.2); `0 B` for none."),
  tableStatistics: positiveDurationOr("off")
    .exactOptional()
    .describe("Mean time between new table statistics in the cluster (2.1 to 21.1)."),
  tables: whole(1, 1_000_000)
    .exactOptional()
    .describe("Tables that have statistics, each with a key that never expires."),
  distsqlVersion: boolean().exactOptional().describe("Whether nodes publish their DistSQL version at start-up."),
  removedNodes: whole(0, 100_000)
    .exactOptional()
    .describe("Nodes removed before the run. Each leaves a permanent key, liveness record and high-water stamp."),
  droppedTables: whole(0, 100_000)
    .exactOptional()
    .describe("Tables dropped before the run. Each leaves a permanent key."),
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
