// The entry points of `simulation` and `measure` for a bare scenario, so that tests need not make its driver.

import * as measuring from "../src/measure/measure.ts";
import * as recording from "../src/measure/recording/recorder.ts";
import { driverOf } from "../src/runner/drivers.ts";
import { scenarioOfSeed } from "../src/scenario/overlay/of-seed.ts";
import type { Scenario } from "../src/scenario/scenario.ts";
import type { Driver } from "../src/simulation/driver.ts";
import * as running from "../src/simulation/run.ts";
import * as cases from "../src/tools/explain/probes/cases.ts";

const forScenario =
  <Rest extends unknown[], Result>(entry: (driver: Driver, ...rest: Rest) => Result) =>
  (scenario: Scenario, ...rest: Rest) =>
    entry(driverOf(scenario), ...rest);

const forSeed =
  <Result>(entry: (driver: Driver, options: running.RunOptions) => Result) =>
  (scenario: Scenario, options: running.RunOptions) =>
    entry(driverOf(scenarioOfSeed(scenario, options.seed)), options);

export const run = forSeed(running.run);
export const begin = forSeed(running.begin);
export const measure = forScenario(measuring.measure);
export const recorder = forScenario(recording.recorder);
export const decidingCaseProbe = forScenario(cases.decidingCaseProbe);

/** One run with all its measurements, as a report takes it. */
export function measuredRun(scenario: Scenario, seed = 1, wire: "counted" | "encoded" = "counted") {
  const { probes, measurements, fingerprint, course } = measure(scenarioOfSeed(scenario, seed));
  run(scenario, { seed, probes, wire });
  return { seed, fingerprint: fingerprint(), course: course(), measurements: measurements() };
}
