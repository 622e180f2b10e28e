import { expect, test } from "vitest";
import { readGraph } from "../../src/scenario/overlay/file/formats.ts";

const matrix = [
  [0, 2.5, 0, 0],
  [2.5, 0, 1, 0],
  [0, 1, 0, 7],
  [0, 0, 7, 0],
];

test.each([
  ["m.json", JSON.stringify(matrix)],
  ["m.csv", matrix.join("\n")],
  ["m.mtx", "%%MatrixMarket matrix coordinate real symmetric\n4 4 3\n2 1 2.5\n3 2 1\n4 3 7\n"],
])("every weight but zero is an edge in %s", (file, text) => {
  const { edges } = readGraph({ file, text }, { count: 4 });
  expect(new Set(edges.map((edge) => edge.toSorted().join()))).toEqual(new Set(["0,1", "1,2", "2,3"]));
});
