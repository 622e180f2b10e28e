import { expect, test } from "vitest";
import { record, second } from "./support.ts";

/** Node 3 publishes with a clock that is 8 s ahead, and node 1 publishes under the same key 1 s later. */
function refusals(first: string, then: string) {
  const refused: unknown[] = [];
  const workload = [`{ key: setting, from: 3, at: 2 s, ${first} }`, `{ key: setting, from: 1, at: 3 s, ${then} }`];
  const faults = ["{ at: 1 s, clock: { node: 3, offset: 8 s } }"];
  record({ workload, faults }, { probes: [{ refused: (...event) => void refused.push(event) }] });
  return refused;
}

test("S4: a value that loses to an older one from a clock that is ahead is reported as refused", () => {
  expect(refusals("size: 20 B", "size: 30 B")).toEqual([[3 * second, 1, "setting"]]);
});

test("S4: the same value is no loss, unless it would have lived longer", () => {
  expect(refusals("size: 0 B", "size: 0 B")).toEqual([]);
  expect(refusals("size: 0 B, ttl: 5 s", "size: 0 B")).toHaveLength(1);
});
