import { formatDuration } from "../../../kernel/units.ts";
import { SlowestUpdates } from "../../../measure/spread/slowest-updates.ts";
import type { ConvergenceCurves } from "../../../measure/updates/convergence-curves.ts";
import { isWide } from "../../charts/axis.ts";
import { bandsOf } from "../../charts/bands.ts";
import { valuesOn } from "../../charts/panel.ts";
import type { Curve, Look, Panel, Picture, Point, PointLabel } from "../../charts/picture.ts";
import { categoryLooks } from "../../charts/style.ts";
import { type ConvergenceSeries, endOf } from "../../compare/curve-panels.ts";
import type { TablePlace } from "../../scorecard/standing.ts";

export interface UpdateSeries extends Pick<ConvergenceSeries, "label" | "name" | "runs" | "timeline"> {
  readonly place?: TablePlace | undefined;
  /** Some run timed more updates than its curve keeps. */
  readonly isThinned?: boolean;
}

/**
 * How long updates took, by their time of publication: where a fault shows on the user's keys. Like the scorecard, it
 * has a panel for each condition. Without faults it is optional and off the page, and null for a single update.
 */
export function updatesPicture(
  all: readonly UpdateSeries[],
  { heading, notes, ...words }: Pick<Picture, "heading" | "notes" | "legendTitle">,
): Picture | null {
  const hasFaults = all.some(isFaulty);
  const runs = all.flatMap(({ runs }) => runs);
  if (!runs.some(({ updates = [] }) => updates.length > (hasFaults ? 0 : 1))) return null;
  const conditionOf = ({ place }: UpdateSeries) =>
    hasFaults ? [place?.setting, place?.faults].filter(Boolean).join(", ") : "";
  const conditions = [...new Set(all.filter((one) => isFaulty(one) || !hasFaults).map(conditionOf))];
  const columns = [...new Set(all.map(({ place }) => place?.column))];
  const groups = conditions.map((title) => {
    const series = all.filter((one) => conditionOf(one) === title);
    const looks = categoryLooks(title ? columns.length : series.length);
    const curves = series.map(({ label, name = label, place, runs }, index): Curve => {
      const points = pointsOf(runs);
      return {
        ...(title && place ? { label: place.column } : { label, name }),
        points,
        ...(hasFaults ? { kind: "steps", width: 1 } : { kind: "dots" }),
        radius: points.length > 3 ? 2.5 : 5,
        look: looks[title ? columns.indexOf(place?.column) : index] as Look,
      };
    });
    return { title, curves, timelines: series.map(({ timeline }) => timeline) };
  });
  const times = valuesOn({ curves: groups.flatMap(({ curves }) => curves) }, "y");
  const [least, most] = [Math.min(...times), Math.max(...times)];
  const scale = isWide(times) ? { logarithmic: true, from: least / 1.5, to: 1.5 * most } : { max: 1.15 * most };
  const end = endOf(all);
  const hasSeeds = runs.length > all.length;
  const usualTitle = hasSeeds ? "update time, worst seed" : all.some((one) => one.isThinned) && "slowest update time";
  // A fault's row "slowest update" is timed to all nodes.
  const ownTitle = hasFaults ? "time to 99 % of nodes" : usualTitle;
  const title = "update times over the run";
  const about = `time to 99 % of the nodes, for the slowest update of each moment${hasFaults && hasSeeds ? " in any seed" : ""}`;
  return {
    ...words,
    file: "updates",
    title,
    heading: heading && `${heading}: ${title}`,
    notes: [...notes, about],
    panels: groups.map(
      ({ title, curves, timelines }): Panel => ({
        ...(title && { title }),
        x: { title: "time of publication", quantity: "ns", from: 0, to: end },
        y: { title: "update time", quantity: "ns", ...scale, ...(ownTitle && { ownTitle }) },
        curves,
        bands: bandsOf(timelines, end),
        ...(hasFaults && { labels: peakLabel(curves) }),
      }),
    ),
    ...(groups.length > 3 && { columns: 2 }),
    ...(conditions[0] && { legendTitle: all[0]?.place?.field ?? "" }),
    isOptional: !hasFaults,
    isOffPage: !hasFaults,
  };
}

function isFaulty({ timeline }: UpdateSeries): boolean {
  return timeline.faults.some(({ length }) => length > 0);
}

function pointsOf(runs: readonly ConvergenceCurves[]): Point[] {
  const slowest = new SlowestUpdates();
  for (const { updates = [] } of runs) for (const one of updates) slowest.add(one);
  return slowest.list().map(({ publishedAt, took, censored }) => ({
    x: publishedAt,
    y: took,
    ...(censored && { caveat: "unfinished", isOffScale: true }),
  }));
}

/** The highest value, which a logarithmic axis gives only roughly. There is none if an update never arrived. */
function peakLabel(curves: readonly Curve[]): PointLabel[] {
  const all = curves.flatMap(({ points, label, name = label }) => points.map((point) => ({ ...point, name })));
  const [peak] = all.sort((a, b) => b.y - a.y);
  if (peak === undefined || all.some(({ isOffScale }) => isOffScale)) return [];
  return [{ ...peak, text: formatDuration(peak.y), radius: 3, isMain: true }];
}
