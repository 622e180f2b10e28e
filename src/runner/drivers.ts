import { cockroachCode } from "../cockroach/protocol.ts";
import { present } from "../kernel/assert.ts";
import { shippedIn } from "../scenario/protocol/registry.ts";
import type { HostedSettings } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { ProtocolCode } from "../simulation/code.ts";
import { createDriver, type Driver } from "../simulation/driver.ts";
import { attachedCode } from "../simulation/hosted/code.ts";

/** By name, for the entries of the registry that have only declarations: commands that simulate nothing need not load their code. */
const separateCode = new Map<string, (scenario: Scenario) => ProtocolCode>([["cockroach", cockroachCode]]);

/** A run has one protocol, so that each call site on a message's path meets one class. */
export function driverOf(scenario: Scenario): Driver {
  return createDriver(scenario, codeOf(scenario));
}

function codeOf(scenario: Scenario): ProtocolCode {
  const settings = scenario.protocol as HostedSettings;
  const protocol = shippedIn(scenario)?.protocol;
  if (protocol === undefined) return attachedCode(settings);
  if (!("start" in protocol)) return present(separateCode.get(protocol.name))(scenario);
  return { protocol, options: settings.options, load: () => protocol, failure: (error) => error };
}
