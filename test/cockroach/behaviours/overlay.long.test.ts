import { expect, test } from "vitest";
import { sum } from "../../../src/kernel/sum.ts";
import { metrics, small } from "./support.ts";

test.each(small)(
  "E7: hop counts are distances only for keys that are refreshed; markers help (%i nodes, seed %i)",
  (...run) => {
    const [markers, none] = ["with markers", "without"].map((setting) => metrics(7, setting, run));
    expect([markers!.often, none!.often]).toEqual([0, 0]);
    expect(markers!.rare).toBeGreaterThan(0.5);
    expect(none!.node).toBeGreaterThan(3 * markers!.node);
    expect(markers!.late).toBe(0);
    expect(none!.late).toBeGreaterThan(0);
  },
);

test("E10: culling cuts bridges, and more of them in a sparse overlay", () => {
  const sums = ["two slots", "usual slots"].map((setting) => {
    const runs = small.map((run) => metrics(10, setting, run));
    return { culled: sum(runs.map(({ culled }) => culled)), cut: sum(runs.map(({ cut }) => cut)) };
  });
  const [thin, usual] = sums;
  expect(thin!.cut).toBeGreaterThan(5);
  expect(usual!.culled).toBeGreaterThan(100);
  expect(usual!.cut / usual!.culled).toBeLessThan(thin!.cut / thin!.culled / 2);
});
