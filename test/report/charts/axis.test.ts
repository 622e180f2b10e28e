import { expect, test } from "vitest";
import { arrivalScale } from "../../../src/report/charts/arrival-scale.ts";
import { extentOf, unitOf } from "../../../src/report/charts/axis.ts";

test("an axis uses the unit that suits its values", () => {
  const names = (quantity: Parameters<typeof unitOf>[0], values: number[]) =>
    values.map((max) => unitOf(quantity, max).name);
  expect(names("ns", [1e3, 1e6, 1e9, 60e9, 3600e9, 1e15])).toEqual(["ns", "µs", "ms", "s", "min", "h"]);
  expect(names("B", [0, 1023, 1024, 2e6, 1e13])).toEqual(["B", "B", "KiB", "MiB", "TiB"]);
  expect(names("count", [5, 9000, 30_000, 2e8])).toEqual(["", "", "thousand", "million"]);
});

test("a logarithmic axis uses the unit of its middle value, and omits 0", () => {
  const axis = { title: "", quantity: "ns", logarithmic: true } as const;
  expect(extentOf(axis, [0, 1e6, Number.NaN, 1e11])).toMatchObject({ min: 1e6, max: 1e11, unit: { name: "ms" } });
});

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
