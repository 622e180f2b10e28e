import { countOf } from "../format.ts";
import { formatInterruption } from "./interrupted.ts";
import { formatLateRuns } from "./real-time.ts";
import { runRemarks } from "./remarks.ts";
import type { Report } from "./report.ts";
import { refusalsOf } from "./rows.ts";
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
