import { expect, test } from "vitest";
import { createInlineSimulator } from "../../../src/runner/threads/inline-simulator.ts";
import { folderWith, gossipsim, tiny } from "../../cli/support.ts";

test.each([
  ["--real", [false, true]],
  ["--set=cluster.nodes=3", [false, false]],
])("with %s, compare runs its sides in real time: %j", async (flag, expected) => {
  const simulator = createInlineSimulator();
  const simulate = simulator.simulate.bind(simulator);
  const asked: boolean[] = [];
  simulator.simulate = ({ isReal = false, ...job }, onProgress) => {
    asked.push(isReal);
    return simulate(job, onProgress);
  };
  const args = ["compare", "tiny.yaml", flag, "--seeds", "1", "--no-html", "--no-charts"];
  const { code } = await gossipsim(folderWith({ "tiny.yaml": tiny }), args, { createSimulator: async () => simulator });
  expect({ code, asked }).toEqual({ code: 0, asked: expected });
});
