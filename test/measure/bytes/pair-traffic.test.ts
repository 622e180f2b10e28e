import { expect, test } from "vitest";
import { PairIndex } from "../../../src/measure/bytes/pair-traffic.ts";

test.each([9, 100_000])("numbers directed pairs of %i nodes in the order in which they come", (nodes) => {
  const pairs = Array.from({ length: 5000 }, (_, index): [number, number] => [
    nodes - (index % nodes),
    1 + (Math.floor(index / nodes) % nodes),
  ]);
  const numbers = new Map([...new Set(pairs.map(String))].map((name, number) => [name, number]));
  const index = new PairIndex(nodes);
  for (let round = 0; round < 2; round++) {
    expect(pairs.filter((pair) => index.of(...pair) !== numbers.get(String(pair)))).toEqual([]);
  }
  expect([index.from.length, index.from.at(0), index.to.at(0)]).toEqual([numbers.size, nodes, 1]);
});
