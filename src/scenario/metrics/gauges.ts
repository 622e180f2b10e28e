import type * as z from "zod";
import { isGaugeName } from "../../kernel/gauge.ts";
import { nodeNames } from "../cluster/node-fields.ts";
import type { NodeNames } from "../cluster/node-names.ts";
import { anyKeys, anyNumber, mapping, nonNegative, share } from "../fields.ts";
import type { Problems } from "../problems.ts";
import { defaultGauge, type GaugeSettings } from "./gauge-settings.ts";

export const gaugesSchema = anyKeys(
  mapping({
    tolerance: share()
      .exactOptional()
      .describe(
        "How far values may be from `target`, or else from each other, relative to their size; 1 % by default.",
      ),
    absoluteTolerance: nonNegative()
      .exactOptional()
      .describe("A tolerance in the gauge's own unit, for values near 0."),
    target: anyNumber()
      .exactOptional()
      .describe("The value that nodes should converge to. Without it, the nodes only have to agree."),
    nodes: nodeNames().exactOptional().describe("The nodes that must have a value; by default, all."),
  }),
  "a mapping such as { estimate: { tolerance: 1 % } }",
);

export function resolveGauges(
  declared: z.output<typeof gaugesSchema>,
  names: NodeNames,
  problems: Problems,
): GaugeSettings[] {
  return Object.entries(declared).map(([name, { tolerance, absoluteTolerance, target = null, nodes }]) => {
    const path = ["measure", "gauges", name];
    const isRelative = absoluteTolerance === undefined;
    if (!isGaugeName(name)) problems.add(path, "expected a name of letters, digits and hyphens");
    if (tolerance !== undefined && !isRelative) problems.addBoth(path, "tolerance", "absoluteTolerance");
    if (target === 0 && isRelative && tolerance !== 0)
      problems.add([...path, "target"], "a percentage of 0 is 0; set absoluteTolerance");
    return {
      name,
      tolerance: absoluteTolerance ?? tolerance ?? defaultGauge.tolerance,
      isRelative,
      target,
      nodes: nodes === undefined ? null : names.findAll(nodes, [...path, "nodes"]),
    };
  });
}
