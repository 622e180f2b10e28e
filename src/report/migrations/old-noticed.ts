import { isRecord } from "../../kernel/json.ts";
import { changedAt, type Members } from "./renamed.ts";

/**
 * Up to 0.8.0, runs with lasting connections called `fault.closed` by the name `fault.noticed`. This renames it in a
 * report, a baseline or a journal's line, whose `metrics` tell whether it is of such runs.
 */
export function withClosedMetric<Stored>(stored: Stored, metrics: unknown): Stored {
  const isOld = isRecord(metrics) && "fault.cutOff" in metrics && !("fault.closed" in metrics);
  return isOld ? (renamed(stored) as Stored) : stored;
}

/** Also drops the time of a first suspicion or broken connection, which stood in for a fault that severs nothing. */
export function withClosedInReport<Report>(report: Report): Report {
  const [first]: unknown[] = isRecord(report) && Array.isArray(report.runs) ? report.runs : [];
  const present = changedAt(report, "runs[]", (run) => {
    const { aroundFaults: around, faults } = Object(run.measurements);
    if (!isRecord(around)) return run;
    const isFirstSign = (fault: Members) => {
      const { severs, time } = Object(Object(Object(fault).impact).detection);
      return severs === false && time === Object(around.noticed).value;
    };
    const time = Array.isArray(faults) && faults.some(isFirstSign) ? null : around.noticed;
    const times = around.cutOff === null ? { noticed: time, closed: null } : { noticed: null, closed: time };
    const measured = changedAt(run, "measurements.aroundFaults", () => ({ ...around, ...times }));
    return time ? measured : changedAt(measured, "metrics", (metrics) => ({ ...metrics, "fault.noticed": null }));
  });
  return withClosedMetric(present, Object(first).metrics);
}

function renamed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(renamed);
  if (isRecord(value)) return Object.fromEntries(Object.entries(value).map(renamed) as [string, unknown][]);
  return value === "fault.noticed" ? "fault.closed" : value;
}
