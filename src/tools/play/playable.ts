import { maxRecordedNodes } from "../../measure/recording/recorder.ts";
import { readLayers, type ScenarioSource } from "../../scenario/layers.ts";
import { completeScenario } from "../../scenario/parse.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { ScenarioError } from "../../scenario/scenario-error.ts";
import { isCodeFile } from "../../scenario/workload/code-file.ts";
import { placeOf, type WrittenMapping } from "../../scenario/written.ts";

/** Reads a scenario that a browser can run. Throws `ScenarioError`. */
export function readPlayable(source: ScenarioSource): { readonly tree: WrittenMapping; readonly scenario: Scenario } {
  const read = (path: string) => {
    if (isCodeFile(path)) throw new Error('the playground runs no code; try "gossipsim run --watch --allow-code"');
    return source.read(path);
  };
  const tree = readLayers({ ...source, read });
  const scenario = completeScenario(tree, read);
  if (scenario.cluster.nodes.length > maxRecordedNodes)
    throw new ScenarioError(
      placeOf(tree, ["cluster"]),
      `the playground shows at most ${maxRecordedNodes} nodes; "gossipsim run" takes more`,
    );
  return { tree, scenario };
}
