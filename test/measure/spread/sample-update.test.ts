import { expect, test } from "vitest";
import { topologyOf } from "../../../src/measure/members/topology.ts";
import { UpdateSampler } from "../../../src/measure/spread/sample-update.ts";
import { clusterOf, crash } from "../rig.ts";

test.for([
  ["10 49 50 51", 50],
  ["10 49 51 60", 51],
  ["10 20", 20],
  ["10 fault 20 over 50", 20],
  ["50 fault 60 70 over 80", 60],
])("of the updates in '%s', a sample from 50 on follows that at %i", ([script, followed]) => {
  const [sampler, effect] = [new UpdateSampler(50), crash(2)];
  for (const step of script.split(" ")) {
    if (step === "fault" || step === "over") sampler.fault(effect, step === "fault");
    else sampler.published({ key: "k", origin: 1, publishedAt: Number(step), stage: "timed" });
  }
  expect(sampler.measurement([]).publishedAt).toBe(followed);
});

test("the topology has the connections that were open when the update reached its last node", () => {
  const update = { publishedAt: 100, arrivals: { node: [1, 2, 3], delay: [0, 4, 9], sender: [0, 1, 2] } };
  const { topology } = topologyOf(clusterOf(3), update, () => [
    { client: 1, server: 2, since: 0, until: 109 },
    { client: 3, server: 2, since: 109, until: 110 },
    { client: 3, server: 1, since: 110, until: Infinity },
  ]);
  expect(topology.links).toEqual({ from: [3], to: [2] });
});
