import { describe, expect, test } from "vitest";
import { htmlOf, markdownOf } from "../../../src/report/blocks/blocks.ts";
import { readStudy } from "../../../src/scenario/sweep/study.ts";
import { judgePoint, pointDefects } from "../../../src/studies/sweep/plan/judge-point.ts";
import { analyseSweep } from "../../../src/studies/sweep/report/analysis.ts";
import { sweepPictures } from "../../../src/studies/sweep/report/charts.ts";
import type { SweepResult } from "../../../src/studies/sweep/report/sweep.ts";
import { sweepPage } from "../../../src/studies/sweep/report/sweep-page.ts";
import { sweepScorecard } from "../../../src/studies/sweep/report/sweep-scorecard.ts";
import { sweepTerminal } from "../../../src/studies/sweep/report/terminal.ts";
import { bestPointsIn } from "../../report/scorecard/commands.ts";
import { analysisOf, makeSweep, names } from "./support.ts";

const second = 1e9;
const options = { pictures: [], command: "", commandOf: () => "", pageOf: () => null, setLine: String };

/** "split" is the fastest and the cheapest, and half of its deliveries were never made. */
const made = makeSweep(
  {
    axes: [names("protocol.policy", ["slow", "fast", "split"])],
    metrics: ["dissemination.t50.p50", "bytes.total", "dissemination.t99.max"],
  },
  ([level], seed) => ({
    "dissemination.t50.p50": [3, 2, 1][level!]! * second + seed,
    "dissemination.t99.max": [4, 3, 55][level!]! * second,
    "dissemination.t100.p50": 5 * second,
    "bytes.total": [2000, 3000, 1000][level!]! + seed,
    "bound.bytes": [500, 600, 250][level!]!,
    "dissemination.published": 100,
    "dissemination.incomplete": level === 2 ? 80 : 0,
    "dissemination.delivered": level === 2 ? 0.5 : 1,
  }),
);
const sweep: SweepResult = {
  ...made,
  runsOf: (point) =>
    made.runsOf(point).map((run) => (point === 2 ? { ...run, censored: ["dissemination.t99.max"] } : run)),
  expect: { limits: [], judge: () => [{ subject: "bytes.total", met: true, finding: "", miss: 0 }] },
};
const analysis = analyseSweep(sweep);

describe("a point that delivered less", () => {
  test("is neither Pareto-optimal nor the best", () => {
    expect(analysis.front?.points).toEqual([1, 0]);
    expect(analysis.best?.groups).toMatchObject([{ point: 1, settings: ["protocol.policy=fast"] }]);
  });

  test("has no ratios, and the table says why", () => {
    const { rows, footnotes } = sweepScorecard(analysis);
    expect(rows.flatMap(({ cells }) => cells[2].ratio ?? [])).toEqual([]);
    expect(rows.find(({ metric }) => metric === "bytes.total").cells[0].ratio).toBeUndefined();
    expect(footnotes).toContainEqual(expect.stringMatching(/^no ratios for a side that delivered under 99 %/));
  });

  test("is marked in every table and chart, with its censored time as a lower bound", () => {
    expect(sweepTerminal(analysis, 120, String)).toMatch(/delivered .* 50 %\n.* > 55 s\n.*no ratios/s);
    expect(markdownOf(sweepPage(analysis, options).body)).toMatch(/\\> 55 s \|\n[\s\S]*no ratios/);
    expect(htmlOf(sweepPage(analysis, options).body).text).toMatch(/&#62; 55.s.*no ratios/s);
    for (const { panels } of sweepPictures(analysis)) {
      const points = panels[0]!.curves.flatMap(({ points }) => points);
      expect(points.flatMap(({ caveat }) => caveat ?? [])).toEqual(["delivered less"]);
      expect(JSON.stringify(panels[0]!.labels ?? [])).not.toContain("delivered less");
    }
  });
});

test("no point is recommended where none delivered anything", () => {
  const axes = [names("protocol.policy", ["a", "b"])];
  const analysis = analysisOf({ axes, metrics: ["bytes.total"], expect: sweep.expect }, ([level], seed) => ({
    "bytes.total": [2000, 1000][level!]! + seed,
    "dissemination.published": 100,
    "dissemination.incomplete": 100,
    "dissemination.delivered": 0,
  }));
  for (const text of [sweepTerminal(analysis, 120, String), htmlOf(sweepPage(analysis, options).body).text]) {
    expect(text).toMatch(/delivered\b.*\b0.%.*\b0.%.*no ratios/s);
    expect(text).not.toMatch(/best:|is better|protocol\.policy=b/);
  }
});

test("categories are not joined by a line, and each has its own bound", () => {
  const pictures = sweepPictures(analysis);
  const [bound, values] = pictures.find(({ file }) => file === "bytes.total")!.panels[0]!.curves;
  expect(values).toMatchObject({ kind: "dots" });
  expect(bound!.points.map(({ y }) => y)).toEqual([500, 500, Number.NaN, 600, 600, Number.NaN, 250, 250, Number.NaN]);
  expect(pictures.at(-1)!.panels[0]!.curves.map(({ kind }) => kind)).toEqual(["dots", "dots"]);
});

test("a point that is cheaper because it published less has not delivered less", () => {
  const axes = [names("workload", ["busy", "quiet"])];
  const analysis = analysisOf({ axes, metrics: ["bytes.total"] }, ([level], seed) => ({
    "bytes.total": [2000, 1000][level!]! + seed,
    "dissemination.published": [100, 50][level!]!,
    "dissemination.incomplete": 0,
    "dissemination.delivered": 1,
  }));
  expect([sweepScorecard(analysis).sentences, bestPointsIn(analysis)]).toEqual([[], []]);
});

test("each point is judged by its own scenario, so only a single node may reach nobody", () => {
  const text =
    "name: s\nduration: 5 s\ncluster: { nodes: 1 }\nnetwork: { sites: { latency: 1 ms } }\nsweep: { cluster.nodes: [1, 2] }";
  const study = readStudy({ file: "s.yaml", text });
  const runs = [{ seed: 1, metrics: { "bytes.messages": 0 } }];
  expect([0, 1].map((point) => pointDefects(study, point, runs))).toMatchObject([
    [],
    [{ words: "nothing reached another node" }],
  ]);
});

test("a point misses a limit by a share of it, so that limits in different units compare", () => {
  const text = `{ name: s, duration: 5 s, cluster: { nodes: 2 }, network: { sites: { latency: 1 ms } },
    sweep: { cluster.nodes: [2, 3] }, expect: { bytes.total: { max: 1000 B } } }`;
  const runs = [{ seed: 1, metrics: { "bytes.total": 1500 } }];
  expect(judgePoint(readStudy({ file: "s.yaml", text }), 0, runs)).toMatchObject([{ met: false, miss: 0.5 }]);
});
