import { formatDuration } from "../../kernel/units.ts";
import { recoveryOf } from "../../protocols/cockroach/scenario/recovery.ts";
import type { Context } from "../context.ts";
import { isHosted } from "../protocol/settings.ts";
import type { Scenario } from "../scenario.ts";

/** Whether `invariants: converge` can be judged. */
export function checkConvergence(scenario: Scenario, { problems, written }: Context): void {
  const { cluster, duration } = scenario;
  const wrong = (problem: string) => problems.add(["expect", "invariants"], `cannot be converge: ${problem}`);
  if (isHosted(scenario.protocol)) {
    wrong("only CockroachDB's protocol has a known deadline; expect `hold`, and a bound on `recovery.membership`");
    return;
  }
  if (!cluster.descriptors) wrong("nodes publish no descriptors (cluster.descriptors: false)");
  if (cluster.nodes.some(({ cluster }) => cluster > 1)) wrong("there are several clusters");
  const { from } = recoveryOf(scenario);
  if (from === Number.POSITIVE_INFINITY) wrong("a fault never ends");
  else if (from > duration) {
    wrong(`the cluster may take until ${formatDuration(from)}, and the run ends at ${written(["duration"])}`);
  }
}
