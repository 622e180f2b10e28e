// @ts-check
// The built simulator, for scripts that run a scenario with probes of their own. Needs `npm run build`.
import { driverOf } from "#built/runner/drivers";
import * as simulation from "#built/simulation/run";

/**
 * @param {import("../src/scenario/scenario.ts").Scenario} scenario
 * @param {import("../src/simulation/run.ts").RunOptions} options
 */
export const run = (scenario, options) => simulation.run(driverOf(scenario), options);
