import { type AssertScenarioOptions, assertScenario, type Report, type Scenario } from "gossipsim";

declare const scenario: Scenario;
const options: AssertScenarioOptions = { set: ["cluster.nodes=20"], seed: 2, baseline: true, update: false };
(await assertScenario("cluster.yaml", options)) satisfies Report;
await assertScenario(new URL("cluster.yaml", import.meta.url), { baseline: new URL("baselines", import.meta.url) });
await assertScenario(
  { name: "five", duration: "20 s", cluster: { nodes: 5 }, network: { sites: { latency: "1 ms" } } },
  { app: (node) => void node.addInfo("k", "v"), strict: false },
);
await assertScenario(scenario, { explore: { runs: 50, seed: 3 }, allowEmpty: true, signal: AbortSignal.timeout(1000) });
// @ts-expect-error: a threshold belongs in the scenario
await assertScenario(scenario, { baseline: { threshold: "5 %" } });
