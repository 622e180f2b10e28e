import { mean } from "../../../kernel/sum.ts";
import { formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import { withKindMetrics } from "../../../measure/metrics/kind-metrics.ts";
import { median, quantile } from "../../../measure/stats/statistics.ts";
import type { CurvePoint } from "../../../measure/updates/convergence-curves.ts";
import type { Curve, Mark, Picture, Point } from "../../charts/picture.ts";
import { colours } from "../../charts/style.ts";
import { wholeRunLabel } from "../../charts/whole-run.ts";
import { endApart, overSeeds } from "../../compare/curve-panels.ts";
import { meanValueOf } from "../../compare/mean-value.ts";
import { metricNamed } from "../../metric-named.ts";
import { rowLabel } from "../../scorecard/rows.ts";
import { formatSubject } from "../../subject.ts";
import { countSeeds, type Report } from "../report.ts";
import { formatClock, lengthOfRuns } from "../run-words.ts";

export function measurementsOf({ runs }: Pick<Report, "runs">): readonly Measurements[] {
  return runs.map((run) => run.measurements);
}

/** "thirteen-regions: bytes per node", the name cut where the whole would not fit on one line. */
export function headingOf({ scenario: { name } }: Report, shows: string): string {
  const room = 84 - shows.length;
  return `${name.length <= room ? name : `${name.slice(0, room - 1)}…`}: ${shows}`;
}

/** "195 nodes · seed 1 · 60 s of virtual time". */
export function runConditions(report: Report): string {
  return `${countOf(report.scenario.cluster.nodes, "node")} · ${countSeeds(report)} · ${lengthOfRuns(report)} of ${formatClock(report)} · ${formatSubject([report.scenario])}`;
}

/** A figure of a run. Its `facts` make a line below the conditions. */
export function runPicture(
  report: Report,
  { facts, ...figure }: Pick<Picture, "file" | "title" | "panels"> & { readonly facts: readonly string[] },
  conditions = runConditions(report),
): Picture {
  const notes = [conditions, facts.join(" · ")].filter(Boolean);
  return { ...figure, heading: headingOf(report, figure.title), notes };
}

/** The curve of a single run, or those of several runs behind that of the median run. */
export function seedCurves(
  curves: readonly (readonly Point[])[],
  label: string,
  { scenario, runs }: Pick<Report, "scenario" | "runs">,
): Curve[] {
  const [only = []] = curves;
  const first = { kind: "steps" as const, look: { colour: colours.first }, width: 2.5, name: scenario.name };
  if (curves.length === 1) return [{ ...first, label: "", points: only }];
  return [
    ...curves.map(
      (points, index): Curve => ({
        label: "one seed each",
        name: `seed ${runs[index]?.seed}`,
        width: 1,
        points,
        kind: "steps",
        look: { colour: colours.one },
      }),
    ),
    { ...first, label: `${label}, median`, points: medianCurve(curves) },
  ];
}

/** Where seeds end at different shares, it is their mean that ends at the scorecard's, and so it leads. */
export function withMean(curves: readonly Curve[], bySeed: readonly (readonly Point[])[]): readonly Curve[] {
  const steps = bySeed.map(stepsOf);
  if (!endApart(steps)) return curves;
  const { points, kind } = overSeeds(steps, "steps", mean);
  const until = curves.at(-1)?.until ?? 0;
  return [
    ...curves.map((curve) => ({ ...curve, width: 1 })),
    { label: "mean", points, kind, look: { colour: colours.second }, width: 3, until },
  ];
}

function stepsOf(points: readonly Point[]): CurvePoint[] {
  return points.map(({ x, y }) => [x, y]);
}

/** The share that half of the runs have reached, so that the curve reaches each share at the median of their times. */
function medianCurve(curves: readonly (readonly Point[])[]): Point[] {
  const descending = (shares: number[]) => shares.toSorted((a, b) => b - a);
  const reachedByHalf = (shares: number[]) => quantile(descending(shares), 50) ?? 0;
  return overSeeds(curves.map(stepsOf), "steps", reachedByHalf).points;
}

/** When runs reached something, if half of them did: the median, with a word on those that did not. */
export function markAt(times: readonly (number | null)[], what: string): Mark[] {
  const never = times.filter((time) => time === null).length;
  const time = median(times.map((time) => time ?? Number.POSITIVE_INFINITY));
  if (time === null || time === Number.POSITIVE_INFINITY) return [];
  const among = times.length > 1 ? ` (median${never > 0 ? `, ${never} never` : ""})` : "";
  return [{ x: time, label: `${what} ${formatDuration(time)}${among}`, kind: "line" }];
}

/** "busiest node 4.61 KiB/s": rows of the scorecard, for a figure's notes. */
export function tableValues(report: Report, ...metrics: string[]): string[] {
  const runs = report.runs.map(withKindMetrics);
  return metrics.flatMap((metric) => {
    const { value, words } = meanValueOf(runs, metricNamed(metric));
    return value === null ? [] : `${wholeRunLabel(rowLabel(metric), metric, runs)} ${words}`;
  });
}
