import type * as z from "zod";
import { useField } from "../cockroach/background-schema.ts";
import { groupProtocolSchema } from "../cockroach/schema.ts";
import { defaults } from "../defaults.ts";
import {
  anyKeys,
  boolean,
  duration,
  enumOf,
  filePath,
  hasKey,
  listOf,
  mapping,
  oneOf,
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
      first: whole(1, maxNodes).describe("Every node knows this many nodes, those with the lowest ids."),
    }),
    random: mapping({ random: whole(1, maxNodes).describe("Each node knows this many others, drawn by seed.") }),
    nodes: mapping({ nodes: listOf(nodeId(), "a list of node ids", 1).describe("Every node knows these.") }),
    lists: mapping({
      lists: anyKeys(nodeNameList(), "a mapping such as { eu: [1], 7: [3, 4] }").describe(
        "Whom nodes know, by node id, group, site or `all`. An id takes precedence over a group or site, and these over `all`. A node without a list knows nobody.",
      ),
    }),
    file: mapping({
      file: filePath("a CSV file").describe(
        "CSV file with the header `node,knows` and in each row two ids (or names of groups or sites), relative to this file; read as `lists`.",
      ),
    }),
  },
  (value) => {
    if (value === "first" || value === "ring" || value === "line") return "word";
    for (const kind of ["first", "random", "nodes", "lists", "file"] as const) if (hasKey(value, kind)) return kind;
    return {
      expected:
        "first, ring, line, { first: 3 }, { random: 3 }, { nodes: [1, 2] }, { lists: { eu: [1] } } or { file: join.csv }",
    };
  },
);

const idsSchema = oneOf({ word: enumOf("at-start", "round-trip"), span: duration() }, (value) => {
  if (value === "at-start" || value === "round-trip") return "word";
  const isSpan = typeof value === "number" || (typeof value === "string" && /\d/.test(value));
  return isSpan ? "span" : { expected: 'round-trip, at-start or a duration such as "20 ms"' };
});

const groupSchema = mapping({
  name: text("the name of the group").describe("Name of the group; faults and workloads may refer to it."),
  nodes: whole(1, maxNodes).describe("How many nodes."),
  site: text("the name of a site")
    .exactOptional()
    .describe(
      "The site of its nodes, a region for its zones in turn, or `even` or `round-robin` for all sites alike; may be left out when there is only one site.",
    ),
  locality: text('tiers such as "region=eu-west,zone=a"')
    .exactOptional()
    .describe("Locality tiers of its nodes, instead of the cluster's `locality`."),
  startDelay: duration()
    .exactOptional()
    .describe(
      "How much later than the others its nodes start; each then starts at a random moment within `start.within`.",
    ),
  protocol: groupProtocolSchema
    .exactOptional()
    .describe(
      "Release and options of the group's nodes where they differ from those under `protocol`: `{ preset: cockroach-23.1 }`. What the nodes publish by themselves follows the preset.",
    ),
  host: groupHostSchema
    .exactOptional()
    .describe(
      "Bandwidth and processor time of the group's hosts where they differ from those under `network.host` and `host`: `{ up: 100 Mbit/s, processing: { message: 200 us } }`.",
    ),
  use: useField()
    .exactOptional()
    .describe("What the group's nodes publish by themselves, where it differs from `use` under `workload`."),
  cluster: text("the name of a cluster")
    .exactOptional()
    .describe(
      "Name of the cluster that its nodes belong to. Nodes of different clusters refuse each other's connections. Set it for all groups or for none.",
    ),
});

export const clusterSchema = mapping({
  nodes: whole(1, maxNodes)
    .exactOptional()
    .describe("How many nodes. Beside `groups`, it grows them in proportion to this total, as `scale` does."),
  scale: real(1, maxNodes)
    .exactOptional()
    .describe(
      "Multiplies the nodes of every group and site. The written nodes keep their ids; their copies follow, each with the join list of its original, or else knowing the original.",
    ),
  placement: text("even, round-robin or the name of a site")
    .exactOptional()
    .describe(
      "With `nodes`: the site of all nodes, `even` for equal blocks of consecutive nodes on each site (the default), or `round-robin` for one node on each site in turn.",
    ),
  groups: listOf(groupSchema, "a list of groups", 1)
    .exactOptional()
    .describe("Named groups of nodes, numbered one after the other."),
  overlay: overlaySchema
    .prefault(defaults.overlay)
    .describe(
      "The gossip connections. `self-organizing`: nodes find peers from their join lists, by the protocol's rules. Otherwise they are fixed: `line`, `ring`, `star`, `tree`, `grid`, `full-mesh`, `random`, `small-world`, `scale-free`, a shape with settings such as `{ kind: random, degree: 3 }`, or `{ file: edges.csv }`. Node 1 is the hub, the root or the first end. Nodes then redial lost connections, never forward, tighten or cull, and ignore `join`.",
    ),
  join: joinSchema
    .prefault(defaults.join)
    .describe(
      "Whose addresses a node knows at its start: `first` for node 1, `ring` and `line` for its predecessor, `{ first: 3 }` for the first three, `{ random: 3 }` for three random others, `{ nodes: [1, 2] }` for these, `{ lists: { eu: [1], 7: [3, 4] } }` or `{ file: join.csv }` for individual lists.",
    ),
  start: mapping({
    as: enumOf("new", "restart")
      .prefault(defaults.startAs)
      .describe(
        "`new`: the first node that all others can find through their join lists founds the cluster. The others try their join addresses in turn, as CockroachDB has since 20.2 (before, a node that reached another joining one paused for a second). `restart`: all nodes were members before, and keep only their ids and each other's addresses. New infos have later stamps than the lost ones.",
      ),
    ids: idsSchema
      .exactOptional()
      .describe(
        "With `as: new`: when a joining node gets its id, without which it publishes nothing: `round-trip` (the default), once it has connected and has asked the first range; `20 ms`, that long after it has connected; `at-start` (the default with a fixed overlay), as in test programs that hand out ids themselves.",
      ),
    dialSelf: boolean()
      .prefault(defaults.dialSelf)
      .describe("Whether a node also dials its own address where that is in its join list. Some test programs do."),
    within: duration().prefault(defaults.startWithin).describe("Each node starts at a random moment within this time."),
    listen: enumOf("at-start", "early")
      .exactOptional()
      .describe(
        "`at-start` (the default): a node can be reached from its own start on. `early` (the default with a fixed overlay): all can from the beginning, as in one process.",
      ),
    order: enumOf("any", "ids")
      .prefault(defaults.startOrder)
      .describe("Whether nodes start in random order, drawn by seed, or in the order of their ids."),
  })
    .prefault({})
    .describe("When the nodes start."),
  descriptors: boolean()
    .prefault(defaults.descriptors)
    .describe(
      "Whether nodes publish their descriptors. Without them a node knows only its peers, which saves memory in very large clusters.",
    ),
  locality: text('tiers such as "region={site},zone={group}"')
    .exactOptional()
    .describe(
      'Locality tiers that a node states in its descriptor, such as "region={site},zone={group}"; `{site}`, `{group}` and `{node}` stand for its own. The value of a tier selects its nodes, as the name of a site does.',
    ),
});

export type DeclaredCluster = z.output<typeof clusterSchema>;
