import type { parseScenario } from "../../src/scenario/parse.ts";
import type { measure, run } from "../../test/running.ts";
import type { Behaviour, Metrics, Setting } from "./catalogue.mjs";

export interface Simulator {
  readonly parseScenario: typeof parseScenario;
  readonly run: typeof run;
  readonly measure: typeof measure;
}

export declare const folder: string;
export declare function observe(
  simulator: Simulator,
  behaviour: Behaviour,
  setting: Setting,
  nodes: number,
  seed: number,
): Metrics;
