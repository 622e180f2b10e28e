import { assertDefined } from "../../../kernel/assert.ts";
import { formatMetric } from "../../../report/format.ts";
import { markdownTable } from "../../../report/markdown-table.ts";
import { formatReplication } from "../../../report/run/terminal.ts";
import { code, plain } from "../../../report/safe-text.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import { isGrid, levelAt } from "./grid.ts";
import {
  isCensoredAt,
  type MetricStatistics,
  metricAt,
  type PointStatistics,
  type SweepStatistics,
} from "./statistics.ts";
import { describeMean, formatMarks } from "./words.ts";

/** A metric at every point, in Markdown: two axes across each other where that fits, or else a row for each point. */
export function sweepTable(statistics: SweepStatistics, name: MetricName): string {
  const [few, many] = statistics.sweep.axes.map(({ levels }) => levels.length).sort((a, b) => a - b);
  const fits = statistics.sweep.axes.length === 2 && assertDefined(few) <= maxColumns && assertDefined(many) <= maxRows;
  return fits && isGrid(statistics.sweep) ? crossTable(statistics, name) : pointTable(statistics, name);
}

const maxColumns = 6;
const maxRows = 60;

/** The axis with fewer levels makes the columns. */
function crossTable({ sweep: { axes, points: levels }, points }: SweepStatistics, name: MetricName): string {
  const [down, across] = assertDefined(axes[0]).levels.length < assertDefined(axes[1]).levels.length ? [1, 0] : [0, 1];
  const rows = assertDefined(axes[down]).levels.map(({ label }, row) => [
    label,
    ...assertDefined(axes[across]).levels.map((_, column) => {
      const point = levels.findIndex((at) => at[down] === row && at[across] === column);
      return [describeMean(metricAt(points[point], name)), formatMarks(assertDefined(points[point]))]
        .join(" ")
        .trimEnd();
    }),
  ]);
  const head = [
    `${assertDefined(axes[down]).name} ↓ ${assertDefined(axes[across]).name} →`,
    ...assertDefined(axes[across]).levels.map(({ label }) => label),
  ];
  return markdownTable(
    `l${"r".repeat(head.length - 1)}`,
    head.map(plain),
    rows.map((row) => row.map(plain)),
  );
}

function pointTable({ sweep, points }: SweepStatistics, name: MetricName): string {
  const shown = points.length <= maxRows ? points : bestAndWorst(points, name);
  const hasMarks = shown.some((point) => formatMarks(point) !== "");
  const rows = shown.map((point) => [
    ...point.levels.map((_, axis) => plain(levelAt(sweep.axes, point.levels, axis).label)),
    ...statisticsCells(metricAt(point, name)).map(plain),
    ...(hasMarks ? [formatMarks(point)] : []),
  ]);
  const head = [
    ...sweep.axes.map((axis) => plain(axis.name)),
    "mean",
    "95 % interval",
    "median",
    "p95",
    "worst (seed)",
    ...(hasMarks ? [""] : []),
  ];
  const table = markdownTable(`${"l".repeat(sweep.axes.length)}rrrrr${hasMarks ? "l" : ""}`, head, rows);
  if (shown === points) return table;
  return `${table}\n\nThe ${maxRows / 2} best and the ${maxRows / 2} worst of ${points.length} points by their means; ${code("sweep.json")} has all of them.`;
}

/** A point without a mean, or with a censored one, is the worst. */
function bestAndWorst(points: readonly PointStatistics[], name: MetricName): PointStatistics[] {
  const sign = assertDefined(metricByName.get(name)).worse === "lower" ? -1 : 1;
  const cost = ({ metrics }: PointStatistics) => {
    const statistics = assertDefined(metrics.get(name));
    const { over } = statistics;
    return over === null || isCensoredAt(statistics) ? Number.POSITIVE_INFINITY : sign * over.mean;
  };
  const sorted = [...points].sort((a, b) => (cost(a) === cost(b) ? 0 : cost(a) - cost(b)));
  return [...sorted.slice(0, maxRows / 2), ...sorted.slice(-maxRows / 2)];
}

function statisticsCells(statistics: MetricStatistics): string[] {
  const { over, missing, p95, unit } = statistics;
  if (over === null && missing.length === 0) return ["no run", "", "", "", ""];
  const [median, mean, interval, worst] = formatReplication(statistics);
  return [mean, interval, median, p95 === null ? "" : formatMetric(p95, unit, isCensoredAt(statistics)), worst];
}
