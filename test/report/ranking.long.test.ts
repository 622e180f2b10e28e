import { expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { isSignificant, seedsToShow, studentTails } from "../../src/measure/significance.ts";
import { formatRanking } from "../../src/report/compare/ranking.ts";
import { sideBySide } from "../../src/report/compare/sides.ts";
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
      return formatRanking(sideBySide(Array.from({ length: count }, side))).join();
    });
    const share = verdicts.filter((text) => /fastest|fewest|behind/.test(text)).length / trials;
    console.log("RATE", seeds, count, share);
    expect.soft(share, `${count} sides, ${seeds} seeds`).toBeLessThanOrEqual(0.05);
  }
});
