import { expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { Search, type Variation } from "../../../src/tools/explore/search/search.ts";

/** A narrow peak in a corner of four dimensions. */
function badness({ shares }: Variation): number {
  const [a = 0.5, b = 0.5, c = 0.5, d = 0.5] = shares ?? [];
  return 1 / (0.01 + Math.abs(a - 0.9) + Math.abs(b - 0.1) + Math.abs(c - 0.8) + Math.abs(d - 0.3));
}

function worstOf(seed: number, learns: boolean): number {
  const search = new Search(4, new Random(`test ${seed}`));
  let worst = 0;
  for (let round = 0; round < 20; round++) {
    for (const candidate of search.next(16)) {
      const found = { badness: badness(candidate), situations: [] };
      worst = Math.max(worst, found.badness);
      if (learns) search.learn(candidate, found);
    }
  }
  return worst;
}

test("the guided search finds worse runs than random sampling", () => {
  const seeds = [1, 2, 3, 4, 5];
  const mean = (learns: boolean) => seeds.reduce((sum, seed) => sum + worstOf(seed, learns), 0) / seeds.length;
  expect(mean(true) / mean(false)).toBeGreaterThan(1.5);
});

test("a quarter of the runs change only the seed", () => {
  const search = new Search(2, new Random("test"));
  expect(search.next(16).filter(({ shares }) => shares === null)).toHaveLength(4);
});
