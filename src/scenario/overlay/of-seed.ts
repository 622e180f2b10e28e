import { UserError } from "../../kernel/user-error.ts";
import type { NodePlace } from "../cluster/settings.ts";
import { connectionsOf } from "./graph.ts";
import type { FixedOverlay } from "./settings.ts";
import { drawShape } from "./shapes.ts";

/** A scenario, either resolved or as a report keeps it. */
interface WithOverlay {
  readonly cluster: { readonly overlay?: FixedOverlay; readonly nodes: number | readonly NodePlace[] };
}

/**
 * The scenario with the graph that the run of this seed has; the same object if it has that graph already. Throws
 * `UserError` if the seed gives no connected graph.
 */
export function scenarioOfSeed<Whole extends WithOverlay>(scenario: Whole, seed: number): Whole {
  const { overlay, nodes } = scenario.cluster;
  if (!overlay?.perSeed || !("seed" in overlay.shape) || overlay.shape.seed === seed) return scenario;
  const count = typeof nodes === "number" ? nodes : nodes.length;
  const { shape, edges } = drawShape({ ...overlay.shape, seed }, count, (_, problem) => {
    throw new UserError(`cluster.overlay: with seed ${seed}, ${problem}`);
  });
  const drawn = { ...overlay, shape, connections: connectionsOf(edges, count) };
  return { ...scenario, cluster: { ...scenario.cluster, overlay: drawn } };
}
