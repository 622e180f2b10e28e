import { expect, test } from "vitest";
import { figureCsv } from "../../../src/report/charts/csv.ts";

test("the ends of each interval go into the columns of its axis", () => {
  const curve = { label: "ring", points: [{ x: 20, y: 5 }], intervals: [{ x: [10, 40], y: [3, 8] }] };
  const panel = { x: { title: "nodes", quantity: "count" }, y: { title: "hops", quantity: "count" }, curves: [curve] };
  expect(
    figureCsv({ file: "f", panels: [panel] })
      .trim()
      .split(/\r?\n/),
  ).toEqual(["figure,series,nodes,nodes_low,nodes_high,hops,hops_low,hops_high", "f,ring,20,10,40,5,3,8"]);
});
