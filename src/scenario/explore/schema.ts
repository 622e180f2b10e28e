import type * as z from "zod";
import { anyKeys, mapping, text } from "../fields.ts";
import { levels } from "../sweep/schema.ts";

export const exploreSchema = mapping({
  metric: text("the name of a metric")
    .exactOptional()
    .describe("The metric whose worst case to find (guide.md#finding-the-worst-case)."),
  vary: anyKeys(levels, "a mapping such as { network.sites.latency: { from: 1 ms, to: 50 ms } }")
    .exactOptional()
    .describe(
      "Field paths to vary besides the seed, each with a list or range. Default: faults' times, lengths and victims, latencies, and start times.",
    ),
});

export type DeclaredExploration = z.output<typeof exploreSchema>;
