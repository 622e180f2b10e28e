import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { compareWithBaseline, loadScenario, metricOf, Simulation, simulate, simulateAll } from "gossipsim";

declare const app: import("gossipsim").App;

const sim = await Simulation.start(
  { cluster: { nodes: 4 }, network: { sites: { latency: "5 ms" } } },
  { seed: 1, callTimeout: "1 min" },
);
await sim.advance("3 s");
assert.equal(sim.now, 3e9);
await sim.crash(4);
await assert.rejects(sim.node(4).getInfo("limit"));
await sim.partition("1-2", "rest");
await sim.node(1).addInfo("limit", 10);
await sim.advance("1 s");
assert.equal(await sim.node(3).getInfo("limit"), undefined);
await sim.heal();
await (await sim.fault({ degrade: { nodes: 3, loss: "20 %" } })).end();
await sim.restart(4);
assert.ok(
  (await sim.until(async () => (await sim.node(4).getInfo("limit")) === 10, { timeout: "60 s", interval: "50 ms" })) >
    0,
);
assert.ok(metricOf(await sim.stop(), "bytes.wire") > 0);
assert.ok(Array.isArray((await sim.report()).verdicts));
await sim.writePage("out/simulation.html");
assert.ok(statSync("out/simulation.html").size > 0);

// Each file holds a triangle with a tail of two nodes.
for (const overlay of [
  "kite.adj",
  "kite.txt, format: adjacency-matrix",
  "kite.mtx",
  "kite.dot",
  "kite.json",
  "kite-links.json",
  "kite.csv, header: true, ends: [2, 3]",
]) {
  const run = simulate(
    loadScenario("grid.yaml", {
      set: ["cluster.nodes=5", "workload=[]", `cluster.overlay={ file: graphs/${overlay} }`],
    }),
  );
  assert.deepEqual(
    (["edges", "diameter", "degree.max"] as const).map((name) => metricOf(run, `overlay.${name}`)),
    [5, 3, 3],
    overlay,
  );
}

const broken = simulate(loadScenario("gate.yaml", { set: ["workload.0.options.broken=true"] }), { allowCode: true });
assert.ok(metricOf(broken, "app.errors") > 0);

const baseline = "reports/baselines/gate.yaml";
const larger = loadScenario("gate.yaml", { set: ["workload.0.options.size=4000"] });
const comparison = compareWithBaseline(await simulateAll(larger, { baseline, app }), baseline);
assert.deepEqual([comparison.seeds.length, comparison.verdict], [20, "changed"]);
