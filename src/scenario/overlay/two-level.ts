import { assertDefined } from "../../kernel/assert.ts";
import { sumBy } from "../../kernel/sum.ts";
import { countOf } from "../../kernel/words.ts";
import { defaults } from "../defaults.ts";
import type { Edge } from "../sites/graph-shapes.ts";
import { show } from "../written.ts";
import {
  type DeclaredShape,
  defineShape,
  nodesByRegion,
  planShape,
  type ShapeInput,
  type ShapeTable,
} from "./shape.ts";
import type { WrittenShape } from "./shape-schema.ts";

interface Levels {
  readonly within: DeclaredShape;
  readonly between: DeclaredShape;
  readonly gateways: number;
}

/** The entry of the two-level overlay, whose levels take any shape of `table`. */
export function twoLevel<Table extends ShapeTable>(table: Table) {
  return defineShape({
    description: "One shape within each site or region, and another between their gateways.",
    synonyms: ["hierarchical", "hierarchy", "two-tier", "regional", "clustered"],
    fields({ count, shape }) {
      const level = shape<WrittenShape<Table, unknown> | typeof defaults.overlayLevel>(table);
      return {
        within: level.prefault(defaults.overlayLevel).describe("The `two-level` shape within each site or region."),
        between: level
          .prefault(defaults.overlayLevel)
          .describe("The `two-level` shape between the gateways of sites or regions."),
        gateways: count().prefault(defaults.gateways).describe("Gateways per site or region."),
      };
    },
    isRandom: true,
    example: "within: star, between: full-mesh, gateways: 2",
    follows: "sites",
    parts: ({ within, between }) => [within, between],
    mostEdges: (levels, input) => sumBy(subgraphs(levels, table, input), ({ mostEdges }) => mostEdges),
    edges: (levels, input) =>
      subgraphs(levels, table, input).flatMap(({ nodes, edges }) =>
        edges().map(([a, b]): Edge => [assertDefined(nodes[a]), assertDefined(nodes[b])]),
      ),
    words: ({ within, between, gateways }) =>
      `${formatLevel(within)} within sites and ${formatLevel(between)} between them, with ${countOf(gateways, "gateway")} per site`,
  });
}

/** A graph for each site, one for the sites' first gateways, one for their second gateways, and so on. */
function subgraphs(levels: Levels, table: ShapeTable, input: ShapeInput) {
  const { gateways } = levels;
  const sites = [...nodesByRegion(input)];
  const noun = input.regions ? "region" : "site";
  const largest = sites.reduce((most, [, nodes]) => Math.max(most, nodes.length), 0);
  if (gateways > largest)
    input.fail(["gateways"], `expected at most ${largest}, the nodes of the largest ${noun}, found ${gateways}`);
  const subgraph = (level: "within" | "between", index: number, nodes: readonly number[], where: string) => {
    if (nodes.length < 2) return [];
    const plan = planShape(assertDefined(table[levels[level].kind]), levels[level], {
      ...input,
      count: nodes.length,
      siteOf: nodes.map((node) => assertDefined(input.siteOf[node])),
      random: input.random.fork(`${level} ${index}`),
      fail: (setting, problem) => input.fail([level, ...setting], `${where}, ${problem}`),
    });
    return [{ ...plan, nodes }];
  };
  // Evenly spaced, so that the gateways of a ring or a line are not neighbours.
  const layers = Array.from({ length: gateways }, (_, layer) =>
    sites.map(([, nodes]) => assertDefined(nodes[Math.floor((layer * nodes.length) / gateways)])),
  );
  return [
    ...sites.flatMap(([site, nodes], index) =>
      subgraph("within", index, nodes, `in ${noun} ${show((input.regions ?? input.siteNames)[site])}`),
    ),
    ...layers.flatMap((nodes, index) =>
      subgraph("between", index, nodes, `with one node for each of ${sites.length} ${noun}s`),
    ),
  ];
}

/** `random (degree 3)`. A shape's own words need its defaults, which differ from site to site. */
function formatLevel({ kind, ...settings }: DeclaredShape): string {
  const words = Object.entries(settings).map((setting) => setting.join(" "));
  return words.length === 0 ? kind : `${kind} (${words.join(", ")})`;
}
