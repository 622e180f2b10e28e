import { assertDefined } from "../../../kernel/assert.ts";
import { mean, sampleVariance, sum, sumBy } from "../../../kernel/sum.ts";
import { studentTails } from "../../../measure/stats/significance.ts";
import { studentT975 } from "../../../measure/stats/statistics.ts";

type Law = "logarithmic" | "power";

/** What the data say about growth along an axis. src/studies/README.md has the rules. */
export interface Trend {
  /** `irregular`: the levels differ, and no law fits. `unclear`: they differ by no more than chance. */
  readonly shape: Law | "linear" | "constant" | "irregular" | "unclear";
  /** Of a logarithm and a power, the other, if it fits about as well. */
  readonly alternative: Law | null;
  /** 0 unless the means only rise, or only fall, apart from noise. */
  readonly direction: -1 | 0 | 1;
  /** The fit of `intercept + perDoubling · log₂ x`. */
  readonly intercept: number;
  readonly perDoubling: number;
  /** By level, in the order of x. */
  readonly means: readonly number[];
}

interface Level {
  readonly x: number;
  readonly log: number;
  readonly value: number;
  /** The size that errors are relative to. */
  readonly scale: number;
  readonly values: readonly number[];
}

/** Means this close to each other count as equal. */
const flat = 0.03;

/** A law this close to the means fits, however small the noise. A power often has to span several decades. */
const close = { logarithmic: 0.05, linear: 0.05, power: 0.1 };

/** Null for fewer than three levels. */
export function trendOf(
  sample: readonly { readonly x: number; readonly values: readonly number[] }[],
  power: PowerLaw | null,
): Trend | null {
  const filled = sample.filter(({ values }) => values.length > 0).sort((a, b) => a.x - b.x);
  if (new Set(filled.map(({ x }) => x)).size < 3) return null;
  const means = filled.map(({ values }) => mean(values));
  const largest = Math.max(...means.map(Math.abs)) || 1;
  const levels = filled.map(({ x, values }): Level => {
    const value = mean(values);
    return { x, log: portableLog(x), value, values, scale: power === null ? largest : value };
  });
  const { errorOf, isRise } = noiseIn(levels);
  const [rises, falls] = [levels, levels.toReversed()].map((order) =>
    order.some((a, index) => order.slice(index + 1).some((b) => isRise(a, b))),
  );
  const [byLog, byX] = [fitLine(levels, "log"), fitLine(levels, "x")];
  const line = { intercept: byLog.intercept, perDoubling: byLog.slope };
  const found = { alternative: null, direction: rises === falls ? 0 : rises ? 1 : -1, ...line, means } as const;
  if (Math.max(...means) - Math.min(...means) <= flat * largest)
    return { ...found, shape: levels.every((level) => errorOf(level) <= 2 * flat) ? "constant" : "unclear" };

  // Many small steps can show a slope that no pair of levels does.
  const slope = power !== null && power.interval[0] * power.interval[1] > 0 ? Math.sign(power.exponent) : 0;
  const hasSeeds = levels.some(({ values }) => values.length > 1);
  if (slope === 0 && found.direction === 0) return { ...found, shape: rises && hasSeeds ? "irregular" : "unclear" };
  const residuals: Record<Law | "linear", (level: Level) => number> = {
    logarithmic: byLog.residual,
    linear: byX.residual,
    power: ({ log, values }) =>
      power === null
        ? Infinity
        : Math.LN2 * (mean(values.map(portableLog)) - portableLog(power.factor) - power.exponent * log),
  };
  // Any law is close to a nearly flat curve, so residuals must also be small relative to its range.
  const partOfRange = (Math.max(...means) - Math.min(...means)) / largest / 8;
  const chiSquared = (law: keyof typeof residuals): number =>
    levels.every(
      (level) => Math.abs(residuals[law](level)) <= Math.max(Math.min(close[law], partOfRange), 3 * errorOf(level)),
    )
      ? sumBy(levels, (level) => square(residuals[law](level) / errorOf(level)))
      : Infinity;
  const [ofLog, ofPower] = [chiSquared("logarithmic"), chiSquared("power")];
  const fitted = { ...found, direction: (slope || found.direction) > 0 ? 1 : -1 } as const;
  // A start-up cost makes linear growth look like a lower power, and n - 1 links like a higher one. An exponent that is
  // significantly above 1 is the graver claim, so that power has to fit better than a line.
  const margin = (power?.interval[0] ?? 0) > 1 ? 0 : clearlyBetter;
  if (chiSquared("linear") + margin < Math.min(ofLog, ofPower)) return { ...fitted, shape: "linear" };
  if (Math.min(ofLog, ofPower) === Infinity) return { ...found, shape: "irregular" };
  const isTie = Math.abs(ofLog - ofPower) < clearlyBetter;
  // Over a short range, a logarithm always looks like a small power.
  const isLog = isTie ? Math.abs(power?.exponent ?? 0) < 0.4 : ofLog < ofPower;
  const [shape, other] = isLog ? (["logarithmic", "power"] as const) : (["power", "logarithmic"] as const);
  return { ...fitted, shape, alternative: isTie ? other : null };
}

/** A difference in χ² of two standard errors. */
const clearlyBetter = 4;

/** Relative standard errors, from the variance within all levels together. One seed shows none, so 1 % is assumed. */
function noiseIn(levels: readonly Level[]) {
  const several = levels.filter(({ values }) => values.length > 1);
  const freedom = sumBy(several, ({ values }) => values.length - 1);
  const squares = sumBy(several, ({ values, scale }) => ((values.length - 1) * sampleVariance(values)) / square(scale));
  const errorOf = ({ values }: Level): number =>
    freedom === 0 ? flat / 3 : Math.max(0.001, Math.sqrt(squares / freedom / values.length));
  const pairs = (levels.length * (levels.length - 1)) / 2;
  const isRise = (a: Level, b: Level): boolean => {
    const rise = (2 * (b.value - a.value)) / (a.scale + b.scale);
    const t = rise / Math.sqrt(square(errorOf(a)) + square(errorOf(b)));
    return rise > flat && (freedom === 0 || studentTails(t, freedom) < 0.05 / pairs);
  };
  return { errorOf, isRise };
}

/** Least squares on relative errors, like the power law's, so that the fits can be compared. */
function fitLine(levels: readonly Level[], along: "x" | "log") {
  const average = (of: (level: Level) => number): number =>
    sumBy(levels, (level) => of(level) / square(level.scale)) / sumBy(levels, ({ scale }) => 1 / square(scale));
  const [x, y] = [average((level) => level[along]), average(({ value }) => value)];
  const slope =
    average((level) => (level[along] - x) * (level.value - y)) / average((level) => square(level[along] - x));
  const residual = (level: Level): number => (level.value - y - slope * (level[along] - x)) / level.scale;
  return { intercept: y - slope * x, slope, residual };
}

function square(value: number): number {
  return value * value;
}

/** For a table or a legend: `logarithmic`, `n^1.50`. */
export function formatTrend({ shape, direction }: Pick<Trend, "shape" | "direction">, power: PowerLaw | null): string {
  if (shape === "linear" && Math.abs(power?.exponent ?? 1) < 0.05) return "nearly constant";
  if (shape === "power") return `n^${formatExponent(power?.exponent ?? 0)}`;
  if (shape === "irregular") return assertDefined(["falling", "up and down", "rising"][direction + 1]);
  return shape === "unclear" ? "no clear trend" : shape;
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
  const meanX = mean(logs.map(({ x }) => x));
  const meanY = mean(logs.map(({ y }) => y));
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
  return {
    count: logs.length,
    factor: Number(Math.exp(meanY - exponent * meanX).toPrecision(6)),
    exponent: rounded(exponent),
    interval: [rounded(exponent - half), rounded(exponent + half)],
    r2: isFlat ? null : rounded(1 - rest / syy),
    between: places
      .slice(1)
      .map((place, index) =>
        rounded(
          (assertDefined(means[index + 1]) - assertDefined(means[index])) / (place - assertDefined(places[index])),
        ),
      ),
  };
}

/** To base 2, rounded so that it is the same on every machine. */
function portableLog(value: number): number {
  return rounded(Math.log2(value));
}

/** Adding 0 makes -0 a plain one. */
function rounded(value: number): number {
  return Number(value.toFixed(6)) + 0;
}

/** Formats an exponent with two decimals, never as -0.00. */
export function formatExponent(exponent: number): string {
  return (Math.round(exponent * 100) / 100).toFixed(2);
}
