import type { Measurements } from "../../../measure/measurements.ts";
import { traitsOf } from "../../../scenario/metrics/catalog.ts";
import type { ChartAxis, Mark, Picture, Point } from "../../charts/picture.ts";
import { shownRows } from "../../scorecard/layout.ts";
import { havePhases } from "../../scorecard/rows.ts";
import { keysClause } from "../../subject.ts";
import type { Report } from "../report.ts";
import { formatKeys } from "../run-words.ts";
import { runScorecard } from "../summary/run-scorecard.ts";
import { shareAxis } from "./chart-membership.ts";
import { measurementsOf, runConditions, runPicture, seedCurves, tableValues, withMean } from "./chart-parts.ts";

/** How long infos take to arrive: share of all arrivals within a time of the publication. Null without any arrival. */
export function disseminationPicture(report: Report): Picture | null {
  const arrived = {
    ...report,
    runs: report.runs.filter(({ measurements }) => measurements.dissemination.cdf.length > 0),
  };
  const runs = measurementsOf(arrived);
  if (runs.length === 0) return null;
  const x = delayAxis(runs);
  const curves = seedCurves(
    runs.map((run) => arrivalCurve(run, x)),
    "deliveries",
    arrived,
  ).map((curve, index) => ({ ...curve, until: knownUntil(runs[index] ? [runs[index]] : runs) }));
  const panel = {
    x: { ...x, to: 1.08 * x.to },
    y: shareAxis("deliveries made"),
    curves: withMean(curves, arrivalCurves(measurementsOf(report), x)),
    marks: updateMarks(report),
  };
  return deliveryPicture(report, { file: "dissemination", title: "update delivery latency", panels: [panel] });
}

/** A figure with the curve of the deliveries, whose notes name the keys and what was delivered. */
export function deliveryPicture(report: Report, figure: Pick<Picture, "file" | "title" | "panels">): Picture {
  const facts = tableValues(report, "dissemination.delivered");
  if (updateMarks(report).length > 0) facts.push("an update is timed until 99 % of the nodes have it");
  return runPicture(report, { ...figure, facts }, runConditions(report) + keysClause(formatKeys(report.runs)));
}

/** More labels than this would leave the curve no room. */
const maxMarks = 3;

function isPercentileOfT99(metric: string): boolean {
  const { reach, statistic } = traitsOf(metric);
  return reach === 99 && statistic?.startsWith("p") === true;
}

/** The scorecard's times of updates, under its names. The curve is of the whole run, and with a fault they may not be. */
export function updateMarks(report: Report): Mark[] {
  const isDivided = havePhases(report.runs);
  const marks = shownRows(runScorecard(report)).flatMap(({ metric, label, group, cells: [cell] }): Mark[] =>
    isPercentileOfT99(metric ?? "") && cell?.value && !cell.isBad
      ? [{ x: cell.value, label: `${label} ${cell.text}${isDivided ? ` (${group})` : ""}`, kind: "line" }]
      : [],
  );
  return marks.slice(0, maxMarks);
}

/** From a publication on. Logarithmic if a few slow arrivals would otherwise compress all others at the left edge. */
function delayAxis(runs: readonly Measurements[]): ChartAxis & { readonly from: number; readonly to: number } {
  const times = runs.flatMap(({ dissemination }) => dissemination.cdf.map(({ time }) => time));
  const to = times.reduce((a, b) => Math.max(a, b), 0);
  const shortest = times.reduce((least, time) => (time > 0 ? Math.min(least, time) : least), to);
  const medians = runs.map(({ dissemination }) => dissemination.cdf.find(({ share }) => share >= 0.5)?.time ?? 0);
  const logarithmic = to > 10 * Math.max(...medians) && to > 10 * shortest;
  return { title: "time since publication", quantity: "ns", logarithmic, from: logarithmic ? shortest : 0, to };
}

/**
 * From one end of the axis to the other: a logarithmic one has no place for 0, where arrivals are drawn at its edge.
 */
function arrivalCurve(run: Measurements, { from, to }: ReturnType<typeof delayAxis>): Point[] {
  const points = run.dissemination.cdf.map(({ time, share }) => ({ x: Math.max(from, time), y: share }));
  return [{ x: from, y: 0 }, ...points, { x: Math.min(to, knownUntil([run])), y: points.at(-1)?.y ?? 0 }];
}

/** The curves of all runs that owed deliveries, also of those that made none. */
function arrivalCurves(runs: readonly Measurements[], axis: ReturnType<typeof delayAxis>) {
  return runs
    .filter(({ dissemination: { cdf, undelivered } }) => cdf.length + undelivered > 0)
    .map((run) => arrivalCurve(run, axis));
}

/** A complete curve stays so. Any other ends at the age up to which a missing update was followed. */
function knownUntil(runs: readonly Measurements[]): number {
  const ends = runs.flatMap(({ dissemination: { cdf, t100 } }) => {
    const { time = 0, share = 1 } = cdf.at(-1) ?? {};
    return share < 1 ? Math.max(time, t100.max ?? 0) : [];
  });
  return ends.length === 0 ? Number.MAX_SAFE_INTEGER : Math.max(...ends);
}
