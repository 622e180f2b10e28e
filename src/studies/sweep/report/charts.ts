import type { Picture } from "../../../report/charts/picture.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { axisTitle } from "./axis-words.ts";
import { pointsPicture } from "./chart-convergence.ts";
import { linesPicture } from "./chart-lines.ts";
import { planePicture } from "./chart-plane.ts";
import { scatterPicture } from "./chart-scatter.ts";
import { isGrid } from "./grid.ts";
import { sizeAxisOf } from "./size-axis.ts";
import { shownMetrics } from "./sweep.ts";

/**
 * The pictures of a sweep: the convergence curves of its points, each of its metrics against the parameters, then its
 * time against its bytes. Those for which no run has a value are left out. Over sizes, growth comes first.
 */
export function sweepPictures(analysis: SweepAnalysis): Picture[] {
  const draw = isGrid(analysis.sweep) ? linesPicture : scatterPicture;
  const ofMetrics = shownMetrics(analysis.sweep).map((name) => draw(analysis, name));
  const curves = pointsPicture(analysis);
  const first = sizeAxisOf(analysis.sweep.axes) === null ? [curves, ...ofMetrics] : [...ofMetrics, curves];
  const axes = analysis.sweep.axes.map((axis) => ({ ...axis, name: axisTitle(axis) }));
  return [...first, planePicture({ ...analysis, sweep: { ...analysis.sweep, axes } })].filter(
    (picture) => picture !== null,
  );
}
