import assert from "node:assert/strict";
import {
  compareWithBaseline,
  defineScenario,
  isCensored,
  loadScenario,
  metricOf,
  Simulation,
  simulate,
  simulateAll,
} from "gossipsim";

declare const app: import("gossipsim").App;

const small = { cluster: { nodes: 3 }, network: { sites: { latency: "1 ms" } } };
const scenario = loadScenario("scenarios/library.yaml");
const run = simulate(scenario);
assert.equal(simulate(structuredClone(scenario)).fingerprint, run.fingerprint);
assert.ok(metricOf(run, "workload.updates") > 0 && !isCensored(run, "dissemination.t99.p50"));

const protocol: import("gossipsim").Protocol = {
  name: "constant",
  start: (host) => {
    host.gauge("answer", 42);
    return { publish() {}, receive() {} };
  },
};
assert.equal(
  metricOf(
    simulate(defineScenario({ ...small, name: "gauge", duration: "1 s", workload: [] }), { protocol }),
    "gauge.answer.median",
  ),
  42,
);

const baseline = "reports/baselines/gate.yaml";
const quieter = loadScenario("gate.yaml", { set: ["workload.0.options.every=2s"] });
assert.equal(compareWithBaseline(await simulateAll(quieter, { baseline, app }), baseline).verdict, "changed");

const failing: import("gossipsim").FullApp = (node, host) =>
  void host.after("3 s", () => assert.ok(node.id !== 2 && node.metrics().gauges.members === 3));
const sim = await Simulation.start({ ...small, protocol: { preset: "gossipsim" } }, { seed: 7, app: failing });
await assert.rejects(sim.advance("5 s"), { node: 2, seed: 7 });
assert.equal((await sim.node(1).members()).length, 3);
await sim.stop();
