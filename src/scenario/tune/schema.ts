import type * as z from "zod";
import { enumOf, isMapping, mappingAndMore, oneOf, oneOrList, paragraphs, text, whole } from "../fields.ts";
import { levels } from "../sweep/schema.ts";

const objectives = oneOrList(text("the name of a metric"), "a list of metrics")
  .exactOptional()
  .describe("The metric whose mean over the seeds is optimized. Two objectives give a Pareto front.");

const values = oneOf({ auto: enumOf("auto"), levels }, (value) => {
  if (value === "auto") return "auto";
  const isRange = isMapping(value) && ["from", "to"].some((key) => key in value);
  if (Array.isArray(value) || isRange) return "levels";
  return {
    expected:
      "a list of values, a range such as { from: 1, to: 8 }, or auto; beside the paths of fields, tune has minimize, maximize, runs and confirm",
  };
});

export const tuneSchema = mappingAndMore(
  {
    minimize: objectives,
    maximize: objectives,
    runs: whole(1, 1_000_000)
      .exactOptional()
      .describe("Maximum number of runs, including confirmation (default: 300 for each metric, more with many seeds)."),
    confirm: whole(2, 100_000)
      .exactOptional()
      .describe(
        paragraphs(
          "Number of new seeds for the confirmation (default: as in the search, at least 10).",
          "If the winner fails on them, up to four safer candidates are tried. Each retry makes a lucky pass more likely, so `summary.md` lists them. Rejected finalists also suggest that the search has missed the optimum.",
          "For an expectation on a `share` of updates, `tune` also prints a lower confidence limit (Clopper–Pearson at 99 %, treating updates as independent).",
        ),
      ),
  },
  values.describe(
    paragraphs(
      "Values to try for a field path: a list, a range, or `auto` for the protocol's own. By default every tunable option varies.",
      "A range gives 13 values, unless it has `values` or `step`. A module lists its tunable options in `tunable`. Settings for failure detection, recovery and zone-aware routing vary by default only if you optimize or limit `detection.dead`, `recovery` or cross-site traffic.",
    ),
  ),
);

export type DeclaredTuning = z.output<typeof tuneSchema>;
