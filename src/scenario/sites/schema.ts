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
  paragraphs,
  positiveDuration,
  rate,
  seedNumber,
  share,
  speed,
  text,
  whole,
} from "../fields.ts";
import { weightedGraphSchema } from "../overlay/file/schema.ts";
import { maxSites } from "./graph-sites.ts";

const latencyOrRange = (ofWhat: string) =>
  oneOf(
    {
      constant: positiveDuration(),
      range: mapping({
        from: positiveDuration().describe("Bounds of a uniform distribution."),
        to: positiveDuration().describe("Bounds of a uniform distribution."),
      }),
    },
    (value) => (isMapping(value) ? "range" : "constant"),
  ).describe(`One-way latency of ${ofWhat}, or a range to draw it from.`);

const within = () =>
  duration().prefault(defaults.within).describe("One-way latency within a site, and the minimum between sites.");

const graphmlSchema = mapping({
  graphml: filePath("a GraphML or GML file").describe(
    paragraphs(
      "GraphML or GML file, relative to this file, of sites and links (inputs.md#graphs).",
      "An edge's `latency`, `delay` or `rtt` is in milliseconds, unless a unit is given in the value, the name (`delay_us`) or another attribute (`delay_unit`).",
      "`packet_loss` is a fraction. So is `loss`, unless any edge has a `loss` of 1 or more, or also has Mininet's `bw`: then it is a percentage.",
      "`bandwidth` and other capacities are ignored unless they have a unit, which may be in `capacity_unit`.",
      "Parallel edges become one link with the sum of their speeds, and self-loops are dropped. Distances are great circles, rounded to microseconds.",
    ),
  ),
  propagation: speed().prefault(defaults.propagation).describe("Signal speed, for coordinates and distances."),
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
      "For nodes without coordinates: place them between their `neighbours`, or give their links this one-way latency.",
    ),
  rate: rate().prefault(defaults.bandwidth).describe("Capacity in each direction of links without a stated speed."),
  weightUnit: enumOf("ms", "us", "ns", "s", "km")
    .exactOptional()
    .describe("Reads edges' `weight`, `distance` or `length` in this unit; otherwise they are ignored."),
  component: enumOf("largest")
    .exactOptional()
    .describe("Keeps the largest component of a disconnected graph, instead of refusing it."),
});

const siteNameList = () => listOf(text("the name of a site"), "a list of site names", 1);

const siteCount = () => whole(1, maxSites);

const drawnShapes = oneKind({
  "random-regular": mapping({
    "random-regular": siteCount().describe("Degree of a random regular graph."),
  }),
  "erdos-renyi": mapping({
    "erdos-renyi": share().describe("Link probability of a random graph."),
  }),
  "watts-strogatz": mapping({
    "watts-strogatz": mapping({
      neighbours: siteCount().describe("Degree of the initial ring, an even number."),
      rewired: share().describe("Share of links rewired at random."),
    }).describe("A ring lattice of even degree `neighbours`, with a percentage of links `rewired` at random."),
  }),
  "barabasi-albert": mapping({
    "barabasi-albert": siteCount().describe("Links per new site, by preferential attachment."),
  }),
  regions: mapping({
    regions: mapping({
      count: siteCount().describe("Number of regions, of equal size."),
      latency: latencyOrRange("a link between two regions"),
      rate: rate().prefault(defaults.bandwidth).describe("Capacity of a link between two regions, in each direction."),
    }).describe("Fully meshed regions, whose first sites form another full mesh."),
  }),
});

/** How a table of latencies is to be read. */
const tableFields = () => ({
  values: enumOf("round-trip", "one-way")
    .exactOptional()
    .describe("What the table holds (default: as its header says, or else round trips)."),
  unit: enumOf("ms", "us", "ns", "s", "km")
    .exactOptional()
    .describe("Unit of plain numbers (default: from the header or title, or else `ms`)."),
  decimal: enumOf("point", "comma")
    .exactOptional()
    .describe(
      "The decimal mark of a number such as `1,210`. By default the table's unambiguous numbers decide. If there are none, only a semicolon-separated table has decimal commas.",
    ),
  layout: enumOf("matrix", "pairs")
    .exactOptional()
    .describe(
      "Layout of a table without a header. By default a table with only numbers is a matrix, unless its first two columns can only be ids. With `matrix`, rows may be other sites than columns.",
    ),
  within: duration()
    .prefault(defaults.within)
    .describe("One-way latency within a site, where the table has none or 0."),
  names: siteNameList()
    .exactOptional()
    .describe("Site names for an unlabelled matrix (default: `site-1`, `site-2` …)."),
  column: text("the name of a column")
    .exactOptional()
    .describe(
      "In a list of pairs, the column that holds the latency. By default it is the mean, or else the median, and never loss or jitter.",
    ),
  propagation: speed().exactOptional().describe("Signal speed, for coordinates and distances."),
});

const generatedSchema = mapping({
  generate: oneOf({ plain: enumOf("star", "ring", "line", "grid", "full-mesh"), drawn: drawnShapes }, (value) =>
    isMapping(value) ? "drawn" : "plain",
  ).describe(
    paragraphs(
      "Shape of the graph: a name, or a mapping such as `{ random-regular: 3 }`.",
      "A disconnected random graph is redrawn, up to a hundred times.",
    ),
  ),
  count: siteCount().describe("Number of sites, named like `site-1` or `region-1-site-1`."),
  latency: latencyOrRange("a link"),
  rate: rate().prefault(defaults.bandwidth).describe("Capacity in each direction of links without a stated speed."),
  within: within(),
  seed: seedNumber()
    .exactOptional()
    .describe(`Seed of the graph and its latencies (default ${defaults.sitesSeed}), which are the same in all runs.`),
});

export const zonesSchema = mapping({
  count: whole(1, 26).describe("Zones in each region, named like `eu-a`."),
  latency: duration().prefault(defaults.betweenZones).describe("One-way latency between the zones of a region."),
});

export const formsOfSites =
  "{ latency: 5 ms }, { rtt: matrix.csv }, { graphml: network.graphml } or { generate: ring, count: 9, latency: 5 ms }";

export const sitesSchema = oneOf(
  {
    graphml: graphmlSchema,
    graph: weightedGraphSchema,
    generate: generatedSchema,
    rtt: mapping({
      rtt: filePath("a CSV file").describe(
        paragraphs(
          "File, relative to this file, of round-trip times between sites (inputs.md#latency-tables). Each direction's latency is half of its own entry.",
          "A matrix has site names in its first row, its first column or both. Names that differ only by case, spacing or Unicode normal form are one site, and Markdown's emphasis is dropped. A square matrix must name at least half of its rows like its columns, unless you write `layout: matrix`.",
          "In a list, repeated pairs are averaged. Columns of speeds and losses are read as in `network.sites.graphml`, and apply to the listed pairs only. Distances need `unit: km`, or a header such as `length_km`.",
          "Between two sites, -1, dashes and `N/A` mean no value. So does 0, unless the sites of every such pair are equally far from all others: then they get the latency `within`.",
          "JSON may hold maps of maps, records, a matrix beside its names, or a Prometheus instant vector. `column` chooses among several tables. A list of places may be GeoJSON points.",
        ),
      ),
      ...tableFields(),
    }),
    table: mapping({
      table: text("a table of round-trip times").describe("Like `rtt`, but inline, after `table: |`."),
      ...tableFields(),
    }),
    inline: mapping({
      latency: duration().describe("One-way latency between sites, or between the hosts of the only one."),
      within: duration()
        .exactOptional()
        .describe(`One-way latency within a site (default: ${defaults.within}); needs several \`names\`.`),
      names: siteNameList().exactOptional().describe("Site names (default: one, called `site`)."),
    }),
  },
  (value) => {
    const half = halfOf(Object(value).rtt);
    if (half) return { expected: `a file after "rtt"`, found: `a duration; ${half}` };
    for (const kind of ["rtt", "table", "graphml", "graph", "generate"] as const) if (hasKey(value, kind)) return kind;
    const misplaced = Object.entries(isMapping(value) ? value : {}).find(([, text]) => kindOfFile(text) !== null);
    if (misplaced !== undefined) {
      const [key, file] = misplaced;
      return { expected: `{ ${kindOfFile(file)}: ${file} }`, found: `{ ${key}: ${file} }` };
    }
    return isMapping(value) ? "inline" : { expected: formsOfSites };
  },
);

/** What to write for a duration under the key `rtt`; false for any other value. */
export function halfOf(rtt: unknown): string | false {
  const { success, data } = duration().safeParse(rtt);
  return success && `write "latency: ${data / 2e6} ms", which is one way`;
}

/** The key for a file of this name; null for what is no such name. */
function kindOfFile(text: unknown): "graphml" | "rtt" | null {
  const [, ending] = (typeof text === "string" && /^[\w./-]{1,80}\.(\w+)$/.exec(text)) || [];
  if (/^(graphml|gml|xml)$/i.test(ending ?? "")) return "graphml";
  return /^(csv|tsv|txt|json|jsonl|geojson)$/i.test(ending ?? "") ? "rtt" : null;
}

export type DeclaredSites = z.output<typeof sitesSchema>;
