import { expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { formatRanking } from "../../src/report/compare/ranking.ts";
import { sideBySide } from "../../src/report/compare/sides.ts";
import { analyseSweep } from "../../src/studies/sweep/report/analysis.ts";
import { formatBest } from "../../src/studies/sweep/report/best.ts";
import { findings } from "../../src/studies/sweep/report/findings.ts";
import { reportOf } from "../measure/support.ts";
import { isRelease } from "../tier.ts";

test("too few seeds for a ranking still show a plain difference, and it comes first", () => {
  const report = reportOf({ seeds: 3, duration: "3 s", cluster: { nodes: 2 } });
  const sides = Object.entries({ ring: [14, 15, 17.2], random: [1.9, 2, 2.1], star: [2.2, 1.9, 2.1] }).map(
    ([name, times]) => {
      const runs = report.runs.map((run, seed) => ({
        ...run,
        metrics: { ...run.metrics, "dissemination.t99.p50": 1e8 * times[seed] },
      }));
      return { name, report: { ...report, runs } };
    },
  );
  const words = "ring is 7.7 × slower in each of 3 seeds; ranking needs about 5";
  expect(formatRanking(sideBySide(sides))[0]).toContain(`${words}; no clear difference between random, star`);
  expect(sweepVerdict(sides)).toContain(words);
});

test("compare says first that total and steady bytes disagree, and only if they do", () => {
  const side = (name, size, load) => {
    const workload = [
      { key: "routes:{node}", from: "all", at: "1 s", size },
      { key: "load:{node}", from: "all", at: "1 s", size: load, every: "1 s" },
    ];
    return { name, report: reportOf({ seeds: 3, duration: "20 s", cluster: { nodes: 3, overlay: "star" }, workload }) };
  };
  const before = side("before", "100 kB", "100 B");
  const verdict = (size) => formatRanking(sideBySide([before, side("after", size, "1 kB")]));
  expect(verdict("70 kB")[0]).toMatch(
    /^total bytes hide a higher rate: after has [\d.]+ × .* of before, but -[\d.]+ % in total$/,
  );
  expect(verdict("200 kB").join()).not.toContain("hide a higher rate");
});

test("the verdict names a large saving across sites, unless that side delivered less", () => {
  const report = reportOf({ seeds: 5, duration: "10 s", cluster: { nodes: 2 }, assumed: ["size"] });
  const side = (name, rate, delivered = 1) => {
    const changed = { "steady.crossSiteWirePerSecond": rate, "dissemination.delivered": delivered };
    const runs = report.runs.map((run) => ({ ...run, metrics: { ...run.metrics, ...changed } }));
    return { name, report: { ...report, runs } };
  };
  const verdict = (other) => formatRanking(sideBySide([side("flat", 900), other])).join("\n");
  expect(verdict(side("zoned", 300))).toMatch(
    /^least traffic across sites: zoned, 300 B\/s \(flat: 3(\.00)? ×\) \(assumed: size\)/,
  );
  expect(verdict(side("zoned", 850))).not.toContain("across sites");
  expect(verdict(side("split", 0, 0.5))).toContain("least traffic across sites without delivering less: flat");
});

test("sides that deliver nothing win nothing", () => {
  const verdict = (ttl) => {
    const sides = ["1 kB", "9 kB"].map((size) => {
      const workload = [{ key: "k:{node}", from: "all", at: "1 s", every: "1 s", size, ttl }];
      const network = { sites: { latency: "50 ms" } };
      return { name: size, report: reportOf({ seeds: 6, duration: "5 s", cluster: { nodes: 2 }, network, workload }) };
    });
    return formatRanking(sideBySide(sides)).join("\n");
  };
  expect(verdict("1 min")).toContain("fewest wire bytes: 1 kB");
  const expired = verdict("30 ms");
  expect(expired).toMatch(/^wire bytes: 1 kB, /m);
  expect(expired).not.toMatch(/fewest|fastest/);
});

// Membership times have two modes a redial apart, and the lossy sides miss a delivery now and then.
const equalSides = [
  [{ preset: "cockroach-25.4" }, "0 %"],
  [{ preset: "memberlist-lan", compression: false }, "20 %"],
  [{ module: "./push.mjs" }, "0 %"],
];

test.each(equalSides.slice(0, isRelease ? undefined : 2))(
  "equal sides of %j get a winner in at most 5 % of the comparisons, at any number of seeds",
  (protocol, loss) => {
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
    const trials = isRelease ? 300 : 100;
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
          verdicts.filter((texts) => /fastest|fewest|least traffic|behind|instead of|Pareto|best:/.test(texts[command]))
            .length / trials;
        expect.soft(share, `${command}: ${count} sides, ${seeds} seeds`).toBeLessThanOrEqual(0.05);
      }
    }
  },
);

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
