import { convergenceCurves, fineCurvePoints } from "../../measure/convergence-curves.ts";
import type { Picture } from "../charts/picture.ts";
import { curvePictures } from "../compare/chart-convergence.ts";
import { bandwidthPictures } from "./chart-bandwidth.ts";
import { bytesPerNodePicture } from "./chart-bytes-per-node.ts";
import { disseminationPicture } from "./chart-dissemination.ts";
import { gaugePictures } from "./chart-gauges.ts";
import { hopsPicture } from "./chart-hops.ts";
import { membershipPicture } from "./chart-membership.ts";
import { faultBands, headingOf, measurementsOf, runConditions } from "./chart-parts.ts";
import { topologyPicture } from "./chart-topology.ts";
import type { Report } from "./report.ts";

/** The pictures for which the report has anything to show, in the order of reading. */
export function runPictures(report: Report, hasReplay = false): Picture[] {
  const { runs, scenario } = report;
  const curves = runCurves(report);
  const membership = membershipPicture(report);
  const offPage = (picture: Picture | null) => picture && { ...picture, isOffPage: true };
  const inReplay = (picture: Picture | null) => (hasReplay ? offPage(picture) : picture);
  const dissemination = disseminationPicture(report);
  return [
    ...gaugePictures([{ label: "", runs }], scenario.name),
    dissemination ? inReplay(membership) : membership,
    ...bandwidthPictures(report).map(inReplay),
    dissemination,
    ...curves
      .filter(({ file }) => file === "tail" || file === "detection")
      .map((picture) => ({ ...picture, isOptional: picture.isOffPage === true })),
    topologyPicture([{ ...report, label: "", name: scenario.name }], {
      heading: headingOf(report, "topology"),
      notes: [runConditions(report)],
    }),
    inReplay(bytesPerNodePicture(report)),
    inReplay(hopsPicture(report)),
    // Under the names that they have in a comparison.
    offPage(membership && { ...membership, file: "membership", isOptional: true }),
    ...curves
      .filter(({ file }) => file === "dissemination" && membership === null)
      .map((picture) => offPage({ ...picture, file: "convergence", hasSvg: true, isOptional: false })),
    ...curves.filter(({ file }) => file === "bytes").map(offPage),
  ].filter((picture) => picture !== null);
}

function runCurves(report: Report): Picture[] {
  const { name } = report.scenario;
  const measured = measurementsOf(report);
  const runs = measured.map((run) => convergenceCurves(run, fineCurvePoints));
  const series = {
    label: "",
    name,
    runs,
    bound: null,
    loss: null,
    isCutShort: report.interrupted?.isCutShort === true,
  };
  return curvePictures([series], { heading: name, notes: [runConditions(report)], faults: faultBands(measured) });
}
