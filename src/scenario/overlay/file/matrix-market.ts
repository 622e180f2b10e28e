import { maxNodes } from "../../cluster/node-fields.ts";
import { NamedGraph, refuseGraph } from "./named-graph.ts";

/** Reads a sparse or dense Matrix Market file, whose entries other than 0 are edges. Throws `ScenarioError`. */
export function readMatrixMarket(file: string, text: string): NamedGraph {
  const [banner = ""] = text.trimStart().toLowerCase().split("\n", 1);
  const [head, ...entries] = text.split("\n").flatMap((content, index) => {
    if (/^\s*(?:%|$)/.test(content)) return [];
    const numbers = content.trim().split(/\s+/).map(Number);
    if (numbers.some(Number.isNaN)) refuseGraph(file, "expected numbers, as Matrix Market has them", index + 1);
    return { line: index + 1, numbers };
  });
  const [size = 0, columns, stated] = head?.numbers ?? [];
  if (size !== columns || !Number.isInteger(size) || size > maxNodes)
    refuseGraph(file, `expected the size of a square matrix of at most ${maxNodes} rows`, head?.line);
  const graph = new NamedGraph("Matrix Market", banner.includes("general"));
  for (let node = 1; node <= size; node++) graph.node(`${node}`);
  const dense = banner.includes("array") ? densePlaces(size, banner) : null;
  for (const { line, numbers } of entries) {
    const [row = 0, column = 0, ...values] = dense === null ? numbers : [...(dense.next().value ?? [0]), ...numbers];
    if (![row, column].every((index) => Number.isInteger(index) && index >= 1 && index <= size))
      refuseGraph(file, `expected an entry in rows and columns 1 to ${size}`, line);
    if (values.length === 0) graph.link(row - 1, column - 1, [], line);
    else if (values.some((value) => value !== 0)) graph.link(row - 1, column - 1, [["weight", `${values[0]}`]], line);
  }
  if (dense === null ? entries.length !== stated : !dense.next().done)
    refuseGraph(file, `the file has ${entries.length} entries, which is not what this line announces`, head?.line);
  return graph.withoutUnitWeights();
}

/** A dense matrix is listed column by column, and a symmetric one only as its lower triangle. */
function* densePlaces(size: number, banner: string): Generator<[number, number], undefined> {
  for (let column = 1; column <= size; column++) {
    const first = banner.includes("general") ? 1 : banner.includes("skew") ? column + 1 : column;
    for (let row = first; row <= size; row++) yield [row, column];
  }
}
