import * as z from "zod";
import { chartsSchema } from "./charts.ts";
import { clusterSchema } from "./cluster/schema.ts";
import { defaults } from "./defaults.ts";
import { expectationFields, toleranceSchema } from "./expect/schema.ts";
import { exploreSchema } from "./explore/schema.ts";
import { faultSchema } from "./faults/schema.ts";
import {
  boolean,
  duration,
  enumOf,
  filePath,
  listOf,
  mapping,
  oneOf,
  oneOrList,
  paragraphs,
  pattern,
  positiveDuration,
  positiveDurationOr,
  seedNumber,
  share,
  text,
  uncompiled,
  whole,
} from "./fields.ts";
import { hostSchema } from "./host/schema.ts";
import { gaugesSchema } from "./metrics/gauges.ts";
import { networkSchema } from "./network/schema.ts";
import { protocolSchema } from "./protocol/schema.ts";
import { sweepSchema } from "./sweep/schema.ts";
import { tuneSchema } from "./tune/schema.ts";
import { workloadSchema } from "./workload/schema.ts";
import { show } from "./written.ts";

/**
 * The schema of scenario files. Parsing converts units and fills in defaults; `resolve.ts` makes checks that involve
 * several fields.
 */
export type Declared = z.output<typeof scenarioSchema>;

export const scenarioSchema = mapping({
  version: z
    .literal([1, 2], { error: ({ input }) => `expected 2, or 1 for the original defaults, found ${show(input)}` })
    .exactOptional()
    .describe("Selects the defaults; write 2 (compatibility.md#versions)."),
  name: pattern(
    'a name of lower-case letters, digits and hyphens such as "thirteen-regions"',
    /^[a-z0-9][a-z0-9-]{0,99}$/,
  ).describe(
    "Name of the scenario and its report folder: lower-case letters, digits and hyphens. In version 2, the file's name by default.",
  ),
  extends: filePath("a scenario file")
    .exactOptional()
    .describe(
      "Base scenario that this one overrides: mappings merge, lists and scalars replace, and a key without a value removes the field.",
    ),
  description: text("text").prefault("").describe("What question the scenario answers."),
  assumed: listOf(text("a word such as size"), "a list such as [size, rings]")
    .exactOptional()
    .describe("What `import` had to guess (import.md#guesses)."),
  seed: seedNumber()
    .exactOptional()
    .describe(`Seed of the run (default ${defaults.seed}). Set either this or \`seeds\`.`),
  seeds: oneOf({ count: whole(1, 100_000), each: listOf(seedNumber(), "a list of seeds", 1) }, (value) =>
    typeof value === "number"
      ? "count"
      : Array.isArray(value)
        ? "each"
        : { expected: `a number of seeds or a list of them${likeWritten(value)}` },
  )
    .exactOptional()
    .describe("Runs once per seed; a number N means 1 to N."),
  duration: positiveDurationOr("auto").describe(
    "Simulated time, including the warm-up. `auto`, the default in version 2, covers the updates, the faults, your code's timers and, unless they add connections, a steady rate.",
  ),
  warmup: oneOf({ auto: enumOf("auto"), time: duration() }, (value) =>
    value === "auto" ? "auto" : /^\W*\d/.test(show(value)) ? "time" : { expected: 'auto or a duration such as "5 s"' },
  )
    .exactOptional()
    .describe(
      "Time for the cluster to start before updates and measurements begin. `auto`, the default in version 2, follows the protocol's timing (metrics.md#the-warm-up).",
    ),
  stop: mapping({
    when: enumOf("membership").describe(
      "Ends the run early, once every live node knows every other and all faults are over.",
    ),
    settle: duration().prefault(defaults.settle).describe("How long the run continues after that."),
    timeHousekeeping: boolean()
      .exactOptional()
      .describe("`false` saves a fifth of the time: the protocol's own updates are then not timed."),
  })
    .exactOptional()
    .describe("Ends a run before its duration is over."),
  maxEvents: whole(10_000, Number.MAX_SAFE_INTEGER)
    .exactOptional()
    .describe("Fails a run after about this many events, before a message storm fills the memory."),
  cluster: clusterSchema.describe("The nodes, how they start, and how they find each other."),
  network: networkSchema.prefault({}).describe("Latency, bandwidth, loss and transport."),
  host: hostSchema.prefault({}).describe("Processing costs and scheduling."),
  protocol: protocolSchema.prefault({}).describe("The gossip protocol: a preset or a module, and its options."),
  workload: listOf(workloadSchema, "a list of what is published")
    .exactOptional()
    .describe(
      "The updates that nodes publish; by default, the release's background traffic (`use`). `[]` leaves the protocol's own traffic.\n\nCockroachDB still publishes descriptors, the sentinel, the cluster id and, from 2.1 to 22.2, `gossip-clients` keys; the library publishes descriptors, the sentinel and membership records. memberlist keeps probing and exchanging state.",
    ),
  faults: listOf(faultSchema, "a list of faults").prefault([]).describe("What goes wrong, and when."),
  measure: mapping({
    settle: positiveDuration()
      .prefault(defaults.settle)
      .describe(
        "The quiet time that `settled.time` waits for. Copies sent this long after all nodes had an update count as background.\n\nIt therefore also scales the bytes per update of a protocol that resends its state.",
      ),
    bin: positiveDurationOr("auto")
      .prefault(defaults.bin)
      .describe("Bin width of time series. `auto` is 1 s, widened to keep at most 10,800 bins."),
    keys: oneOrList(text("a pattern of keys"), "a list of patterns")
      .exactOptional()
      .describe(
        'Patterns of the keys whose dissemination is measured; `"*"` for all. By default, your own (metrics.md#which-keys-are-measured).',
      ),
    from: duration().exactOptional().describe("Start of the measurement window (metrics.md#measuring-a-window)."),
    deadline: positiveDuration()
      .exactOptional()
      .describe("Deliveries and detections that take longer count as missed (metrics.md#deliveries-and-deadlines)."),
    to: positiveDurationOr("end").exactOptional().describe("End of the measurement window, exclusive."),
    gauges: gaugesSchema
      .exactOptional()
      .describe("For each gauge name, when the values passed to `host.gauge` count as converged (metrics.md#gauges)."),
  })
    .prefault({})
    .describe("How the run is measured."),
  expect: z.lazy(expectationFields).prefault({}).describe("Limits on metrics, as `min` and `max`."),
  baseline: mapping({
    threshold: share()
      .exactOptional()
      .describe(
        "`check` fails only if a metric is worse by more than this, and beyond noise. Without `seeds`, it chooses how many to run.",
      ),
    metrics: listOf(text("the name of a metric"), "a list of metrics", 1)
      .exactOptional()
      .describe("The metrics that `threshold` applies to, in place of the default ones (metrics.md#what-is-checked)."),
    tolerance: toleranceSchema
      .exactOptional()
      .describe("Allowed deviation from the baseline, for all metrics or by pattern (ci.md#exact-baselines)."),
  })
    .exactOptional()
    .describe("How runs are compared with the recorded baseline; by default, they must be exactly the same."),
  scorecard: oneOrList(text("the name of a metric"), "a list of metrics", 0)
    .exactOptional()
    .describe("Extra scorecard rows, such as `[hops.max]` (metrics.md#the-scorecard)."),
  charts: chartsSchema.exactOptional().describe("What `run`, `compare` and `sweep` draw, and how."),
  sweep: sweepSchema.exactOptional().describe("The grid that `gossipsim sweep` runs with every seed."),
  explore: exploreSchema.exactOptional().describe("What `gossipsim explore` searches for, and what it varies."),
  tune: tuneSchema
    .exactOptional()
    .describe(
      paragraphs(
        "What `gossipsim tune` optimizes, and what it varies.",
        "A candidate may have at most 10 % more unknown peers (`membership.share`), false deaths (`membership.falseDeaths`), unnoticed outages (`detection.undetected`) and unconverged gauges (`gauges.converged`) than the present settings. Missing 0.1 % of the membership is always allowed.",
        "It must stay `connected`, keep every kind of key and publisher (`workload.kinds`, `workload.sources`), and neither lose nor leak keys (`readable.keys`, `readable.growth`). If you tune the workload, faults or nodes, publishing one key is enough.",
        "Your own expectation on one of these metrics replaces its safeguard, if it covers all keys and nodes. Totals and rates leave out the bytes after `duration`, so `tune` warns if the winner puts off more deliveries until then.",
        "A candidate is skipped if it is invalid, throws, exceeds memory, or needs over 20 times the present events (and over 4 million). The recommended settings can cost more than the present ones, if those fail `expect`.",
      ),
    ),
});

/** For a text such as "1-5" or "1, 7, 9": how a scenario says it. */
function likeWritten(seeds: unknown): string {
  if (typeof seeds !== "string") return "";
  if (/^\s*\d+(\s*,\s*\d+)+\s*$/.test(seeds)) return ` such as [${seeds.trim()}]`;
  const [, first, last] = (/^\s*(\d+)\s*(?:-|\.\.|to)\s*(\d+)\s*$/.exec(seeds) ?? []).map(Number);
  if (first === undefined || last === undefined || last <= first) return "";
  if (first === 1) return ` such as ${last}, which means 1 to ${last}`;
  return last - first < 10
    ? ` such as [${Array.from({ length: last - first + 1 }, (_, index) => first + index).join(", ")}]`
    : "";
}

/** Checks each field by itself. */
export function parseFields(scenario: unknown): z.ZodSafeParseResult<Declared> {
  const expect = expectationFields(Object.keys(Object(scenario).expect ?? {})).prefault({});
  return scenarioSchema.extend({ expect }).safeParse(scenario, uncompiled);
}
