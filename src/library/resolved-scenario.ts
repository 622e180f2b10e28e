import { maxSeed } from "../kernel/max-seed.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { warnOfEdits } from "./edited-scenario.ts";

/** A scenario as a program passes it, possibly edited. An added `seed` replaces the seeds, as it would in a file. */
export function checkedScenario(caller: string, given: Scenario & { readonly seed?: number }): Scenario {
  checkResolved(caller, given);
  const { seed, ...scenario } = given;
  const seeds = seed === undefined ? scenario.seeds : [seed];
  for (const one of seeds) checkSeed(`${caller}: seed`, one);
  warnOfEdits(caller, scenario);
  return { ...scenario, seeds };
}

export function checkSeed(caller: string, seed: number): void {
  if (Number.isInteger(seed) && seed >= 0 && seed <= maxSeed) return;
  throw new RangeError(`${caller}: expected a whole number from 0 to ${maxSeed}, found ${seed}`);
}

/**
 * Throws unless the scenario is fully resolved. Untyped callers may pass a raw definition, override a section in file
 * notation, or copy through JSON. The engine would silently ignore unresolved faults, and crash on the other sections.
 */
function checkResolved(caller: string, scenario: Scenario): void {
  if (!Array.isArray(scenario?.tolerances))
    throw new TypeError(`${caller}: expected the result of defineScenario, loadScenario or parseScenario`);
  const { seeds, duration, cluster, network, workload, faults, expect } = scenario;
  const isResolved = {
    seeds: Array.isArray(seeds),
    duration: typeof duration === "number",
    cluster: Array.isArray(cluster.nodes),
    network: Array.isArray(network.sites),
    workload: workload.every((item) => !("key" in item) || "infos" in item),
    faults: faults.every((fault) => "kind" in fault),
    expect: Array.isArray(expect),
  };
  const [field] = Object.entries(isResolved).find(([, is]) => !is) ?? [];
  if (field !== undefined)
    throw new TypeError(`${caller}: \`${field}\` is written as in a scenario file; pass it to defineScenario instead`);
  if (network.host.up === null || network.host.down === null)
    throw new TypeError(`${caller}: JSON has lost the scenario's unlimited values; copy it with structuredClone`);
}
