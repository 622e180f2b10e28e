import { expect, test } from "vitest";
import { pairBySeed } from "../../../src/measure/stats/pair-by-seed.ts";
import fc from "../../property.ts";

const runs = (side: string) =>
  fc.uniqueArray(fc.integer({ min: 0, max: 4 })).map((seeds) => seeds.map((seed) => ({ seed, side })));

test("pairs are the inner join on the seed, whatever the order and length of each side", async () => {
  await fc.assert(
    fc.property(runs("before"), runs("after"), (before, after) => {
      const product = after.flatMap((is) => before.map((was) => [was, is] as const));
      expect(pairBySeed(before, after)).toEqual(product.filter(([was, is]) => was.seed === is.seed));
    }),
  );
});
