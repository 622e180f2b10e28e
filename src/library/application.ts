import { mustBeFunction } from "../node/app/listeners.ts";
import { withLibraryDefaults } from "../scenario/cockroach/library-defaults.ts";
import { emptyApplication } from "../scenario/cockroach/library-nodes.ts";
import { withRemarks } from "../scenario/coded-remark.ts";
import { remarksOn } from "../scenario/protocol/choice.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { applicationOf, mapApplication } from "../scenario/workload/settings.ts";

/** The scenario as it runs with these options. */
export function withApplication(caller: string, scenario: Scenario, { app }: { readonly app?: unknown }): Scenario {
  const item = applicationOf(scenario);
  if (app === undefined) return scenario;
  mustBeFunction(`${caller}: app`, app);
  if (item !== undefined) return mapApplication(scenario, () => ({ ...item, module: null }));
  const added = { ...emptyApplication, keys: ["*"] };
  // Library nodes publish the sentinel themselves.
  const { autoSentinel: _, ...cluster } = scenario.cluster;
  const whole = withLibraryDefaults({ ...scenario, cluster, workload: [...scenario.workload, added] });
  return withRemarks(whole, remarksOn(whole));
}
