import { mustBeFunction } from "../node/app/listeners.ts";
import { defaultFailureTimeout } from "../node/app/platform.ts";
import { remarksOn } from "../scenario/protocol/choice.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { applicationOf, mapApplication } from "../scenario/workload/settings.ts";

/** The scenario as it runs with these options. Throws if it has a module that may not run. */
export function withApplication(
  caller: string,
  scenario: Scenario,
  { app, allowCode }: { readonly app?: unknown; readonly allowCode?: boolean },
): Scenario {
  const item = applicationOf(scenario);
  if (app === undefined) {
    if (item?.module == null || allowCode === true) return scenario;
    throw new Error(`${caller}: the scenario has a module, which runs only with { allowCode: true }`);
  }
  mustBeFunction(`${caller}: app`, app);
  if (item !== undefined) return mapApplication(scenario, () => ({ ...item, module: null }));
  const added = { module: null, keys: ["*"], options: {}, failureTimeout: defaultFailureTimeout };
  const whole = { ...scenario, workload: [...scenario.workload, added] };
  return { ...whole, remarks: remarksOn(whole) };
}
