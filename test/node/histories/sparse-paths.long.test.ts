import { expect, test } from "vitest";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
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
} satisfies Record<string, (ids: number[]) => number[][][]>;

function casesOf(nodes: number, count: number) {
  const all = Array.from({ length: nodes }, (_, index) => index + 1);
  const fields = {
    ids: fc.shuffledSubarray(all, { minLength: nodes }),
    seed: fc.integer({ min: 1, max: 1000 }),
    at: fc.integer({ min: 6000, max: 9000 }),
  };
  return fc.sample(fc.noBias(fc.record(fields)), isRelease ? 5 * count : count);
}

function leavesOf(nodes: number, seed: number, at: number, faults: object[], latency = "60 ms") {
  const scenario = {
    duration: `${at + 24_000} ms`,
    cluster: { nodes, join: { first: 3 }, start: { within: "2 s", order: "ids" } },
    network: { sites: { latency } },
    faults: faults.map((fault) => ({ at: `${at} ms`, ...fault })),
  };
  return watch(scenario, () => {}, seed).leaves;
}

test.each([
  ["a line", 30, 4],
  ["a line", 60, 1],
  ["a tree", 60, 2],
  ["one pair between two halves", 80, 2],
] as const)("nobody fails when only %s connects %i nodes", { timeout: 600_000 }, (shape, nodes, count) => {
  for (const { ids, seed, at } of casesOf(nodes, count)) {
    const faults = shapes[shape](ids).map((partition) => ({ partition }));
    expect(leavesOf(nodes, seed, at, faults), JSON.stringify({ ids, seed, at })).toEqual([]);
  }
});

test("a node that dies while a line forms is dropped by all within twice the failure timeout", () => {
  for (const { ids, seed, at } of casesOf(30, 2)) {
    const faults = [...shapes["a line"](ids).map((partition) => ({ partition })), { powerOff: ids[0] }];
    expect(leavesOf(30, seed, at, faults).map(({ member }) => member)).toEqual(Array(29).fill(ids[0]));
  }
});

// The relay reaches every node, so the first repairs go through it. The links connect the others without it.
test.each([
  { seed: 47, at: 6460, relay: 4, after: 5332, links: "10-7 10-6 10-5 7-1 6-9 1-8 8-2 2-3" },
  { seed: 68, at: 7134, relay: 5, after: 5778, links: "9-10 9-3 9-2 9-1 10-6 3-8 3-4 6-7" },
])("only relay $relay fails when it loses power during the search", ({ seed, at, relay, after, links }) => {
  const ids = [...new Set(links.split(/\D/).map(Number))];
  const isCut = (a: number, b: number) =>
    a < b && !links.split(" ").some((link) => [`${a}-${b}`, `${b}-${a}`].includes(link));
  const cuts = ids.flatMap((a) => ids.filter((b) => isCut(a, b)).map((b) => ({ partition: [[a], [b]] })));
  const leaves = leavesOf(10, seed, at, [...cuts, { at: `${at + after} ms`, powerOff: relay }], "20 ms");
  expect(leaves.map(({ member }) => member)).toEqual(Array(9).fill(relay));
});
