import { assertDefined } from "../../../kernel/assert.ts";
import type { Picture } from "../../../report/charts/picture.ts";
import { maxLines } from "../../../report/charts/style.ts";
import { convergencePictures } from "../../../report/compare/chart-convergence.ts";
import { lossLabel } from "../../../report/compare/delivery-gap.ts";
import { meanValueOf } from "../../../report/compare/mean-value.ts";
import { metricNamed } from "../../../report/run/record.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { axisTitle } from "./axis-words.ts";
import { shortened } from "./chart-words.ts";
import { evenlyPicked, variedAxes } from "./grid.ts";
import { formatIncomplete, formatSize, levelsLabel } from "./words.ts";

/**
 * The curves of every point or, of too many, those of the best points and of others across the sweep. Empty where no run
 * has any.
 */
export function pointsPictures(analysis: SweepAnalysis): Picture[] {
  const { sweep, points, best, front } = analysis;
  const finished = points.filter(({ seeds }) => seeds.length > 0).map(({ point }) => point);
  const count = finished.length <= maxLines ? maxLines : manyPoints;
  const leading = new Set([
    ...(best?.groups.map(({ point }) => point) ?? []),
    ...evenlyPicked(front?.points ?? [], count / 2),
  ]);
  const others = evenlyPicked(
    finished.filter((point) => !leading.has(point)),
    Math.max(2, count - leading.size),
  );
  const shown = [...leading, ...others].slice(0, count).sort((a, b) => a - b);
  const spare = finished.length > maxKept ? [] : finished.filter((point) => !shown.includes(point));
  const series = [...shown, ...spare].map((point) => {
    const { levels, loss } = assertDefined(points[point]);
    const runs = sweep.runsOf(point);
    return {
      label: shortened(levelsLabel(sweep, levels), 40),
      name: levelsLabel(sweep, levels),
      runs: runs.flatMap(({ curves }) => curves ?? []),
      bound: meanValueOf(runs, metricNamed("bound.time")).value,
      loss: lossLabel(loss),
      isSpare: spare.includes(point),
    };
  });
  const drawn = series.filter(({ runs }) => runs.length > 0);
  const some = spare.length > 0 || drawn.length < points.length ? "selected points" : null;
  return convergencePictures(drawn, {
    heading: shortened(sweep.name, 60),
    notes: [[formatSize(analysis), some, formatIncomplete(analysis)].filter((note) => note !== null).join(" · ")],
    legendTitle: shortened(
      variedAxes(sweep.axes)
        .map((axis) => axisTitle(assertDefined(sweep.axes[axis])))
        .join(" · "),
      110,
    ),
  });
}

/** Where points have to be left out anyway, fewer curves are easier to read. */
const manyPoints = 8;

/** With more points, storing the curves of all would take many megabytes. */
const maxKept = 50;
