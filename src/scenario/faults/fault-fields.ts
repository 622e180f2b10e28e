import { maxNodes, nodeName, nodeNames } from "../cluster/node-fields.ts";
import { policyName } from "../cockroach/policy-schema.ts";
import { version } from "../cockroach/schema.ts";
import { defaults } from "../defaults.ts";
import { drawn } from "../distribution.ts";
import {
  duration,
  enumOf,
  factor,
  filePath,
  hasKey,
  isMapping,
  listOf,
  mapping,
  offset,
  once,
  oneOf,
  oneOrList,
  positiveDuration,
  positiveDurationOr,
  ppm,
  share,
  shareRate,
  text,
  whole,
} from "../fields.ts";

/** More moments of one fault than these are a process: churn. */
export const maxTimes = 10_000;

export const outageKinds = ["crash", "stop", "powerOff", "pause"] as const;

/** The fields of faults. Each kind has a key of its own. */
export function faultFields() {
  const each = positiveDuration()
    .exactOptional()
    .describe(
      "Time from one node's fault to the next node's, in listed order (by id within a group); by default none.",
    );
  const back = {
    restart: positiveDuration().exactOptional().describe("Downtime (default: the rest of the run)."),
    memory: enumOf("lost", "kept")
      .exactOptional()
      .describe("Whether stored values survive a `restart` (default: `lost`). Connections close either way."),
  };
  const lasts = {
    for: positiveDurationOr("never").exactOptional().describe("Duration (default: the rest of the run)."),
  };
  const some = {
    node: nodeName().exactOptional().describe("A node, group or site."),
    nodes: affected().exactOptional().describe("Alternative to `node`."),
  };
  return {
    partition: mapping({
      partition: oneOf(
        {
          sides: listOf(nodeNames(), "a list of sides", 2),
          ways: mapping({
            from: nodeNames().describe("The senders in a one-way partition."),
            to: nodeNames().describe("The nodes that they cannot reach."),
          }),
        },
        (value) => (isMapping(value) ? "ways" : "sides"),
      ).describe("Sides that cannot reach each other, such as `[[1-100], [rest]]`. Unlisted nodes reach everyone."),
      name: text("the name of the partition").exactOptional().describe("Name by which `heal` refers to it."),
      ...timeFields(),
      ...lasts,
    }),
    heal: mapping({
      heal: oneOrList(text("the name of a partition"), "a list of names").describe(
        "Partitions to end, by `name`, or `all`.",
      ),
      ...timeFields(),
    }),
    crash: mapping({
      crash: affected().describe(
        "Kills these nodes' processes. Their connections are reset; failure detection may take longer.",
      ),
      ...timeFields(),
      each,
      ...back,
    }),
    powerOff: mapping({
      powerOff: affected().describe("Cuts power to these machines. Peers notice only through timeouts."),
      ...timeFields(),
      each,
      restart: back.restart,
    }),
    stop: mapping({
      stop: affected().describe("Shuts nodes down gracefully, and closes their connections."),
      ...timeFields(),
      each,
      drain: duration().prefault(defaults.drain).describe("Time between announcing the shutdown and stopping."),
      ...back,
    }),
    upgrade: mapping({
      upgrade: mapping({
        nodes: affected().exactOptional().describe("Which nodes (default: all)."),
        to: version().describe("The target release, newer or older."),
        policy: policyName().exactOptional().describe("The new policy (default: unchanged)."),
      }).describe("Restarts nodes as another release. Explicitly set options are kept."),
      ...timeFields(),
      each: positiveDuration()
        .prefault(defaults.upgrade.each)
        .describe("Delay between upgrades, in listed order (by id within a group)."),
      drain: duration().prefault(defaults.upgrade.drain).describe("Drain time before each upgrade."),
      restart: positiveDuration().prefault(defaults.upgrade.restart).describe("Downtime of each upgrade."),
    }),
    pause: mapping({
      pause: affected().describe("Suspends processes, like SIGSTOP: memory is kept, and timers fire late."),
      ...timeFields(),
      each,
      ...lasts,
    }),
    slow: mapping({
      slow: mapping({
        ...some,
        factor: factor(1, 1_000_000).describe("Slowdown, such as `x10`."),
      }).describe("Slows down the processors of `node` or `nodes`."),
      ...timeFields(),
      ...lasts,
    }),
    clock: mapping({
      clock: mapping({
        ...some,
        offset: offset().exactOptional().describe("How far the clock is ahead, or behind if negative."),
        drift: ppm(100_000).exactOptional().describe("Drift rate, such as `50 ppm`; negative for a slow clock."),
      }).describe("Skews wall clocks, which affects stamps and expiry."),
      ...timeFields(),
      ...lasts,
    }),
    churn: mapping({
      churn: mapping({
        every: positiveDuration().exactOptional().describe("Mean time between outages."),
        rate: shareRate().exactOptional().describe("Alternative to `every`, as a share of `nodes`: `5 %/min`."),
        down: drawn(positiveDuration, "10 s").describe("Downtime, or a distribution of it."),
        nodes: nodeNames().exactOptional().describe("Candidates (default: all); each outage hits a running one."),
        keep: whole(0, maxNodes)
          .prefault(defaults.keep)
          .describe("Skips outages that would leave fewer of `nodes` running."),
        by: enumOf("crash", "stop", "powerOff").prefault(defaults.churnBy).describe("The kind of outage."),
      }).describe("Random outages (a Poisson process). Nodes return with empty memory."),
      at: duration().prefault(defaults.churnAt).describe("When it begins."),
      until: positiveDuration().exactOptional().describe("When the churn ends (default: with the run)."),
    }),
    replay: mapping({
      replay: filePath("a CSV file").describe("CSV file, relative to this file, of outages (inputs.md#outages)."),
      at: duration().exactOptional().describe("Added to the file's times; with dates, when the first outage begins."),
      by: enumOf(...outageKinds)
        .prefault(defaults.churnBy)
        .describe("The kind of outage, unless a `kind` column gives it."),
      columns: mapping({ node: heading(), start: heading(), end: heading(), duration: heading(), kind: heading() })
        .exactOptional()
        .describe("The headings of `node`, `start`, `end`, `duration` or `kind`, where they are not recognized."),
      maxGap: positiveDuration().exactOptional().describe("Shortens longer quiet times between outages to this."),
    }),
  };
}

const heading = () => text("a heading").exactOptional().describe("The heading of this column.");

/** When, and how often. */
export const timeFields = once(() => ({
  at: oneOf(
    {
      moment: duration(),
      random: mapping({
        random: listOf(duration(), "a list of two times", 2).describe("Earliest and latest time."),
      }),
    },
    (value) => (isMapping(value) ? "random" : "moment"),
  ).describe("When it begins: `20 s`, or `{ random: [10 s, 20 s] }`."),
  every: positiveDuration()
    .exactOptional()
    .describe("Repeats the fault at this interval, by default until the run ends."),
  times: whole(1, maxTimes).exactOptional().describe("With `every`: the number of occurrences."),
  until: positiveDuration().exactOptional().describe("With `every`: occurrences start only before this time."),
}));

const affected = once(() =>
  oneOf(
    {
      one: nodeName(),
      several: listOf(nodeName(), "a list of nodes", 1),
      random: mapping({
        random: countOrShare().describe(
          "Picks live nodes at random: a number, or a percentage of those in `of`, by default all (at least one).",
        ),
        of: nodeNames().exactOptional().describe("The nodes they are drawn from (default: all)."),
      }),
      hubs: mapping({
        hubs: countOrShare().describe(
          "Picks the live nodes with the most live neighbours, ties by id: a number or a percentage.",
        ),
        of: nodeNames().exactOptional().describe("The nodes they are drawn from (default: all)."),
      }),
      group: mapping({ group: text("the name of a group").describe("All nodes of a group, or of a site.") }),
    },
    (value) => {
      if (typeof value === "number" || typeof value === "string") return "one";
      if (Array.isArray(value)) return "several";
      if (hasKey(value, "random")) return "random";
      if (hasKey(value, "hubs")) return "hubs";
      if (hasKey(value, "group")) return "group";
      return { expected: "a node id, the name of a group or site, a list of these, { random: 2 } or { hubs: 2 }" };
    },
  ),
);

const countOrShare = () =>
  oneOf({ count: whole(1, maxNodes), share: drawnShare }, (value) =>
    typeof value === "number"
      ? "count"
      : typeof value === "string"
        ? "share"
        : { expected: 'a number of nodes or a percentage such as "5 %"' },
  );

const drawnShare = share().transform((share, context) => {
  if (share === 0) context.addIssue("expected more than 0 %");
  return { share };
});
