import { timedUpdates } from "../../measure/metrics/metric-values.ts";
import { convergenceCurves, fineCurvePoints } from "../../measure/updates/convergence-curves.ts";
import { timelineOf } from "../charts/bands.ts";
import type { Report } from "../run/report.ts";

/** A report as a series of curves, but for its names. */
export function seriesOf(report: Report, maxPoints = fineCurvePoints) {
  return {
    runs: report.runs.map(({ measurements }) => convergenceCurves(measurements, maxPoints)),
    timeline: timelineOf(report),
    isCutShort: report.interrupted?.isCutShort === true,
    isThinned: report.runs.some(
      ({ measurements: { dissemination } }) => (dissemination.slowest?.length ?? 0) < timedUpdates(dissemination),
    ),
  };
}
