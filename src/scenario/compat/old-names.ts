// The names that results had at commit 2e5641a. They are added where a result leaves gossipsim, and taken off where one
// comes in.
import { changedAt, type Members, type Renamed, under, withOldNames } from "./renamed.ts";

export const renamedInScenario: readonly Renamed[] = [
  ["expect[].metric", "figure"],
  ["tolerances[].metrics", "figures"],
];

const renamedInRun: readonly Renamed[] = [
  ["metrics", "figures"],
  ["measurements.expected", "promised"],
];

export const renamedInReport: readonly Renamed[] = [
  ...under("scenario", renamedInScenario),
  ...under("runs[]", renamedInRun),
  ["verdicts[].metric", "figure"],
  ["verdicts[].met", "kept"],
  ["verdicts[].bounds[].met", "kept"],
];

/** The renamed members of the library's `Comparison` and of its JSON, which lacks some of them. */
export const renamedInComparison: readonly Renamed[] = [
  ["before.runs[].metrics", "figures"],
  ["after.runs[].metrics", "figures"],
  ["changes[].metric", "figure"],
  ["divergences[].divergence", "parting"],
  ["divergences", "partings"],
];

export const renamedInCheck: readonly Renamed[] = [
  ["counts.ok", "kept"],
  ["counts.violated", "broken"],
  ["scenarios[].expectations[].met", "kept"],
  ["scenarios[].expectations", "promises"],
  ...under("scenarios[].baseline", renamedInComparison),
];

export function withOldRunNames<Run>(run: Run): Run {
  return changedAt(withOldNames(run, renamedInRun), "measurements", withOpenFaults);
}

export function withOldReportNames<Report>(report: Report): Report {
  return changedAt(withOldNames(report, renamedInReport), "runs[].measurements", withOpenFaults);
}

/** A report that was migrated has its own. */
function withOpenFaults(measurements: Members): Members {
  if ("openFaults" in measurements) return measurements;
  const faults = measurements.faults as readonly { readonly to: number | null; readonly words: string }[];
  return {
    ...measurements,
    openFaults: [...new Set(faults.filter(({ to }) => to === null).map(({ words }) => words))],
  };
}
