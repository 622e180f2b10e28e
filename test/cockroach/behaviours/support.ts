import { behaviours, type Metrics } from "../../../scripts/behaviours/catalogue.mjs";
import { observe, type Simulator } from "../../../scripts/behaviours/observe.mjs";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { measure, run } from "../../running.ts";

export const simulator: Simulator = { parseScenario, run, measure };

/** Sizes and seeds that a test can afford. */
export const small: readonly (readonly [nodes: number, seed: number])[] = [9, 27].flatMap((nodes) =>
  [1, 2, 3].map((seed) => [nodes, seed] as const),
);

/** Runs one setting of a behaviour and gives the metrics that are asked for. */
export function metrics<Name extends string>(
  number: number,
  setting: string,
  [nodes, seed]: readonly [nodes: number, seed: number],
  ...names: readonly Name[]
): Readonly<Record<Name, number>> {
  const behaviour = behaviours.find((one) => one.number === number)!;
  const found: Metrics = observe(
    simulator,
    behaviour,
    behaviour.settings.find(({ name }) => name === setting)!,
    nodes,
    seed,
  );
  return Object.fromEntries(names.map((name) => [name, found[name] ?? Number.NaN])) as Record<Name, number>;
}
