import type * as z from "zod";
import { useField } from "../cockroach/background-schema.ts";
import { groupProtocolSchema } from "../cockroach/schema.ts";
import { defaults } from "../defaults.ts";
import {
  anyKeys,
  boolean,
  booleanOr,
  duration,
  enumOf,
  filePath,
  hasKey,
  listOf,
  mapping,
  oneOf,
  paragraphs,
  real,
  text,
  whole,
} from "../fields.ts";
import { groupHostSchema } from "../host/schema.ts";
import { overlaySchema } from "../overlay/schema.ts";
import { maxNodes, nodeId, nodeName } from "./node-fields.ts";

const nodeNameList = () => listOf(nodeName(), "a list of nodes");

const joinSchema = oneOf(
  {
    word: enumOf("first", "ring", "line"),
    first: mapping({
      first: whole(1, maxNodes).describe("Every node knows the first N nodes."),
    }),
    random: mapping({ random: whole(1, maxNodes).describe("Each node knows N random others.") }),
    dns: mapping({
      dns: oneOf({ word: enumOf("all"), count: whole(1, maxNodes) }, (value) =>
        value === "all" ? "word" : typeof value === "number" ? "count" : { expected: "all or a number of nodes" },
      ).describe(
        "A DNS name that resolves to `all` running nodes, or to at most N random ones. CockroachDB treats it like `first`.",
      ),
    }),
    nodes: mapping({ nodes: listOf(nodeId(), "a list of node ids", 1).describe("Every node knows the listed nodes.") }),
    lists: mapping({
      lists: anyKeys(nodeNameList(), "a mapping such as { eu: [1], 7: [3, 4] }").describe(
        paragraphs(
          "Join lists such as `{ eu: [1], 7: [3, 4] }`. Unlisted nodes know nobody.",
          "An id overrides a group or site, which overrides `all`.",
        ),
      ),
    }),
    file: mapping({
      file: filePath("a CSV file").describe(
        "`lists` as a CSV file, relative to this file, with the columns `node,knows`.",
      ),
    }),
  },
  (value) => {
    if (value === "first" || value === "ring" || value === "line") return "word";
    for (const kind of ["first", "random", "dns", "nodes", "lists", "file"] as const)
      if (hasKey(value, kind)) return kind;
    return {
      expected:
        "first, ring, line, { first: 3 }, { random: 3 }, { dns: all }, { nodes: [1, 2] }, { lists: { eu: [1] } } or { file: join.csv }",
    };
  },
);

const idsSchema = oneOf({ word: enumOf("at-start", "round-trip"), span: duration() }, (value) => {
  if (value === "at-start" || value === "round-trip") return "word";
  const isSpan = typeof value === "number" || (typeof value === "string" && /\d/.test(value));
  return isSpan ? "span" : { expected: 'round-trip, at-start or a duration such as "20 ms"' };
});

const groupSchema = mapping({
  name: text("the name of the group").describe("Name for use in faults and workloads."),
  nodes: whole(1, maxNodes).describe("How many nodes."),
  site: text("the name of a site")
    .exactOptional()
    .describe(
      paragraphs(
        "Where the group runs: a site, a region, `spread`, or a value of `cluster.placement`. Optional if there is only one site.",
        "A region is filled round-robin over its zones. `spread` continues one round-robin across all `spread` groups.",
      ),
    ),
  locality: text('tiers such as "region=eu-west,zone=a"').exactOptional().describe("Overrides `cluster.locality`."),
  startDelay: duration().exactOptional().describe("Delays the group's start; `start.within` still applies."),
  protocol: groupProtocolSchema
    .exactOptional()
    .describe("Overrides CockroachDB's protocol settings, or the program, for the group."),
  host: groupHostSchema.exactOptional().describe("Overrides `network.host` and `host` for the group."),
  use: useField().exactOptional().describe("Overrides the group's background traffic."),
  cluster: text("the name of a cluster")
    .exactOptional()
    .describe("The group's cluster; set it on all groups or none. Different clusters refuse each other's connections."),
});

export const clusterSchema = mapping({
  nodes: whole(1, maxNodes)
    .exactOptional()
    .describe(
      "Cluster size; by default that of the overlay's file. With `groups`, grows them proportionally to this total.",
    ),
  scale: real(1, maxNodes)
    .exactOptional()
    .describe(
      "Multiplies the number of nodes in every group and site. The original nodes keep their ids. Each copy inherits its original's join list, or else joins through it.",
    ),
  placement: text("even, round-robin, random or the name of a site")
    .exactOptional()
    .describe(
      "With `nodes`: a site name, `even` (the default) for equal blocks of consecutive nodes per site, `round-robin`, or `random` (one draw for all seeds).",
    ),
  groups: listOf(groupSchema, "a list of groups", 1)
    .exactOptional()
    .describe("Named groups of nodes, numbered consecutively."),
  overlay: overlaySchema
    .prefault(defaults.overlay)
    .describe(
      "The gossip connections, such as `ring` or `{ kind: random, degree: 3 }`. A fixed topology ignores `join` (topologies.md).",
    ),
  join: joinSchema
    .prefault(defaults.join)
    .describe(
      "The addresses that each node starts with: node 1 (`first`), its predecessor (`ring`, `line`), or a mapping such as `{ random: 3 }`.",
    ),
  start: mapping({
    as: enumOf("new", "restart")
      .prefault(defaults.startAs)
      .describe(
        "Whether the nodes found a `new` cluster, or `restart` as its former members.\n\n`new`: the first node reachable through all join lists founds the cluster. The others try their addresses in turn, as CockroachDB has since 20.2 (earlier releases paused for a second on reaching another joining node).\n\n`restart`: former members keep only their ids and each other's addresses, and stamps keep increasing.",
      ),
    ids: idsSchema
      .exactOptional()
      .describe(
        paragraphs(
          "When a node of a new cluster gets its id, and can publish.",
          "By default that is after a `round-trip` to the first range, or `at-start` with a fixed overlay. A duration counts from when the node has connected.",
        ),
      ),
    connections: anyKeys(nodeNameList(), "a mapping such as { 2: [1], 3: [1, 2] }")
      .exactOptional()
      .describe(
        "CockroachDB's initial connections, from client to servers: `{ 2: [1], 3: [1, 2] }`. Implies `ids: at-start` and `listen: early`. Other nodes, and late groups, use `join`.",
      ),
    replicas: nodeNameList()
      .exactOptional()
      .describe(
        "With `ids: at-start`: the first range's leaseholder, then the nodes preferred for its other replicas.",
      ),
    dialSelf: boolean()
      .prefault(defaults.dialSelf)
      .describe("Whether a node in its own join list dials itself, as some test programs do."),
    within: duration().prefault(defaults.startWithin).describe("Nodes start at random times within this interval."),
    listen: enumOf("at-start", "early")
      .exactOptional()
      .describe(
        "Nodes accept connections once started (`at-start`, the default), or from time 0 (`early`, the default with a fixed overlay).",
      ),
    order: enumOf("any", "ids").prefault(defaults.startOrder).describe("Start order: random, or by id."),
  })
    .prefault({})
    .describe("When the nodes start."),
  descriptors: booleanOr("auto")
    .prefault(defaults.descriptors)
    .describe(
      "Whether nodes publish their addresses. `auto`, the default in version 2, saves that work where it does not matter (performance.md#leaving-out-descriptors).",
    ),
  autoSentinel: boolean()
    .prefault(defaults.autoSentinel)
    .describe(
      "Whether CockroachDB's nodes publish the sentinel when the workload does not (model.md#workload). Without one they keep dialling.",
    ),
  locality: text('tiers such as "region={site},zone={group}"')
    .exactOptional()
    .describe(
      "Locality tiers in node descriptors; `{site}`, `{group}` and `{node}` are substituted. A tier's value selects nodes like a site name.",
    ),
});

export type DeclaredCluster = z.output<typeof clusterSchema>;
