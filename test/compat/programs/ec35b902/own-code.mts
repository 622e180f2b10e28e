import assert from "node:assert/strict";
import { defineScenario, loadScenario, metricOf, simulate } from "gossipsim";

declare const app: import("gossipsim").App;
declare const protocol: import("gossipsim").Protocol;
declare const policy: import("gossipsim").GossipPolicy;

const base = { name: "own-code", duration: "12 s", cluster: { nodes: 4 }, network: { sites: { latency: "1 ms" } } };
const workload = [{ key: "load:{node}", from: "all", at: "2 s", size: "64 B" }];
const seen = new Set();
const watching: typeof app = (node, host) => {
  node.subscribe("load:", (key) => seen.add(`${node.id} ${key}`));
  return app(node, host);
};
simulate(defineScenario({ ...base, workload: [{ appKeys: ["load:*"] }] }), { app: watching });
assert.equal(seen.size, 16);

const runs = [
  simulate(defineScenario({ ...base, workload }), { protocol, protocolOptions: { fanout: 2 } }),
  simulate(defineScenario({ ...base, workload }), { policy, policyOptions: { waitMs: 50 } }),
  simulate(loadScenario("scenarios/load.yaml", { set: ["cluster.nodes=4"] }), { allowCode: true }),
  ...["protocol-module", "policy-module", "regional", "overlay", "overlay-file"].map((name) =>
    simulate(loadScenario(`scenarios/${name}.yaml`), { allowCode: true }),
  ),
];
for (const run of runs) assert.ok(metricOf(run, "dissemination.complete") > 0);
