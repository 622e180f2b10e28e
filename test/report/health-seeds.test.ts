import { expect, test } from "vitest";
import { defineScenario } from "../../src/index.ts";
import { defectsOf } from "../../src/report/health/defect.ts";

const written = { name: "s", duration: "5 s", cluster: { nodes: 3 }, network: { sites: { latency: "1 ms" } } };
const scenario = defineScenario(written);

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

test.for([
  ["faults", { faults: [{ at: "2 s", crash: 3 }] }],
  ["packet loss", { network: { sites: { latency: "1 ms" }, loss: "1 %" } }],
  ["memberlist", { protocol: { preset: "memberlist-lan" } }],
])("with %s, the seeds together may lose under 1 percent, unless the cluster is split", ([, fields]) => {
  const rules = defineScenario({ ...written, ...fields });
  const metricsOf = (unlucky) => {
    const runs = [unlucky, ...Array(9).fill({})].map((metrics, index) => ({ seed: index + 1, metrics }));
    return defectsOf(runs, rules).map(({ metric }) => metric);
  };
  const delivered = "dissemination.delivered";
  expect(metricsOf({ [delivered]: 0.901 })).toEqual([]);
  expect(metricsOf({ [delivered]: 0.901, "dissemination.undecided": 2 })).toEqual([]);
  expect(metricsOf({ [delivered]: 0.899 })).toEqual([delivered]);
  expect(metricsOf({ [delivered]: 0.999, "recovery.split": 1e9, splitOnlyByFaults: 1 })).toEqual([delivered]);
});
