import type { Measurements } from "../../src/measure/measurements.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import type { Probe } from "../../src/simulation/trace.ts";

/** Null: there was nothing to measure. Infinity: it did not happen. */
export type Metrics = Readonly<Record<string, number | null>>;

export interface Setting {
  readonly name: string;
  readonly file: string;
  /** Overrides, as after `--set`. */
  readonly set?: readonly string[];
  /** What a scenario file cannot say. */
  readonly adjust?: (scenario: Scenario) => Scenario;
}

export interface Behaviour {
  readonly number: number;
  readonly settings: readonly Setting[];
  watch(scenario: Scenario): { probes: Probe[]; metrics(measurements: Measurements): Metrics };
}

export declare const behaviours: readonly Behaviour[];
