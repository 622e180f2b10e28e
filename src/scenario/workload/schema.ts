import type * as z from "zod";
import { maxNodes, nodeName, nodeNames } from "../cluster/node-fields.ts";
import { useField } from "../cockroach/background-schema.ts";
import { defaults } from "../defaults.ts";
import { drawn } from "../distribution.ts";
import {
  duration,
  enumOf,
  filePath,
  isMapping,
  listOf,
  mapping,
  oneKind,
  oneOf,
  paragraphs,
  positiveDuration,
  positiveDurationOr,
  share,
  size,
  text,
  whole,
} from "../fields.ts";
import { moduleOptions } from "../protocol/option-fields.ts";
import { maxValueSize } from "./settings.ts";

const published = {
  key: text("the key of an info").describe(
    "The key to update. `{node}`, `{group}` and `{site}` are replaced with the publisher's. `{seq}` counts the updates from 1, so that none replaces another.",
  ),
  size: drawn(() => size(0, maxValueSize), "64 B").describe(
    "Size of the value, or a distribution whose `kind` is `uniform`, `exponential` or `lognormal`. `0 B` is a tombstone, which deletes the key.",
  ),
  ttl: positiveDurationOr("never").exactOptional().describe("Time to live of each update (default: no expiry)."),
};

const publishing = {
  from: oneOf(
    {
      one: nodeName(),
      several: listOf(nodeName(), "a list of nodes", 1),
      random: mapping({
        random: whole(1, maxNodes).describe("Number of live nodes drawn for each update."),
        of: nodeNames().exactOptional().describe("The nodes they are drawn from (default: all)."),
      }),
    },
    (value) => (Array.isArray(value) ? "several" : isMapping(value) ? "random" : "one"),
  )
    .exactOptional()
    .describe(
      "The publishers, `all`, or `random`, which draws a live node for each update (default: all if a key has `{node}`, or else the last node that starts with the cluster).",
    ),
  of: nodeNames()
    .exactOptional()
    .describe(
      "Publishes one update for each of these nodes, evenly spread over `every`; `{of}` in the key stands for the node.",
    ),
  at: duration()
    .prefault(defaults.publishAt)
    .describe(
      "Time of the first update, from the start of the run.\n\nA node that has not started or has no id by then waits this long once it is ready.",
    ),
  every: drawn(positiveDuration, "10 s")
    .exactOptional()
    .describe("Time between updates, or a distribution as for `size` (default: published once)."),
  burst: mapping({
    count: whole(1, 100_000).describe("Updates per burst."),
    spacing: duration().describe("Time between the updates of a burst."),
  })
    .exactOptional()
    .describe("Publishes a burst of updates each time."),
  phase: enumOf("fixed", "random")
    .prefault(defaults.publishPhase)
    .describe("`random` delays each node by a random fraction of `every`."),
  jitter: share().prefault(defaults.publishJitter).describe("Maximum variation of each interval, either way."),
};

/** The default of `from`. `node` publishes the keys that are not one for each node. */
export function usualPublishers(infos: readonly { readonly key: string }[], node = 1): string | number {
  return infos.some(({ key }) => key.includes("{node}")) ? "all" : node;
}

const replaySchema = mapping({
  replay: filePath("a CSV file").describe(
    paragraphs(
      "CSV file, relative to this file, of updates to replay, as `tap` writes it (inputs.md#traces).",
      "When a node first starts, it catches up by publishing the latest earlier row for each of its keys. Rows past the end of the run are skipped and counted by `validate`; it is an error if none remain.",
      "To convert CockroachDB's `/_status/gossip/local`, write a row for each new `origStamp`. Omit the `node:` and `gossip-clients:` keys, which nodes publish anyway. `time_ns` is `origStamp` minus the earliest one, `node` is `nodeId`, and `ttl_ns` is `ttlStamp` minus `origStamp`. `size_bytes` is the value's length, minus 5 for its checksum and tag.",
    ),
  ),
  at: duration().prefault(defaults.replayAt).describe("When the replay starts."),
});

const application = {
  options: moduleOptions("a mapping of options")
    .exactOptional()
    .describe("The application's `host.options`; `{node}`, `{group}` and `{site}` are substituted."),
  failureTimeout: positiveDuration()
    .exactOptional()
    .describe("How long until a silent node is dropped (default: 12 s)."),
};

/** The publications of a workload. Each kind has a key of its own. */
export const workloadSchema = oneKind({
  use: mapping({
    use: useField().describe("A release's background traffic (releases.md)."),
  }),
  key: mapping({ ...published, ...publishing }).transform((item) => ({ from: usualPublishers([item]), ...item })),
  infos: mapping({
    infos: listOf(mapping(published), "a list of infos", 1).describe(
      "Several keys that are updated at the same moment.",
    ),
    ...publishing,
  }).transform((item) => ({ from: usualPublishers(item.infos), ...item })),
  replay: replaySchema,
  module: mapping({
    module: filePath("a JavaScript or TypeScript file").describe(
      "File, relative to this one, whose default export is an application that runs on every node (api.md#an-application-in-a-simulation). It runs only with `--allow-code`.",
    ),
    ...application,
  }),
  appKeys: mapping({
    appKeys: listOf(text("a pattern of keys"), "a list of patterns", 1).describe(
      "Key patterns of an application passed to `simulate`, for use in expectations: `[service:*]`.",
    ),
    ...application,
  }),
});

export type DeclaredWorkload = z.output<typeof workloadSchema>;

/** The items that the protocol resolves: what nodes publish by themselves, and applications. */
export type DeclaredOwnWorkload = Extract<
  DeclaredWorkload,
  { use: unknown } | { module: unknown } | { appKeys: unknown }
>;
