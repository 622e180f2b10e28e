import { DirectedGraph } from "graphology";
import { dijkstra } from "graphology-shortest-path";
import { describe, expect, test } from "vitest";
import { colocatedPairs, type SitePair, type WrittenLatencies } from "../../src/scenario/sites/latencies/cells.ts";
import { withoutGaps } from "../../src/scenario/sites/latencies/gaps.ts";
import fc from "../property.ts";

const _ = undefined;
type Matrix = readonly (readonly (number | undefined)[])[];
const namesOf = (matrix: Matrix) => [..."abcde"].slice(0, matrix.length);

describe("gaps in a table", () => {
  function filled(...matrix: Matrix) {
    const place = { file: "rtt.csv", line: 1, fields: [] };
    return withoutGaps({ place, names: namesOf(matrix), latency: matrix.flat() } as unknown as WrittenLatencies, 7);
  }

  test("a measured value stays, also where a detour or the way back is shorter", () => {
    const { latency } = filled([1, 10, 90, _], [11, 0, 20, _], [_, _, _, _], [_, _, 30, 2]);
    expect(latency).toEqual([...[1, 10, 90, 60], ...[11, 7, 20, 50], ...[90, 20, 7, 30], ...[61, 50, 30, 2]]);
  });

  test("a site without any path is named", () => {
    expect(() => filled([1, 5, _], [5, 1, _], [_, _, 1])).toThrow('no latency between "a" and "c"');
  });

  test("an unknown pair gets the length of graphology's shortest path", async () => {
    const row = fc.array(fc.option(fc.integer({ min: 1, max: 99 }), { nil: _, freq: 2 }), {
      minLength: 5,
      maxLength: 5,
    });
    await fc.assert(
      fc.property(fc.array(row, { minLength: 5, maxLength: 5 }), (matrix) => {
        // A chain keeps the sites connected.
        for (let site = 1; site < 5; site++) matrix[site]![site - 1] ??= 50;
        const known = (a: number, b: number) => matrix[a]![b] ?? matrix[b]![a];
        const pairs = [...matrix.keys()].flatMap((a) => [...matrix.keys()].map((b) => [a, b] as const));
        const graph = new DirectedGraph();
        for (const [a, b] of pairs) if (known(a, b)) graph.mergeEdge(a, b, { weight: known(a, b) });
        const shortest = (a: number, b: number) => {
          const path = dijkstra.bidirectional(graph, a, b).map(Number);
          return path.slice(1).reduce((sum, site, hop) => sum + known(path[hop]!, site)!, 0);
        };
        expect(filled(...matrix).latency).toEqual(pairs.map(([a, b]) => known(a, b) ?? (a === b ? 7 : shortest(a, b))));
      }),
    );
  });
});

describe("a latency of 0", () => {
  const [ab, cd]: [SitePair, SitePair] = [
    [0, 1],
    [2, 3],
  ];
  function colocated(zeros: SitePair[], ...milliseconds: Matrix) {
    const latency = milliseconds.flat().map((value) => value && Math.round(value * 1e6));
    return colocatedPairs(namesOf(milliseconds), latency, zeros);
  }

  test.each([
    [10, 12, true],
    [10, 12.001, false],
    [12.001, 10, false],
    [100, 115.5, true],
    [100, 115.501, false],
    [10, _, true],
  ])("between sites that are %s and %s ms from a third means one place: %s", (a, b, isOnePlace) => {
    expect(colocated([ab], [5, _, a], [_, 9, _], [_, b, _])).toEqual(isOnePlace ? [ab] : []);
  });

  test("is a lost probe if the way back has a value", () => {
    expect(colocated([ab], [_, _, 10], [3, _, 10], [10, 10, _])).toEqual([]);
  });

  test("is a lost probe everywhere if it is one anywhere", () => {
    const withFourth = (far: number) =>
      colocated([ab, cd], [_, _, 10, far], [_, _, 10, far], [_, _, _, _], [_, _, _, _]);
    expect([10, 50].map(withFourth)).toEqual([[ab, cd], []]);
  });
});
