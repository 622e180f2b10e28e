import { assertDefined } from "../../kernel/assert.ts";
import type { Scenario } from "../scenario.ts";
import type { Declared } from "../schema.ts";
import type { KeyForm, Publishing } from "../workload/published-keys.ts";
import type { WrittenMapping } from "../written.ts";
import { refuseGroupPrograms } from "./group-programs.ts";
import { chooseHosted, defaultRules } from "./hosted.ts";
import { shippedIn, shippedWith } from "./registry.ts";
import type { ProtocolChoice, ScenarioReading, ScenarioRules } from "./rules.ts";

export function chooseProtocol(declared: Declared, tree: WrittenMapping, reading: ScenarioReading): ProtocolChoice {
  const { protocol, cluster } = declared;
  if (!("program" in protocol)) refuseGroupPrograms(cluster, reading);
  return "preset" in protocol
    ? assertDefined(shippedWith(protocol.preset)?.rules).choose(protocol, cluster, reading)
    : chooseHosted({ ...declared, protocol }, tree, reading);
}

export function rulesOf(scenario: Pick<Scenario, "protocol">): Omit<ScenarioRules, "choose"> {
  return shippedIn(scenario)?.rules ?? defaultRules;
}

/** All the keys that can be published in a scenario. */
export function publishedKeys(scenario: Publishing): KeyForm[] {
  return rulesOf(scenario).keys(scenario);
}

/** Warnings about scenarios that run but probably do not do what their author wants. */
export function remarksOn(scenario: Scenario): string[] {
  return rulesOf(scenario).remarks(scenario);
}
