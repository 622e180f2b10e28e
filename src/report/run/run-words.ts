import { formatDuration } from "../../kernel/units.ts";
import type { Measurements } from "../../measure/measurements.ts";
import { unpublishedPatterns } from "../../measure/updates/measured-keys.ts";
import { formatPatterns } from "../subject.ts";
import type { Report, ReportedRun } from "./report.ts";

/** `config, load:*`; null where all keys are measured, or none was published. */
export function formatKeys(
  runs: readonly { readonly measurements: Pick<Measurements, "dissemination"> }[],
): string | null {
  return formatPatterns(runs.flatMap(({ measurements }) => measurements.dissemination.keys ?? []));
}

/** Names the keys of the workload that no run published; null for none. */
export function formatUnpublished({ runs, scenario }: Report): string | null {
  if (scenario.measure.keys !== undefined || runs[0]?.measurements.dissemination.keys === undefined) return null;
  const kinds = runs.flatMap(({ measurements }) => measurements.dissemination.byKey);
  const patterns = kinds.flatMap(({ pattern, published }) => (pattern !== undefined && published > 0 ? pattern : []));
  const absent = formatPatterns(unpublishedPatterns(scenario, patterns));
  return absent && `not published in the measured time: ${absent}`;
}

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

/** "1 min", or "4 s to 9 s" where runs stopped at different times. */
export function lengthOfRuns({ runs }: Report): string {
  const ends = runs.map((run) => run.measurements.endTime);
  const shortest = formatDuration(ends.reduce((a, b) => Math.min(a, b)));
  const longest = formatDuration(ends.reduce((a, b) => Math.max(a, b)));
  return shortest === longest ? longest : `${shortest} to ${longest}`;
}
