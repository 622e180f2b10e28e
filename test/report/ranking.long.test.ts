import { expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { sideBySide } from "../../src/report/compare/sides.ts";
import { analyseSweep } from "../../src/studies/sweep/report/analysis.ts";
import { sweepScorecard } from "../../src/studies/sweep/report/sweep-scorecard.ts";
import { reportOf } from "../measure/support.ts";
import { isRelease } from "../tier.ts";
import { bestIn, bestPointsIn, winnersIn } from "./scorecard/commands.ts";

const cardOf = (sides) => sideBySide(sides).scorecard;

const ratiosIn = ({ rows }, label) => rows.find((row) => row.label === label).cells.map(({ ratio }) => ratio);

/** A side whose runs have the metrics of the `report`, but for those that `changedIn` gives for each. */
function sideWith(name, report, changedIn) {
  const runs = report.runs.map((run, index) => ({ ...run, metrics: { ...run.metrics, ...changedIn(index) } }));
  return { name, report: { ...report, runs } };
}

test("too few seeds for a ranking still show a plain difference", () => {
  const report = reportOf({ seeds: 3, duration: "3 s", cluster: { nodes: 2 } });
  const timed = (time) => Object.fromEntries(["p50", "iqm", "mean"].map((name) => [`dissemination.t99.${name}`, time]));
  const sides = Object.entries({ ring: [14, 15, 17.2], random: [1.9, 2, 2.1], star: [2.2, 1.9, 2.1] }).map(
    ([name, times]) => sideWith(name, report, (index) => timed(1e8 * times[index])),
  );
  const [{ scorecard, standing }, sweep] = [sideBySide(sides), sweepOf(sides)];
  expect([standing.best, bestPointsIn(sweep)]).toEqual([[], []]);
  for (const card of [scorecard, sweepScorecard(sweep)])
    expect(ratiosIn(card, "median update")).toEqual(["7.7×", undefined, "≈"]);
});

test("compare shows where the costs of two kinds disagree", () => {
  const side = (name, size, load) => {
    const workload = [
      { key: "routes:{node}", from: "all", at: "1 s", size },
      { key: "load:{node}", from: "all", at: "1 s", size: load, every: "1 s" },
    ];
    return { name, report: reportOf({ seeds: 3, duration: "20 s", cluster: { nodes: 3, overlay: "star" }, workload }) };
  };
  const before = side("before", "100 kB", "100 B");
  const dearerSides = (size) =>
    cardOf([before, side("after", size, "1 kB")])
      .rows.filter(({ label, isDetail }) => label.startsWith("bytes per update, ") && !isDetail)
      .map(({ label, cells }) => [label.slice(18), cells.findIndex(({ ratio }) => ratio?.endsWith("×"))]);
  expect(Object.fromEntries(dearerSides("70 kB"))).toEqual({ "load:*": 1, "routes:*": 0 });
  expect(Object.fromEntries(dearerSides("200 kB"))).toEqual({ "load:*": 1, "routes:*": 1 });
});

test("a large saving across sites makes a side best, unless that side delivered less", () => {
  const report = reportOf({ seeds: 5, duration: "10 s", cluster: { nodes: 2 }, assumed: ["size"] });
  const side = (name, rate, delivered = 1) => {
    const changed = { "steady.crossSiteWirePerSecond": rate, "steady.needs": 0, "dissemination.delivered": delivered };
    return sideWith(name, report, () => changed);
  };
  const against = (other) => sideBySide([side("flat", 900), other]);
  const { standing, scorecard } = against(side("zoned", 300));
  expect(bestIn(standing)).toEqual([1]);
  expect(scorecard.footnotes.join()).toContain("(assumed: size)");
  expect(against(side("zoned", 860)).standing.best).toEqual([]);
  const split = against(side("split", 0, 0.5)).standing;
  expect([bestIn(split), winnersIn(split, "steady.crossSiteWirePerSecond")]).toEqual([[0], []]);
});

test("sides that deliver nothing win nothing", () => {
  const verdict = (ttl) => {
    const sides = ["1 kB", "9 kB"].map((size) => {
      const workload = [{ key: "k:{node}", from: "all", at: "1 s", every: "1 s", size, ttl }];
      const network = { sites: { latency: "50 ms" } };
      return { name: size, report: reportOf({ seeds: 6, duration: "5 s", cluster: { nodes: 2 }, network, workload }) };
    });
    // A workload has no winner, so both sides claim to have run the same one.
    sides[1].report = { ...sides[1].report, scenario: sides[0].report.scenario };
    return sideBySide(sides);
  };
  expect(winnersIn(verdict("1 min").standing, "bytes.wire")).toEqual([0]);
  const expired = verdict("30 ms");
  expect(expired.scorecard.sentences[0]).toMatch(/^With .* did not reach every node/);
  expect([expired.standing.best, winnersIn(expired.standing, "bytes.wire")]).toEqual([[], []]);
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
        return {
          compare: hasWinner(sideBySide(sides).standing),
          sweep: hasWinner(sweepOf(sides).contests[0].standing),
        };
      });
      for (const command of ["compare", "sweep"]) {
        const share = verdicts.filter((won) => won[command]).length / trials;
        expect.soft(share, `${command}: ${count} sides, ${seeds} seeds`).toBeLessThanOrEqual(0.05);
      }
    }
  },
);

/** A side that is best, or clearly better in some row than each other side. */
function hasWinner({ best, sides, regressions }): boolean {
  const clear = regressions.filter(({ row, isClear }) => row && isClear);
  const beatsAll = ({ winner, row }) =>
    clear.filter((other) => other.winner === winner && other.row === row).length === sides.length - 1;
  return best.length > 0 || clear.some(beatsAll);
}

function sweepOf(sides) {
  const metrics = ["membership.time", "dissemination.t99.p50", "bytes.wire"];
  const levels = sides.map(({ name }) => ({ label: name, values: [name], number: null }));
  const delivery = ["published", "incomplete", "delivered"].map((name) => `dissemination.${name}`);
  const slim = (run) => ({
    ...run,
    metrics: Object.fromEntries([...metrics, ...delivery].map((name) => [name, run.metrics[name]])),
  });
  return analyseSweep({
    axes: [{ name: "salt", paths: ["protocol.salt"], scale: "names", levels }],
    points: sides.map((_, index) => [index]),
    seeds: sides[0].report.runs.map(({ seed }) => seed),
    metrics,
    measured: metrics,
    runsOf: (point) => sides[point].report.runs.map(slim),
    failed: [],
    expect: { limits: [], judge: () => [{ met: true, miss: 0 }] },
  });
}
