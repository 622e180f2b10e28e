import type { Time } from "../../../kernel/time.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import type { ReportedScenario } from "../reported-scenario.ts";

// A longer run is advised only where the run shows that something was still changing.

export function longerRun({ endTime }: Measurements, { duration, stop }: ReportedScenario): string {
  return `try a longer \`${stop !== null && endTime < duration ? "stop.settle" : "duration"}\``;
}

/** Whether the run ended less than `measure.settle` after this time. */
export function isNearEnd(time: Time, { endTime }: Measurements, { measure }: ReportedScenario): boolean {
  return endTime - time <= measure.settle;
}

/** When membership or the open connections last reached a new high. Dials that lead nowhere are no progress. */
export function lastProgress({ membership, connections }: Measurements): Time {
  const known = membership.series.reduce((a, b) => (b.share > a.share ? b : a), { time: 0, share: 0 });
  const connected = connections.series.reduce((a, b) => (b.open > a.open ? b : a), { time: 0, open: 0 });
  return Math.max(known.time, connected.time);
}
