import { expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { isSignificant, seedsToShow, studentTails } from "../../src/measure/significance.ts";
import { formatRanking } from "../../src/report/compare/ranking.ts";
import { sideBySide } from "../../src/report/compare/sides.ts";
import { analyseSweep } from "../../src/studies/sweep/report/analysis.ts";
import { formatBest } from "../../src/studies/sweep/report/best.ts";
import { findings } from "../../src/studies/sweep/report/findings.ts";
import { reportOf } from "../measure/support.ts";

test.each([
  [12.706, 1, 0.05],
  [14.089, 2, 0.005],
  [5.841, 3, 0.01],
  [3.69, 9, 0.005],
  [3.646, 30, 0.001],
])("Student's t of %f with %i degrees of freedom has the tails of the published table", (t, freedom, tails) =>
  expect(studentTails(t, freedom) / tails).toBeCloseTo(1, 2),
);

test("the advised number of seeds shows a difference of that size", () => {
  const differences = [3, -1, 2, 0, 1];
  const one = { metric: "bytes.wire", tests: 1 };
  const more = Array.from({ length: seedsToShow(differences, one) }, (_, index) => differences[index % 5]);
  expect([isSignificant(differences, one), isSignificant(more, one), seedsToShow([1, -1], one)]).toEqual([
    false,
    true,
    null,
  ]);
});

// Membership times have two modes a redial apart, and the lossy sides miss a delivery now and then.
test.each([
  [{ preset: "cockroach-25.4" }, "0 %"],
  [{ preset: "memberlist-lan", compression: false }, "20 %"],
  [{ module: "./push.mjs" }, "0 %"],
])("equal sides of %j get a winner in at most 5 % of the comparisons, at any number of seeds", (protocol, loss) => {
  const report = reportOf({
    seeds: 120,
    duration: "9 s",
    protocol,
    cluster: { nodes: 3 },
    network: { sites: { latency: "5 ms" }, loss },
    workload: [
      { key: "sentinel", from: 1, size: "1 B" },
      { key: "k:{node}", from: "all", at: "3 s", size: "9 B" },
    ],
  });
  const random = new Random("sides");
  const trials = 300;
  for (const [seeds, count] of [
    [1, 2],
    [2, 2],
    [3, 2],
    [3, 4],
    [4, 2],
    [5, 2],
    [5, 4],
    [20, 2],
  ]) {
    const verdicts = Array.from({ length: trials }, () => {
      const drawn = random.sample(report.runs, seeds * count).map((run, index) => ({ ...run, seed: index % seeds }));
      const side = (_, index) => ({
        name: `${index}`,
        report: { ...report, runs: drawn.slice(index * seeds, (index + 1) * seeds) },
      });
      const sides = Array.from({ length: count }, side);
      return { compare: formatRanking(sideBySide(sides)).join(), sweep: sweepVerdict(sides) };
    });
    for (const command of ["compare", "sweep"]) {
      const share =
        verdicts.filter((texts) => /fastest|fewest|behind|instead of|Pareto|best:/.test(texts[command])).length /
        trials;
      expect.soft(share, `${command}: ${count} sides, ${seeds} seeds`).toBeLessThanOrEqual(0.05);
    }
  }
});

function sweepVerdict(sides): string {
  const metrics = ["membership.time", "dissemination.t99.p50", "bytes.wire"];
  const levels = sides.map(({ name }) => ({ label: name, values: [name], number: null }));
  const delivery = ["published", "incomplete", "delivered"].map((name) => `dissemination.${name}`);
  const slim = (run) => ({
    ...run,
    metrics: Object.fromEntries([...metrics, ...delivery].map((name) => [name, run.metrics[name]])),
  });
  const analysis = analyseSweep({
    axes: [{ name: "salt", paths: ["protocol.salt"], scale: "names", levels }],
    points: sides.map((_, index) => [index]),
    seeds: sides[0].report.runs.map(({ seed }) => seed),
    metrics,
    measured: metrics,
    runsOf: (point) => sides[point].report.runs.map(slim),
    failed: [],
    expect: { limits: [], judge: () => [{ met: true, miss: 0 }] },
  });
  return [...findings(analysis), ...formatBest(analysis, analysis.best).map(({ words }) => words)].join();
}
