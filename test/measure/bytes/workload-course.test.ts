import { expect, test } from "vitest";
import { WorkloadCourse } from "../../../src/measure/bytes/workload-course.ts";
import { clusterOf } from "../rig.ts";

const once = clusterOf(2, { workload: [{ key: "k", from: 1, size: "8 B" }] });
const repeated = clusterOf(2, { workload: [{ key: "k", from: 1, size: "8 B", every: "1 s" }] });
const opening = (isOneOff: boolean) => ({ keys: ["k"], at: 10, transient: { until: 20, lingers: 100, isOneOff } });

/** It reaches half of the nodes after 2 ns, 90 % after 5 ns, and the last after 9 ns. */
const update = (publishedAt: number, { key = "k", isUsers = true } = {}) => ({
  key,
  sequence: { key: { isUsers } },
  publishedAt,
  lastReachedAt: publishedAt + 9,
  times: [2, 5, 7, 8, 9],
});

function disturbancesOf(scenario, openings: object[], updates: object[]) {
  const course = new WorkloadCourse(scenario, openings);
  for (const one of updates) course.finished(one);
  return course.disturbances();
}

test.for([
  ["a one-off's last delivery", once, true, [update(20)], 29],
  ["the latest of them, in any order", once, true, [update(20), update(15)], 29],
  ["that of a publisher that started late", once, true, [update(50)], 59],
  ["the last opening update of a series has reached 90 %", repeated, false, [update(20), update(21)], 25],
  ["its updates are due, even if they arrive sooner", repeated, false, [update(10)], 20],
  ["its own updates, whatever other keys do", once, true, [update(20, { key: "other" })], 20],
])("an opening lingers from %s", ([, scenario, isOneOff, updates, from]) => {
  expect(disturbancesOf(scenario, [opening(isOneOff)], updates)).toEqual([{ at: 10, over: from + 100, isOneOff }]);
});

test("an item that is regular at once is over as it begins, and its keys are not watched", () => {
  const regular = { keys: ["r"], at: 7, transient: null };
  expect(disturbancesOf(repeated, [regular], [update(7, { key: "r" })])).toEqual([{ at: 7, over: 7, isOneOff: false }]);
  const { watches } = new WorkloadCourse(repeated, [regular, { ...opening(true), keys: ["k", "l"] }]);
  expect(["r", "k", "l", "other"].map(watches)).toEqual([false, true, true, false]);
});

test("an application begins with its earliest update, and not with the protocol's", () => {
  const updates = [update(30), update(5, { isUsers: false }), update(20), update(40)];
  expect(disturbancesOf(clusterOf(2), [], updates)).toEqual([{ at: 20, over: 20, isOneOff: false }]);
});

test("a backlog is cleared when the delayed updates from before it have reached most nodes", () => {
  const scenario = clusterOf(2);
  const { bin } = scenario.measure;
  const course = new WorkloadCourse(scenario, []);
  const finish = (at: number, took: number) => course.finished({ ...update(at * bin), times: [0, took * bin] });
  finish(1, 1);
  finish(3, 6);
  finish(3.5, 2);
  finish(4, 3);
  finish(5, 7);
  const cleared = (time: number, until: number) => course.backlogClearedAt(time * bin, until * bin) / bin;
  expect([cleared(3, 20), cleared(5, 20), cleared(6, 20), cleared(6, 12)]).toEqual([0, 9, 12, 9]);
});
