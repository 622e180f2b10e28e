import type { Picture } from "../../../report/charts/picture.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { pointsPictures } from "./chart-convergence.ts";
import { linesByKind } from "./chart-kinds.ts";
import { linesPicture } from "./chart-lines.ts";
import { planePicture } from "./chart-plane.ts";
import { scatterPicture } from "./chart-scatter.ts";
import { isGrid } from "./grid.ts";
import { axisHeading } from "./point-names.ts";
import { sizeAxisOf } from "./size-axis.ts";
import { featuredMetrics, shownMetrics } from "./sweep.ts";

/**
 * The figures of a sweep: each of its metrics against the parameters, the convergence curves of its points, then its
 * time against its bytes. Those for which no run has a value are left out.
 */
export function sweepPictures(analysis: SweepAnalysis): Picture[] {
  const draw = isGrid(analysis.sweep) ? linesByKind : scatterPicture;
  const shown = shownMetrics(analysis.sweep);
  const axes = analysis.sweep.axes.map((axis) => ({ ...axis, name: axisHeading(axis) }));
  const ofMetrics = shown.map((name) => {
    const picture = draw(analysis, name);
    // Scripts may rely on the files of all metrics, but the page keeps to those of the scorecard.
    return picture && { ...picture, isOffPage: !featuredMetrics(analysis.sweep).includes(name) };
  });
  const [overview = null, ...curves] = pointsPictures(analysis);
  return [
    // The first file gets `charts.title`. The overview is not on the page, which always opens on a metric.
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
