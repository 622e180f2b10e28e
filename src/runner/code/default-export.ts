import type { ModuleCode } from "../../scenario/workload/settings.ts";
import { guardedGlobals, type Substitutes } from "./guarded-globals.ts";
import { ModuleGraph } from "./module-graph.ts";

/** Returns what evaluates a module anew, and gives its object with `start`. `expected` tells the user what that is to be. */
export function exportLoader(
  module: ModuleCode,
  isStrict: boolean,
  expected: string,
  instead?: Substitutes,
): () => unknown {
  const graph = new ModuleGraph(module);
  const fail = (error: Error) => {
    throw error;
  };
  return () => {
    const exported = Object(graph.evaluate(guardedGlobals(fail, isStrict, instead)));
    if (exported.default === undefined && exported.start === undefined) throw new Error(`expected ${expected}`);
    return exported.default ?? exported;
  };
}
