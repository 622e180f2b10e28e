import { expect, test } from "vitest";
import { deliveryGapOf, lossesAmong } from "../../src/report/compare/delivery-gap.ts";

const side = (metrics: object, task = "same", seeds = 5) => ({ runs: Array(seeds).fill({ metrics, task }) });

test.each([
  ["half the saving", 50, 75, null],
  ["more than half the saving", 50, 74, "26 % fewer updates were published"],
  ["under a twentieth", 98, 96, null],
  ["over a twentieth", 98, 94, "6.00 % fewer updates were published"],
  ["no saving", 100, 50, null],
])("a side had less to deliver only if that explains its bytes: %s", (_, bytes, published, words) => {
  const sideWith = (total, count) => side({ "bytes.total": total, "dissemination.published": count });
  expect(deliveryGapOf(sideWith(bytes, published), sideWith(100, 100))?.words ?? null).toBe(words);
});

test.each([
  [4, false],
  [3, true],
])("four unnoticed outages, of which %i are excused, are a loss: %s", (excused, isLoss) => {
  const deaf = side({ "detection.undetected": 4, "detection.excused": excused });
  expect(deliveryGapOf(deaf, side({ "detection.undetected": 0 }))).toMatchObject({ isLoss });
});

test.each([
  [0, false],
  [1, true],
])("false deaths, %i of them of healthy nodes, are a loss: %s", (ofHealthy, isLoss) => {
  const hasty = side({ "membership.falseDeaths": 3, "membership.falseDeathsOfHealthy": ofHealthy });
  expect(deliveryGapOf(hasty, side({ "membership.falseDeaths": 0 }))).toMatchObject({ isLoss });
});

test("a side is held to the one that did most of the same task, wherever that stands", () => {
  const published = (count, task) => side({ "workload.updates": count }, task);
  const sides = [published(400, "heavy"), published(50, "light"), published(100, "light"), published(70, "light")];
  expect(lossesAmong(sides).map((loss) => loss !== null)).toEqual([false, true, false, true]);
});

test("fewer updates are a loss only against a side with the same task", () => {
  const published = (count, task) => side({ "workload.updates": count }, task, 1);
  const [large, tiny, small] = [published(40, "large"), published(1, "small"), published(10, "small")];
  expect(deliveryGapOf(small, large)).toMatchObject({ isLoss: false, isLighter: true });
  expect(lossesAmong([large, tiny, small]).map(Boolean)).toEqual([false, true, false]);
});

test("skipped values are named, but keep no side out of a ranking", () => {
  const [half, none] = [0.5, 0].map((share) => side({ "workload.overtaken": share }, "", 1));
  expect(deliveryGapOf(half, none)).toMatchObject({ isLoss: false, words: expect.stringContaining("skipped 50 %") });
});
