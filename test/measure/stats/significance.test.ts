import { expect, test } from "vitest";
import {
  fisherTail,
  isSignificant,
  seedsToRank,
  seedsToShow,
  studentTails,
} from "../../../src/measure/stats/significance.ts";

test.each([
  [12.706, 1, 0.05],
  [14.089, 2, 0.005],
  [5.841, 3, 0.01],
  [3.69, 9, 0.005],
  [3.646, 30, 0.001],
])("Student's t of %f with %i degrees of freedom has the tails of the published table", (t, freedom, tails) =>
  expect(studentTails(t, freedom) / tails).toBeCloseTo(1, 2),
);

test("the advised number of seeds shows a difference of that size", () => {
  const differences = [3, -1, 2, 0, 1];
  const one = { metric: "bytes.wire", tests: 1 };
  const more = Array.from({ length: seedsToShow(differences, one) }, (_, index) => differences[index % 5]);
  expect([isSignificant(differences, one), isSignificant(more, one)]).toEqual([false, true]);
  expect(seedsToShow([1, -1], one)).toBeNull();
});

test("Fisher's test gives the chances of the lady tasting tea, and copes with large counts", () => {
  const tail = (hits, count) => fisherTail({ hits: count - hits, count }, { hits, count });
  expect([4, 3, 0].map((hits) => Math.round(70 * tail(hits, 4)))).toEqual([1, 17, 70]);
  expect([tail(9000, 10_000), tail(1000, 10_000)]).toEqual([0, 1]);
});

// Three values a unit apart have t = mean × √3. The table has 14.089 for 0.5 %, and 31.599 for 0.1 %.
test.for([
  [8.1, 1, false],
  [8.2, 1, true],
  [-8.2, 1, true],
  [18.2, 5, false],
  [18.3, 5, true],
])("a mean difference of %d in one of %i tests is significant: %s", ([mean, tests, is]) => {
  expect(isSignificant([mean - 1, mean, mean + 1], { metric: "bytes.wire", tests })).toBe(is);
});

test.for([
  ["wire.tls", 99, 3],
  ["age.max", 1, 3],
  ["age.max", 4, 4],
  ["age.max", 6, 4],
  ["protocol.bytes.ping", 7, 5],
])("a constant difference of %s in %i tests takes %i seeds", ([metric, tests, seeds]) => {
  const samples = [Array(seeds - 1).fill(1), Array(seeds).fill(1), Array(seeds).fill(0)];
  expect(samples.map((sample) => isSignificant(sample, { metric, tests }))).toEqual([false, true, false]);
});

test("the advice discounts the effect, and always asks for more seeds", () => {
  // 0.7 × √20 = 3.13 is just under the table's 3.174.
  const advice = (...sample: number[]) => seedsToShow(sample, { metric: "", tests: 1 });
  expect([advice(0, 1, 2), advice(1, 1, 1, 1, 1), advice(1, -1)]).toEqual([50, 10, null]);
});

test("Fisher's test is hypergeometric for groups of different sizes", () => {
  // Of the 35 ways to place four hits among 2 + 5, 10, 20 and 5 give the larger group two, three and four.
  expect([2, 3, 4].map((hits) => 35 * fisherTail({ hits: 4 - hits, count: 2 }, { hits, count: 5 }))).toEqual(
    [35, 25, 5].map((ways) => expect.closeTo(ways)),
  );
});

test("two sides are ranked with three seeds, up to four with four, and more with five", () => {
  expect([1, 2, 6, 7].map(seedsToRank)).toEqual([3, 4, 4, 5]);
});
