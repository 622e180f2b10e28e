import type { Picture } from "../../../report/charts/picture.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { axisTitle } from "./axis-words.ts";
import { pointsPictures } from "./chart-convergence.ts";
import { linesPicture } from "./chart-lines.ts";
import { planePicture } from "./chart-plane.ts";
import { scatterPicture } from "./chart-scatter.ts";
import { isGrid } from "./grid.ts";
import { sizeAxisOf } from "./size-axis.ts";
import { shownMetrics } from "./sweep.ts";

/**
 * The figures of a sweep: each of its metrics against the parameters, the convergence curves of its points, then its
 * time against its bytes. Those for which no run has a value are left out. The other key metrics are optional.
 */
export function sweepPictures(analysis: SweepAnalysis): Picture[] {
  const draw = isGrid(analysis.sweep) ? linesPicture : scatterPicture;
  const shown = shownMetrics(analysis.sweep);
  const others = analysis.metrics.filter(({ name }) => !shown.includes(name)).map(({ name }) => draw(analysis, name));
  const axes = analysis.sweep.axes.map((axis) => ({ ...axis, name: axisTitle(axis) }));
  const ofMetrics = shown.map((name) => draw(analysis, name));
  const [overview = null, ...curves] = pointsPictures(analysis);
  return [
    // The first file gets `charts.title`. The overview is not on the page, which always opens on a metric.
    ...(sizeAxisOf(analysis.sweep.axes) === null ? [overview, ...ofMetrics] : [...ofMetrics, overview]),
    ...curves,
    planePicture({ ...analysis, sweep: { ...analysis.sweep, axes } }),
    ...others.map((picture) => picture && { ...picture, isOptional: true, isOffPage: true }),
  ].filter((picture) => picture !== null);
}
