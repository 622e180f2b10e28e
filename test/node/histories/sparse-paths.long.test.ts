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
  ["a line", 60, 5],
  ["a tree", 60, 10],
  ["one pair between two halves", 80, 10],
] as const)("nobody fails when only %s connects %i nodes", { timeout: 600_000 }, (shape, nodes, count) => {
  for (const { ids, seed, at } of casesOf(shape, nodes, isRelease ? count : 1)) {
    const faults = shapes[shape](ids).map((partition) => ({ partition }));
    expect(historyOf(nodes, seed, at, faults).leaves, JSON.stringify({ ids, seed, at })).toEqual([]);
  }
});

// `misses` gives the number of false failures in a case, by its seed and time.
describe.each([
  { what: "all stay up", deaths: 0, inCi: 4, misses: { "174 8350": 3, "370 6697": 1, "898 6763": 1 } },
  { what: "its first node dies", deaths: 1, inCi: 2, misses: { "370 6697": 1, "898 6763": 1 } },
])("a line of 30 forms, and $what", ({ deaths, inCi, misses }) => {
  const sample = casesOf("a line", 30, 100);
  const keyOf = ({ seed, at }) => `${seed} ${at}`;

  /** Checks that all drop the dead within twice the failure timeout, and returns the seconds of each false failure. */
  function falseFailures({ ids, seed, at }) {
    const dead = ids.slice(0, deaths);
    const cuts = shapes["a line"](ids).map((partition) => ({ partition }));
    const { leaves, events } = historyOf(30, seed, at, [...cuts, ...dead.map((powerOff) => ({ powerOff }))]);
    expect(leaves.filter(({ member }) => dead.includes(member))).toHaveLength(29 * deaths);
    const lengthOf = ({ node, member, second }) =>
      events.find((next) => next.node === node && next.member === member && next.second > second)!.second - second;
    return leaves.filter(({ member }) => !dead.includes(member)).map(lengthOf);
  }

  test("only the dead are dropped, within twice the failure timeout", { timeout: 3_600_000 }, () => {
    for (const one of sample.filter((one) => !(keyOf(one) in misses)).slice(0, isRelease ? undefined : inCi))
      expect(falseFailures(one), JSON.stringify(one)).toEqual([]);
  });

  // The answer arrives just after the deadline, over many hops.
  test.each(Object.entries(misses))("a known miss: case %s of the 100 has %i brief false failures", (key, count) => {
    const lengths = falseFailures(sample.find((one) => keyOf(one) === key)!);
    expect(lengths).toHaveLength(count);
    expect(Math.max(...lengths)).toBeLessThan(0.6);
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
