import { expect, test } from "vitest";
import { NodeSums } from "../../../src/measure/bytes/node-sums.ts";

test("the sums are exact across batches, whenever they are read", () => {
  const sums = new NodeSums(3);
  for (let amount = 1; amount <= 2000; amount++) sums.add(amount % 2 === 0 ? 1 : 3, amount);
  expect([...sums.sums()]).toEqual([1_001_000, 0, 1_000_000]);
  sums.add(2, 7);
  expect([...sums.sums()]).toEqual([1_001_000, 7, 1_000_000]);
});
