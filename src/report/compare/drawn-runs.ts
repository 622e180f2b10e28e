import {
  type ConvergenceCurves,
  convergenceCurves,
  fineCurvePoints,
} from "../../measure/updates/convergence-curves.ts";
import type { Report } from "../run/report.ts";

export function drawnRuns({ runs }: Pick<Report, "runs">, maxPoints = fineCurvePoints): ConvergenceCurves[] {
  return runs.map(({ measurements }) => convergenceCurves(measurements, maxPoints));
}
