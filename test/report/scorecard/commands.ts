import { compareReports } from "../../../src/library/comparisons.ts";
import { compareToBaseline } from "../../../src/report/check/baseline-comparison.ts";
import { healthOf } from "../../../src/report/check/health.ts";
import { sideBySide } from "../../../src/report/compare/sides.ts";
import { defectsOf } from "../../../src/report/health/defect.ts";
import { recordOf } from "../../../src/report/run/record.ts";
import { analyseSweep } from "../../../src/studies/sweep/report/analysis.ts";
import { sweepScorecard } from "../../../src/studies/sweep/report/sweep-scorecard.ts";
import { tuningScorecard } from "../../../src/studies/tune/plan/result.ts";
import { judgeHealth, judgeKeys, judgeSafeguards } from "../../../src/studies/tune/plan/safeguards.ts";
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
  ...{
    connected: 1,
    "membership.share": 1,
    "membership.falseDeaths": 0,
    "detection.undetected": 0,
    "gauges.converged": 1,
  },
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

export function cardOf(sides, asked = []) {
  return sideBySide(
    Object.entries(sides).map(([name, seeds]) => ({ name, report: reportWith(seeds) })),
    asked,
  ).scorecard;
}

/** The table of `tune`, the only one that ranks its sides in words. */
export function tunedCardOf(sides) {
  const tuned = Object.entries(sides).map(([name, seeds]) => ({
    name,
    runs: reportWith(seeds).runs,
    settings: [],
    values: [],
    meets: true,
  }));
  return tuningScorecard({ scenario: template.scenario, space: { axes: [] }, objectives: [] }, tuned);
}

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
  return {
    compare: cardOf({ before: old, after: changed }),
    library: compareReports(before, after),
    check: compareToBaseline(recordOf(before), recordOf(after), {
      ...scenario,
      health: healthOf(recordOf(before), after.runs, scenario),
    }).gate,
    sweep: { ...sweepScorecard(sweep), front: sweep.front.points, recommended: sweep.best.groups[0].point },
    tune: {
      ...tunedCardOf({ before: old, after: changed }),
      isAllowed: guards.every(({ met }) => met),
    },
  };
}
