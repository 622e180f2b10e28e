import { expect, test } from "vitest";
import { inFacets } from "../../../src/report/charts/facets.ts";
import { busiestPanels, costMetrics, updateCostPanels } from "../../../src/report/compare/chart-costs.ts";

const cost = "bytes.wirePerUpdate";
const run = (bytes: number | null, more = {}) => ({ metrics: { [cost]: bytes, ...more } });
const side = (label: string, ...runs: object[]) => ({ label, runs, look: { colour: "red" } });

test("a column is the mean of its seeds, with their range and the part across sites", () => {
  const runs = [100, 200, 600].map((bytes) => run(bytes, { "bytes.crossSiteWirePerUpdate": bytes / 4 }));
  const [{ curves }] = updateCostPanels([side("a", ...runs), side("b", run(40), { ...run(60), censored: [cost] })]);
  expect(curves.map(({ points }) => points)).toEqual([
    [{ x: 0, y: 300 }],
    [{ x: 1, y: 50, isLowerBound: true }],
    [{ x: 0, y: 75, name: "a, across sites" }],
  ]);
  expect(curves[0].intervals).toEqual([{ y: [100, 600] }]);
});

test("no cost is drawn unless every side has one", () => {
  expect(updateCostPanels([side("a", run(100)), side("b", run(null))])).toEqual([]);
});

test("of several kinds of key, the three dearest stand in for the pooled cost", () => {
  const kinds = { [`${cost}.a`]: 20, [`${cost}.b`]: 10, [`${cost}.c`]: 40, [`${cost}.d`]: 30 };
  const drawn = updateCostPanels([side("one", run(25, kinds))]).filter(({ isSpare }) => !isSpare);
  expect(drawn.map(({ title, curves }) => `${title} ${curves[0].points[0].y}`)).toEqual(["a 20", "c 40", "d 30"]);
  expect(costMetrics([run(20, { [`${cost}.a`]: 20 })])).toEqual([cost]);
});

test.for([
  [0, 30, "B"],
  [1, 7, "B/s"],
])("with workload.recurs %i, the busiest node's column is %i %s", ([recurs, value, unit]) => {
  const more = { "workload.recurs": recurs, "bytes.busiestNodeWirePerUpdate": 30, "bytes.wirePerSecondPerNode.max": 7 };
  const [{ curves, y }] = busiestPanels([side("a", run(100, more))]);
  expect([curves[0].points[0].y, y.quantity]).toEqual([value, unit]);
});

test("facets have their own curves on a common axis", () => {
  const curves = [..."aba"].map((title, y) => ({ points: [{ x: 0, y }], facet: { title, label: `${y}` } }));
  const { panels } = inFacets({ file: "costs", panels: [{ y: {}, curves }] }, "");
  expect(panels).toMatchObject([
    { title: "a", y: { to: 2 }, curves: [{ label: "0" }, { label: "2" }] },
    { title: "b", y: { to: 2 }, curves: [{ label: "1" }] },
  ]);
});
