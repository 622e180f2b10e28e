import { expect, test } from "vitest";
import { isCockroachRun } from "../../../src/measure/measurements.ts";
import { metricValues } from "../../../src/measure/metrics/metric-values.ts";
import { everything, partOf } from "../../../src/measure/metrics/part.ts";
import { fanOut } from "../../../src/simulation/trace.ts";
import { measure } from "../../running.ts";
import {
  clusterOf,
  connect,
  idle,
  ids,
  message,
  pairsOf,
  partition,
  relayed,
  s,
  start,
  startAcquainted,
  version,
} from "../rig.ts";

/** At 1, 2 and 3 s each of two nodes sends the other its updates of two keys, and accuses it. */
function scripted(fields: object, kind: string) {
  const workload = ["a:{node}", "b:{node}"].map((key) => ({ key, from: "all", size: "1 B" }));
  const scenario = clusterOf(2, { workload, ...fields });
  const measuring = measure(scenario);
  const trace = fanOut(measuring.probes);
  startAcquainted(trace, 2);
  trace.startsOver(0);
  for (const time of [s, 2 * s, 3 * s]) {
    for (const [node, peer] of pairsOf("1-2 2-1")) {
      const delta = ["a", "b"].map((key) => version(`${key}:${node}`, node, time));
      for (const info of delta) trace.stored(time, node, info);
      trace.messageSent(time, node, message(node, delta, { kind }), peer, null);
      for (const info of delta) trace.stored(time, peer, relayed(info, node, node));
      trace.combined(time, peer, 5, 2);
      for (const state of ["suspect", "dead", "alive"]) trace.viewChanged(time, node, peer, state);
    }
  }
  const interim = measuring.interim();
  trace.ended(10 * s);
  return { ...measuring.measurements(), scenario, interim, ages: measuring.ages() };
}
const memberlist = { protocol: { preset: "memberlist-lan" } };

test("an expectation sees only its keys, its nodes, and [from, to)", () => {
  const second = { from: "2 s", to: "3 s" };
  const cases = [
    ["bytes.total", { nodes: 2, max: "1 B" }, 3 * 22],
    ["bytes.messages", { to: "3 s" }, 4],
    ["bytes.infos", { keys: "a:*", max: "1 B" }, 60],
    ["infos.sent", { from: "2 s" }, 8],
    ["infos.fresh", { keys: "a:1", nodes: 2 }, 3],
    ["infos.received", second, 10],
    ["infos.perNodeAndUpdate", second, 4 / 8],
    ["messages.perNodeAndUpdate", second, 2 / 8],
    ["bound.overhead", second, 43 / 40],
    ["hops.max", { nodes: 2 }, 1],
    ["protocol.messages.ping", { ...second, nodes: 1 }, 1],
    ["membership.suspicions", second, 2],
    ["membership.falseDeathsOfHealthy", { nodes: 1 }, 3],
  ];
  const limits = Object.fromEntries(cases.map(([metric, scope]) => [metric, { max: 1, ...scope }]));
  const { scenario, expected } = scripted({ ...memberlist, expect: limits }, "ping");
  expect(scenario.expect.map(({ metric }, index) => [metric, expected[index].value]).sort()).toEqual(
    cases.map(([metric, , value]) => [metric, value]).sort(),
  );
});

test("progress and series cover the whole run, and the protocol's counts only the window", () => {
  const { interim, ages, bytes, protocol, connections } = scripted({ ...memberlist, measure: { from: "3 s" } }, "ping");
  expect([interim, ages.length, connections.series.length]).toEqual([{ median: 0, bytes: 3 * 43 }, 9, 10]);
  expect([bytes.total, bytes.perSecond.infos.length, protocol.views.falseDeaths]).toEqual([43, 10, 2]);
});

test.for([
  [{}, "request-delta", []],
  [{ protocol: { preset: "gossipsim" } }, "request-delta", ["dead", "falseDeaths", "alarms"]],
  [memberlist, "ping", ["alarms", "protocol"]],
])("with %j, only the sections that apply are reported", ([fields, kind, sections]) => {
  const measured = scripted(fields, kind);
  const neverHere = ["isOpaque", "policy", "gauges", "invariants", "leftOverlay", "queueing"];
  const optional = ["dead", "falseDeaths", "alarms", "protocol", ...neverHere];
  const reported = { ...measured, ...measured.detection, ...measured.protocol };
  expect(optional.filter((name) => name in reported)).toEqual(sections);
  expect(isCockroachRun(measured)).toBe(kind !== "ping");
  expect(measured.detection.alarms?.accused.length).toBe(sections.length > 0 ? 2 : undefined);
  expect(measured).toMatchObject({
    settled: { beforeFaults: null },
    bytes: { steadyBeforeFaults: null, recovery: null },
  });
});

test("rates per update divide by the nodes too, and a run with `stop` does not count its updates", () => {
  const measured = scripted({ ...memberlist, stop: { when: "membership" } }, "ping");
  expect(metricValues(measured)).toMatchObject({
    "messages.perNodeAndUpdate": 6 / (2 * 12),
    "workload.updates": null,
    "workload.kinds": 2,
  });
});

test("a scope without filters is the whole run, and one without keys keeps the measured ones", () => {
  const scope = { keys: null, nodes: null, from: 0, to: Infinity };
  expect(partOf(scope)).toBe(everything);
  expect(partOf({ ...scope, from: 1 })).toEqual({ ...everything, from: 1 });
});

test("a run reports that it left its overlay, and a backlog at its end explains misses and an unsteady rate", () => {
  const measuring = measure(clusterOf(3, { ...memberlist, cluster: { nodes: 3, overlay: "line" } }));
  const trace = fanOut(measuring.probes);
  for (const node of ids(3)) trace.nodeUp(0, node, {}, { ...idle, backlog: 90 * s, currentBacklog: 90 * s });
  trace.stored(1, 1, version("k", 1, 1));
  trace.messageSent(1, 1, message(1, [], { kind: "ping" }), 3, null);
  trace.queues(100 * s, [{ kind: "link", ends: [], queue: { loadAt: () => ({ ...idle, busy: 90 * s }) } }]);
  trace.ended(100 * s);
  const measured = measuring.measurements();
  expect(measured).toMatchObject({
    leftOverlay: true,
    dissemination: { account: { misses: [{ reason: "saturated" }] } },
    bytes: { unsteady: { reason: "a link, processor or queue is saturated" } },
  });
  expect(metricValues(measured)["steady.needs"]).toBeNull();
});

test("a run's updates and connections reach the recovery and the impact of its fault", () => {
  const workload = [{ key: "k", from: 1, size: "1 B", every: "1 s" }];
  const measuring = measure(clusterOf(2, { workload, faults: [{ at: "40 s", partition: [[1], [2]], for: "2 s" }] }));
  const [trace, fault] = [fanOut(measuring.probes), partition([1], [2])];
  start(trace, [1, 2]);
  trace.startsOver(0);
  connect(trace, 0, 2, 1);
  for (const time of ids(99).map((second) => second * s)) {
    if (time === 40 * s || time === 42 * s) trace.fault(time, fault, time === 40 * s, 0);
    const info = version("k", 1, time);
    trace.stored(time, 1, info);
    // Updates take 8 ns before the partition, 20 ns until 45 s, and then 6 ns.
    if (time < 40 * s || time >= 42 * s)
      trace.stored(time + (time < 40 * s ? 8 : time < 45 * s ? 20 : 6), 2, relayed(info));
  }
  trace.ended(100 * s);
  expect(measuring.measurements().faults).toMatchObject([
    {
      recovery: { dissemination: 3 * s + 6 },
      impact: { cutOff: { nodes: 1, longest: 2 * s }, spread: { before: 8, after: 6, recovered: true } },
    },
  ]);
});

test("the cold start costs what was sent until all nodes knew each other", () => {
  const measuring = measure(clusterOf(2, memberlist));
  const trace = fanOut(measuring.probes);
  start(trace, [1, 2]);
  trace.startsOver(0);
  trace.messageSent(1, 1, message(30, [], { kind: "ping" }), 2, null);
  for (const node of [1, 2]) for (const peer of [1, 2]) trace.viewChanged(2, node, peer, "alive");
  trace.messageSent(3, 1, message(500, [], { kind: "ping" }), 2, null);
  trace.ended(10 * s);
  expect(measuring.measurements().bytes.coldStart).toMatchObject({ total: 30, perNode: 15 });
});
