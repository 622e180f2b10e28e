import { expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { LinkBytes } from "../../../src/measure/bytes/link-bytes.ts";
import { NodeSums } from "../../../src/measure/bytes/node-sums.ts";
import { PairIndex } from "../../../src/measure/bytes/pair-traffic.ts";

test.each([3, 200, 1024, 2500])("the sums by pair are exact among %i nodes, through merges and growth", (nodes) => {
  const random = new Random("links");
  const links = new LinkBytes(nodes);
  const expected = new Map<string, number>();
  for (let message = 0; message < 30_000; message++) {
    const [from, to, bytes] = [1 + random.below(nodes), nodes - random.below(Math.min(nodes, 200)), random.below(50)];
    links.add(from, to, bytes);
    expected.set(`${from} ${to}`, (expected.get(`${from} ${to}`) ?? 0) + bytes);
  }
  const visited: [string, number][] = [];
  links.forEach((from, to, bytes) => void visited.push([`${from} ${to}`, bytes]));
  expect([visited.length, new Map(visited).size]).toEqual([expected.size, expected.size]);
  expect(visited.filter(([pair, bytes]) => expected.get(pair) !== bytes)).toEqual([]);
});

test("the sums are exact across batches, whenever they are read", () => {
  const sums = new NodeSums(3);
  for (let amount = 1; amount <= 2000; amount++) sums.add(amount % 2 === 0 ? 1 : 3, amount);
  expect([...sums.sums()]).toEqual([1_001_000, 0, 1_000_000]);
  sums.add(2, 7);
  expect([...sums.sums()]).toEqual([1_001_000, 7, 1_000_000]);
});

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
