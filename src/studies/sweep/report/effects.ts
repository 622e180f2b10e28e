import { assertDefined } from "../../../kernel/assert.ts";
import { deliveryGapOf, gapLabel } from "../../../report/compare/delivery-gap.ts";
import { meanValueOf } from "../../../report/compare/mean-value.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { metricNamed } from "../../../report/run/record.ts";
import { isJudged, metricTitle } from "../../../report/scorecard/rows.ts";
import { setbackInRow, usualThreshold } from "../../../report/scorecard/rule.ts";
import { valueTitle } from "../../../report/setting-words.ts";
import { levelAt, linesAlong } from "./grid.ts";
import { axisHeading, nameOf } from "./point-names.ts";
import type { PointStatistics, SweepStatistics } from "./statistics.ts";

/** The row that changes most between the first level of an axis and another; null where there is no such pair. */
export function largestEffect({ sweep, points, rows }: SweepStatistics, axis: number): string | null {
  const pairs = linesAlong(sweep, axis).flatMap(([first = 0, ...others]) =>
    others.map((other) => [assertDefined(points[first]), assertDefined(points[other])] as const),
  );
  const strictness = { threshold: usualThreshold, tests: pairs.length };
  const largestIn = (names: readonly string[]) =>
    names
      .flatMap((name) =>
        pairs.flatMap(([from, to]) => {
          const row = { metric: name, isAsked: sweep.asked?.includes(name) ?? false };
          const worse = setbackInRow(row, to.runs, from.runs, strictness);
          const setback = worse ?? setbackInRow(row, from.runs, to.runs, strictness);
          return setback === null ? [] : { name, from, to, ahead: worse ? from : to, factor: setback.factor };
        }),
      )
      .sort((a, b) => b.factor - a.factor || 0)[0];
  const largest =
    largestIn(sweep.asked ?? []) ??
    largestIn(rows.filter((row) => isJudged(row) && !row.isDetail).map(({ metric }) => metric));
  const field = axisHeading(assertDefined(sweep.axes[axis]));
  if (largest === undefined) return pairs.length === 0 ? null : `No time or cost clearly changes with ${field}.`;

  const { name, from, to, ahead } = largest;
  const levelOf = ({ levels }: PointStatistics) => valueTitle(levelAt(sweep.axes, levels, axis).label);
  const [was, is] = [from, to].map(({ runs }) => meanValueOf(runs, metricNamed(name)).words);
  const where = nameOf(
    sweep,
    to.levels.map((level, index) => (index === axis ? null : level)),
  );
  const behind = ahead === to ? from : to;
  const gap = deliveryGapOf(ahead, behind);
  const price = gap?.isLoss || (gap && ahead === to) ? `, but ${levelOf(ahead)} ${gapLabel(gap)}` : "";
  const cause = `${where ? `With ${where}, as` : "As"} ${field} goes from ${levelOf(from)} to ${levelOf(to)}`;
  const runs = points.flatMap((point) => point.runs);
  return `${cause}, ${metricTitle(name, runs)} goes from ${was} to ${is}${formatAssumedFor(sweep, name)}${price}.`;
}
