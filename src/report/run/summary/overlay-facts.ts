import { assertDefined } from "../../../kernel/assert.ts";
import { formatCount } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { worstCrash } from "../../../measure/faults/worst-crash.ts";
import { type DiameterBounds, diameterOf, exactUpTo } from "../../../measure/members/diameter.ts";
import { scenarioOfSeed } from "../../../scenario/overlay/of-seed.ts";
import { formatShape } from "../../../scenario/overlay/overlay-words.ts";
import { shippedWith } from "../../../scenario/protocol/registry.ts";
import { isCockroach } from "../../../scenario/protocol/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { ReportedScenario } from "../reported-scenario.ts";

/**
 * The first seed's graph: `fixed overlay: star, 199 links, diameter 2; a crash of node 1 cuts off 198 nodes`. Null
 * without a fixed overlay. Throws `UserError` if that seed gives no graph.
 */
export function formatOverlayFacts(scenario: Scenario | ReportedScenario): string | null {
  const { protocol, seeds } = scenario;
  const { overlay, nodes } = scenarioOfSeed(scenario, assertDefined(seeds[0])).cluster;
  if (overlay === undefined) return null;
  const count = typeof nodes === "number" ? nodes : nodes.length;
  const links = `${overlay.perSeed ? `in seed ${seeds[0]} with ` : ""}${countOf(overlay.connections.length, "link")}`;
  const facts = `fixed overlay: ${formatShape(overlay)}, ${links}, ${formatBounds(diameterOf(count, overlay.connections))}`;
  // memberlist only joins along the overlay, and then talks to any node.
  if (!isCockroach(protocol) && shippedWith(protocol.preset) !== undefined) return facts;
  const { node, cutOff } = worstCrash(count, overlay.connections);
  return `${facts}; ${cutOff === 0 ? "no single crash splits it" : `a crash of node ${node} cuts off ${countOf(cutOff, "node")}`}`;
}

function formatBounds(bounds: DiameterBounds | null): string {
  if (bounds === null) return "not connected";
  return `diameter ${[...new Set([bounds.least, bounds.most])].map((hops) => formatCount(hops)).join(" to ")}`;
}

/** Of a large graph, a run keeps only the lower bound. */
export function formatDiameter(diameter: number | null, nodes: number): string {
  return diameter === null
    ? "not connected"
    : `diameter ${nodes > exactUpTo ? "at least " : ""}${formatCount(diameter)}`;
}
