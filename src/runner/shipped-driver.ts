import { cockroachCode } from "../cockroach/protocol.ts";
import { assertDefined } from "../kernel/assert.ts";
import { shippedIn } from "../scenario/protocol/registry.ts";
import { isCockroach } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { ProtocolCode } from "../simulation/code.ts";
import { createDriver, type Driver } from "../simulation/driver.ts";

/** The driver of a scenario without users' code. It imports no loader, so that it runs in a browser. */
export function shippedDriver(scenario: Scenario): Driver {
  const { protocol } = scenario;
  return createDriver(
    scenario,
    isCockroach(protocol) ? cockroachCode(scenario) : shippedCode(scenario, protocol.options),
  );
}

/** A protocol may keep the state of a run under its `options`, so each driver has a copy. */
export function shippedCode(scenario: Scenario, options: ProtocolCode["options"]): ProtocolCode {
  const { protocol } = assertDefined(shippedIn(scenario));
  if (!("start" in protocol)) throw new Error(`the registry has no code for ${protocol.name}`);
  return { protocol, options: { ...options }, load: () => protocol, failure: (error) => error };
}
