import { expect, test } from "vitest";
import { ReplacedValues } from "../../../../src/node/app/store/replaced.ts";

/** Each write is an origin, a stamp, and whether it is a tombstone. */
function after(...writes) {
  const values = new ReplacedValues();
  for (const [nodeId, originStamp, isEmpty = false] of writes)
    values.arrived({ key: "k", nodeId, originStamp, isEmpty });
  return values;
}

test("only a value that another origin replaces is remembered", () => {
  expect(after([1, 10], [2, 20, true]).has("k")).toBe(true);
  expect(after([1, 10], [1, 20, true]).has("k")).toBe(false);
  expect(after([1, 10], [1, 15, true], [2, 20]).has("k")).toBe(false);
});

test("a key is remembered until the last value of each origin is covered", () => {
  const values = after([1, 10], [2, 20], [1, 30], [3, 40, true]);
  const kept = [
    [3, 40],
    [1, 29],
    [2, 20],
    [1, 30],
  ].map(([origin, stamp]) => {
    values.prune(({ key, nodeId, originStamp }) => key === "k" && nodeId === origin && originStamp <= stamp);
    return values.has("k");
  });
  expect(kept).toEqual([true, true, true, false]);
});

test("a forgotten key has no value left to replace", () => {
  const values = after([1, 10], [2, 20]);
  values.forget("k");
  values.arrived({ key: "k", nodeId: 3, originStamp: 30, isEmpty: false });
  expect(values.has("k")).toBe(false);
});
