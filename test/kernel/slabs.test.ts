import { expect, test } from "vitest";
import { Slabs } from "../../src/kernel/slabs.ts";

test("records of any length start as zeros and do not overlap; small ones share a slab", () => {
  const slabs = new Slabs<Int32Array>(Int32Array);
  const records = [3, 2045, 1, 2047, 2, 5000, 1].map((length) => {
    const at = slabs.take(length);
    const record = slabs.current.subarray(at, at + length);
    expect(record.filter((cell) => cell === 0)).toHaveLength(length);
    return record.fill(1);
  });
  expect(records[1]!.buffer).toBe(records[0]!.buffer);
});
