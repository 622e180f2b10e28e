import { writtenDefinition } from "../../src/scenario/definition.ts";
import { withOverrides } from "../../src/scenario/layers.ts";
import { completeStudy } from "../../src/scenario/parse.ts";
import { ScenarioError } from "../../src/scenario/scenario-error.ts";

export const kinds = {
  version: 2,
  name: "kinds",
  warmup: "2 s",
  duration: "30 s",
  cluster: { nodes: 4, overlay: "ring" },
  network: { sites: { names: ["eu", "us"], latency: "20 ms", within: "1 ms" }, pricePerGB: 0.02 },
  workload: [
    { key: "load:{node}", from: "all", every: "1 s", size: "32 B" },
    { key: "app.config", from: 1, at: "5 s", size: "1 KiB" },
    { key: "a", from: 2, at: "6 s", size: "8 B" },
  ],
} as const;

/** The resolved file, or its mistakes. */
export function outcome(fields: object, ...overrides: string[]): unknown {
  try {
    return completeStudy(withOverrides(writtenDefinition({ ...kinds, ...fields }), overrides), () => "");
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.mistakes.map(({ problem }) => problem.replace(/^\S+: /, ""));
  }
}
