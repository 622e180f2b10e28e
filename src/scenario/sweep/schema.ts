import * as z from "zod";
import { defaults } from "../defaults.ts";
import {
  enumOf,
  hasKey,
  isMapping,
  listOf,
  mapping,
  mappingAndMore,
  oneOf,
  seedNumber,
  text,
  whole,
} from "../fields.ts";

/** More levels than this on one axis are most likely a mistake. */
const maxLevels = 1000;

/** A value for the field that is swept, which knows what may stand there. */
const anything = () => z.unknown().meta({ title: "value of that field" });

const quantity = () =>
  oneOf({ number: z.number(), text: text("a quantity") }, (value) =>
    typeof value === "number"
      ? "number"
      : typeof value === "string"
        ? "text"
        : { expected: 'a number, or a quantity such as "10 ms"' },
  );

const range = mapping({
  from: quantity().describe("The first level, such as `10` or `0.5 ms`."),
  to: quantity().describe("The last level."),
  values: whole(2, maxLevels).exactOptional().describe("How many levels, including both ends; either this or `step`."),
  step: quantity()
    .exactOptional()
    .describe("Difference between two levels, such as `10 ms`, or their ratio, such as `x2`."),
  scale: enumOf("linear", "log").prefault(defaults.sweepScale).describe("Spacing of levels and random samples."),
});

export const levels = oneOf({ list: listOf(anything(), "a list of values", 1), range }, (value) =>
  Array.isArray(value)
    ? "list"
    : isMapping(value) && ["from", "to", "values", "step", "scale"].some((key) => hasKey(value, key))
      ? "range"
      : { expected: "a list of values, or a range such as { from: 0 %, to: 5 %, values: 6 }" },
);

const together = mappingAndMore(
  {
    label: text("a name").exactOptional().describe("Axis name (default: its fields' paths)."),
    labels: listOf(text("a name"), "a list of names", 1)
      .exactOptional()
      .describe("Names of its levels (default: the values)."),
  },
  listOf(anything(), "a list of values", 1).describe("The values of this field, one for each level."),
);

const sample = oneOf(
  {
    count: whole(1, 1_000_000),
    drawn: mapping({
      points: whole(1, 1_000_000).describe("How many points."),
      seed: seedNumber().prefault(defaults.sampleSeed).describe("Seed for choosing the points."),
    }),
  },
  (value) =>
    typeof value === "number"
      ? "count"
      : isMapping(value)
        ? "drawn"
        : { expected: "a number of points, or a mapping such as { points: 50, seed: 1 }" },
);

export const sweepSchema = mappingAndMore(
  {
    together: listOf(together, "a list of fields that advance together", 1)
      .exactOptional()
      .describe("Fields that vary together, as one axis."),
    sample: sample.exactOptional().describe("Random points instead of the full grid; ranges are sampled continuously."),
    metrics: listOf(text("the name of a metric"), "a list of metrics", 1)
      .exactOptional()
      .describe(
        "Metrics to rank and chart (default: the median time and the bytes of an update; without keys, start-up and payload).",
      ),
  },
  levels.describe("Levels for any path that `--set` takes: a list or a range."),
);

export type DeclaredSweep = z.output<typeof sweepSchema>;
export type DeclaredRange = z.output<typeof range>;
