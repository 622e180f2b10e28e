import { expect, test } from "vitest";
import { frontsOf } from "../../../src/report/web/sweep-fronts.ts";

test("the page of a sweep marks a Pareto front only if some point is not on it", () => {
  const point = { mayBeOptimal: true, censored: [], levels: [] };
  const marked = (...places: number[][]) => {
    const shown = places.map(([x, y]) => ({ point, x, y }));
    return frontsOf({ axes: [] } as never, shown as never, { x: 0, y: 1 } as never).flat().length;
  };
  expect(marked([1, 2], [2, 1])).toBe(0);
  expect(marked([1, 2], [2, 1], [3, 3])).toBe(2);
});
