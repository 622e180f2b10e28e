import { formatDuration } from "../../kernel/units.ts";
import { countOf } from "../format.ts";
import { clockInWords, lateRunsInWords } from "./real-time.ts";
import { countSeeds, type Report } from "./report.ts";

/** A line of a summary on the terminal. */
export type Row = readonly [label: string, text: string];

export function headline(report: Report): string {
  const { name, cluster } = report.scenario;
  return `${name}: ${countOf(cluster.nodes, "node")}, ${countSeeds(report)}, ${lengthOfRuns(report)} of ${clockInWords(report)}`;
}

/** "1 min", or "4 s to 9 s" where runs stopped at different times. */
export function lengthOfRuns({ runs }: Report): string {
  const ends = runs.map((run) => run.measurements.endTime);
  const shortest = formatDuration(ends.reduce((a, b) => Math.min(a, b)));
  const longest = formatDuration(ends.reduce((a, b) => Math.max(a, b)));
  return shortest === longest ? longest : `${shortest} to ${longest}`;
}

/** What a reader must know before trusting the numbers. */
export function warningRows(report: Report): Row[] {
  const late = lateRunsInWords(report);
  return [
    ...(report.failed ?? []).map(({ seed, reason }): Row => ["INCOMPLETE", `seed ${seed} failed: ${reason}`]),
    ...(late === null ? [] : [["DOES NOT COUNT", late] as const]),
    ...report.scenario.remarks.map((remark): Row => ["remark", remark]),
  ];
}
