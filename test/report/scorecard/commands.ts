import { compareReports } from "../../../src/library/comparisons.ts";
import { compareToBaseline } from "../../../src/report/check/baseline-comparison.ts";
import { sideBySide } from "../../../src/report/compare/sides.ts";
import { defectsOf } from "../../../src/report/health/defect.ts";
import { recordOf } from "../../../src/report/run/record.ts";
import { analyseSweep } from "../../../src/studies/sweep/report/analysis.ts";
import { sweepScorecard } from "../../../src/studies/sweep/report/sweep-scorecard.ts";
import { tuningScorecard, tuningStanding } from "../../../src/tools/tune/plan/result.ts";
import { judgeHealth, judgeKeys, judgeSafeguards } from "../../../src/tools/tune/plan/safeguards.ts";
import { reportOf } from "../../measure/support.ts";

export const [median, tail, wire, busiest] = [
  "dissemination.t99.p50",
  "dissemination.t99.p99",
  "bytes.wire",
  "bytes.wirePerSecondPerNode.max",
];

export const healthy = {
  ...{ "workload.updates": 100, "workload.sources": 8, "workload.kinds": 2, "workload.overtaken": 0, "app.errors": 0 },
  ...{ "dissemination.published": 100, "dissemination.incomplete": 0, "dissemination.delivered": 1 },
  ...{ "dissemination.beforeEnd": 1, "readable.keys": 8, "readable.pending": 0, "readable.growth": 0 },
  ...{ connected: 1, "membership.share": 1, "membership.falseDeaths": 0 },
  ...{ "detection.undetected": 0, "gauges.converged": 1 },
  ...{ [median]: 1e8, [tail]: 3e8, "catchUp.max": 1e9, "detection.dead.max": 5e9, "membership.time": 1e9 },
  ...{ [wire]: 1e6, "bytes.total": 5e5, [busiest]: 1e4, "steady.wirePerSecond": 1e5, "steady.needs": 0 },
};

const template = reportOf({ duration: "1 s", cluster: { nodes: 2 }, baseline: { threshold: "5 %" } });

/** A report with a seed for each entry, whose metrics are the healthy ones but for those given. */
export function reportWith(seeds) {
  const runs = seeds.map(({ censored = [], ...changed }, index) => ({
    ...template.runs[0],
    ...{ seed: index + 1, fingerprint: JSON.stringify(changed), metrics: { ...healthy, ...changed }, censored },
  }));
  return { ...template, runs };
}

export const times = (count, changed = {}) => Array(count).fill(changed);

const namedReports = (sides) => Object.entries(sides).map(([name, seeds]) => ({ name, report: reportWith(seeds) }));

export const cardOf = (sides, asked = []) => sideBySide(namedReports(sides), asked).scorecard;

/** What `standingOf`, the rule by which `sweep` and `tune` rank, makes of the sides. */
export const standingAmong = (sides, asked = []) => sideBySide(namedReports(sides), asked).standing;

/** The indices of the best sides. */
export const bestIn = ({ sides, best }) => best.map((side) => sides.indexOf(side));

/** The indices of the sides that are clearly better in a metric than some other side. */
export const winnersIn = ({ sides, regressions }, metric) =>
  sides.flatMap((side, index) =>
    regressions.some(({ winner, row, isClear }) => winner === side && row?.metric === metric && isClear) ? index : [],
  );

/** The numbers of a sweep's best points, in all its environments. */
export const bestPointsIn = ({ contests }) =>
  contests.flatMap(({ standing }) => standing.best.map(({ point }) => point));

const tuningPlan = { scenario: template.scenario, space: { axes: [] }, objectives: [] };
const tunedSides = (sides) =>
  namedReports(sides).map(({ name, report }) => ({ name, runs: report.runs, settings: [], values: [], meets: true }));

/** The table of `tune`, the only one that ranks its sides in words. */
export const tunedCardOf = (sides) => tuningScorecard(tuningPlan, tunedSides(sides));

/** What each command makes of the same two sides. */
export function verdictsOn(old, changed) {
  const reports = [reportWith(old), reportWith(changed)];
  const [before, after] = reports;
  const { scenario } = template;
  const levels = ["before", "after"].map((label) => ({ label, values: [label], number: null }));
  const sweep = analyseSweep({
    axes: [{ name: "code", paths: ["workload.0.options.code"], scale: "names", levels }],
    points: [[0], [1]],
    seeds: before.runs.map(({ seed }) => seed),
    metrics: [median, wire],
    measured: Object.keys(healthy),
    runsOf: (point) => reports[point].runs,
    defectsAt: (_, runs) => defectsOf(runs, scenario),
    failed: [],
    expect: { limits: [], judge: () => [{ met: true, miss: 0 }] },
  });
  const guards = [judgeHealth, judgeSafeguards, judgeKeys].flatMap((judge) => judge(scenario, after.runs, before.runs));
  const sides = { before: old, after: changed };
  const { scorecard, standing } = sideBySide(namedReports(sides));
  return {
    standing,
    best: bestIn(standing),
    compare: scorecard,
    library: compareReports(before, after),
    check: compareToBaseline(recordOf(before), recordOf(after), {
      ...scenario,
      defects: defectsOf(after.runs, scenario),
    }).gate,
    sweep: {
      ...sweepScorecard(sweep),
      best: bestPointsIn(sweep),
      front: sweep.front.points,
      recommended: sweep.best.groups[0].point,
    },
    tune: {
      ...tunedCardOf(sides),
      best: bestIn(tuningStanding(tuningPlan, tunedSides(sides)).standing),
      isAllowed: guards.every(({ met }) => met),
    },
  };
}
