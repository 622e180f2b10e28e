import { expect, test } from "vitest";
import { Gauge } from "../../../src/measure/gauges/gauges-probe.ts";

test.each([
  [{ target: 8, tolerance: 2 }, 6, 10],
  [{ target: 8, tolerance: 0.25, isRelative: true }, 6, 10],
  [{ target: -8, tolerance: 0.25, isRelative: true }, -10, -6],
  [{ target: null, tolerance: 2 }, 6, 8],
  [{ target: null, tolerance: 0.25, isRelative: true }, -8, -6],
])("a gauge with %j converges between %d and %d, and no further", (settings, low, high) => {
  /** Each step has the values of two nodes, and lasts 1 ns. */
  const convergence = (...steps: number[][]) => {
    const gauge = new Gauge({ name: "g", nodes: null, isRelative: false, ...settings }, { nodes: 2, bin: 10 });
    for (const node of [1, 2]) gauge.setLive(0, node, true);
    for (const [time, values] of steps.entries()) for (const node of [1, 2]) gauge.set(time, node, values[node - 1]);
    return gauge.measurement().time;
  };
  const within = [low, high];
  const below = [low - 0.01, high];
  const above = [low, high + 0.01];
  expect([convergence(within), convergence(below), convergence(above)]).toEqual([0, null, null]);
  expect(convergence(within, above, within, below, within, within)).toBe(4);
});
