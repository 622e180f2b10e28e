import { expect, test } from "vitest";
import { arrivalScale } from "../../../src/report/charts/arrival-scale.ts";

const scaleOf = (...graphs: number[][]) =>
  arrivalScale(graphs.map((arrivals) => ({ nodes: arrivals.map((arrival) => ({ arrival })) })));

test.each([
  [80, false],
  [81, true],
])("one graph at 10 ns and one at %i ns share a logarithmic scale: %s", (slow, expected) => {
  expect(scaleOf([10], [slow]).isLogarithmic).toBe(expected);
});

test("a logarithmic scale spans the arrivals of all graphs, and the publisher sits at its start", () => {
  const { position, ticks } = scaleOf([0, 100], [0, 10], [0, 1000]);
  expect([0, 10, 100, 1000].map(position)).toEqual([0, 0, expect.closeTo(0.5), 1]);
  expect(ticks).toEqual([10, 100, 1000]);
});
