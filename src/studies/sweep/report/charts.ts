import type { Picture } from "../../../report/charts/picture.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { pointsPicture } from "./chart-convergence.ts";
import { linesPicture } from "./chart-lines.ts";
import { planePicture } from "./chart-plane.ts";
import { scatterPicture } from "./chart-scatter.ts";
import { isGrid } from "./grid.ts";
import { shownMetrics } from "./sweep.ts";

/**
 * The pictures of a sweep: the convergence curves of its points, each of its metrics against the parameters, then its
 * time against its bytes. Those for which no run has a value are left out.
 */
export function sweepPictures(analysis: SweepAnalysis): Picture[] {
  const draw = isGrid(analysis.sweep) ? linesPicture : scatterPicture;
  const ofMetrics = shownMetrics(analysis.sweep).map((name) => draw(analysis, name));
  return [pointsPicture(analysis), ...ofMetrics, planePicture(analysis)].filter((picture) => picture !== null);
}
