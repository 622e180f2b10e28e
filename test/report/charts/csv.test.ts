import { expect, test } from "vitest";
import { figureCsv, figureTables } from "../../../src/report/charts/csv.ts";

const linesOf = (text: string) => text.trim().split(/\r?\n/);

function csvOf(curve: object, x: object = { title: "nodes", quantity: "count" }) {
  const panel = { x, y: { title: "hops", quantity: "count" }, curves: [{ label: "ring", ...curve }] };
  return linesOf(figureCsv({ file: "f", panels: [panel] }));
}

test("the ends of each interval go into the columns of its axis", () => {
  expect(csvOf({ points: [{ x: 20, y: 5 }], intervals: [{ x: [10, 40], y: [3, 8] }] })).toEqual([
    "figure,series,nodes,nodes_low,nodes_high,hops,hops_low,hops_high",
    "f,ring,20,10,40,5,3,8",
  ]);
});

test("a gap in a curve does not shift the intervals of later points, and a zero is no gap", () => {
  const points = [Number.NaN, 0].map((y, x) => ({ x, y }));
  expect(csvOf({ points, intervals: [{ y: [7, 8] }, { y: [0, 2] }] }).slice(1)).toEqual(["f,ring,1,0,0,2"]);
});

test("points on either side of a category's tick get its name", () => {
  const axis = { title: "preset", quantity: "count", ticks: ["a", "b", "c"].map((name, value) => ({ name, value })) };
  expect(csvOf({ points: [0.8, 1.2].map((x) => ({ x, y: 5 })) }, axis).slice(1)).toEqual(["f,ring,b,5", "f,ring,b,5"]);
});

test("a graph's tables keep an arrival at 0, and mark only the edges of the path", () => {
  const nodes = [0, undefined].map((arrival, index) => ({ id: index + 1, site: "a", arrival, x: 3, y: 4 }));
  const graph = { name: "g", nodes, path: [[1, 2]], links: [[2, 3]] };
  const tables = figureTables({ file: "f", panels: [], graphs: [graph] });
  expect(tables.map(({ text }) => linesOf(text()).slice(1))).toEqual([
    ["f,g,1,a,,0,3,4,", "f,g,2,a,,,3,4,"],
    ["f,g,1,2,true,false,", "f,g,2,3,false,false,"],
  ]);
});
