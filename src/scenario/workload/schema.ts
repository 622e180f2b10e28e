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
    "The info's key; `{node}`, `{group}` and `{site}` stand for the publisher's. `{seq}` numbers the publications from 1, which makes each a message of its own.",
  ),
  size: drawn(() => size(0, maxValueSize), "64 B").describe(
    "Size of the value, or a distribution whose `kind` is `uniform`, `exponential` or `lognormal`. `0 B` is a tombstone, which deletes the info.",
  ),
  ttl: positiveDurationOr("never").exactOptional().describe("Time to live of the info (default: no expiry)."),
};

const publishing = {
  from: nodeNames().describe("The publishers, or `all`."),
  of: nodeNames()
    .exactOptional()
    .describe("Once for each of these nodes, evenly spread over `every`; `{of}` in the key stands for the node."),
  at: duration()
    .prefault(defaults.publishAt)
    .describe(
      "Time of the first publication; for a node that has not started or has no id by then, counted from when it has.",
    ),
  every: drawn(positiveDuration, "10 s")
    .exactOptional()
    .describe("Interval, or a distribution as for `size` (default: published once)."),
  burst: mapping({
    count: whole(1, 100_000).describe("How many times."),
    spacing: duration().describe("Time between them."),
  })
    .exactOptional()
    .describe("Several publications each time."),
  phase: enumOf("fixed", "random")
    .prefault(defaults.publishPhase)
    .describe("`random` delays each node by a random part of `every`."),
  jitter: share().prefault(defaults.publishJitter).describe("Maximum variation of each interval, either way."),
};

const replaySchema = mapping({
  replay: filePath("a CSV file").describe(
    "CSV file, relative to this file, of publications, as `tap` writes it (inputs.md#traces).",
  ),
  at: duration().prefault(defaults.replayAt).describe("When the replay starts."),
});

const application = {
  options: anyKeys(
    z.union([z.string(), z.number(), z.boolean()], { error: "expected a text, a number, true or false" }),
    "a mapping of options",
  )
    .exactOptional()
    .describe("The application's `host.options`; `{node}`, `{group}` and `{site}` are substituted."),
  failureTimeout: positiveDuration().exactOptional().describe("As in `Gossip.start` (default: 12 s)."),
};

/** The publications of a workload. Each kind has a key of its own. */
export const workloadSchema = oneKind({
  use: mapping({
    use: useField().describe(
      "A release's background traffic: `cockroach-25.4`, or `{ version: cockroach-25.4, storesPerNode: 10 }`.",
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
