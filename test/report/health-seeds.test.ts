import { expect, test } from "vitest";
import { defineScenario } from "../../src/index.ts";
import { defectsOf } from "../../src/report/health/defect.ts";

const scenario = defineScenario({
  name: "s",
  duration: "5 s",
  cluster: { nodes: 3 },
  network: { sites: { latency: "1 ms" } },
});

test.for([
  [[1, 1, 1], []],
  [[0.5, 1, 1], [{ seeds: [1], severity: 0.5 }]],
  [[1, 1, 0.999999], [{ seeds: [3] }]],
  [[0.75, 1, 0.5], [{ seeds: [3, 1], severity: 0.5 }]],
  [[1, 0.5, 0.5], [{ seeds: [2, 3], severity: 0.5 }]],
])("seeds that deliver %j are judged by the worst", ([shares, expected]) => {
  const runs = shares.map((share, index) => ({ seed: index + 1, metrics: { "dissemination.delivered": share } }));
  expect(defectsOf(runs, scenario)).toMatchObject(expected);
});
