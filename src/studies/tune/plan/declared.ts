import type { WrittenConfiguration } from "../../../protocols/configuration.ts";
import { withRunnableProtocol } from "../../../runner/code/protocol-code.ts";
import { readOptions } from "../../../scenario/protocol/read-options.ts";
import { shippedIn } from "../../../scenario/protocol/registry.ts";
import { isHosted, protocolModuleOf } from "../../../scenario/protocol/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { ScenarioError } from "../../../scenario/scenario-error.ts";
import type { TunableOptions } from "../../../scenario/tune/space.ts";
import { attachedCode } from "../../../simulation/hosted/code.ts";

/** What the scenario's protocol lets vary, where `metrics` matter. This runs a user's module, which reading the scenario has allowed. Throws `UserError`. */
export function tunableOptionsOf(scenario: Scenario, metrics: readonly string[]): TunableOptions {
  const { protocol } = withRunnableProtocol(scenario);
  const shipped = shippedIn(scenario);
  if (shipped !== undefined || !isHosted(protocol)) {
    const tunable = shipped?.tunable?.({ preset: protocol.preset, options: optionsOf(scenario), metrics }) ?? {};
    return { prefix: "protocol.", tunable, specs: {}, defaults: shipped?.defaults ?? {}, check: () => {} };
  }
  const { tunable = {}, options: specs } = attachedCode(protocol).protocol;
  const check = (candidate: Scenario): void => {
    if (protocolModuleOf(candidate) === null || candidate.protocol.preset !== protocol.preset) return;
    try {
      if (isHosted(candidate.protocol)) readOptions(specs, candidate.protocol.options);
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
  const write = shippedIn(scenario)?.configuration?.write;
  return write === undefined || chosen.length === 0
    ? null
    : write({ preset: scenario.protocol.preset, options, chosen });
}

function optionsOf({ protocol }: Scenario): Readonly<Record<string, unknown>> {
  return isHosted(protocol) ? protocol.options : { ...protocol };
}
