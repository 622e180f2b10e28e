import { assertDefined } from "../../../kernel/assert.ts";
import { mean, meanBy, sum } from "../../../kernel/sum.ts";
import { studentT975 } from "../../../measure/stats/statistics.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import { linesAlong } from "./grid.ts";
import { isCensoredAt, type MetricStatistics, metricAt, type SweepStatistics } from "./statistics.ts";

/** How a metric grows along an axis while all other axes stay. */
export interface Growth {
  readonly metric: MetricName;
  /** The index of the axis. */
  readonly axis: number;
  /** The points that it is over, one for each level of the axis, in their order. */
  readonly points: readonly number[];
  /**
   * Over the runs that finished. Null where one of them has no value, a censored one or 0, or fewer than three levels
   * have any.
   */
  readonly law: PowerLaw | null;
}

/**
 * By axis, line of points and metric, of those that are drawn: of each axis of positive numbers with three levels or
 * more. Shares are left out, as they end at one; of a random sample there are none.
 */
export function growths({ sweep, points }: SweepStatistics): Growth[] {
  return sweep.axes.flatMap(({ levels }, axis) => {
    if (levels.length < 3 || !levels.every(({ number }) => number !== null && number > 0)) return [];
    return linesAlong(sweep, axis).flatMap((line) =>
      sweep.metrics
        .filter((metric) => assertDefined(metricByName.get(metric)).unit !== "share")
        .map((metric) => {
          const x = (point: number) => levels[sweep.points[point]?.[axis] ?? 0]?.number ?? 0;
          const at = line.map((point) => ({ x: x(point), over: metricAt(points[point], metric) }));
          return { metric, axis, points: line, law: lawOf(at) };
        }),
    );
  });
}

function lawOf(line: readonly { readonly x: number; readonly over: MetricStatistics }[]): PowerLaw | null {
  if (line.some(({ over }) => over.missing.length > 0 || isCensoredAt(over))) return null;
  return fitPowerLaw(line.flatMap(({ x, over }) => over.values.map(({ value }) => ({ x, cost: value }))));
}

/**
 * cost = factor · x^exponent, by least squares over the logarithms of all runs. What is printed is rounded, as another
 * machine's logarithm may differ in its last bit: the factor to six significant digits, all else to six decimals.
 */
export interface PowerLaw {
  readonly count: number;
  readonly factor: number;
  readonly exponent: number;
  /**
   * The 95 % confidence interval of the exponent, assuming a power law: from the residuals of all runs, with two
   * degrees of freedom fewer than runs.
   */
  readonly interval: readonly [number, number];
  /** Share of the logarithms' variance that the law explains; null where all costs are the same. */
  readonly r2: number | null;
  /** The exponent from each x to the next, between geometric means. If these rise or fall, it is no power law. */
  readonly between: readonly number[];
}

/** Null for fewer than three different x, or where something is not positive. */
export function fitPowerLaw(sample: readonly { readonly x: number; readonly cost: number }[]): PowerLaw | null {
  if (sample.some(({ x, cost }) => !(x > 0 && cost > 0))) return null;
  const logs = sample.map(({ x, cost }) => ({ x: Math.log(x), y: Math.log(cost) }));
  const places = [...new Set(logs.map(({ x }) => x))].sort((a, b) => a - b);
  if (places.length < 3) return null;
  const meanX = meanBy(logs, ({ x }) => x);
  const meanY = meanBy(logs, ({ y }) => y);
  const sxx = sum(logs.map(({ x }) => (x - meanX) * (x - meanX)));
  const sxy = sum(logs.map(({ x, y }) => (x - meanX) * (y - meanY)));
  const syy = sum(logs.map(({ y }) => (y - meanY) * (y - meanY)));
  const exponent = sxy / sxx;
  const residuals = logs.map(({ x, y }) => y - meanY - exponent * (x - meanX));
  const rest = sum(residuals.map((residual) => residual * residual));
  const freedom = logs.length - 2;
  const half = studentT975(freedom) * Math.sqrt(rest / freedom / sxx);
  const means = places.map((place) => mean(logs.filter(({ x }) => x === place).map(({ y }) => y)));
  const isFlat = sample.every(({ cost }) => cost === assertDefined(sample[0]).cost);
  const stepIn = (values: number[], index: number) => assertDefined(values[index + 1]) - assertDefined(values[index]);
  return {
    count: logs.length,
    factor: Number(Math.exp(meanY - exponent * meanX).toPrecision(6)),
    exponent: rounded(exponent),
    interval: [rounded(exponent - half), rounded(exponent + half)],
    r2: isFlat ? null : rounded(1 - rest / syy),
    between: places.slice(1).map((_, index) => rounded(stepIn(means, index) / stepIn(places, index))),
  };
}

/** Adding 0 makes -0 a plain one. */
function rounded(value: number): number {
  return Number(value.toFixed(6)) + 0;
}
