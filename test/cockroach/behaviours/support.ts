import { behaviours, type Metrics } from "../../../scripts/behaviours/catalogue.mjs";
import { observe, type Simulator } from "../../../scripts/behaviours/observe.mjs";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { measure, run } from "../../running.ts";

export const simulator: Simulator = { parseScenario, run, measure };

/** Sizes and seeds that a test can afford. */
export const small: readonly (readonly [nodes: number, seed: number])[] = [9, 27].flatMap((nodes) =>
  [1, 2, 3].map((seed) => [nodes, seed] as const),
);

/** Runs one setting of a behaviour and gives its metrics; NaN for those without a value. */
export function metrics(number: number, name: string, [nodes, seed]: readonly [nodes: number, seed: number]) {
  const behaviour = behaviours.find((one) => one.number === number)!;
  const setting = behaviour.settings.find((one) => one.name === name)!;
  const found: Metrics = observe(simulator, behaviour, setting, nodes, seed);
  return Object.fromEntries(Object.entries(found).map(([metric, value]) => [metric, value ?? Number.NaN]));
}
