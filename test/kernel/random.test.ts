import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import { InvariantError } from "../../src/kernel/assert.ts";
import { Random } from "../../src/kernel/random.ts";
import fc from "../property.ts";

const draw = (random: Random, count: number) => Array.from({ length: count }, () => random.uniform());

/** Of outcomes that are expected a thousand times each. */
function chiSquared(outcomes: readonly unknown[]): number {
  const groups = Map.groupBy(outcomes, (outcome) => outcome).values();
  return groups.reduce((sum, { length }) => sum + (length - 1000) ** 2 / 1000, 0);
}

describe("streams", () => {
  test("the same label gives the same numbers on every machine", () => {
    expect(draw(new Random("seed 1"), 3)).toEqual(draw(new Random("seed 1"), 3));
    expect(draw(new Random("seed 1"), 3)).toEqual([0.3193540598731488, 0.34508761297911406, 0.4924480984918773]);
  });

  test("the numbers are those of the seedrandom library", async () => {
    await fc.assert(
      fc.property(fc.string(), (label) => {
        const library = seedrandom.alea(label);
        expect(draw(new Random(label), 50)).toEqual(Array.from({ length: 50 }, () => library()));
      }),
    );
  });

  test("different labels give different numbers", () => {
    const numbers = Array.from({ length: 1000 }, (_, i) => new Random(`seed ${i}`).uniform());
    // 32 bits each: two equal ones among a thousand come once in 8,600 sets.
    expect(new Set(numbers).size).toBe(1000);
  });

  test("a fork does not depend on earlier draws, and does not shift later ones", async () => {
    await fc.assert(
      fc.property(fc.string(), fc.nat(20), fc.nat(20), (label, before, inFork) => {
        const used = new Random("seed 7");
        draw(used, before);
        const fork = used.fork(label);
        expect(draw(fork, 5)).toEqual(draw(new Random("seed 7").fork(label), 5));
        draw(fork, inFork);
        expect(draw(used, 3)).toEqual(draw(new Random("seed 7"), before + 3).slice(before));
      }),
    );
  });
});

describe("numbers", () => {
  test("uniform numbers fill ten bins evenly", () => {
    const bins = draw(new Random("boxes"), 10_000).map((number) => Math.floor(number * 10));
    expect(new Set(bins)).toEqual(new Set(Array(10).keys()));
    // Chi squared with 9 degrees of freedom: 27.9 is passed once in a thousand.
    expect(chiSquared(bins)).toBeLessThan(27.9);
  });

  test("below() draws all integers below the bound equally often, and no others", () => {
    const random = new Random("below");
    const numbers = Array.from({ length: 7000 }, () => random.below(7));
    expect(new Set(numbers)).toEqual(new Set([0, 1, 2, 3, 4, 5, 6]));
    // Chi squared with 6 degrees of freedom: 22.5 is passed once in a thousand.
    expect(chiSquared(numbers)).toBeLessThan(22.5);
  });

  test.each([0, -1, 1.5, Number.NaN])("below(%d) is refused", (bound) => {
    expect(() => new Random("x").below(bound)).toThrow(InvariantError);
  });
});

describe("sample", () => {
  test("returns distinct members, at most as many as there are, and does not modify the list", async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.integer()), fc.nat(20), fc.string(), (items, count, label) => {
        const given = [...items];
        const sample = new Random(label).sample(items, count);
        expect(items).toEqual(given);
        expect(sample).toHaveLength(Math.min(count, items.length));
        expect(new Set(sample).size).toBe(sample.length);
        expect(sample.every((item) => items.includes(item))).toBe(true);
      }),
    );
  });

  test("all ordered pairs are equally likely", () => {
    const random = new Random("pairs");
    const pairs = Array.from({ length: 12_000 }, () => random.sample([1, 2, 3, 4], 2).join());
    expect(new Set(pairs).size).toBe(12);
    // Chi squared with 11 degrees of freedom: 31.3 is passed once in a thousand.
    expect(chiSquared(pairs)).toBeLessThan(31.3);
  });
});
