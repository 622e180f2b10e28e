import { assertDefined } from "../../../kernel/assert.ts";
import { minSeedsForInterval } from "../../../measure/statistics.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { describeMetric } from "../../../report/format.ts";
import { metricNamed } from "../../../report/run/record.ts";
import { foldedTable, transposed } from "../../../report/text-table.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import { wordingOf } from "../../../scenario/metrics/wording.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { axisTitle } from "./axis-words.ts";
import { caveatsNote } from "./chart-marks.ts";
import { levelAt, linesAlong, variedAxes } from "./grid.ts";
import type { Growth } from "./growth.ts";
import { formatLevel } from "./level-words.ts";
import { formatExponent } from "./power-law.ts";
import { sizeAxisOf } from "./size-axis.ts";
import { meetsExpect, metricAt, type PointStatistics } from "./statistics.ts";
import { limitedMetrics, notRecorded, rankedMetrics } from "./sweep.ts";
import { formatTrend, type Trend } from "./trend.ts";
import { describeMean, formatSeedsPerPoint } from "./words.ts";

/** A metric with a row for each cluster size, and a column for each combination of the other axes. */
export interface GrowthTable {
  readonly metric: MetricName;
  readonly title: string;
  readonly head: readonly string[];
  /** The sizes, then the fits if there are any. */
  readonly rows: readonly (readonly string[])[];
}

/** With more combinations than this, size is not what the sweep is about. */
const maxColumns = 24;

/** One for each metric of a grid over sizes; none for other sweeps. */
export function growthTables({ sweep, points, growths }: SweepAnalysis): GrowthTable[] {
  const size = sizeAxisOf(sweep.axes);
  const lines = size === null ? [] : linesAlong(sweep, size.axis);
  if (size === null || lines.length === 0 || lines.length > maxColumns) return [];
  const others = variedAxes(sweep.axes).filter((axis) => axis !== size.axis);
  const by = others.map((axis) => axisTitle(assertDefined(sweep.axes[axis]))).join(" · ");
  const names = lines.map(([first = 0]) =>
    others.map((axis) => formatLevel(levelAt(sweep.axes, assertDefined(sweep.points[first]), axis).label)).join(" · "),
  );
  const { levels, paths, name: axisName } = assertDefined(sweep.axes[size.axis]);
  return [...new Set([...rankedMetrics(sweep), ...limitedMetrics(sweep)])].map((metric) => {
    const own = growths.filter((growth) => growth.metric === metric && growth.axis === size.axis);
    const fits = lines.map(([first]) => own.find(({ points }) => points[0] === first) ?? { law: null, trend: null });
    const sizes = levels.map(({ label }, level) => [
      label,
      ...lines.map((line) => cellOf(assertDefined(points[line[level] ?? 0]), metric)),
    ]);
    return {
      metric,
      title: `${wordingOf(metricNamed(metric))} (${metric})${by === "" ? "" : `, by ${by}`}${formatAssumedFor(sweep, metric)}`,
      head: [paths.length === 1 ? "nodes" : axisName, ...names.map((name) => name || "value")],
      rows: own.length === 0 ? sizes : [...sizes, ...fitRows(fits, metric)],
    };
  });
}

function cellOf(point: PointStatistics, metric: MetricName): string {
  const meets = meetsExpect(point);
  return `${point.loss === null ? "" : "† "}${describeMean(metricAt(point, metric))}${meets === null ? "" : meets ? " ✓" : " ✗"}`;
}

/** Each column has only the figures of the laws that fit it. */
function fitRows(fits: readonly Pick<Growth, "law" | "trend">[], metric: MetricName): string[][] {
  const columns = fits.map(({ law, trend }) => {
    if (trend === null) return ["no fit"];
    const isLog = trend.shape === "logarithmic";
    return [
      formatTrend(trend, law),
      isLog && describeMetric(metricNamed(metric), trend.perDoubling),
      law &&
        trend.shape === "power" &&
        `${formatExponent(law.exponent)} ± ${(law.interval[1] - law.exponent).toFixed(2)}`,
      law && hasLastStep(trend) && formatExponent(law.between.at(-1) ?? 0),
      trend.alternative && formatTrend({ ...trend, shape: trend.alternative }, law),
    ];
  });
  return ["growth", "per doubling", "exponent", "last step", "also fits"]
    .map((label, row) => [label, ...columns.map((cells) => cells[row] || "")])
    .filter((cells) => cells.slice(1).some(Boolean));
}

function hasLastStep(trend: Trend | null): boolean {
  return trend?.shape === "power" || trend?.shape === "irregular";
}

/** How to read the tables. */
export function growthKey({ sweep, points, growths, best }: SweepAnalysis): string {
  const seeds = sweep.seeds.length;
  const trends = growths.filter(({ axis }) => axis === sizeAxisOf(sweep.axes)?.axis).map(({ trend }) => trend);
  const unmet = points.flatMap(({ verdicts }) => verdicts.filter(({ met }) => !met));
  const subjects = new Set(
    unmet.map(({ subject, finding }) => (finding === notRecorded ? `${subject} not recorded` : subject)),
  );
  return [
    seeds === 1 ? "one seed" : `means of ${formatSeedsPerPoint({ points })}`,
    trends.some(hasLastStep) && "last step: the exponent between the two largest sizes",
    (seeds >= minSeedsForInterval || trends.some((trend) => trend?.shape === "power")) && "±: 95 % confidence interval",
    trends.includes(null) && "no fit: a value is missing or only a lower bound",
    points.some(({ loss }) => loss !== null) && `† ${caveatsNote(points)}`,
    best !== null && "✓ meets expect",
    subjects.size > 0 && `✗ does not (${[...subjects].join(", ")})`,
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
