import { describe, expect, test } from "vitest";
import { defineScenario, simulate } from "../../src/index.ts";
import {
  type ConvergenceCurves,
  convergenceCurves,
  maxCurvePoints,
} from "../../src/measure/updates/convergence-curves.ts";
import { formatChange } from "../../src/report/check/headline.ts";
import { convergencePictures } from "../../src/report/compare/chart-convergence.ts";
import { compareRecords } from "../../src/report/compare/comparison.ts";
import { changeCells } from "../../src/report/compare/comparison-text.ts";
import { lossesAmong } from "../../src/report/compare/delivery-gap.ts";
import { sideBySide } from "../../src/report/compare/sides.ts";
import { defectsOf } from "../../src/report/health/defect.ts";
import { recordOf } from "../../src/report/run/record.ts";
import { buildReport } from "../../src/report/run/report.ts";
import { makeRecord, makeRun } from "./make-records.ts";

describe("the convergence chart", () => {
  const completeAt = (time: number): ConvergenceCurves => ({
    membership: [[time, 1]],
    dissemination: [[time, 1]],
    bytes: [
      [0, 0],
      [100, time],
    ],
  });
  const series = (label: string, times: number[], bound: number) => ({
    label,
    runs: times.map(completeAt),
    bound,
    timeline: { measure: {}, faults: [] },
  });
  const [{ panels }] = convergencePictures([series("a", [10, 20, 30], 5), series("b", [40], 25)], {
    heading: "",
    notes: [],
  })!;

  test("draws the median of the seeds, in a band from the lowest to the highest", () => {
    const [a, b] = panels[0]!.curves;
    expect(a!.points.slice(0, 4).map(({ x, y }, index) => [x, y, a!.intervals![index]!.y])).toEqual([
      [0, 0, [0, 0]],
      [10, 0, [0, 1]],
      [20, 1, [0, 1]],
      [30, 1, [1, 1]],
    ]);
    expect(b).not.toHaveProperty("shaded");
  });

  test("gives each series its own bound, in its colour", () => {
    const [a, b, ...bounds] = panels[0]!.curves;
    expect(bounds.map(({ points, look }) => [points[0]!.x, look.colour])).toEqual([
      [5, a!.look.colour],
      [25, b!.look.colour],
    ]);
  });
});

test("a split that never heals is not better than one that does", { tags: "slow" }, async () => {
  const splitFor = async (duration: object) => {
    const scenario = defineScenario({
      name: "split",
      duration: "30 s",
      cluster: { nodes: 6 },
      network: { sites: { names: ["eu", "us"], latency: "40 ms", within: "0.5 ms" } },
      faults: [{ partition: [["eu"], ["us"]], at: "5 s", ...duration }],
    });
    return buildReport(scenario, [await simulate(scenario)]);
  };
  const [healed, split] = [await splitFor({ for: "10 s" }), await splitFor({})];
  const comparison = compareRecords(recordOf(healed), recordOf(split));
  const change = (name: string) => comparison.changes.find(({ metric }) => metric.name === name)!;
  expect(formatChange(comparison)).toMatch(/^delivered less: \d+ of \d+ updates did not reach every node$/);
  expect(change("bytes.total")).toMatchObject({ direction: "neither", isFromLoss: true });
  expect(changeCells(change("dissemination.t99.max"))[1]).toMatch(/^> 2\d(\.\d)? s$/);
  expect(formatChange(compareRecords(recordOf(split), recordOf(healed)))).toMatch(/^different: .*, delivered \+/);

  const { scorecard, standing } = sideBySide([
    { name: "healed", report: healed },
    { name: "split", report: split },
  ]);
  expect(new Set(standing.regressions.map(({ winner }) => winner.name))).toEqual(new Set(["healed"]));
  const sinceFault = scorecard.rows.filter(({ group }) => group !== "before the fault");
  expect(sinceFault.flatMap(({ cells }) => cells[1].ratio ?? [])).toEqual([]);

  const [whole, cut] = [healed, split].map(({ runs: [run] }) => convergenceCurves(run!.measurements));
  expect(whole!.dissemination.at(-1)![1]).toBe(1);
  expect(cut!.dissemination.at(-1)![1]).toBeCloseTo(split.runs[0]!.metrics["dissemination.delivered"]!, 3);
  expect(cut!.bytes.at(-1)).toEqual([30e9, split.runs[0]!.metrics["bytes.total"]]);
  for (const curve of Object.values(whole!).filter(Array.isArray))
    expect(curve.length).toBeLessThanOrEqual(maxCurvePoints);
});

describe("a comparison", () => {
  const compared = (before: Record<string, number>, after: Record<string, number>, censored: string[] = []) =>
    compareRecords(makeRecord(makeRun(1, before, "a")), makeRecord({ ...makeRun(1, after, "b"), censored }));

  test("does not call a censored time faster than a longer exact one", () => {
    const name = "dissemination.t99.p50";
    const { changes } = compared({ [name]: 9e9 }, { [name]: 2e9 }, [name]);
    expect(changeCells(changes[0]!)).toEqual(["9 s", "> 2 s", "unknown", "", "worse"]);
  });

  test("says that a saving came with fewer deliveries, unless they are too few to explain it", () => {
    const usual = { "bytes.total": 1000, "bytes.infos": 1000, "dissemination.deliveries": 100 };
    const halved = { "bytes.total": 500, "bytes.infos": 500 };
    expect(formatChange(compared(usual, { ...halved, "dissemination.deliveries": 50 }))).toMatch(
      /^different: payload -50 %; most in infos; had less to deliver: 50 % fewer deliveries/,
    );
    expect(formatChange(compared(usual, { ...halved, "dissemination.deliveries": 94 }))).toBe(
      "different: payload -50 %; most in infos",
    );
  });
});

test("any miss is a loss, whatever the other side missed", () => {
  const rules = { expect: [], faults: [], measure: {}, cluster: { nodes: 61 } };
  const missing = (count: number) => {
    const runs = [{ seed: 1, metrics: { "dissemination.delivered": 1 - count / 30_000 } }];
    return { runs, defects: defectsOf(runs, rules) };
  };
  expect(lossesAmong([20, 2, 1].map(missing)).map(Boolean)).toEqual([true, true, true]);
  expect(lossesAmong([1, 0].map(missing)).map(Boolean)).toEqual([true, false]);
});
