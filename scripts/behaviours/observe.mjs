import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** The built-in scenarios of the behaviours. */
export const folder = fileURLToPath(new URL("../../scenarios/behaviours/", import.meta.url));

/**
 * Runs one setting of a behaviour once and gives its metrics. `simulator` is what is run: `parseScenario`, `run` and `measure`, built or not.
 */
export function observe(simulator, behaviour, setting, nodes, seed) {
  return observeTogether(simulator, [behaviour], scenarioOf(simulator, setting, nodes), seed)[0];
}

/** Runs a scenario once and gives the metrics of each behaviour that is watched in it. */
export function observeTogether(simulator, behaviours, scenario, seed) {
  const watched = behaviours.map((behaviour) => behaviour.watch(scenario));
  const measured = simulator.measure(scenario);
  simulator.run(scenario, { seed, probes: [...measured.probes, ...watched.flatMap(({ probes }) => probes)] });
  const measurements = measured.measurements();
  return watched.map(({ metrics }) => metrics(measurements));
}

/** A setting as a scenario, for a cluster of so many nodes. */
export function scenarioOf({ parseScenario }, { file, set = [], adjust = (scenario) => scenario }, nodes) {
  const path = `${folder}${file}`;
  const read = (name) => readFileSync(name, "utf8");
  const scenario = parseScenario({ file: path, text: read(path), read, overrides: [`cluster.nodes=${nodes}`, ...set] });
  return adjust(scenario);
}
