import { expect, test } from "vitest";
import { conditionsOf } from "../../../src/measure/world/conditions.ts";
import { Pace } from "../../../src/measure/world/pace.ts";
import { parse } from "../../scenario/support.ts";
import { instantPair, partition, s, start } from "../rig.ts";

const builtIn = { ...instantPair(), duration: 10 * s };
const { protocol } = parse(
  "{ name: x, duration: 1 s, protocol: { module: p.mjs }, cluster: { nodes: 2 }, network: { sites: { latency: 1 ms } } }",
  { files: { "scenarios/p.mjs": "export default {};" } },
);
const own = { ...builtIn, protocol };
const strict = (scenario, deadline: number) => ({ ...scenario, measure: { ...scenario.measure, deadline } });

/** The timing that leads to these deadlines in seconds. A delivery has a second of slack. */
const timingFor = (join: number, delivery: number) => ({
  hops: 1,
  round: (delivery - 1) * s,
  join: join * s,
  detection: 0,
});

// A run goes on for at most ten times its length, or for two minutes if that is more.
test.for([
  ["stand if they end within the drain", own, [70, 49], [70, 49]],
  ["give a join a quarter of the drain if they end with it", own, [71, 49], [30, 49]],
  ["give a delivery half of it", own, [10, 110], [10, 60]],
  ["have more room in a longer run", { ...own, duration: 100 * s }, [600, 600], [250, 500]],
  ["stand for a built-in protocol", builtIn, [600, 600], [600, 600]],
  ["stand if the scenario sets them", strict(own, 200 * s), [1, 1], [0, 200]],
])("deadlines %s", ([, scenario, estimated, expected]) => {
  const { join, delivery } = new Pace({ scenario, timing: timingFor(...estimated) }).deadlines;
  expect([join / s, delivery / s]).toEqual(expected);
});

test("only a timer lengthens the deadlines, also for those who already hold them", () => {
  const pace = new Pace({ scenario: own, timing: timingFor(0, 9), timingWithoutTimers: timingFor(0, 1) });
  const { deadlines } = pace;
  const deadlineAfter = (member: string) => {
    pace.hostUsed(member);
    return deadlines.delivery / s;
  };
  expect(["deliver", "after", "after"].map(deadlineAfter)).toEqual([1, 9, 9]);
});

test("a cut explains a suspicion until a detection's deadline after it has healed", () => {
  const { table, reach, isOutOfReach } = conditionsOf({ scenario: strict(builtIn, 3 * s), timing: timingFor(0, 1) });
  const effect = partition([1], [2]);
  start(table, [1, 2]);
  reach.fault(s, effect, true);
  reach.fault(5 * s, effect, false);
  expect([8 * s, 8 * s + 1].map((time) => isOutOfReach(time, 1, 2))).toEqual([true, false]);
});

test("the cold start is that of the earliest group, up to the end of `start.within`", () => {
  const nodes = [12, 10].map((startDelay) => ({ ...builtIn.cluster.nodes[0], startDelay }));
  const cluster = { ...builtIn.cluster, nodes, start: { ...builtIn.cluster.start, within: 5 } };
  const { isColdStart } = conditionsOf({ scenario: { ...builtIn, cluster }, timing: timingFor(0, 1) });
  expect([isColdStart(15, 2), isColdStart(16, 2), isColdStart(12, 1)]).toEqual([true, false, false]);
});
