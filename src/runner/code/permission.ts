import { protocolModuleOf } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { applicationOf } from "../../scenario/workload/settings.ts";

/** Whether the scenario brings code of its own, which runs only with the user's permission. */
export function hasModule(scenario: Scenario): boolean {
  return (applicationOf(scenario)?.module ?? protocolModuleOf(scenario) ?? scenario.customPolicy?.module) != null;
}
