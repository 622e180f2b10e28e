import { expect, it } from "vitest";
import { type Box, lineSegmentsOf, placeLabels } from "../../../src/report/charts/labels.ts";
import { noise } from "../../studies/sweep/support.ts";

it("labels are next to their points, inside the chart, and overlap nothing", () => {
  const area = { left: 0, top: 0, right: 1000, bottom: 500 };
  const labels = Array.from({ length: 40 }, (_, index) => ({
    x: 1000 * noise(1, index),
    y: 500 * noise(2, index),
    radius: 8,
    width: 80,
    height: 15,
  }));
  const boxes = placeLabels(labels, area).filter((box) => box !== null);
  expect(boxes.length).toBeGreaterThan(30);
  const overlap = (a: Box, b: Box) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const points = labels.map(({ x, y }) => ({ left: x - 8, right: x + 8, top: y - 8, bottom: y + 8 }));
  for (const box of boxes) {
    expect(box.left >= 0 && box.right <= 1000 && box.top >= 0 && box.bottom <= 500).toBe(true);
    expect([...points, ...boxes].filter((other) => other !== box && overlap(box, other))).toEqual([]);
  }
});

it("a label is left out where there is no room", () => {
  const label = { x: 500, y: 250, radius: 8, width: 80, height: 15 };
  expect(placeLabels([label], { left: 490, right: 510, top: 240, bottom: 260 })).toEqual([null]);
});

it("a label keeps away from other points, or else has a leader line", () => {
  const area = { left: 0, right: 400, top: 0, bottom: 400 };
  const at = (x: number, y: number) => ({ x, y, radius: 4, width: 80, height: 15 });
  const [beside] = placeLabels([at(200, 200), at(297, 193)], area);
  expect(beside).toMatchObject({ hasLeader: false, top: 206 });
  expect(placeLabels([at(200, 200), at(203, 201)], area)).toMatchObject([{ hasLeader: true }, { hasLeader: true }]);
});

it.each([
  ["a step", { kind: "steps" }, 400, 179],
  ["a shallow line", { kind: "line" }, 210, 179],
  ["an error bar", { kind: "dots", intervals: [{ x: [100, 300], y: null }] }, 400, 179],
  ["nothing if a steep line passes it by", { kind: "line" }, 600, 192.5],
] as const)("a label makes way for %s", (_, curve, endY, top) => {
  const label = { x: 200, y: 200, radius: 4, width: 80, height: 15 };
  const lines = lineSegmentsOf({ label: "", look: { colour: "" }, points: [label, { x: 400, y: endY }], ...curve });
  // Level with the point, its top is at 200 - 15 / 2; above it, at 200 - 4 - 2 - 15.
  expect(placeLabels([label], { left: 0, right: 400, top: 0, bottom: 600 }, lines)).toMatchObject([{ top }]);
});
