import type { MetricValues } from "../../measure/metrics/metric-values.ts";
import {
  type ConvergenceCurves,
  type CurvePoint,
  convergenceCurves,
  fineCurvePoints,
} from "../../measure/updates/convergence-curves.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Report } from "../run/report.ts";

export interface DrawnRun extends ConvergenceCurves {
  /** The wire bytes that the scorecard counts: it starts with the window, and ends at `bytes.wire`. */
  readonly measured?: readonly CurvePoint[];
}

export function drawnRuns(
  { scenario, runs }: Pick<Report, "scenario" | "runs">,
  maxPoints = fineCurvePoints,
): DrawnRun[] {
  return runs.map(({ measurements, metrics }) =>
    withMeasuredBytes(convergenceCurves(measurements, maxPoints), metrics, scenario),
  );
}

/** A window need not begin or end on a point of the curve, so its ends come from the metrics. */
export function withMeasuredBytes(
  curves: ConvergenceCurves,
  metrics: MetricValues,
  { measure }: Pick<Scenario, "measure">,
): DrawnRun {
  const [{ wire }, total] = [curves, metrics["bytes.wire"]];
  if (wire === undefined || total == null) return curves;
  const [end, all] = wire.at(-1) ?? [0, 0];
  const [from, to] = [Math.min(end, measure.from ?? 0), Math.min(end, measure.to ?? end)];
  const before =
    to === end ? all - total : (metrics["warmup.wire"] ?? wire.findLast(([time]) => time <= from)?.[1] ?? 0);
  const counted = (time: number, bytes: number) =>
    time >= to ? total : time <= from ? 0 : Math.max(0, Math.min(total, bytes - before));
  const points = [...new Map([...wire, [from, 0], [to, 0]])].sort(([a], [b]) => a - b);
  return { ...curves, measured: points.map(([time, bytes]) => [time, counted(time, bytes)]) };
}
