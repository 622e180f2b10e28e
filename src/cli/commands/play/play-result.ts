import { assertDefined } from "../../../kernel/assert.ts";
import { convergenceCurves } from "../../../measure/convergence-curves.ts";
import { deliveryOf, formatLoss, formatShare } from "../../../report/compare/delivery-gap.ts";
import { packRunData } from "../../../report/html/run-data.ts";
import { answersOf } from "../../../report/run/answers.ts";
import { causesOf } from "../../../report/run/causes.ts";
import { faultBands, measurementsOf } from "../../../report/run/chart-parts.ts";
import { formatTypical } from "../../../report/run/key-metrics.ts";
import type { Report } from "../../../report/run/report.ts";
import { type Row, runHeading, warningRows } from "../../../report/run/rows.ts";
import type { PlayResult } from "./messages.ts";

const figures = {
  "membership.time": "membership",
  "dissemination.t99.p50": "median t99",
  "dissemination.t99.max": "worst t99",
  "dissemination.delivered": "delivered",
  "bytes.wire": "wire bytes",
};

/** What the playground shows of a report, in the words of the command line. */
export function playResultOf(report: Report, recording: Uint8Array): PlayResult {
  const { scenario, runs, verdicts } = report;
  const first = assertDefined(runs[0]);
  const loss = formatLoss(runs.map(deliveryOf));
  const violated = verdicts.find(({ met }) => !met);
  return {
    heading: runHeading(report),
    figures: Object.entries(figures).map(([name, label]) => [label, formatFigure(report, name)]),
    rows: [
      ...answersOf(report),
      ...verdicts.map(({ met, subject, finding }): Row => [met ? "✓ met" : "✗ violated", `${subject}: ${finding}`]),
    ],
    remarks: warningRows(report).map(([, text]) => text),
    warning: causesOf(report).at(-1) ?? loss ?? (violated ? `${violated.subject}: ${violated.finding}` : null),
    series: {
      runs: measurementsOf(report).map((run) => convergenceCurves(run)),
      bound: null,
      deliveredLess: loss !== null,
    },
    faults: faultBands(measurementsOf(report)),
    fingerprint: first.fingerprint,
    runData: packRunData(scenario.name, first, scenario),
    recording,
  };
}

/** Delivery is that of the worst seed, and is never rounded up to 100 %. */
function formatFigure(report: Report, name: string): string {
  const values = report.runs.flatMap(({ metrics }) => metrics[name] ?? []);
  return name === "dissemination.delivered" && values.length > 0
    ? formatShare(Math.min(...values))
    : formatTypical(report, name);
}
