import { expect, test } from "vitest";
import fc from "../../property.ts";
import { isRelease, sampleSeed } from "../../tier.ts";
import { watch } from "../app/watch.ts";

/** Cuts each node off from all that come before it, except one. */
const allButOne = (ids: number[], keptBy: (index: number) => number) =>
  ids.map((id, index) => [[id], ids.slice(0, index).toSpliced(keptBy(index), 1)]).slice(2);

/** The partitions that leave a network of that shape. `ids` are in random order. */
const shapes = {
  "a line": (ids) => allButOne(ids, (index) => index - 1),
  "a tree": (ids) => allButOne(ids, (index) => ids[index]! % index),
  "one pair between two halves"(ids) {
    const [near, far] = [ids.slice(0, ids.length / 2), ids.slice(ids.length / 2)];
    return [
      [near.slice(1), far],
      [near.slice(0, 1), far.slice(1)],
    ];
  },
  "a bridge between two halves": (ids) => [[ids.slice(1, ids.length / 2), ids.slice(ids.length / 2)]],
  "a bridge between three sides": (ids) => [[0, 1, 2].map((side) => ids.slice(1).filter((id) => id % 3 === side))],
  "a bridge to three nodes": (ids) => [[ids.slice(1, 4), ids.slice(4)]],
  "a bridge to the first node": (ids) => [[[1], ids.filter((id) => id !== 1).slice(1)]],
} satisfies Record<string, (ids: number[]) => number[][][]>;

function casesOf(nodes: number, numRuns: number) {
  const all = Array.from({ length: nodes }, (_, index) => index + 1);
  const fields = {
    ids: fc.shuffledSubarray(all, { minLength: nodes }),
    seed: fc.integer({ min: 1, max: 1000 }),
    at: fc.integer({ min: 6000, max: 9000 }),
  };
  return fc.sample(fc.noBias(fc.record(fields)), { numRuns, seed: sampleSeed });
}

function historyOf(nodes: number, seed: number, at: number, faults: object[], seconds = 24) {
  const scenario = {
    duration: `${at + 1000 * seconds} ms`,
    cluster: { nodes, join: { first: 3 }, start: { within: "2 s", order: "ids" } },
    network: { sites: { latency: "60 ms" } },
    faults: faults.map((fault) => ({ at: `${at} ms`, ...fault })),
  };
  return watch(scenario, () => {}, seed);
}

test.each([
  ["a bridge between two halves", 100],
  ["a bridge between three sides", 30],
  ["a bridge to three nodes", 60],
  ["a bridge to the first node", 60],
  ["one pair between two halves", 8],
] as const)("nobody fails when only %s connects %i nodes", async (shape, nodes) => {
  for (const { ids, seed, at } of await casesOf(nodes, isRelease ? 10 : 2)) {
    const faults = shapes[shape](ids).map((partition) => ({ partition }));
    expect(historyOf(nodes, seed, at, faults).leaves, JSON.stringify({ ids, seed, at })).toEqual([]);
  }
});

test("a bridge keeps a link to a node that it dials just as that node dials it", () => {
  const ids = Array.from({ length: 60 }, (_, index) => index + 1);
  const [bridge, few] = [21, [17, 52, 29]];
  const partition = [few, ids.filter((id) => id !== bridge && !few.includes(id))];
  expect(historyOf(60, 52, 7127, [{ partition }]).leaves).toEqual([]);
});

// The search may miss a lone path, as the manual says.
test.each(["a line", "a tree", "one pair between two halves"] as const)(
  "after only %s has connected 30 nodes for 24 s, all are members again within two failure timeouts",
  async (shape) => {
    for (const { ids, seed, at } of await casesOf(30, isRelease ? 10 : 2)) {
      const faults = shapes[shape](ids).map((partition) => ({ partition, for: "24 s" }));
      const { sizeAt } = historyOf(30, seed, at, faults, 48);
      expect(ids.map(sizeAt), JSON.stringify({ ids, seed, at })).toEqual(ids.map(() => 30));
    }
  },
);
