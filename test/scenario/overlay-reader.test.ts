import { expect, test } from "vitest";
import { readGraph } from "../../src/scenario/overlay/file/formats.ts";
import { distinctEdges } from "../../src/scenario/overlay/file/named-graph.ts";

const read = (row: (index: number) => string, count: number) =>
  readGraph(
    { file: "edges.txt", text: Array.from({ length: 210_000 }, (_, index) => row(index)).join("\n") },
    { count },
  );

test("an edge list with too many nodes is refused before its end", { tags: "slow" }, () => {
  expect(() => read((index) => `${index} ${index + 1} 1`, 500)).toThrow(
    /edges.txt:2000\d\d:1: .*more than 200,000 nodes/,
  );
});

test("row numbers are no nodes", { tags: "slow" }, () => {
  const row = (index: number) => (index === 0 ? "id,source,target" : `${index},${index % 5},${(index + 1) % 5}`);
  const { names, edges } = read(row, 5);
  expect([names.length, distinctEdges(edges).size]).toEqual([5, 5]);
});

test.each([
  ["m.json", "[[0,2.5,0,0],[2.5,0,1,0],[0,1,0,7],[0,0,7,0]]"],
  ["m.csv", "0,2.5,0,0\n2.5,0,1,0\n0,1,0,7\n0,0,7,0"],
  ["m.mtx", "%%MatrixMarket matrix coordinate real symmetric\n4 4 3\n2 1 2.5\n3 2 1\n4 3 7\n"],
])("every weight but zero is an edge in %s", (file, text) => {
  const { edges } = readGraph({ file, text }, { count: 4 });
  expect(new Set(edges.map((edge) => edge.toSorted().join()))).toEqual(new Set(["0,1", "1,2", "2,3"]));
});
