import { assertDefined } from "../../../kernel/assert.ts";
import { minSeedsForInterval } from "../../../measure/statistics.ts";
import { wordingOf } from "../../../report/format.ts";
import { metricNamed } from "../../../report/run/record.ts";
import { alignedTable } from "../../../report/text-table.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { axisTitle } from "./axis-words.ts";
import { levelAt, linesAlong, variedAxes } from "./grid.ts";
import { formatLevel } from "./level-words.ts";
import { formatExponent, type PowerLaw } from "./power-law.ts";
import { sizeAxisOf } from "./size-axis.ts";
import { meetsExpect, metricAt, type PointStatistics } from "./statistics.ts";
import { notRecorded, shownMetrics } from "./sweep.ts";
import { describeMean } from "./words.ts";

/** A metric with a row for each cluster size, and a column for each combination of the other axes. */
export interface GrowthTable {
  readonly metric: MetricName;
  readonly title: string;
  readonly head: readonly string[];
  /** The sizes, then the exponents if there are any. */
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
  return shownMetrics(sweep).map((metric) => {
    const own = growths.filter((growth) => growth.metric === metric && growth.axis === size.axis);
    const laws = lines.map(([first]) => own.find(({ points }) => points[0] === first)?.law ?? null);
    const sizes = levels.map(({ label }, level) => [
      label,
      ...lines.map((line) => cellOf(assertDefined(points[line[level] ?? 0]), metric)),
    ]);
    return {
      metric,
      title: `${wordingOf(metricNamed(metric))} (${metric})${by === "" ? "" : `, by ${by}`}`,
      head: [paths.length === 1 ? "nodes" : axisName, ...names.map((name) => name || "value")],
      rows:
        own.length === 0
          ? sizes
          : [
              ...sizes,
              ["exponent", ...laws.map(formatFit)],
              ["last step", ...laws.map((law) => (law === null ? "" : formatExponent(law.between.at(-1) ?? 0)))],
            ],
    };
  });
}

function cellOf(point: PointStatistics, metric: MetricName): string {
  const meets = meetsExpect(point);
  return `${point.loss === null ? "" : "† "}${describeMean(metricAt(point, metric))}${meets === null ? "" : meets ? " ✓" : " ✗"}`;
}

function formatFit(law: PowerLaw | null): string {
  return law === null ? "no fit" : `${formatExponent(law.exponent)} ± ${(law.interval[1] - law.exponent).toFixed(2)}`;
}

/** How to read the tables. */
export function growthKey({ sweep, points, growths, best }: SweepAnalysis): string {
  const seeds = sweep.seeds.length;
  const laws = growths.filter(({ axis }) => axis === sizeAxisOf(sweep.axes)?.axis).map(({ law }) => law);
  const unmet = points.flatMap(({ verdicts }) => verdicts.filter(({ met }) => !met));
  const subjects = new Set(
    unmet.map(({ subject, finding }) => (finding === notRecorded ? `${subject} not recorded` : subject)),
  );
  return [
    seeds === 1 ? "one seed" : `means of ${seeds} seeds`,
    laws.length > 0 && "exponent: k of a fit to nodes^k; last step: k between the two largest sizes",
    (seeds >= minSeedsForInterval || laws.some(Boolean)) && "±: 95 % confidence interval",
    laws.includes(null) && "no fit: a value is missing, 0 or only a lower bound",
    points.some(({ loss }) => loss !== null) && "† delivered less",
    best !== null && "✓ meets expect",
    subjects.size > 0 && `✗ does not (${[...subjects].join(", ")})`,
  ]
    .filter(Boolean)
    .join("; ");
}

/** The whole table as text. One that is too wide is transposed, if that takes fewer lines. */
export function growthLines({ head, rows }: GrowthTable, width: number): string[] {
  const cells = [head, ...rows];
  const upright = foldedLines(cells, width);
  const transposed = foldedLines(
    head.map((_, column) => cells.map((row) => row[column] ?? "")),
    width,
  );
  return upright.length > Math.max(cells.length, transposed.length) ? transposed : upright;
}

/** Columns that do not fit into `width` continue below, again beside the first. */
function foldedLines(rows: GrowthTable["rows"], width: number): string[] {
  const columns = rows[0]?.length ?? 0;
  const part = (from: number, to: number) =>
    alignedTable(
      "r".repeat(1 + to - from),
      rows.map((cells) => [cells[0] ?? "", ...cells.slice(from, to)]),
    );
  const lines: string[] = [];
  for (let from = 1, to = 2; from < columns; from = to++) {
    while (to < columns && part(from, to + 1).every(({ length }) => length <= width)) to++;
    lines.push(...(from === 1 ? [] : [""]), ...part(from, to));
  }
  return lines;
}
