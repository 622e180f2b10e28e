import { expect, test } from "vitest";
import { activeFaultOf } from "../../../src/measure/impact/active-fault.ts";
import { cutsOf } from "../../../src/measure/recording/cuts.ts";
import { between, clusterOf, crash, degrade, ids, partition } from "../rig.ts";

const flat = clusterOf(3, { network: { sites: { names: ["a", "b", "c"], latency: "1 ms" } } });
const line = clusterOf(4, { network: { sites: { generate: "line", count: 4, latency: "1 ms" } } });
const rerouting = { ...line, network: { ...line.network, reroute: 0 } };
const triangle = clusterOf(3, { network: { sites: { generate: "ring", count: 3, latency: "1 ms" }, reroute: "1 s" } });
const down = (reach: object, more = {}) => ({ kind: "linkDown", reach, ...more });
const link = { kind: "link", from: 1, to: 2 };

test.for([
  [crash(1), "stops", "12 13"],
  [{ kind: "pause", nodes: [1] }, "pauses", "12 13"],
  [degrade(between([1], [2])), "slows", "12"],
  [{ kind: "slow", nodes: [2] }, "slows", "12 23"],
  [{ kind: "clock", nodes: [3] }, "skews", "13 23"],
  [partition([1], [2], [3]), "cuts", "12 13 23"],
  [{ kind: "one-way", from: [3], to: [1] }, "cuts", "13"],
  [degrade(between([1], [2]), { loss: 0.99 }), "drops", "12"],
  [degrade(link, { loss: 1 }), "cuts", "13 14 23 24", rerouting],
  [down({ kind: "nodes", nodes: [2] }), "cuts", "12 23 24", rerouting],
  [down(link, { only: "udp" }), "drops", "23"],
  [down(link), "cuts", "13 14 23 24", line],
  [down(link), "cuts", "13 14 23 24", rerouting],
  [down({ ...link, oneWay: true }), "cuts", "13 14 23 24", rerouting],
  [down(link), "slows", "23", triangle],
])("%j %s the pairs %s, in both directions", ([effect, action, pairs, scenario = flat]) => {
  const fault = activeFaultOf(0, effect, 0, scenario);
  const nodes = ids(scenario.cluster.nodes.length);
  const listed = (hits) =>
    nodes.flatMap((a) => nodes.filter((b) => a < b && hits(a, b)).map((b) => `${a}${b}`)).join(" ");
  expect([fault.action, listed(fault.hits), listed((a, b) => fault.hits(b, a))]).toEqual([action, pairs, pairs]);
});

test("cuts list each pair once, and leave out empty sites and links that still carry TCP", () => {
  const text = (effect, scenario = line) => cutsOf(effect, scenario).map((cut) => cut.join("|"));
  expect(text(partition([1], [2], [3]))).toEqual(["1|2", "1,2|3"]);
  expect([text(down(link)), text(degrade(link, { loss: 1 }))]).toEqual([["1,2|3,4"], ["1,2|3,4"]]);
  expect(text(down(link), { ...line, cluster: { nodes: [{ site: 3 }] } })).toEqual([]);
  expect([down(link, { only: "udp" }), degrade(link), crash(1)].flatMap((effect) => text(effect))).toEqual([]);
});
