import type * as z from "zod";
import { enumOf, isMapping, listOf, mappingAndMore, oneOf, text, whole } from "../fields.ts";
import { levels } from "../sweep/schema.ts";

const metrics = () =>
  oneOf(
    { one: text("the name of a metric"), several: listOf(text("the name of a metric"), "a list of metrics", 1) },
    (value) => (Array.isArray(value) ? "several" : "one"),
  );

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
    minimize: metrics()
      .exactOptional()
      .describe("The metric whose mean over the seeds is optimized. Two objectives give a Pareto front."),
    maximize: metrics()
      .exactOptional()
      .describe("The metric whose mean over the seeds is optimized. Two objectives give a Pareto front."),
    runs: whole(1, 1_000_000)
      .exactOptional()
      .describe("Maximum number of runs, including confirmation (default: 300 for each metric, more with many seeds)."),
    confirm: whole(2, 100_000)
      .exactOptional()
      .describe("Number of new seeds for the confirmation (default: as in the search, at least 10)."),
  },
  values.describe(
    "Values to try for a field path: a list, a range, or `auto` for the protocol's own. By default every tunable option varies.",
  ),
);

export type DeclaredTuning = z.output<typeof tuneSchema>;
