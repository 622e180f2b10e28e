import { present } from "../kernel/assert.ts";
import type { Protocol } from "../protocol/protocol.ts";
import { type HostedSettings, isHosted } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { Driver } from "../simulation/driver.ts";
import { attachedCode, type ProtocolCode } from "../simulation/hosted/code.ts";
import { hostedDriver } from "../simulation/hosted/driver.ts";
import { cockroachDriver } from "./cockroach/driver.ts";
import { shippedWith } from "./registry.ts";

/** A run has one protocol, so that each call site on a message's path meets one class. */
export function driverOf(scenario: Scenario): Driver {
  const { protocol } = scenario;
  if (!isHosted(protocol)) return cockroachDriver(scenario);
  return hostedDriver(scenario, protocol.module === undefined ? shippedCode(protocol) : attachedCode(protocol));
}

function shippedCode({ preset, options }: HostedSettings): ProtocolCode {
  const protocol = present(shippedWith(preset)).protocol as Protocol;
  return { protocol, options, load: () => protocol, failure: (error) => error };
}
