import { expect, test } from "vitest";
import { judgeSafeguards } from "../../../src/tools/tune/plan/safeguards.ts";
import { scenarioOf } from "../../measure/support.ts";
import { runsOf } from "../../report/gate/support.ts";

const falseDeaths = "membership.falseDeaths";
const workload = [{ key: "k", from: 1, at: "1 s", size: "1 B" }];

function judged(metric: string, values: number[], usual: number[], fields = {}) {
  const scenario = scenarioOf({ duration: "5 s", cluster: { nodes: 2 }, workload, ...fields });
  return judgeSafeguards(scenario, runsOf({ [metric]: values }), runsOf({ [metric]: usual }));
}

test.each([
  [falseDeaths, 0, 0, 1],
  [falseDeaths, 10, 11, 12],
  ["membership.share", 1, 0.9991, 0.9989],
  ["membership.share", 0.9, 0.891, 0.889],
  ["gauges.converged", 1, 1, 0.9999],
])("where %s is now %d, a candidate may have %d but not %d", (metric, usual, allowed, refused) => {
  expect([allowed, refused].map((value) => judged(metric, [value], [usual])[0].met)).toEqual([true, false]);
});

test.each([
  [11, { met: true, isRefuted: false }],
  [12, { met: false, isRefuted: false }],
  [44, { met: false, isRefuted: false }],
  [45, { met: false, isRefuted: true }],
])("%i false deaths are held against the first seed's 10, and refute only beyond all seeds' 40", (count, verdict) => {
  expect(judged(falseDeaths, [count], [10, 30])).toMatchObject([verdict]);
});

test("a limit on false deaths replaces the safeguard, unless it covers only some nodes", () => {
  const under = (limit) =>
    judged(falseDeaths, [5], [0], { protocol: { preset: "memberlist-lan" }, expect: { [falseDeaths]: limit } });
  expect([under({ max: 9 }), under({ max: 9, nodes: [1] })]).toMatchObject([[], [{ met: false }]]);
});
