import { present } from "../../kernel/assert.ts";
import { formatCount } from "../../kernel/units.ts";
import { openFaults } from "../../measure/faults.ts";
import { countOf } from "../format.ts";
import { typicalInWords } from "./key-metrics.ts";
import { lagInWords } from "./real-time.ts";
import type { Report } from "./report.ts";
import type { Row } from "./rows.ts";
import { membershipInWords } from "./terminal.ts";

/** The results that every reader wants: convergence, traffic and faults. Of several seeds, medians. */
export function answersOf(report: Report): Row[] {
  const first = present(report.runs[0]);
  const lag = lagInWords(first);
  return [
    ...(report.scenario.cluster.descriptors ? [["membership", membership(report)] as const] : []),
    ["dissemination", dissemination(report)],
    ["traffic", traffic(report)],
    ...openFaults(first.measurements).map((fault): Row => ["still open", fault]),
    ...(lag === null ? [] : [["real time", lag] as const]),
  ];
}

function membership(report: Report): string {
  if (report.runs.length === 1) return membershipInWords(present(report.runs[0]).measurements);
  return `complete at ${typicalInWords(report, "membership.time")}`;
}

function dissemination(report: Report): string {
  const sum = (name: string) => report.runs.reduce((total, { metrics }) => total + (metrics[name] ?? 0), 0);
  const [median, tail] = ["dissemination.t99.p50", "dissemination.t99.p99"].map((name) => typicalInWords(report, name));
  const reached = `${formatCount(sum("dissemination.complete"))} of ${countOf(sum("dissemination.published"), "version")}`;
  return `99 % of nodes in ${median} (median), ${tail} (p99); ${reached} reached every node`;
}

function traffic(report: Report): string {
  const [all, each, total] = ["steady.bytesPerSecond", "steady.bytesPerSecondPerNode", "bytes.total"].map((name) =>
    typicalInWords(report, name),
  );
  return `${all} in steady state, ${each} per node; ${total} in all`;
}
