// @ts-check
// The built simulator, for scripts that run a scenario with probes of their own. Needs `npm run build`.

/** @param {string} path */
const built = (path) => import(new URL(`../dist/${path}.js`, import.meta.url).href);

/** @type {typeof import("../src/runner/drivers.ts")} */
const { driverOf } = await built("runner/drivers");
/** @type {typeof import("../src/simulation/run.ts")} */
const simulation = await built("simulation/run");

/**
 * @param {import("../src/scenario/scenario.ts").Scenario} scenario
 * @param {import("../src/simulation/run.ts").RunOptions} options
 */
export const run = (scenario, options) => simulation.run(driverOf(scenario), options);
