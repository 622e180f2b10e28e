import { formatDuration } from "../../../kernel/units.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import { timeBands } from "../../charts/bands.ts";
import type { ChartAxis, Mark, Picture, Point } from "../../charts/picture.ts";
import { rowLabel } from "../../scorecard/rows.ts";
import type { Report } from "../report.ts";
import { markAt, measurementsOf, runPicture, seedCurves, withMean } from "./chart-parts.ts";

/** Share of membership known over time; several seeds behind their median. */
export function membershipPicture(report: Report): Picture | null {
  const runs = measurementsOf(report);
  if (runs.every(({ membership }) => membership.series.length === 0)) return null;
  const end = Math.max(...runs.map(endOfInterest));
  const bySeed = runs.map((run) => membershipCurve(run, Math.min(end, run.endTime)));
  const lastEnd = Math.max(...runs.map(({ endTime }) => endTime));
  const facts = [
    ...(end < lastEnd ? [`the chart ends at ${formatDuration(end)}; the rest of the run is flat`] : []),
    ...(!report.interrupted?.isCutShort && runs.every(({ membership }) => membership.time === null)
      ? ["membership was never complete"]
      : []),
  ];
  const panel = {
    x: timeAxis,
    y: shareAxis("membership known"),
    curves: withMean(seedCurves(bySeed, "share known", report), bySeed).map((curve) => ({ ...curve, until: lastEnd })),
    bands: timeBands([report], end),
    marks: marksOf(runs),
  };
  return runPicture(report, { file: "membership", title: "membership known over time", facts, panels: [panel] });
}

export const timeAxis: ChartAxis = { title: "virtual time", quantity: "ns" };

export function shareAxis(title: string): ChartAxis {
  return { title, quantity: "share", to: 1 };
}

/**
 * Where the time axis ends: a cold start of one second would be a wall at the left of a minute, so when nothing moves
 * after the first part of a run, the axis ends a little after it.
 */
function endOfInterest({ endTime, membership, settled, faults }: Measurements): number {
  const moves = membership.series.filter(({ share }, index, all) => share !== all[index - 1]?.share);
  const lastMove = [...moves, ...membership.changes].reduce((last, { time }) => Math.max(last, time), 0);
  const last = faults.reduce((last, { from, to }) => Math.max(last, to ?? from), lastMove);
  const end = 1.15 * (settled.time !== null && settled.time <= last * 4 ? Math.max(last, settled.time) : last);
  return end <= 0 || end > endTime * 0.6 ? endTime : end;
}

/** Membership over time, starting at 0 and extended to `end`. */
function membershipCurve({ membership: { series } }: Measurements, end: number): Point[] {
  const points = series.filter(({ time }) => time <= end).map(({ time, share }) => ({ x: time, y: share }));
  return [{ x: 0, y: 0 }, ...points, { x: end, y: points.at(-1)?.y ?? 0 }];
}

/** Losses of one run are named while they are few. */
function marksOf(runs: readonly Measurements[]): Mark[] {
  const changes = runs.length === 1 ? runs.flatMap(({ membership }) => membership.changes) : [];
  const completions = runs.map(({ membership }) => membership.time);
  const settlings = runs.map(({ settled }) => settled.time);
  // The scorecard's time then counts from the late start, and the axis does not.
  const label = runs.some(({ membership }) => membership.lateStart) ? "complete at" : rowLabel("membership.time");
  const ofChanges = changes.flatMap(({ time, complete }) => markAt([time], complete ? "regained" : "lost"));
  return [...markAt(completions, label), ...(changes.length > 4 ? [] : ofChanges), ...markAt(settlings, "settled")];
}
