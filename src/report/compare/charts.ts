import { convergenceCurves } from "../../measure/convergence-curves.ts";
import type { Picture } from "../charts/picture.ts";
import { gaugePictures } from "../run/chart-gauges.ts";
import { faultBands } from "../run/chart-parts.ts";
import { metricNamed } from "../run/record.ts";
import { visibleLine } from "../safe-text.ts";
import { lossOf } from "../scorecard/standing.ts";
import { convergencePicture } from "./chart-convergence.ts";
import { type ComparedReports, comparisonName, formatConditions } from "./comparison-report.ts";
import { lossLabel } from "./delivery-gap.ts";
import { meanValueOf } from "./mean-value.ts";

/** The convergence curves of all sides in one picture. */
export function sidesPicture(compared: ComparedReports): Picture | null {
  const { sides, standing } = compared.table;
  const series = sides.map(({ side, runs, report }) => ({
    label: side.name,
    runs: runs.map(({ measurements }) => convergenceCurves(measurements, "wire")),
    bound: meanValueOf(runs, metricNamed("bound.time")).value,
    isCutShort: report.interrupted?.isCutShort === true,
    loss: lossLabel(lossOf(standing, side)),
  }));
  const runs = sides.flatMap(({ runs }) => runs.map(({ measurements }) => measurements));
  // If a fault ends at different times on different sides, only its start is marked.
  const endsAlike = (end: number) => runs.every(({ faults }) => faults.some(({ to }) => to === end));
  const faults = faultBands(runs);
  return convergencePicture(series, {
    heading: visibleLine(comparisonName(compared), 80),
    notes: [formatConditions(compared.table)],
    bytes: "wire bytes",
    faults: faults.map(({ from, to }, index) => ({
      from,
      to: endsAlike(to) ? to : from,
      label: index === 0 ? "fault" : "",
    })),
  });
}

export function sidesGaugePictures(compared: ComparedReports): Picture[] {
  const sides = compared.table.sides.map(({ name, runs }) => ({ name: visibleLine(name, 48), runs }));
  const scenarios = new Set(compared.table.sides.map(({ report }) => report.scenario.name));
  return gaugePictures(sides, visibleLine([...scenarios].join(", "), 60));
}
