import { assertDefined } from "../../kernel/assert.ts";
import { formatDuration, formatPercent } from "../../kernel/units.ts";
import { whyUntimed } from "../../measure/expectation-notes.ts";
import { formatShortfall } from "../delivery.ts";
import { absentMetric, countOf } from "../format.ts";
import { billRows } from "./bill.ts";
import { gaugeRows } from "./gauge-rows.ts";
import { formatWorkloadShare, keyRows, kindRows } from "./key-kinds.ts";
import { formatTypical, typicalOf } from "./key-metrics.ts";
import { formatLag } from "./real-time.ts";
import type { Report } from "./report.ts";
import { accountRows, faultRows, formatWindow, type Row, refusalRows, viewRows } from "./rows.ts";
import { formatMembership } from "./terminal.ts";
import { rateWarnings } from "./unfinished.ts";

/** The results that every reader wants: convergence, traffic and faults. Of several seeds, medians. */
export function answersOf(report: Report): Row[] {
  const lag = formatLag(assertDefined(report.runs[0]));
  return [
    ...(report.scenario.cluster.descriptors ? [["membership", membership(report)] as const] : []),
    ...viewRows(report),
    ...gaugeRows(report),
    ...keyRows(report),
    ["dissemination", dissemination(report)],
    ...kindRows(report),
    ...accountRows(report),
    ["traffic", [traffic(report), formatWorkloadShare(report)].filter(Boolean).join("; ")],
    ...billRows(report),
    ...rateWarnings(report),
    ...faultRows(report),
    ...refusalRows(report),
    ...(lag === null ? [] : [["real time", lag] as const]),
  ];
}

function membership(report: Report): string {
  const { runs } = report;
  if (runs.length === 1) return formatMembership(assertDefined(runs[0]).measurements, report.interrupted?.isCutShort);
  const all = runs.map(({ seed, metrics, measurements }) => ({ seed, metrics, ...measurements.membership }));
  const never = all.filter(({ time }) => time === null).length;
  const lost = all.filter(({ time, complete }) => time !== null && !complete).length;
  const least = formatPercent(Math.min(...all.map(({ metrics }) => metrics["membership.share"] ?? 0)));
  if (never === runs.length) return `never complete in any seed; ${least} known at the end of the worst`;
  const slowest = all.reduce((a, b) => ((b.time ?? 0) > (a.time ?? 0) ? b : a));
  const worst =
    never > 0
      ? `never in ${countOf(never, "seed")}`
      : `${formatDuration(slowest.time ?? 0)} at worst (seed ${slowest.seed})`;
  const median = formatTypical(report, "membership.time");
  const end = lost === 0 ? "" : `; not complete at the end in ${countOf(lost, "seed")}`;
  return `${median === "never" ? "complete in few seeds" : `complete at ${median} (median seed)`}, ${worst}${end}`;
}

function dissemination(report: Report): string {
  if (report.runs.every(({ measurements }) => measurements.dissemination.published === 0)) return "nothing published";
  if (report.interrupted?.isCutShort && report.runs[0]?.measurements.dissemination.t99.count === 0)
    return "no update has reached 99 % of the nodes yet";
  const [median, tail] = ["dissemination.t99.p50", "dissemination.t99.p99"].map((name) => formatTypical(report, name));
  const times =
    median === absentMetric("")
      ? (whyUntimed(assertDefined(report.runs[0]).measurements.dissemination) ?? "no update reached 99 % of the nodes")
      : `99 % of nodes reached in ${median} (median update), ${tail} (p99)`;
  const shortfall = report.interrupted?.isCutShort
    ? null
    : formatShortfall(report.runs, report.scenario.measure.deadline);
  if (shortfall === null) return times;
  const [mean, last] = ["mean", "max"].map((name) => formatTypical(report, `dissemination.arrival.${name}`));
  // Lower bounds alone say nothing of the nodes that were reached.
  const isUntimed = typicalOf(report, "dissemination.t99.p50").censored && mean !== absentMetric("");
  return `${times}; ${shortfall}${isUntimed ? `; the deliveries made took ${mean} on average, the last ${last}` : ""}`;
}

function traffic(report: Report): string {
  const [all, each, total] = ["steady.bytesPerSecond", "steady.bytesPerSecondPerNode", "bytes.total"].map((name) =>
    formatTypical(report, name),
  );
  const seed = report.runs.length > 1 ? " (median seed)" : "";
  const whole = `${total} ${formatWindow(report.scenario) ?? "in all"}, ${formatTypical(report, "bytes.wire")} on the wire${seed}`;
  if (all === absentMetric("")) return `payload ${whole}`;
  const runs = report.runs.map(({ measurements }) => measurements);
  const isAfterFaults = report.scenario.measure.to === undefined && runs.some(({ faults }) => faults.length > 0);
  const steady = isAfterFaults ? "steady after the faults" : "steady";
  return `payload ${all} ${report.interrupted?.isCutShort || runs.some(({ bytes }) => bytes.unsteady) ? "so far" : steady}, ${each} per node; ${whole}`;
}
