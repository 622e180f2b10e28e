import { expect, test } from "vitest";
import { tracking } from "./rig.ts";

/** Node 1 publishes `a` and `b`, and node 3 starts at 50. Node 2 holds `a`. The deadline is 100. */
function joining(ofB = {}, options = {}) {
  const rig = tracking(3, { up: [1, 2], ...options });
  const [a, b] = [rig.publish(10, { key: "a" }), rig.publish(10, { key: "b", ...ofB })];
  a(11, 2);
  rig.probe.nodeUp(50, 3);
  const took = (end = 1000) => {
    const { catchUp } = rig.end(end);
    return catchUp === undefined ? "none" : `${catchUp.censored ? "> " : ""}${catchUp.max}`;
  };
  return { ...rig, a, b, took };
}

test.for([
  ["it arrives", {}, ({ b }) => b(80, 3), "30"],
  ["it never arrives", {}, () => {}, "> 950"],
  ["a newer value arrives", {}, ({ publish }) => publish(70, { key: "b" })(75, 3), "25"],
  ["it arrives after it was replaced", {}, ({ b, publish }) => [b(61, 2), publish(70, { key: "b" }), b(80, 3)], "30"],
  ["the node writes it", {}, ({ publish }) => publish(70, { key: "b", origin: 3 }), "20"],
  ["it had expired", { ttlStamp: 50 }, () => {}, "10"],
  ["it expires", { ttlStamp: 90 }, ({ b }) => b(95, 3), "40"],
  ["it expires, and is written again", { ttlStamp: 90 }, ({ publish }) => publish(91, { key: "b" }), "40"],
  ["it is renewed in time", { ttlStamp: 90 }, ({ publish }) => publish(89, { key: "b" }), "> 950"],
  ["it had been deleted", { isEmpty: true }, () => {}, "10"],
  ["it is deleted", {}, ({ publish }) => publish(70, { key: "b", isEmpty: true }), "20"],
  ["its only holder dies", {}, ({ probe }) => probe.nodeDown(70, 1), "10"],
  ["it outlives its origin", {}, ({ probe, b }) => [b(65, 2), probe.nodeDown(70, 1)], "> 950"],
  ["the node dies in time", {}, ({ probe }) => probe.nodeDown(150, 3), "none"],
  ["the node dies overdue", {}, ({ probe }) => probe.nodeDown(151, 3), "> 101"],
])("a node has one key after 10, and lacks another: %s", ([, ofB, act, expected]) => {
  const rig = joining(ofB);
  rig.a(60, 3);
  act(rig);
  expect(rig.took()).toBe(expected);
});

test.for([{ isColdStart: () => true }, { part: { from: 51 } }, { part: { hasNode: (node) => node < 3 } }])(
  "a cold start, or one outside the part, is no catch-up (%#)",
  (options) => expect(joining({}, options).took()).toBe("none"),
);

test.for([
  [150, undefined],
  [151, 101],
])("a node gets nothing, and the data expires at %i", ([ttlStamp, censored]) => {
  const { probe, publish, end } = tracking(2, { up: [1] });
  publish(10, { ttlStamp });
  probe.nodeUp(50, 2);
  const { catchUp } = end(1000);
  expect([catchUp?.max, catchUp?.censored.includes("max")]).toEqual([censored, censored && true]);
});

test("the run goes on for data from before the window, until the deadline", () => {
  const { probe, isWaiting } = joining({}, { part: { from: 20 } });
  probe.ended(60);
  expect([isWaiting(150), isWaiting(151)]).toEqual([true, false]);
});

test("a node that keeps its memory is owed only what changed, deletions included", () => {
  const { probe, publish, end } = tracking(2);
  for (const key of ["a", "b"]) publish(10, { key })(10, 2);
  probe.suspended(20, 2, true);
  const deletion = publish(30, { key: "b", isEmpty: true });
  probe.resumed(50, 2);
  probe.suspended(50, 2, false);
  deletion(57, 2);
  expect(end(1000)).toMatchObject({ catchUp: { count: 1, max: 7 }, account: { owed: 3, done: 3 } });
});

test("an older value does not end a catch-up", () => {
  const { probe, publish, end } = tracking(3, { up: [1, 2] });
  const [older, current] = [publish(10), publish(11)];
  older(12, 2);
  probe.nodeUp(50, 3);
  older(56, 3);
  current(90, 3);
  expect(end(1000).catchUp).toMatchObject({ count: 1, max: 40 });
});
