import { expect, test } from "vitest";
import { commonValues } from "../../../src/scenario/timeline/auto-settings.ts";

const allAuto = ["warmup", "measure.from", "duration", "cluster.descriptors"].map((field) => `${field}=auto`);
const side = ({ warmup = 5, from = 5, duration = 20, descriptors = false, writtenFields = allAuto }) => ({
  warmup,
  measure: { from },
  duration,
  cluster: { descriptors },
  writtenFields,
});
const commonTo = (sides: object[], varied: string[] = []) => commonValues(() => sides.map(side), varied);

test.each([
  ["the longest warm-up", [{ warmup: 9 }, { warmup: 10 }, { warmup: 2 }], { warmup: 10 }],
  ["the longest run", [{ duration: 30 }, { duration: 100 }, { duration: 20 }], { duration: 100 }],
  ["the earliest window", [{ from: 3 }, { from: 2 }, { from: 10 }], { "measure.from": 2 }],
  ["descriptors if only one has them", [{}, { descriptors: true }, {}], { "cluster.descriptors": 1 }],
])("compared runs get %s", (_, sides, common) => {
  expect(commonTo(sides)).toEqual(common);
});

test("a written duration extends an automatic one, but is not extended itself", () => {
  const written = (duration: number) => ({ duration, writtenFields: [] });
  expect(commonTo([{ duration: 20 }, written(21)])).toEqual({ duration: 21 });
  expect(commonTo([{ duration: 20 }, written(19)])).toEqual({});
});

test("runs with different warm-ups keep their own windows", () => {
  const sides = [2, 8].map((warmup) => ({ warmup, from: warmup }));
  expect(commonTo(sides, ["warmup"])).toEqual({});
});
