import { expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { LinkBytes } from "../../../src/measure/bytes/link-bytes.ts";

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
