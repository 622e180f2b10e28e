import { expect, it } from "vitest";
import { extentOf, unitOf } from "../../../src/report/charts/axis.ts";

it("an axis uses the unit that suits its values", () => {
  const names = (quantity: Parameters<typeof unitOf>[0], values: number[]) =>
    values.map((max) => unitOf(quantity, max).name);
  expect(names("ns", [1e3, 1e6, 1e9, 60e9, 3600e9, 1e15])).toEqual(["ns", "µs", "ms", "s", "min", "h"]);
  expect(names("B", [0, 1023, 1024, 2e6, 1e13])).toEqual(["B", "B", "KiB", "MiB", "TiB"]);
  expect(names("count", [5, 9000, 30_000, 2e8])).toEqual(["", "", "thousand", "million"]);
});

it("a logarithmic axis uses the unit of its middle value, and omits 0", () => {
  const axis = { title: "", quantity: "ns", logarithmic: true } as const;
  expect(extentOf(axis, [0, 1e6, Number.NaN, 1e11])).toMatchObject({ min: 1e6, max: 1e11, unit: { name: "ms" } });
});
