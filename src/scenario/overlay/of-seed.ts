import { UserError } from "../../kernel/user-error.ts";
import { redrawOverlay } from "./generate.ts";
import { type Placed, placementOf } from "./placement.ts";
import type { FixedOverlay } from "./settings.ts";

type WithOverlay = Placed & { readonly cluster: { readonly overlay?: FixedOverlay } };

/**
 * The scenario, resolved or from a report, with the graph that the run of this seed has; the same object if it has that
 * graph already. Throws `UserError` if the seed gives no connected graph.
 */
export function scenarioOfSeed<Whole extends WithOverlay>(scenario: Whole, seed: number): Whole {
  const { cluster } = scenario;
  if (!cluster.overlay?.perSeed || ("seed" in cluster.overlay.shape && cluster.overlay.shape.seed === seed))
    return scenario;
  const overlay = redrawOverlay(cluster.overlay, seed, placementOf(scenario), (setting, problem) => {
    throw new UserError(`${["cluster.overlay", ...setting].join(".")}: with seed ${seed}, ${problem}`);
  });
  return { ...scenario, cluster: { ...cluster, overlay } };
}
