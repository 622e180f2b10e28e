import type { WrittenConfiguration } from "../../../protocols/tunable.ts";
import { loadProtocol } from "../../../runner/code/user-code.ts";
import { readOptions } from "../../../scenario/protocol/read-options.ts";
import { shippedIn } from "../../../scenario/protocol/registry.ts";
import { isCockroach, protocolModuleOf, writtenOptionsOf } from "../../../scenario/protocol/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { ScenarioError } from "../../../scenario/scenario-error.ts";
import type { TunableOptions } from "./space.ts";

/**
 * What the scenario's protocol lets vary, where `metrics` matter. This runs a user's module, which reading the scenario
 * has allowed. Throws `UserError`.
 */
export function tunableOptionsOf(scenario: Scenario, metrics: readonly string[]): TunableOptions {
  const { protocol } = scenario;
  const own = loadProtocol(scenario);
  const shipped = shippedIn(scenario);
  if (own === undefined) {
    const tunable = shipped?.tunable?.({ preset: protocol.preset, options: optionsOf(scenario), metrics }) ?? {};
    return { prefix: "protocol.", tunable, specs: {}, defaults: shipped?.defaults ?? {}, check: () => {} };
  }
  const { tunable = {}, options: specs } = own.protocol;
  const check = (candidate: Scenario): void => {
    if (protocolModuleOf(candidate) === null || candidate.protocol.preset !== protocol.preset) return;
    try {
      readOptions(specs, writtenOptionsOf(candidate));
    } catch (error) {
      throw new ScenarioError({ file: protocol.preset, line: 0, column: 0 }, (error as Error).message);
    }
  };
  const defaults = Object.fromEntries(Object.entries(specs ?? {}).map(([name, spec]) => [name, spec.default]));
  return { prefix: "protocol.options.", tunable, specs: specs ?? {}, defaults, check };
}

/** Null unless one of the `varied` paths is an option of a protocol that real programs configure. */
export function configurationFor(scenario: Scenario, varied: readonly string[]): WrittenConfiguration | null {
  const options = optionsOf(scenario);
  const chosen = Object.keys(options).filter((name) => varied.includes(`protocol.${name}`));
  const write = shippedIn(scenario)?.configuration;
  return write === undefined || chosen.length === 0
    ? null
    : write({ preset: scenario.protocol.preset, options, chosen });
}

function optionsOf({ protocol }: Scenario): Readonly<Record<string, unknown>> {
  return isCockroach(protocol) ? { ...protocol } : protocol.options;
}
