import { scorecardLines } from "../../scorecard/layout.ts";
import { aligned } from "../../text-layout.ts";
import { closingRows } from "../causes/causes.ts";
import { adviceRows, incidentsOf } from "../faults/incidents.ts";
import type { Report } from "../report.ts";
import { type Row, remarkRows, runHeading, verdictLines, warningRows } from "./rows.ts";
import { runScorecard } from "./run-scorecard.ts";

/**
 * What `run` prints by default: the scorecard, a line for each fault and each expectation, and `where` to read
 * on. If something never happened, its cause and the remedies come last. Wrapped at `width` below the heading; ends with a newline.
 */
export function briefSummary(
  report: Report,
  width: number,
  where: readonly Row[],
  shownRemarks?: readonly string[],
): string {
  const lines = [
    runHeading(report),
    ...aligned(warningRows(report), width),
    "",
    ...scorecardLines(runScorecard(report), width),
    "",
    ...aligned([...remarkRows(report, shownRemarks), ...incidentsOf(report)], width),
    ...verdictLines(report, width),
    ...where.map(([label, path]) => `  ${label.padEnd(16)}${path}`),
    ...aligned([...closingRows(report), ...adviceRows(report)], width),
  ];
  return `${lines.join("\n").trimEnd()}\n`;
}
