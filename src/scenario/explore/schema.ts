import type * as z from "zod";
import { anyKeys, enumOf, listOf, mapping, oneOf, paragraphs, positiveDuration, text } from "../fields.ts";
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
      paragraphs(
        "Kinds of fault to invent, even without `--faults` (protocols.md#finding-bugs). `degrade` means `loss`, `delay` and `duplicate`.",
        "Each run adds one to five, including one-way partitions and power-offs. Loss is 10–80 %, duplication 20–100 %, latency 2–1,000 times the usual, and clock error up to half the recovery time. A crash hits up to half the nodes, and nodes restart with empty memory.",
        "A run fails on an exception, a broken invariant, a violated limit on a gauge, or 100 times the usual events (`maxEvents`). Limits on update times and deliveries apply only to runs without invented faults.",
        "Since repair takes traffic, an upper limit on bytes or a counter applies under invented faults only if it is at least three times a healthy run's value. If that value is 0, the limit must be 0 too. Limits on rates are skipped in runs with a `pause`, `delay` or `duplicate`, which bunch messages up.",
        "Shrinking removes faults, nodes and whole workload items, and shortens faults. It keeps the topology, options, tolerances, the times of writes and the time to recover, and checks that the result passes without its faults.",
      ),
    ),
  recovery: positiveDuration()
    .exactOptional()
    .describe(
      paragraphs(
        "Time to recover after the last invented or moved fault (default: derived from the protocol and `duration`).",
        "By default the cluster gets a third of `duration`, or more if the protocol's `period` needs it. The run, and any limit on a gauge's time, are extended to fit. A failed run is repeated with 5 to 200 times as long to recover, depending on its cost, and counts as merely slow if it then passes.",
        "A time given here also sets `measure.deadline`, and there is no second try.",
      ),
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
