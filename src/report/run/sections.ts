// Content for summary.md and the page. Each of them only adds its markup.

import type { Metric } from "../../scenario/metrics/catalog.ts";
import { absentMetric, countOf, describeMetric } from "../format.ts";
import { formatInterruption, isPending } from "./interrupted.ts";
import { formatLateRuns } from "./real-time.ts";
import { runRemarks } from "./remarks.ts";
import type { Report } from "./report.ts";
import { refusalsOf } from "./rows.ts";
import { formatReplication } from "./terminal.ts";
import { rateWarnings } from "./unfinished.ts";

/** Something that the reader must know before trusting the figures. `text` and `items` may hold users' text. */
export interface ReportWarning {
  readonly title: string;
  readonly text: string;
  readonly items?: readonly string[];
}

export function warningsOf(report: Report): ReportWarning[] {
  const { runs, failed = [] } = report;
  const late = formatLateRuns(report);
  const incomplete = {
    title: `Incomplete: ${countOf(failed.length, "run")} failed.`,
    text: `All metrics are over the other seeds (${runs.map(({ seed }) => seed).join(", ")}).`,
    items: failed.map(({ seed, reason }) => `seed ${seed}: ${reason}`),
  };
  const interruption = formatInterruption(report);
  return [
    ...(interruption === null ? [] : [{ title: "Interrupted:", text: `${interruption}. There are no verdicts.` }]),
    ...(failed.length === 0 ? [] : [incomplete]),
    ...(late === null ? [] : [{ title: "Does not count:", text: `${late}.` }]),
    ...runRemarks(report).map((remark) => ({ title: "Remark:", text: `${remark}.` })),
    ...rateWarnings(report)
      .filter(([label]) => label !== "not steady")
      .map(([label, text]) => ({
        title: `${label.charAt(0).toUpperCase()}${label.slice(1)}:`,
        text: `${text}.`,
      })),
    ...refusalsOf(report).map((refusal) => ({ title: "Refused:", text: `${refusal}.` })),
  ];
}

/** The headings above `metricCells`. */
export function metricHeadings({ runs }: Report): string[] {
  return runs.length > 1 ? ["median", "mean", "95 % interval", "worst (seed)"] : ["value"];
}

/** A metric's value, or its statistics if there are several seeds. */
export function metricCells(report: Report, metric: Pick<Metric, "name" | "unit">): readonly string[] {
  const { runs, replications } = report;
  const { name } = metric;
  if (isPending(name, report)) return [absentMetric("")];
  if (runs.length === 1)
    return [describeMetric(metric, runs[0]?.metrics[name] ?? null, runs[0]?.censored?.includes(name))];
  const replication = replications.find((candidate) => candidate.name === name);
  return replication === undefined ? [] : formatReplication(replication);
}
