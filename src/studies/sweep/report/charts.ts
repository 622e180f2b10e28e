import { countOf } from "../../../kernel/words.ts";
import { isWide } from "../../../report/charts/axis.ts";
import { columnsFor } from "../../../report/charts/facets.ts";
import type { ChartAxis, Mark, Panel, Picture } from "../../../report/charts/picture.ts";
import { colours } from "../../../report/charts/style.ts";
import { assumedNotes } from "../../../report/cross-site.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import type { Axis } from "../../../scenario/sweep/sweep.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { outagePicture, pointsPictures } from "./chart-convergence.ts";
import { levelAxis, levelPosition, maxPanels } from "./chart-layout.ts";
import { linesByKind, linesPicture } from "./chart-lines.ts";
import { caveatOf, meanAt } from "./chart-marks.ts";
import { planePicture } from "./chart-plane.ts";
import { formatAbsent, metricAxis, sweepHeading, sweepNotes } from "./chart-words.ts";
import { isGrid, sizeAxisOf } from "./grid.ts";
import { axisHeading } from "./point-names.ts";
import { featuredMetrics, shownMetrics } from "./sweep.ts";

/**
 * The figures of a sweep: the outage, each of its metrics against the parameters, the convergence curves of its points,
 * then its time against its bytes. Those for which no run has a value are left out.
 */
export function sweepPictures(analysis: SweepAnalysis): Picture[] {
  const draw = isGrid(analysis.sweep) ? linesByKind : scatterPicture;
  const shown = shownMetrics(analysis.sweep);
  const axes = analysis.sweep.axes.map((axis) => ({ ...axis, name: axisHeading(axis) }));
  const ofMetrics = shown.map((name) => {
    const picture = draw(analysis, name);
    return picture && { ...picture, isOffPage: !featuredMetrics(analysis.sweep).includes(name) };
  });
  const [overview = null, ...curves] = pointsPictures(analysis);
  return [
    outagePicture(analysis),
    // The next file gets `charts.title`. The overview is not on the page, which without faults opens on a metric.
    ...(sizeAxisOf(analysis.sweep.axes) === null ? [overview, ...ofMetrics] : [...ofMetrics, overview]),
    ...curves,
    planePicture({ ...analysis, sweep: { ...analysis.sweep, axes } }),
  ].filter((picture) => picture !== null);
}

/** With more points, storing a figure of every key metric would take many megabytes. */
const maxPoints = 200;

/** The other key metrics, as optional figures. */
export function keyMetricPictures(analysis: SweepAnalysis): Picture[] {
  const { sweep, metrics, points } = analysis;
  const others = points.length > maxPoints ? [] : metrics.filter(({ name }) => !shownMetrics(sweep).includes(name));
  return others
    .flatMap(({ name }) => (isGrid(sweep) ? linesPicture : scatterPicture)(analysis, name) ?? [])
    .map((picture) => ({ ...picture, isOptional: true, isOffPage: true }));
}

/** A metric of random points against each of the axes, a panel each. Null where no run has a value. */
function scatterPicture(statistics: SweepAnalysis, name: MetricName): Picture | null {
  const { points, sweep } = statistics;
  const metric = metricByName.get(name);
  const means = points.flatMap((point) => meanAt(point, name) ?? []);
  if (metric === undefined || means.length === 0) return null;
  const varied = sweep.axes.map((axis, index) => ({ axis, index })).filter(({ axis }) => axis.levels.length > 1);
  const shown = varied.slice(0, maxPanels);
  const columns = columnsFor(shown.length);
  const absent = points.filter(({ metrics }) => (metrics.get(name)?.missing.length ?? 0) > 0);
  const y = { ...metricAxis(statistics, metric), logarithmic: metric.unit !== "share" && isWide(means) };
  const title = `${y.ownTitle} of ${countOf(points.length, "random point")}`;
  return {
    file: name,
    title,
    heading: sweepHeading(statistics, title),
    notes: sweepNotes(statistics, [
      ...assumedNotes(sweep, name),
      absent.length === 0 ? null : `×: ${formatAbsent(name)} with some seed of ${countOf(absent.length, "point")}`,
      shown.length < varied.length ? `${shown.length} of ${varied.length} axes are drawn` : null,
    ]),
    panels: shown.map(({ axis, index }): Panel => {
      const at = (levels: readonly number[]) => levelPosition(axis, levels[index] ?? 0);
      const dots = points.map((point) => ({
        x: at(point.levels),
        y: meanAt(point, name) ?? Number.NaN,
        index: point.point,
        ...caveatOf(point, [name]),
      }));
      return {
        x: xAxis(axis, columns),
        y,
        curves: [
          { label: "", name, points: dots, kind: "dots", look: { colour: "rgba(23, 63, 95, 0.6)" }, radius: 3.5 },
        ],
        marks: marksAt(absent.map(({ levels }) => at(levels))),
      };
    }),
    columns,
  };
}

/** A cross at each place, with a count where there would be several. */
function marksAt(places: readonly number[]): Mark[] {
  const counts = [...Map.groupBy(places, (x) => x)];
  return counts.map(([x, { length }]) => ({ x, label: `${length}`, kind: "cross", colour: colours.second }));
}

/** Round numbers, since the levels are not. */
function xAxis(along: Axis, columns: number): ChartAxis {
  const { ticks: _, ...numeric } = levelAxis(along, columns);
  return along.scale === "names" ? levelAxis(along, columns) : numeric;
}
