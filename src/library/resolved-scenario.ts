import type { Scenario } from "../scenario/scenario.ts";

/**
 * Throws unless the scenario is fully resolved. Untyped callers may pass a raw definition, override a section in file
 * notation, or copy through JSON. The engine would silently ignore unresolved faults, and crash on the other sections.
 */
export function checkResolved(caller: string, scenario: Scenario): void {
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
