import { maxNodes, nodeName, nodeNames } from "../cluster/node-fields.ts";
import { policyName } from "../cockroach/policy-schema.ts";
import { version } from "../cockroach/schema.ts";
import { defaults } from "../defaults.ts";
import { drawn } from "../distribution.ts";
import {
  duration,
  enumOf,
  factor,
  hasKey,
  isMapping,
  listOf,
  mapping,
  offset,
  once,
  oneOf,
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

/** The fields of faults. Each kind has a key of its own. */
export function faultFields() {
  const each = positiveDuration()
    .exactOptional()
    .describe("Time between two nodes, in the listed order (by id within a group); without it, all at once.");
  const memory = enumOf("lost", "kept")
    .exactOptional()
    .describe(
      "With `restart`: whether a node comes back with empty memory (`lost`, the default), or with the infos that it held (`kept`). Its connections are closed either way.",
    );
  const back = {
    restart: positiveDuration()
      .exactOptional()
      .describe("How long a node stays down; without it, to the end of the run."),
    memory,
  };
  const lasts = (what: string) => ({
    for: positiveDurationOr("never").exactOptional().describe(`${what}; without it, to the end of the run.`),
  });
  const some = {
    node: nodeName().exactOptional().describe("A node id, or the name of a group or site; either this or `nodes`."),
    nodes: affected().exactOptional().describe("Which nodes; either this or `node`."),
  };
  return {
    partition: mapping({
      partition: oneOf(
        {
          sides: listOf(listOf(nodeName(), "a list of nodes", 1), "a list of sides", 2),
          ways: mapping({
            from: nodeNames().describe("Whose packets are lost on the way to `to`."),
            to: nodeNames().describe("Who receives nothing from `from`; the other direction works."),
          }),
        },
        (value) => (isMapping(value) ? "ways" : "sides"),
      ).describe(
        "Two or more lists of nodes that cannot reach each other, such as `[[1-100], [rest]]`; nodes in none of the lists reach everybody; or `{ from: eu, to: us }` for one way only.",
      ),
      name: text("the name of the partition").exactOptional().describe("Name by which `heal` refers to it."),
      ...timeFields(),
      ...lasts("How long it lasts"),
    }),
    heal: mapping({
      heal: oneOf(
        { name: text("the name of a partition"), names: listOf(text("the name of a partition"), "a list of names", 1) },
        (value) => (Array.isArray(value) ? "names" : "name"),
      ).describe("Which partitions are over: `all`, the `name` of one, or a list of names."),
      ...timeFields(),
    }),
    crash: mapping({
      crash: affected().describe(
        "Whose process is killed: a node id, the name of a group or site, a list of these, `{ random: 2 }` or `{ random: 5 %, of: eu }`. Its machine resets the open connections, so that peers know at once; see `powerOff` for a machine that is lost.",
      ),
      ...timeFields(),
      each,
      ...back,
    }),
    powerOff: mapping({
      powerOff: affected().describe(
        "Whose machine loses power or is lost. Its peers are not told: they notice missing heartbeats, and dials time out. Values as for `crash`.",
      ),
      ...timeFields(),
      each,
      restart: back.restart,
    }),
    stop: mapping({
      stop: affected().describe(
        "Which nodes shut down gracefully: they end their streams, so that their peers know at once. Values as for `crash`.",
      ),
      ...timeFields(),
      each,
      drain: duration()
        .prefault(defaults.drain)
        .describe("How long a node keeps running after it has announced its shutdown."),
      ...back,
    }),
    upgrade: mapping({
      upgrade: mapping({
        nodes: affected()
          .exactOptional()
          .describe("Which nodes, in the listed order (by id within a group), as for `crash`; without it, all."),
        to: version().describe("The release that they run afterwards: a newer one, or an older one for a rollback."),
        policy: policyName().exactOptional().describe("Their policy afterwards; without it, each keeps its own."),
      }).describe(
        "Restarts nodes as another release, such as `{ to: cockroach-25.4 }`. Options that the scenario sets itself stay as they are.",
      ),
      ...timeFields(),
      each: positiveDuration()
        .prefault(defaults.upgrade.each)
        .describe("Time between the upgrades of two nodes, in the listed order (by id within a group)."),
      drain: duration()
        .prefault(defaults.upgrade.drain)
        .describe("How long a node drains before it stops for its upgrade."),
      restart: positiveDuration()
        .prefault(defaults.upgrade.restart)
        .describe("How long a node stays down for its upgrade."),
    }),
    pause: mapping({
      pause: affected().describe(
        "Whose process is suspended, as by SIGSTOP or a frozen virtual machine: it keeps its memory, and its timers fire late. Values as for `crash`.",
      ),
      ...timeFields(),
      each,
      ...lasts("How long the process is suspended"),
    }),
    slow: mapping({
      slow: mapping({
        ...some,
        factor: factor(1, 1_000_000).describe(
          "How many times as long its processor takes for everything, such as `x10`.",
        ),
      }).describe("Nodes whose processor is busy with something else, such as `{ node: 7, factor: x10 }`."),
      ...timeFields(),
      ...lasts("How long it lasts"),
    }),
    clock: mapping({
      clock: mapping({
        ...some,
        offset: offset().exactOptional().describe("How far the clock is ahead, or behind if negative."),
        drift: ppm(100_000).exactOptional().describe("How fast it gains from then on, or loses if negative."),
      }).describe(
        "Nodes whose wall clock is wrong, such as `{ node: 7, offset: -250 ms, drift: 50 ppm }`. It affects stamps and expiry.",
      ),
      ...timeFields(),
      ...lasts("How long the clock is wrong"),
    }),
    churn: mapping({
      churn: mapping({
        every: positiveDuration()
          .exactOptional()
          .describe("Mean time from one outage to the next; either this or `rate`."),
        rate: shareRate()
          .exactOptional()
          .describe("The share of `nodes` that goes down in a time, such as `5 %/min`; either this or `every`."),
        down: drawn(positiveDuration, "10 s").describe(
          "How long a node stays down: `10 s`, or a distribution such as `{ kind: exponential, mean: 10 s }`.",
        ),
        nodes: nodeNames()
          .exactOptional()
          .describe("The nodes that may go down (default: all); each outage hits one of those that run."),
        keep: whole(0, maxNodes)
          .prefault(defaults.keep)
          .describe("Minimum of `nodes` that keep running: an outage that would leave fewer is skipped."),
        by: enumOf("crash", "stop", "powerOff")
          .prefault(defaults.churnBy)
          .describe("How nodes go down: see the faults `crash`, `stop` and `powerOff`."),
      }).describe("Nodes that go down at random moments (a Poisson process), and come back with empty memory."),
      at: duration().prefault(defaults.churnAt).describe("When it begins."),
      until: positiveDuration().exactOptional().describe("When the churn ends (default: with the run)."),
    }),
  };
}

/** When, and how often. */
export const timeFields = once(() => ({
  at: oneOf(
    {
      moment: duration(),
      random: mapping({
        random: listOf(duration(), "a list of two times", 2).describe(
          "The earliest and the latest moment; drawn by seed.",
        ),
      }),
    },
    (value) => (isMapping(value) ? "random" : "moment"),
  ).describe("When it begins: `20 s`, or `{ random: [10 s, 20 s] }`."),
  every: positiveDuration()
    .exactOptional()
    .describe("Repeats the fault at this interval; `times` or `until` limits it."),
  times: whole(1, maxTimes).exactOptional().describe("With `every`: how many times in all."),
  until: positiveDuration()
    .exactOptional()
    .describe(
      "With `every`: no repetition begins after this moment; without `until` and `times` they go on to the end.",
    ),
}));

const affected = once(() =>
  oneOf(
    {
      one: nodeName(),
      several: listOf(nodeName(), "a list of nodes", 1),
      random: mapping({
        random: oneOf({ count: whole(1, maxNodes), share: drawnShare }, (value) =>
          typeof value === "number"
            ? "count"
            : typeof value === "string"
              ? "share"
              : { expected: 'a number of nodes or a percentage such as "5 %"' },
        ).describe("How many of the live nodes, or which percentage of all nodes (at least one); drawn by seed."),
        of: nodeNames().exactOptional().describe("The nodes they are drawn from (default: all)."),
      }),
      group: mapping({ group: text("the name of a group").describe("All nodes of a group, or of a site.") }),
    },
    (value) => {
      if (typeof value === "number" || typeof value === "string") return "one";
      if (Array.isArray(value)) return "several";
      if (hasKey(value, "random")) return "random";
      if (hasKey(value, "group")) return "group";
      return { expected: "a node id, the name of a group or site, a list of these, or { random: 2 }" };
    },
  ),
);

const drawnShare = share().transform((share, context) => {
  if (share === 0) context.addIssue({ code: "custom", message: "expected more than 0 %" });
  return { share };
});
