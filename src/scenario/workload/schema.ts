import * as z from "zod";
import { nodeNames } from "../cluster/node-fields.ts";
import { useField } from "../cockroach/background-schema.ts";
import { defaults } from "../defaults.ts";
import { drawn } from "../distribution.ts";
import {
  anyKeys,
  duration,
  enumOf,
  filePath,
  listOf,
  mapping,
  oneKind,
  positiveDuration,
  positiveDurationOr,
  share,
  size,
  text,
  whole,
} from "../fields.ts";
import { maxValueSize } from "./settings.ts";

const published = {
  key: text("the key of an info").describe(
    "Key of the info; `{node}`, `{group}` and `{site}` stand for the id, group and site of the node that publishes it, `{of}` for the node of `of`.",
  ),
  size: drawn(() => size(0, maxValueSize), "64 B").describe(
    "Size of the value, or a distribution from which each is drawn: `{ kind: lognormal, mean: 1 KiB, sigma: 0.5 }`. A value of `0 B` is a tombstone: the info is deleted.",
  ),
  ttl: positiveDurationOr("never").exactOptional().describe("Time to live of the info (default: no expiry)."),
};

const publishing = {
  from: nodeNames().describe("Who publishes: `all`, a node id, a group or site, or a list of these."),
  of: nodeNames()
    .exactOptional()
    .describe("Once for each of these nodes, evenly spread over `every`; `{of}` in the key stands for the node."),
  at: duration()
    .prefault(defaults.publishAt)
    .describe("When it is first published; for a node that starts later, the time since its start."),
  every: drawn(positiveDuration, "10 s")
    .exactOptional()
    .describe(
      "Interval of repetition, or a distribution from which each interval is drawn: `{ kind: exponential, mean: 2 s }` for random arrivals (default: published once).",
    ),
  burst: mapping({
    count: whole(1, 100_000).describe("How many times."),
    spacing: duration().describe("Time between two of them."),
  })
    .exactOptional()
    .describe("Several publications each time: `{ count: 20, spacing: 1 ms }`."),
  phase: enumOf("fixed", "random")
    .prefault(defaults.publishPhase)
    .describe("Whether each node begins at `at`, or at a random moment of the first `every` after it."),
  jitter: share()
    .prefault(defaults.publishJitter)
    .describe("Jitter of `every`: `10 %` varies each interval by up to 10 % either way."),
};

const replaySchema = mapping({
  replay: filePath("a CSV file").describe(
    "CSV file, relative to this one, of what was published: a header `time,node,key,size,ttl`, then one info a row, in any order: `1.5 s,3,store:3,261 B,2 min`; an empty `ttl` never expires. With columns `time_ns`, `size_bytes` and `ttl_ns` the numbers are plain. `gossipsim tap` writes such a file; to make one from `/_status/gossip/local`, write a row for each new `origStamp`: the time since the first, `nodeId`, the key, the value's length minus 5 (its checksum and tag), and `ttlStamp` minus `origStamp`. Leave out `node:` and `gossip-clients:`, which nodes publish by themselves. A node publishes each key's last earlier row when it first starts, and nothing while it is down. Rows past the end of the run are left out, and counted by `validate`.",
  ),
  at: duration().prefault(defaults.replayAt).describe("The moment of the run from which the times in the file count."),
});

const application = {
  options: anyKeys(
    z.union([z.string(), z.number(), z.boolean()], { error: "expected a text, a number, true or false" }),
    "a mapping of options",
  )
    .exactOptional()
    .describe("What the application gets as `host.options`; `{node}`, `{group}` and `{site}` in a text are filled in."),
  failureTimeout: positiveDuration()
    .exactOptional()
    .describe("Within this time all notice a failed member, as the option of `Gossip.start` (default: 12 s)."),
};

/** The publications of a workload. Each kind has a key of its own. */
export const workloadSchema = oneKind({
  use: mapping({
    use: useField().describe(
      "What the nodes of a release publish by themselves: `cockroach-25.4`, or `{ version: cockroach-25.4, storesPerNode: 10 }` with options of your own.",
    ),
  }),
  key: mapping({ ...published, ...publishing }),
  infos: mapping({
    infos: listOf(mapping(published), "a list of infos", 1).describe("Infos that are published at the same moment."),
    ...publishing,
  }),
  replay: replaySchema,
  module: mapping({
    module: filePath("a JavaScript or TypeScript file").describe(
      "File, relative to this one, whose default export is an application that runs on every node (library.md). It runs only with `--allow-code`.",
    ),
    ...application,
  }),
  appKeys: mapping({
    appKeys: listOf(text("a pattern of keys"), "a list of patterns", 1).describe(
      "Patterns of the keys of an application that `simulate(scenario, { app })` gives, so that expectations can name them: `[service:*]`.",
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
