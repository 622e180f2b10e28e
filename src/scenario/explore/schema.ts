import type * as z from "zod";
import { anyKeys, enumOf, listOf, mapping, oneOf, positiveDuration, text } from "../fields.ts";
import { levels } from "../sweep/schema.ts";

export const inventedKinds = ["partition", "crash", "stop", "pause", "loss", "delay", "duplicate", "clock"] as const;

export type InventedKind = (typeof inventedKinds)[number];

export const exploreSchema = mapping({
  faults: oneOf(
    { all: enumOf("all"), some: listOf(enumOf(...inventedKinds, "degrade"), "a list such as [partition, crash]", 1) },
    (value) => (value === "all" ? "all" : "some"),
  )
    .exactOptional()
    .describe(
      "Kinds of fault to invent, even without `--faults` (protocols.md#finding-bugs). `degrade` means `loss`, `delay` and `duplicate`.",
    ),
  recovery: positiveDuration()
    .exactOptional()
    .describe(
      "Time to recover after the last invented or moved fault (default: derived from the protocol and `duration`).",
    ),
  metric: text("the name of a metric")
    .exactOptional()
    .describe("The metric whose worst case to find (commands.md#finding-the-worst-case)."),
  vary: anyKeys(levels, "a mapping such as { network.sites.latency: { from: 1 ms, to: 50 ms } }")
    .exactOptional()
    .describe(
      "Field paths to vary besides the seed, each with a list or range. Default: faults' times, lengths and victims, latencies, and start times.",
    ),
});

export type DeclaredExploration = z.output<typeof exploreSchema>;
