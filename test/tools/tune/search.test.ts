import { describe, expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { leastShare, versionsToShow } from "../../../src/tools/tune/plan/requirements.ts";
import { decay, GaussianProcess } from "../../../src/tools/tune/search/gaussian-process.ts";
import type { Levels, Problem, SearchStage } from "../../../src/tools/tune/search/problem.ts";
import { searchSettings } from "../../../src/tools/tune/search/search.ts";

interface Landscape {
  sizes: number[];
  costs: (levels: Levels) => number[];
  /** Positive beyond the limit. */
  excess?: (levels: Levels, stage: SearchStage, seeds: number) => number;
  isValid?: (levels: Levels) => boolean;
  budget: number;
}

/** Costs vary by 2 % from seed to seed. The present settings are the last point. */
function problemOf({ sizes, costs, excess = () => -1, isValid = () => true, budget }: Landscape) {
  const runs = new Set<string>();
  const problem: Problem = {
    axes: sizes.map((size) => ({ size, isOrdered: true, present: size - 1 })),
    objectives: costs(sizes).length,
    seeds: { search: 5, confirmation: 10 },
    budget,
    isValid,
    assess: async (stage, requests) =>
      requests.map(({ levels, seeds }) => {
        const names = Array.from({ length: seeds }, (_, seed) => `${stage} ${levels} ${seed}`);
        for (const name of names) runs.add(name);
        const over = excess(levels, stage, seeds);
        return {
          costs: costs(levels).map((cost) => names.map((name) => cost * (0.99 + 0.02 * new Random(name).uniform()))),
          meets: over <= 0,
          excess: over,
          isRefuted: over > 0,
        };
      }),
  };
  return { problem, runs };
}

const searched = (landscape: Landscape) => searchSettings(problemOf(landscape).problem, 1);

/** The cheapest box with a volume of 100: the optimum lies on a curved limit. */
const box: Landscape = {
  sizes: [12, 12, 12],
  costs: ([a, b, c]) => [a! + 1 + 2 * (b! + 1) + 3 * (c! + 1)],
  excess: ([a, b, c]) => Math.log(100 / ((a! + 1) * (b! + 1) * (c! + 1))),
  budget: 200,
};

describe("the search", { tags: "slow" }, () => {
  test.each([1, 2])("finds the optimum of 1,728 points in 200 runs (seed %i)", async (seed) => {
    const { problem, runs } = problemOf(box);
    const { race, finalists } = await searchSettings(problem, seed);
    expect(finalists.map(({ levels }) => box.costs(levels))).toEqual([[26]]);
    expect(race.isConfirmed(finalists[0]!)).toBe(true);
    expect(runs.size).toBe(race.spent);
    expect(race.spent).toBeLessThanOrEqual(200);
    const dropped = race.candidates.filter(({ search }) => search.seeds === 1);
    expect(dropped.length).toBeGreaterThan(race.candidates.length / 2);
  });

  test("keeps to any budget, and never runs invalid settings", async () => {
    for (const budget of [30, 31, 45, 70]) {
      for (const costs of [box.costs, (levels: Levels) => [...box.costs(levels), 20 - levels[0]!]]) {
        const { problem, runs } = problemOf({ ...box, costs, budget, isValid: ([a]) => a! % 2 === 1 });
        const { race } = await searchSettings(problem, 1);
        expect(runs.size).toBeLessThanOrEqual(budget);
        expect(race.present.confirmation?.seeds).toBe(10);
        expect(race.candidates.filter(({ levels }) => levels[0]! % 2 === 0)).toEqual([]);
      }
    }
  });

  test("retreats to a safer finalist when new seeds are harder", async () => {
    const excess = (levels: Levels, stage: SearchStage) =>
      box.excess!(levels, stage, 1) + (stage === "search" ? 0 : 0.25);
    const { race, finalists } = await searched({ ...box, excess, budget: 250 });
    expect(finalists.length).toBeGreaterThan(1);
    expect(finalists.map((one) => race.isConfirmed(one))).toEqual(finalists.map((one) => one === finalists.at(-1)));
    // The best that passes costs 28.
    expect(box.costs(finalists.at(-1)!.levels)[0]).toBeLessThanOrEqual(31);
  });

  test("completes sound candidates when the cheapest fail only on their last seeds", async () => {
    const costs = ([a, b]: Levels) => [(1 + a!) * (100 + b!)];
    const excess = ([a]: Levels, _: SearchStage, seeds: number) => (a === 0 && seeds > 2 ? 2 : -1);
    const { race, finalists } = await searched({ sizes: [4, 12], costs, excess, budget: 100 });
    expect(finalists.map((one) => [one.levels[0], race.isConfirmed(one)])).toEqual([[1, true]]);
  });

  test("after two finalists have failed, leaves what they have in common", async () => {
    const costs = ([a, b]: Levels) => [(1 + a!) * (10 + b!)];
    const excess = ([a]: Levels, stage: SearchStage) => (a === 0 && stage === "confirmation" ? 2 : -1);
    const { finalists } = await searched({ sizes: [4, 9], costs, excess, budget: 150 });
    expect(finalists.map(({ levels }) => levels[0])).toEqual([0, 0, 1]);
  });

  test("puts back a setting that does not matter", async () => {
    const { problem } = problemOf({ sizes: [9, 9], costs: ([a]) => [1 + Math.abs(a! - 3)], budget: 150 });
    const exact: Problem["assess"] = async (stage, requests) =>
      (await problem.assess(stage, requests)).map((one) => ({ ...one, costs: [one.costs![0]!.map(Math.round)] }));
    const { finalists } = await searchSettings({ ...problem, assess: exact }, 1);
    expect(finalists.map(({ levels }) => levels)).toEqual([[3, 8]]);
  });

  test("names the nearest on all seeds when nothing meets the requirements", async () => {
    const excess = ([a, b]: Levels) => 0.1 + 0.05 * (Math.abs(a! - 4) + Math.abs(b! - 7));
    const { nearest, finalists } = await searched({ ...box, sizes: [12, 12], costs: () => [1], excess, budget: 100 });
    expect([nearest?.levels, nearest?.search.seeds, finalists]).toEqual([[4, 7], 5, []]);
  });

  test("confirms points along the whole Pareto front", async () => {
    const costs = ([a, b]: Levels) => [1 + a!, 12 - a!].map((cost) => cost * (1 + Math.abs(b! - 2)));
    const { finalists } = await searched({ sizes: [12, 8], costs, budget: 300 });
    expect(finalists.map(({ levels }) => levels[1])).toEqual(Array(7).fill(2));
    expect(finalists.map(({ levels }) => levels[0])).toEqual(expect.arrayContaining([0, 11]));
  });

  test("spreads over a front on a small budget, also where a setting has no effect", async () => {
    const costs = ([a]: Levels) => [1 + a!, 12 - a!];
    const { finalists } = await searched({ sizes: [12, 6], costs, budget: 120 });
    // The present settings are the other end.
    const found = [...finalists.map(({ levels }) => levels[0]!).sort((a, b) => a - b), 11];
    expect(found[0]).toBe(0);
    expect(new Set(found).size).toBe(4);
  });
});

test("a Gaussian process interpolates, and is less sure far from its data", () => {
  const data = [0, 2, 4, 6, 8].map((level) => ({ levels: [level], value: Math.sin(level / 3) }));
  const predict = new GaussianProcess([{ size: 20, isOrdered: true, present: 0 }]).fit(data);
  expect(predict([5]).mean).toBeCloseTo(Math.sin(5 / 3), 1);
  expect(predict([19]).deviation).toBeGreaterThan(5 * predict([5]).deviation);
  for (const x of [0, 0.5, 3, 20]) expect(decay(x) / Math.exp(-x)).toBeCloseTo(1, 4);
});

test("the confidence limit of a share is Clopper and Pearson's", () => {
  expect(versionsToShow(0.999)).toBe(4603);
  expect([4602, 4603].map((count) => leastShare({ within: count, count }) >= 0.999)).toEqual([false, true]);
  // The 1 % quantile of Beta(9, 2).
  expect(leastShare({ within: 9, count: 10 })).toBeCloseTo(0.4956, 4);
  expect(leastShare({ within: 50_000, count: 100_000 })).toBeCloseTo(0.5 - 2.326 * Math.sqrt(0.25 / 100_000), 4);
});
