import { sum, sumBy } from "../../../kernel/sum.ts";
import { formatCount } from "../../../kernel/units.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import { namesAxis } from "../../charts/axis.ts";
import { timeBands } from "../../charts/bands.ts";
import type { Panel, Picture } from "../../charts/picture.ts";
import { colours } from "../../charts/style.ts";
import { curvePictures } from "../../compare/chart-convergence.ts";
import { drawnRuns } from "../../compare/drawn-runs.ts";
import { faultsClause } from "../../planned-faults.ts";
import { keysClause } from "../../subject.ts";
import { formatKeys } from "../key-kinds.ts";
import type { Report } from "../report.ts";
import { bandwidthPictures } from "./chart-bandwidth.ts";
import { bytesPerNodePictures } from "./chart-bytes-per-node.ts";
import { aboutUpdateTimes, disseminationPicture, updateMarks } from "./chart-dissemination.ts";
import { gaugePictures } from "./chart-gauges.ts";
import { membershipPicture } from "./chart-membership.ts";
import { headingOf, measurementsOf, runConditions, tableValues } from "./chart-parts.ts";
import { topologyPicture } from "./chart-topology.ts";
import { updatesPicture } from "./chart-updates.ts";

/** The pictures for which the report has anything to show, in the order of reading. */
export function runPictures(report: Report, hasReplay = false): Picture[] {
  const { runs, scenario } = report;
  const curves = runCurves(report);
  const membership = membershipPicture(report);
  const offPage = (picture: Picture | null) => picture && { ...picture, isOffPage: true };
  const inReplay = (picture: Picture | null) => (hasReplay ? offPage(picture) : picture);
  const dissemination = disseminationPicture(report);
  const side = { runs, scenario, label: "", name: scenario.name };
  const updates = updatesPicture([side], { heading: scenario.name, notes: [runConditions(report)] });
  const withFaults = runConditions(report) + faultsClause([scenario]);
  const deliveries = curves.find(({ file }) => file === "dissemination");
  const hasKeys = measurementsOf(report).some(({ dissemination }) => dissemination.keys);
  const convergence =
    deliveries && (hasKeys || membership === null)
      ? keysPicture(report, { deliveries, updates, membership })
      : membership && { ...membership, file: "convergence" };
  return [
    ...gaugePictures([side], scenario.name),
    // The first file gets `charts.title`. The page shows the panels of `convergence` one by one.
    offPage(convergence),
    dissemination ?? deliveries ?? null,
    updates,
    membership && { ...membership, isOptional: true, isOffPage: hasReplay && hasKeys && deliveries !== undefined },
    ...bandwidthPictures(report),
    ...curves
      .filter(({ file }) => file === "tail" || file === "detection")
      .map((picture) => ({ ...picture, isOptional: picture.file === "tail" && picture.isOffPage === true })),
    inReplay(topologyPicture([side], { heading: headingOf(report, "topology"), notes: [withFaults] })),
    ...bytesPerNodePictures(report).map(inReplay),
    inReplay(hopsPicture(report)),
    ...curves.filter(({ file }) => file === "bytes").map(offPage),
  ].filter((picture) => picture !== null);
}

/** `convergence` of the user's keys. Membership is drawn only if it fell or stayed incomplete. */
function keysPicture(
  report: Report,
  { deliveries, updates, membership }: { deliveries: Picture; updates: Picture | null; membership: Picture | null },
): Picture {
  const runs = measurementsOf(report);
  const isSpare = runs.every(staysComplete);
  // In released CSV files, the rows of the figure `convergence` are those of membership, where there is any.
  const name = membership ? "dissemination" : "convergence";
  // So are the axes in released scenarios, none of which has a warm-up.
  const ownsAxes = membership !== null && !report.scenario.warmup;
  const marks = updateMarks(report);
  const panels: Panel[] = [
    ...deliveries.panels.map((panel) => ({ ...panel, name, marks, ownsAxes: !ownsAxes })),
    ...(updates?.isOffPage === false ? updates.panels : []).map((panel) => ({ ...panel, name: "updates" })),
    ...(membership?.panels ?? []).map((panel) => ({ ...panel, name: "convergence", isSpare, ownsAxes })),
  ];
  const [conditions = "", ...rest] = deliveries.notes;
  const facts = [
    ...tableValues(report, "dissemination.delivered"),
    ...(marks.length > 0 ? [aboutUpdateTimes] : []),
  ].join(" · ");
  return {
    file: "convergence",
    hasSvg: membership === null,
    title: "convergence",
    heading: headingOf(report, "convergence"),
    notes: [conditions + keysClause(formatKeys(report.runs)), ...rest, facts],
    panels,
  };
}

/** A restarted node is unknown for a moment, which a curve over the whole run cannot show. */
function staysComplete({ membership: { complete, changes }, endTime }: Measurements): boolean {
  const lengthOf = (time: number, index: number) => (changes[index + 1]?.time ?? endTime) - time;
  return complete && changes.every(({ time, complete }, index) => complete || lengthOf(time, index) < endTime / 200);
}

function runCurves(report: Report): Picture[] {
  const { name } = report.scenario;
  const runs = drawnRuns(report);
  const series = {
    label: "",
    name,
    runs,
    bound: null,
    loss: null,
    isCutShort: report.interrupted?.isCutShort === true,
  };
  return curvePictures([series], { heading: name, notes: [runConditions(report)], bands: timeBands([report]) });
}

/** Over how many hops infos arrive, as shares of all arrivals; several seeds are counted together. */
function hopsPicture(report: Report): Picture | null {
  const lists = measurementsOf(report).map(({ hops }) => hops);
  const length = Math.max(...lists.map((list) => list.findLastIndex((count) => count > 0) + 1));
  const hops = Array.from({ length }, (_, index) => sumBy(lists, (list) => list[index] ?? 0));
  const arrivals = sum(hops);
  if (arrivals === 0) return null;
  const points = hops.map((count, x) => ({ x, y: count / arrivals }));
  const title = "hops per delivery";
  const together = lists.length > 1 ? ` in ${lists.length} seeds together` : "";
  const later = sumBy(measurementsOf(report), ({ dissemination }) => dissemination.account?.afterEnd ?? 0);
  const omitted = later > 0 ? `, without ${formatCount(later)} after the end of the run` : "";
  return {
    file: "hops",
    title,
    heading: headingOf(report, title),
    notes: [runConditions(report), `${formatCount(arrivals)} deliveries${together}${omitted}`],
    panels: [
      {
        x: {
          ...namesAxis(
            "hops",
            points.map(({ x }) => `${x}`),
          ),
          ...(hops[0] === 0 && { min: 0.5 }),
        },
        y: {
          title: "share of deliveries",
          quantity: "share",
          ...(later > 0 && { ownTitle: "deliveries within the run" }),
        },
        curves: [
          { label: "", name: report.scenario.name, points, kind: "bars", look: { colour: colours.first }, width: 0 },
        ],
      },
    ],
  };
}
