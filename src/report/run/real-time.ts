import { formatDuration } from "../../kernel/units.ts";
import type { Report, ReportedRun } from "./report.ts";

/** The clock of the runs: `virtual time`, or real time. */
export function formatClock({ runs }: Pick<Report, "runs">): string {
  return runs.some(({ real }) => real !== undefined) ? "real time over gRPC" : "virtual time";
}

/** How late the process was in a run in real time; null for a simulated run. */
export function formatLag({ real }: Pick<ReportedRun, "real">): string | null {
  if (real === undefined) return null;
  const { mean, max } = real.lag;
  return `on average the process was late by ${formatDuration(mean)}, and never by more than ${formatDuration(max)}`;
}

/** Which runs in real time do not count, and why; null when all do. */
export function formatLateRuns({ runs }: Pick<Report, "runs">): string | null {
  const late = runs.filter(({ real }) => real?.counts === false).map(({ seed }) => seed);
  if (late.length === 0) return null;
  const which = runs.length === 1 ? "this run" : `${late.length === 1 ? "seed" : "seeds"} ${late.join(", ")}`;
  return `${which}: the machine was too busy, or is too slow for this cluster`;
}
