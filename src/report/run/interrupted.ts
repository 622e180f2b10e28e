import { formatDuration } from "../../kernel/units.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { countOf } from "../format.ts";
import { buildReport, type FailedRun, type Report, type Run } from "./report.ts";

/** The report of a scenario whose runs were not all finished. It judges nothing. */
export function interruptedReport(
  scenario: Scenario,
  {
    runs,
    failed,
    isCutShort,
  }: { readonly runs: readonly Run[]; readonly failed: readonly FailedRun[]; readonly isCutShort: boolean },
): Report {
  return {
    ...buildReport(scenario, isCutShort ? runs.map(withOpenDeliveries) : runs, failed),
    verdicts: [],
    interrupted: { isCutShort },
  };
}

/** Keeps the curve of dissemination below 100 % while deliveries are under way. */
function withOpenDeliveries(run: Run): Run {
  const { dissemination } = run.measurements;
  const { done = 0, missed = 0, underWay = 0, obstacle } = dissemination.account ?? {};
  // The curve already allows for those that the run gave up waiting for.
  const decided = underWay === 0 || obstacle ? 1 : (done + missed) / (done + missed + underWay);
  const cdf = dissemination.cdf.map(({ time, share }) => ({ time, share: share * decided }));
  return { ...run, measurements: { ...run.measurements, dissemination: { ...dissemination, cdf } } };
}

/** Whether a metric has no value only so far: it may still get one after the moment of the interrupt. */
export function isPending(metric: string, { interrupted, runs: [run] }: Report): boolean {
  if (!interrupted?.isCutShort || run === undefined) return false;
  const { done, owed } = run.measurements.dissemination.account ?? {};
  return ["dissemination.delivered", "dissemination.undecided"].includes(metric)
    ? done !== owed
    : run.metrics[metric] === null;
}

/** What the figures of an interrupted report cover; null for any other. */
export function formatInterruption({ interrupted, runs, scenario }: Report): string | null {
  if (interrupted === undefined) return null;
  const endTime = runs[0]?.measurements.endTime ?? 0;
  if (!interrupted.isCutShort) return `${runs.length} of ${countOf(scenario.seeds.length, "seed")} finished`;
  return `stopped at ${formatDuration(endTime)} of ${formatDuration(scenario.duration)}, so what is missing may yet arrive`;
}
