import { convergenceCurves, fineCurvePoints } from "../../measure/convergence-curves.ts";
import type { Picture } from "../charts/picture.ts";
import { gaugePictures } from "../run/chart-gauges.ts";
import { faultBands } from "../run/chart-parts.ts";
import { metricNamed } from "../run/record.ts";
import { visibleLine } from "../safe-text.ts";
import { lossOf } from "../scorecard/standing.ts";
import { comparisonPicture, trafficPictures } from "./chart-comparison.ts";
import { convergencePictures } from "./chart-convergence.ts";
import { type ComparedReports, comparisonName, formatConditions, onlyPair } from "./comparison-report.ts";
import { lossLabel } from "./delivery-gap.ts";
import { meanValueOf } from "./mean-value.ts";
import { type ComparedReport, levelName } from "./sides.ts";

/** All figures of a comparison. */
export function comparisonPictures(compared: ComparedReports): Picture[] {
  const sides = compared.table.sides.map((side) => {
    const caveat = lossLabel(lossOf(compared.table.standing, side.side));
    return { ...side, ...seriesNames(side), ...(caveat && { caveat }) };
  });
  const words = { heading: visibleLine(comparisonName(compared), 80), notes: [formatConditions(compared.table)] };
  const [a, b] = sides;
  return [
    ...gaugePictures(sides, words.heading),
    ...curvesOfSides(compared, words),
    ...(a && b && onlyPair(compared) ? [comparisonPicture(a, b)] : []),
    ...trafficPictures(sides, words),
  ];
}

/** `ring, loss 5 %` for `overlay=ring, loss=5 %`. */
export function seriesNames({ side }: Pick<ComparedReport, "side">): { label: string; name: string } {
  const parts = side.name.split(", ").map((part) => {
    const [, field, value = ""] = /^([\w.]+)=(.+)$/.exec(part) ?? [];
    return field === undefined ? part : levelName(field, value).name;
  });
  return { label: parts.join(", "), name: side.title ?? parts.join(", ") };
}

function curvesOfSides(compared: ComparedReports, words: Pick<Picture, "heading" | "notes">): Picture[] {
  const { sides, standing } = compared.table;
  const series = sides.map(({ side, runs, report }) => ({
    ...seriesNames({ side }),
    runs: runs.map(({ measurements }) => convergenceCurves(measurements, fineCurvePoints)),
    bound: meanValueOf(runs, metricNamed("bound.time")).value,
    isCutShort: report.interrupted?.isCutShort === true,
    loss: lossLabel(lossOf(standing, side)),
  }));
  const runs = sides.flatMap(({ runs }) => runs.map(({ measurements }) => measurements));
  // If a fault ends at different times on different sides, only its start is marked.
  const endsAlike = (end: number) => runs.every(({ faults }) => faults.some(({ to }) => to === end));
  const faults = faultBands(runs);
  return convergencePictures(series, {
    ...words,
    faults: faults.map(({ from, to }, index) => ({
      from,
      to: endsAlike(to) ? to : from,
      label: index === 0 ? "fault" : "",
    })),
  });
}
