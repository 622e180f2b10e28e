import type { Outside } from "../cockroach/cluster.ts";
import { cockroachCode } from "../cockroach/protocol.ts";
import { assertDefined } from "../kernel/assert.ts";
import { shippedIn } from "../scenario/protocol/registry.ts";
import { isCockroach } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { ProtocolCode } from "../simulation/code.ts";
import { createDriver, type Driver } from "../simulation/driver.ts";
import { type GivenCode, loadApplication, loadPolicy, loadProtocol } from "./code/user-code.ts";

/**
 * Chooses the scenario's protocol and loads its users' code; the rooms below get both from the result. The caller must
 * have checked that the scenario's modules may run. Throws `UserError` for code that is missing or does not load.
 */
export function driverOf(scenario: Scenario, given: GivenCode = {}, outside?: Outside): Driver {
  const settings = scenario.protocol;
  const code = isCockroach(settings)
    ? cockroachCode(scenario, {
        policy: loadPolicy(scenario, given.policy),
        app: loadApplication(scenario, given.app, given.onAppError),
        outside,
      })
    : (loadProtocol(scenario, given.protocol) ?? shippedCode(scenario, { ...settings.options }));
  return createDriver(scenario, code);
}

/** A protocol may keep the state of a run under its `options`, so each driver has a copy. */
function shippedCode(scenario: Scenario, options: ProtocolCode["options"]): ProtocolCode {
  const { protocol } = assertDefined(shippedIn(scenario));
  if (!("start" in protocol)) throw new Error(`the registry has no code for ${protocol.name}`);
  return { protocol, options, load: () => protocol, failure: (error) => error };
}
