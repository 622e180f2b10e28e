import { describe, expect, test } from "vitest";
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
} satisfies Record<string, (ids: number[]) => number[][][]>;

function casesOf(shape: keyof typeof shapes, nodes: number, numRuns: number) {
  const all = Array.from({ length: nodes }, (_, index) => index + 1);
  const fields = {
    ids: fc.shuffledSubarray(all, { minLength: nodes }),
    seed: fc.integer({ min: 1, max: 1000 }),
    at: fc.integer({ min: 6000, max: 9000 }),
  };
  // Lines have a known miss, whose rate is asserted on a fixed sample.
  return fc.sample(fc.noBias(fc.record(fields)), { numRuns, seed: shape === "a line" ? 1 : sampleSeed });
}

function historyOf(nodes: number, seed: number, at: number, faults: object[], latency = "60 ms") {
  const scenario = {
    duration: `${at + 24_000} ms`,
    cluster: { nodes, join: { first: 3 }, start: { within: "2 s", order: "ids" } },
    network: { sites: { latency } },
    faults: faults.map((fault) => ({ at: `${at} ms`, ...fault })),
  };
  return watch(scenario, () => {}, seed);
}

test.each([
  ["a line", 30, 4],
  ["a line", 60, 1],
  ["a tree", 60, 2],
  ["one pair between two halves", 80, 2],
] as const)("nobody fails when only %s connects %i nodes", { timeout: 600_000 }, (shape, nodes, count) => {
  for (const { ids, seed, at } of casesOf(shape, nodes, isRelease ? 5 * count : count)) {
    const faults = shapes[shape](ids).map((partition) => ({ partition }));
    expect(historyOf(nodes, seed, at, faults).leaves, JSON.stringify({ ids, seed, at })).toEqual([]);
  }
});

describe("a node dies while a line of 30 forms", () => {
  const sample = casesOf("a line", 30, 100);
  const isMiss = ({ seed, at }) => ["898 6763", "370 6697"].includes(`${seed} ${at}`);

  /** Checks that all drop the dead node within twice the failure timeout, and returns the events about live nodes. */
  function falseAlarms({ ids, seed, at }) {
    const faults = [...shapes["a line"](ids).map((partition) => ({ partition })), { powerOff: ids[0] }];
    const { leaves, events } = historyOf(30, seed, at, faults);
    expect(leaves.filter(({ member }) => member === ids[0])).toHaveLength(29);
    return events.slice(events.indexOf(leaves[0]!)).filter(({ member }) => member !== ids[0]);
  }

  test("all drop it within twice the failure timeout, and nobody else", { timeout: 3_600_000 }, () => {
    for (const one of sample.filter((one) => !isMiss(one)).slice(0, isRelease ? undefined : 2))
      expect(falseAlarms(one), JSON.stringify(one)).toEqual([]);
  });

  // The path is found in the last round of the search, and the answer then has 16 hops to go.
  test("a known miss: in 2 of 100 runs, one node drops one live member for under half a second", () => {
    const misses = sample.filter(isMiss).map(falseAlarms);
    expect(misses.map((events) => events.map(({ what }) => what).join())).toEqual(["failed,join", "failed,join"]);
    for (const [failed, joined] of misses) expect(joined!.second - failed!.second).toBeLessThan(0.5);
  });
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
  const { leaves } = historyOf(10, seed, at, [...cuts, { at: `${at + after} ms`, powerOff: relay }], "20 ms");
  expect(leaves.map(({ member }) => member)).toEqual(Array(9).fill(relay));
});
