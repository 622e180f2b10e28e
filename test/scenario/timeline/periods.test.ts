import { expect, test } from "vitest";
import { bestFit, misfit, rhythmOf, shortestFit } from "../../../src/scenario/timeline/periods.ts";
import { clusterOf, s } from "../../measure/rig.ts";

const source = (period: number, share = 1, phases?: number) => ({ period, share, phases });

test.for([
  [source(10), 20, true],
  [source(10), 124, false],
  [source(10), 125, true],
  [source(10, 0.5), 63, true],
  // Four phases halve half of the cut period's share.
  [source(10, 1, 4), 31, false],
  [source(10, 1, 4), 32, true],
  [source(100, 0.1, 400), 1, false],
  [source(100, 0.09, 400), 1, true],
])("%j fits a window of %i within 8 percent: %s", ([one, length, fits]) => {
  expect(misfit([one], length) === undefined).toBe(fits);
});

test("the slowest source that does not fit is named", () => {
  const sources = [3, 7, 10, 4].map((period) => source(period));
  expect(misfit(sources, 10).period).toBe(7);
});

test.for([
  [[], 9, 8],
  [[source(10)], 9, null],
  [[source(10)], 19, 10],
  [[source(10)], 138, 130],
  [[source(10, 0.1)], 138, 138],
  [[source(40, 0.05)], 50, 50],
  [[source(40, 0.05)], 48, 40],
])(
  "the best window for %j within %i is %s: whole periods, if they gain a percent and cost under a fifth",
  ([sources, room, length]) => {
    expect(bestFit(sources, room, 2)).toBe(length);
  },
);

test.for([
  [[], 6],
  [[source(3), source(5)], 30],
  [[source(50, 0.001)], 6],
  [[source(4001)], 6 * 4001],
])("the shortest window for %j is %i", ([sources, length]) => {
  // The last is searched in steps of three bins, a thousandth of its period.
  expect(shortestFit(sources, 5, 2)).toBe(length);
});

const timing = { hops: 2, round: s, periodic: [source(0), source(Infinity)] };
const item = (key: string, more = {}) => ({ key, from: "all", size: "100 B", at: "10 s", ...more });

test("each source has its share of the bytes, and a random one takes 200 updates", () => {
  const scenario = clusterOf(2, {
    workload: [item("a", { every: "1 s" }), item("b", { every: "2 s", size: "1600 B" })],
  });
  const workload = [scenario.workload[0], { ...scenario.workload[1], every: { kind: "exponential", mean: 2 * s } }];
  expect(
    rhythmOf({ ...scenario, workload }, { ...timing, periodic: [...timing.periodic, { period: 7 }] }).sources,
  ).toMatchObject([
    { period: 7, share: 1 },
    { period: s, share: expect.closeTo(0.25) },
    { period: 200 * s, share: expect.closeTo(0.75), phases: 200 },
  ]);
});

const transient = (until: number, lingers = 0) => ({ until: until * s, lingers: lingers * s });

test.for([
  ["cockroach-2.1", false, [null, null, transient(10)]],
  ["memberlist-lan", false, [transient(10), transient(14), transient(10, 5)]],
  ["memberlist-lan", true, [transient(10), transient(10), transient(10, 5)]],
])("with %s (sends once: %s) the workload that matters is irregular at first", ([preset, sendsOnce, expected]) => {
  const workload = [
    item("a", { every: "1 s" }),
    item("b", { every: "4 s", phase: "random" }),
    item("once", { ttl: "5 s" }),
    item("small", { from: 1 }),
  ];
  const { openings } = rhythmOf(clusterOf(2, { protocol: { preset }, workload }), { ...timing, sendsOnce });
  expect(openings.filter(({ at }) => at > 0).map((opening) => opening.transient)).toMatchObject(expected);
});
