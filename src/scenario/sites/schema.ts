import type * as z from "zod";
import { defaults } from "../defaults.ts";
import {
  duration,
  enumOf,
  filePath,
  hasKey,
  isMapping,
  listOf,
  mapping,
  oneKind,
  oneOf,
  positiveDuration,
  rate,
  seedNumber,
  share,
  speed,
  text,
  whole,
} from "../fields.ts";
import { maxSites } from "./graph-sites.ts";

const latencyOrRange = (ofWhat: string) =>
  oneOf(
    {
      constant: positiveDuration(),
      range: mapping({ from: positiveDuration().describe("Minimum."), to: positiveDuration().describe("Maximum.") }),
    },
    (value) => (isMapping(value) ? "range" : "constant"),
  ).describe(`One-way latency of ${ofWhat}, or \`{ from: 2 ms, to: 10 ms }\`, drawn uniformly for each link.`);

const within = () =>
  duration()
    .prefault(defaults.within)
    .describe("One-way latency between two hosts of the same site, and the least between two sites.");

const graphmlSchema = mapping({
  graphml: filePath("a GraphML or GML file").describe(
    "GraphML or GML file, relative to this file: its nodes are the sites, its edges the links, and latencies are those of the shortest paths. Read are `latency` or `delay` (in milliseconds, or with a unit), `packet_loss` (a share of one), and `bandwidth` with its unit of edges, as Shadow, networkx and igraph write them; and coordinates and link speeds as in the Internet Topology Zoo. `validate` says what is not read, and what was assumed.",
  ),
  propagation: speed()
    .prefault(defaults.propagation)
    .describe("How fast a signal travels along the great circle between two nodes."),
  within: within(),
  missing: oneOf({ word: enumOf("neighbours"), latency: positiveDuration() }, (value) =>
    value === "neighbours"
      ? "word"
      : typeof value === "string"
        ? "latency"
        : { expected: 'neighbours or a duration with its unit such as "5 ms"' },
  )
    .prefault(defaults.missing)
    .describe(
      "Where to place nodes without coordinates: in the middle of their `neighbours`; or the one-way latency of each of their links.",
    ),
  rate: rate()
    .prefault(defaults.bandwidth)
    .describe("Capacity, in each direction, of links for which the file states no speed, or `unlimited`."),
  weightUnit: enumOf("ms", "us", "ns", "s", "km")
    .exactOptional()
    .describe(
      "Unit of edges' `weight`, `distance` or `length`, which then are latencies, or kilometres of cable; without it they are ignored.",
    ),
  component: enumOf("largest")
    .exactOptional()
    .describe("Takes the `largest` part of a disconnected graph; without it such a graph is refused."),
});

const siteNameList = () => listOf(text("the name of a site"), "a list of site names", 1);

const siteCount = () => whole(1, maxSites);

const drawnShapes = oneKind({
  "random-regular": mapping({
    "random-regular": siteCount().describe("A random graph in which each site has this many links."),
  }),
  "erdos-renyi": mapping({
    "erdos-renyi": share().describe("A random graph in which each pair of sites has a link with this probability."),
  }),
  "watts-strogatz": mapping({
    "watts-strogatz": mapping({
      neighbours: siteCount().describe("Links of each site to those next to it in a ring, an even number."),
      rewired: share().describe("Share of the links that lead to a site drawn at random instead."),
    }).describe("A small world: a ring of neighbours, some of whose links lead far away."),
  }),
  "barabasi-albert": mapping({
    "barabasi-albert": siteCount().describe(
      "A graph that grows: each new site has this many links, to sites drawn in proportion to the links they have.",
    ),
  }),
  regions: mapping({
    regions: mapping({
      count: siteCount().describe("How many regions; the sites are assigned to them in equal blocks."),
      latency: latencyOrRange("a link between two regions"),
      rate: rate()
        .prefault(defaults.bandwidth)
        .describe("Capacity of a link between two regions, in each direction, or `unlimited`."),
    }).describe(
      "Each region is a full mesh, and so are the regions' first sites. These settings describe the links between regions.",
    ),
  }),
});

/** How a table of latencies is to be read. */
const tableFields = () => ({
  values: enumOf("round-trip", "one-way")
    .exactOptional()
    .describe("What the values are: round trips, which are halved, unless this or their header says `one-way`."),
  unit: enumOf("ms", "us", "ns", "s")
    .exactOptional()
    .describe("Unit of plain numbers: `ms`, unless this, their header or a title says another."),
  decimal: enumOf("point", "comma")
    .exactOptional()
    .describe("The decimal mark, where `1,210` is ambiguous and no other number shows it."),
  layout: enumOf("matrix", "pairs").exactOptional().describe("What the table is, if it has no header that shows it."),
  within: duration()
    .prefault(defaults.within)
    .describe("One-way latency between two hosts of a site for which the table has none, or 0."),
  names: siteNameList()
    .exactOptional()
    .describe("Names of the sites, for a matrix without them; otherwise `site-1`, `site-2` and so on."),
  column: text("the name of a column")
    .exactOptional()
    .describe("Which column of a list has the latencies, if that is ambiguous."),
});

const generatedSchema = mapping({
  generate: oneOf({ plain: enumOf("star", "ring", "line", "grid", "full-mesh"), drawn: drawnShapes }, (value) =>
    isMapping(value) ? "drawn" : "plain",
  ).describe(
    "Shape of the graph: `star`, `ring`, `line`, `grid`, `full-mesh`, `{ random-regular: 3 }`, `{ erdos-renyi: 20 % }`, `{ watts-strogatz: { neighbours: 4, rewired: 10 % } }`, `{ barabasi-albert: 2 }` or `{ regions: { count: 4, latency: 40 ms, rate: 100 Mbit/s } }`.",
  ),
  count: siteCount().describe(
    "How many sites, called `site-1`, `site-2` and so on, or with regions `region-1-site-1`.",
  ),
  latency: latencyOrRange("a link"),
  rate: rate().prefault(defaults.bandwidth).describe("Capacity of a link, in each direction, or `unlimited`."),
  within: within(),
  seed: seedNumber()
    .exactOptional()
    .describe(`Seed of the graph and its latencies (default ${defaults.sitesSeed}), which are the same in all runs.`),
});

export const sitesSchema = oneOf(
  {
    graphml: graphmlSchema,
    generate: generatedSchema,
    rtt: mapping({
      rtt: filePath("a CSV file").describe(
        "Table of round-trip times between sites, relative to this file: a matrix, with the sites' names above, at the side, or both, where a packet goes from the row to the column; or a list with a source, a destination and a value in each row. In milliseconds, or with units. The directions may differ: a one-way latency is half the round trip of its direction. What is missing one way is taken from the other; `validate` says what was assumed.",
      ),
      ...tableFields(),
    }),
    table: mapping({
      table: text("a table of round-trip times").describe(
        "The same table, written in the scenario itself, as a block of text after `table: |`.",
      ),
      ...tableFields(),
    }),
    inline: mapping({
      latency: duration().describe(
        "One-way latency between any two hosts; with `within`, between those of different sites.",
      ),
      within: duration()
        .exactOptional()
        .describe("One-way latency between two hosts of the same site; needs several `names`."),
      names: siteNameList().exactOptional().describe("Names of the sites; without it there is one, called `site`."),
    }),
  },
  (value) => {
    for (const kind of ["rtt", "table", "graphml", "generate"] as const) if (hasKey(value, kind)) return kind;
    const expected =
      "{ latency: 5 ms }, { rtt: matrix.csv }, { graphml: network.graphml } or { generate: ring, count: 9, latency: 5 ms }";
    const misplaced = Object.entries(isMapping(value) ? value : {}).find(([, text]) => kindOfFile(text) !== null);
    if (misplaced !== undefined) {
      const [key, file] = misplaced;
      return { expected: `{ ${kindOfFile(file)}: ${file} }`, found: `{ ${key}: ${file} }` };
    }
    return isMapping(value) ? "inline" : { expected };
  },
);

/** The key for a file of this name; null for what is no such name. */
function kindOfFile(text: unknown): "graphml" | "rtt" | null {
  const [, ending] = (typeof text === "string" && /^[\w./-]{1,80}\.(\w+)$/.exec(text)) || [];
  if (/^(graphml|gml|xml)$/i.test(ending ?? "")) return "graphml";
  return /^(csv|tsv|txt)$/i.test(ending ?? "") ? "rtt" : null;
}

export type DeclaredSites = z.output<typeof sitesSchema>;
