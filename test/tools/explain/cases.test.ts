import { expect, test } from "vitest";
import { fanOut } from "../../../src/simulation/trace.ts";
import {
  clusterOf,
  connect,
  crash,
  dialled,
  hungUp,
  idle,
  ids,
  relayed,
  s,
  start,
  version,
} from "../../measure/rig.ts";
import { decidingCaseProbe } from "../../running.ts";

const [cockroach, memberlist, library] = ["cockroach-2.1", "memberlist-lan", "gossipsim"].map((preset) =>
  clusterOf(3, {
    protocol: { preset },
    faults: [{ at: "20 s", crash: 3 }],
    measure: { settle: "5 s" },
    workload: [{ key: "k", from: 1, size: "1 B" }],
  }),
);

function caseOf(scenario, metric: string, act: (trace) => void) {
  const { probes, decidingCase } = decidingCaseProbe(scenario, metric);
  const trace = fanOut(probes);
  for (const node of ids(3)) trace.nodeUp(0, node, { nodeId: node, clientPeers: () => ids(3) }, idle);
  trace.startsOver(0);
  act(trace);
  trace.ended(100 * s);
  trace.isWaiting({ time: 100 * s, isIdle: true, obstacle: null });
  return decidingCase()?.case;
}

/** Each is a time at which node 1 publishes, and the delays after which the next nodes have the update. */
function updates(...all: number[][]) {
  return (trace) => {
    for (const [time, ...delays] of all) {
      const info = version("k", 1, time);
      trace.stored(time, 1, info);
      for (const [index, delay] of delays.entries()) trace.stored(time + delay, index + 2, relayed(info));
    }
  };
}

test.for([
  ["t50.p50", { took: 2, what: { node: 2, publishedAt: 100 } }],
  ["t99.9.p50", { took: 20, what: { node: 3, publishedAt: 100 } }],
  ["t100.max", { what: { node: 3, publishedAt: 200, isLacking: true } }],
  ["t50.mean", { took: 2 }],
])("dissemination.%s is decided by the nearest arrival, or if censored by a missing one", ([name, found]) => {
  const act = updates([0, 1, 10], [100, 2, 20], [200, 6]);
  expect(caseOf(cockroach, `dissemination.${name}`, act)).toMatchObject(found);
});

/** Node 3 is down from 20 s to 30 s. Node 2 is the last to notice both. */
const outage = (method: "viewChanged" | "memberChanged") => (trace) => {
  const fault = crash(3);
  const meet = (time: number) => {
    for (const peer of ids(3))
      for (const node of [peer, 3, 1, 2]) trace[method](time + (peer === 3 && node === 2 ? s : 0), node, peer, "alive");
  };
  meet(1 * s);
  trace.nodeDown(20 * s, 3);
  trace.fault(20 * s, fault, true, 0);
  for (const node of [1, 2]) trace[method]((21 + node) * s, node, 3, "dead");
  start(trace, [3], 30 * s);
  trace.fault(30 * s, fault, false, 0);
  meet(32 * s);
};

test.for([
  ["membership.time", 2, null, "alive"],
  ["detection.dead.max", 23, 3 * s, "dead"],
  ["detection.returned.max", 33, 3 * s, "alive"],
  ["recovery.membership", 33, null, "alive"],
  ["recovery.connections", 33, null, "alive"],
  ["settled.time", 33, null, "alive"],
])("with views, %s is decided by the change at %i s", ([metric, time, took, state]) => {
  const found = { time: time * s, took, what: { type: "view", node: 2, peer: 3, state } };
  expect(caseOf(memberlist, metric, outage("viewChanged"))).toEqual(found);
  if (time < 30) expect(caseOf(library, metric, outage("memberChanged"))).toEqual(found);
});

test.for([
  ["a suspended node", (trace) => [trace.suspended(5, 3, true), trace.viewChanged(9, 1, 3, "dead")]],
  [
    "a replaced node",
    (trace) => [trace.nodeDown(5, 3), trace.replaced(6, 3, 1), trace.formerViewChanged(9, 1, 3, "dead", 1)],
  ],
])("the detection of %s has a case", ([, act]) => {
  const found = caseOf(memberlist, "detection.dead.max", (trace) => {
    trace.viewChanged(1, 1, 3, "alive");
    act(trace);
  });
  expect(found).toMatchObject({ time: 9, took: 4 });
});

test.for([
  ["membership.time", { time: 33, what: { type: "arrival", key: "node:3", publishedAt: 30, node: 2, subject: 3 } }],
  ["detection.connections.max", { time: 47, took: 7, what: { nodes: [1, 3] } }],
  ["settled.time", { time: 47, took: null, what: { type: "connection", nodes: [1, 3] } }],
  ["detection.returned.max", { time: 63, took: 13, what: { publishedAt: 60, node: 2, subject: 3 } }],
])("with connections, %s has its case", ([metric, found]) => {
  const act = (trace) => {
    const announce = (time: number, origin: number) => {
      const info = version(`node:${origin}`, origin, time);
      trace.stored(time, origin, info);
      for (const node of ids(3)) if (node !== origin) trace.stored(time + node + 1, node, relayed(info));
    };
    connect(trace, 1, 1, 3);
    for (const node of ids(3)) announce(10 * node, node);
    trace.nodeDown(40, 3);
    trace.connection(47, 1, hungUp(3));
    start(trace, [3], 50);
    announce(60, 3);
  };
  expect(caseOf(cockroach, metric, act)).toMatchObject(found);
});

test("there is no case without a value, for an event without a peer, or for a sum", () => {
  const act = (trace) => {
    connect(trace, 1, 1, 2);
    trace.connection(5, 1, dialled(3));
  };
  for (const metric of ["membership.time", "settled.time"]) expect(caseOf(cockroach, metric, act)).toBeUndefined();
  expect(() => caseOf(cockroach, "bytes.total", act)).toThrow("bytes.total has no cases");
});

test("a metric can have a value without a single case", () => {
  expect(caseOf(cockroach, "settled.time", (trace) => trace.connection(5, 1, dialled(3)))).toBeUndefined();
});

test("an arrival that took as long, but crossed another threshold, is not the case", () => {
  const act = updates([0, 1, 5], [100, 5, 9]);
  expect(caseOf(cockroach, "dissemination.t50.max", act)).toMatchObject({ time: 105, what: { node: 2 } });
});

test.for([
  ["recovery.membership", 33, 2],
  ["recovery.connections", 35, 1],
])("with a suspicion just after the return and one long after, %s is decided at %i s", ([metric, time, node]) => {
  const act = (trace) => {
    outage("viewChanged")(trace);
    for (const at of [34, 70]) {
      trace.viewChanged(at * s, 1, 2, "suspect");
      trace.viewChanged((at + 1) * s, 1, 2, "alive");
    }
  };
  expect(caseOf(memberlist, metric, act)).toMatchObject({ time: time * s, what: { node } });
});
