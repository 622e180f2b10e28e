import { expect, test } from "vitest";
import { activeFaultOf } from "../../../src/measure/impact/active-fault.ts";
import { ViewWatch } from "../../../src/measure/impact/view-watch.ts";
import { ViewsProbe } from "../../../src/measure/members/views.ts";
import { fanOut } from "../../../src/simulation/trace.ts";
import { clusterOf, crash, partition, startAcquainted } from "../rig.ts";

const scenario = clusterOf(3);

function watched() {
  const views = new ViewsProbe(3);
  const watch = new ViewWatch(views, 3);
  const trace = fanOut([views, watch.probe]);
  startAcquainted(trace, 3);
  const begin = (time: number, effect) => {
    const fault = activeFaultOf(time, effect, 0, scenario);
    watch.began(fault);
    const end = (to: number) => watch.ended(to, Object.assign(fault, { to }));
    return { end, detection: () => watch.of(fault).detection };
  };
  return { trace, begin };
}

test("a partition is noticed when the last view across it is dead, including one that was revived", () => {
  const { trace, begin } = watched();
  const { detection } = begin(10, partition([1], [2, 3]));
  trace.viewChanged(11, 2, 1, "dead");
  trace.viewChanged(12, 2, 1, "suspect");
  trace.viewChanged(13, 3, 1, "dead");
  for (const peer of [2, 3]) trace.viewChanged(14, 1, peer, "dead");
  trace.viewChanged(17, 2, 1, "dead");
  trace.viewChanged(18, 2, 3, "dead");
  expect(detection()).toEqual({ severs: true, connections: 0, time: 7, by: "views" });
});

test.for([
  ["its last running observer does", ({ trace }) => [2, 3].map((peer) => trace.viewChanged(15, 1, peer, "dead"))],
  ["that observer goes down", ({ trace }) => trace.nodeDown(15, 1)],
  ["that observer is suspended", ({ trace, begin }) => [trace.suspended(15, 1, true), begin(15, crash(1))]],
])("a pause that still lasts is noticed when %s", ([, act]) => {
  const rig = watched();
  const [lasting, over] = [10, 11].map((time) => rig.begin(time, { kind: "pause", nodes: [2, 3] }));
  over.end(12);
  act(rig);
  expect([lasting.detection(), over.detection()]).toMatchObject([{ time: 5 }, { time: null, by: "views" }]);
});

test("a stop that all have heard of is noticed at once, and other faults of that node show in no view", () => {
  const { trace, begin } = watched();
  for (const node of [1, 2]) trace.viewChanged(5, node, 3, "left");
  expect(begin(10, { kind: "stop", nodes: [3] }).detection()).toMatchObject({ time: 0, by: "views" });
  expect(begin(10, crash(3)).detection()).toMatchObject({ time: null, by: "nothing" });
});

test("the crash of nodes that return under new names is noticed when their former names are all dead", () => {
  const { trace, begin } = watched();
  const others = [begin(5, partition([1], [2])), begin(5, { kind: "pause", nodes: [1] })];
  for (const node of [2, 3]) trace.nodeDown(10, node);
  const { end, detection } = begin(10, crash(2, 3));
  for (const node of [2, 3]) {
    trace.replaced(12, node, 1);
    trace.viewChanged(12, 1, node, "left");
  }
  end(12);
  expect(detection().time).toBeNull();
  trace.formerViewChanged(15, 1, 3, "dead", 1);
  for (const time of [18, 19]) trace.formerViewChanged(time, 1, 2, "dead", 1);
  expect([detection().time, ...others.map((other) => other.detection().time)]).toEqual([8, 7, 5]);
});

test("without views nothing is noticed", () => {
  const [watch, fault] = [new ViewWatch(null, 3), activeFaultOf(0, crash(1), 0, scenario)];
  watch.began(fault);
  watch.probe.viewChanged(1, 2, 1, "dead");
  expect(watch.of(fault)).toEqual({
    detection: { severs: true, connections: 0, time: null, by: "nothing" },
    cutOff: null,
  });
});
