import { assertDefined } from "../../../kernel/assert.ts";
import { minSeedsForInterval } from "../../../measure/stats/statistics.ts";
import { meanValueOf } from "../../../report/compare/mean-value.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { describeMetric } from "../../../report/format.ts";
import { metricNamed } from "../../../report/metric-named.ts";
import { lossMark } from "../../../report/scorecard/ratios.ts";
import { rowLabel } from "../../../report/scorecard/rows.ts";
import { valueTitle } from "../../../report/setting-words.ts";
import { foldedTable, transposed } from "../../../report/text-table.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import { wordingOf } from "../../../scenario/metrics/wording.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { levelAt, linesAlong, sizeAxisOf, variedAxes } from "./grid.ts";
import type { PowerLaw } from "./growth.ts";
import { axisHeading } from "./point-names.ts";
import { labelAt, metricAt, type PointStatistics } from "./statistics.ts";
import { featuredMetrics } from "./sweep.ts";
import { formatSeedsPerPoint } from "./words.ts";

/** A metric with a row for each level of an axis, and a column for each combination of the other axes. */
export interface GrowthTable {
  /** Whether the axis is the size of the cluster. */
  readonly isOverSizes: boolean;
  readonly metric: MetricName;
  /** The number of levels on the axis. */
  readonly levels: number;
  readonly title: string;
  readonly head: readonly string[];
  /** The levels, then the exponents if there are any. */
  readonly rows: readonly (readonly string[])[];
}

/** With more combinations than this, the axis is not what the sweep is about. */
const maxColumns = 24;

/** One for each metric of a grid, along the cluster's size and along each other axis that has exponents. */
export function growthTables(analysis: SweepAnalysis): GrowthTable[] {
  const size = sizeAxisOf(analysis.sweep.axes)?.axis;
  const axes = new Set([size, ...analysis.growths.map(({ axis }) => axis)]);
  return [...axes].flatMap((axis) => (axis === undefined ? [] : tablesAlong(analysis, axis, axis === size)));
}

function tablesAlong({ sweep, points, growths }: SweepAnalysis, along: number, isOverSizes: boolean): GrowthTable[] {
  const lines = linesAlong(sweep, along);
  if (lines.length === 0 || lines.length > maxColumns) return [];
  const others = variedAxes(sweep.axes).filter(({ index }) => index !== along);
  const by = others.map(({ axis }) => axisHeading(axis)).join(" · ");
  const names = lines.map(([first = 0]) =>
    others
      .map(({ index }) => valueTitle(levelAt(sweep.axes, assertDefined(sweep.points[first]), index).label))
      .join(" · "),
  );
  const runs = points.flatMap((point) => point.runs);
  const axis = assertDefined(sweep.axes[along]);
  return featuredMetrics(sweep).map((metric) => {
    const own = growths.filter((growth) => growth.metric === metric && growth.axis === along);
    const laws = lines.map(([first]) => own.find(({ points }) => points[0] === first)?.law ?? null);
    const means = axis.levels.map(({ label }, level) => [
      label,
      ...lines.map((line) => cellOf(assertDefined(points[line[level] ?? 0]), metric)),
    ]);
    return {
      isOverSizes,
      metric,
      levels: means.length,
      title: `${rowLabel(metric) === metric ? wordingOf(metricNamed(metric)) : labelAt({ points }, metric, rowLabel(metric, runs))} (${metric})${by === "" ? "" : `, by ${by}`}${formatAssumedFor(sweep, metric)}`,
      head: [
        isOverSizes && axis.paths.length === 1 ? "nodes" : axisHeading(axis),
        ...names.map((name) => name || "value"),
      ],
      rows: own.length === 0 ? means : [...means, ...exponentRows(laws)],
    };
  });
}

function cellOf(point: PointStatistics, metric: MetricName): string {
  const { loss, meets } = point;
  return `${lossMark(point, loss) === null ? "" : "† "}${describeMean(point, metric)}${meets === undefined ? "" : meets ? " ✓" : " ✗"}`;
}

/** `3.21 MiB ± 120 KiB`: the scorecard's words, with half the confidence interval. */
function describeMean(point: PointStatistics, name: MetricName): string {
  if (point.runs.length === 0) return "no run";
  if (point.runs.every(({ metrics }) => metrics[name] === undefined)) return "not measured";
  const { over, unit } = metricAt(point, name);
  const { value, words } = meanValueOf(point.runs, { name, unit });
  const half = value !== null && over?.interval ? over.interval[1] - over.mean : 0;
  return half === 0 ? words : `${words} ± ${describeMetric({ name, unit }, half)}`;
}

function exponentRows(laws: readonly (PowerLaw | null)[]): string[][] {
  // Rounding first avoids -0.00.
  const format = (exponent = 0) => (Math.round(exponent * 100) / 100).toFixed(2);
  const overall = (law: PowerLaw) => `${format(law.exponent)} ± ${format(law.interval[1] - law.exponent)}`;
  return [
    ["exponent", ...laws.map((law) => (law ? overall(law) : "no fit"))],
    ...(laws.some(Boolean) ? [["last step", ...laws.map((law) => (law ? format(law.between.at(-1)) : ""))]] : []),
  ];
}

/** How to read the tables. */
export function growthKey({ sweep, points, best }: SweepAnalysis, tables: readonly GrowthTable[]): string {
  const seeds = sweep.seeds.length;
  const losses = points.flatMap((point) => lossMark(point, point.loss) ?? []);
  const hasCell = (text: string) => tables.some(({ rows }) => rows.some((cells) => cells.includes(text)));
  return [
    seeds === 1 ? "one seed" : `means of ${formatSeedsPerPoint({ points })}`,
    hasCell("last step") && "exponent: k in n^k, over these levels; last step: between the two largest",
    (seeds >= minSeedsForInterval || hasCell("last step")) && "±: 95 % confidence interval",
    hasCell("no fit") && "no fit: a value is missing, unfinished or 0",
    tables.some(({ rows }) => rows.flat().some((cell) => cell.startsWith("†"))) &&
      `† ${losses.length} of ${points.length} points ${[...new Set(losses)].join(" or ")}`,
    best !== null && "✓ meets expect, ✗ does not",
  ]
    .filter(Boolean)
    .join("; ");
}

/** The whole table as text. One that is too wide is transposed, if that takes fewer lines. */
export function growthLines({ head, rows }: GrowthTable, width: number): string[] {
  const cells = [head, ...rows];
  const [upright, byLines] = [foldedTable(cells, width, "r"), foldedTable(transposed(cells), width, "r")];
  return upright.length > Math.max(cells.length, byLines.length) ? byLines : upright;
}
