import { expect, test } from "vitest";
import { SlowestUpdates } from "../../../src/measure/spread/slowest-updates.ts";

function slowestOf(updates: object[]) {
  const slowest = new SlowestUpdates();
  for (const update of updates) slowest.add({ publishedAt: 0, ...update });
  return slowest.list();
}

test.for([
  [{ took: 9 }, { took: 8 }],
  [{ took: 1, censored: true }, { took: 8 }],
  [
    { took: 9, censored: true },
    { took: 8, censored: true },
  ],
])("%j is slower than %j, in either order", ([slower, faster]) => {
  expect(slowestOf([slower, faster])).toMatchObject([slower]);
  expect(slowestOf([faster, slower])).toMatchObject([slower]);
});

test("128 times of publication are kept apart, and one more joins them in pairs", () => {
  const updates = Array.from({ length: 129 }, (_, publishedAt) => ({ publishedAt, took: publishedAt % 2 }));
  expect(slowestOf(updates.slice(0, 128))).toHaveLength(128);
  expect(slowestOf(updates)).toEqual([...updates.filter(({ took }) => took === 1), updates[128]]);
});
