import assert from "node:assert/strict";
import { test } from "node:test";
import { defineScenario, metricOf, parseDuration, parseSize, simulate, simulateAll } from "gossipsim";

const threeHosts = {
  name: "three-hosts",
  duration: "20 s",
  cluster: { nodes: 3, join: "ring" as const },
  network: { sites: { latency: "1 ms" } },
  workload: [{ key: "load:{node}", from: "all", every: "1 s", size: "64 B" }],
};

test("a node that restarts after five seconds rejoins", () => {
  const crash = { crash: 3, at: "5 s", restart: "5 s" };
  const run = simulate(defineScenario({ ...threeHosts, faults: [crash] }));
  assert.equal(run.measurements.membership.complete, true);
  assert.ok(metricOf(run, "bytes.total") < parseSize("100 KiB"));
});

test("an info reaches every node within 20 ms, with each of five seeds", async ({ signal }) => {
  const { runs } = await simulateAll(defineScenario({ ...threeHosts, seeds: 5 }), { signal });
  for (const run of runs)
    assert.ok(metricOf(run, "dissemination.t100.p50") < parseDuration("20 ms"), `seed ${run.seed}`);
});
