import { assertDefined } from "../../../kernel/assert.ts";
import { type Blocks, command, paragraph } from "../../../report/blocks/blocks.ts";
import { code } from "../../../report/blocks/text.ts";
import { describeMetric } from "../../../report/format.ts";
import { metricByName } from "../../../scenario/metrics/catalog.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { formatPoint } from "./words.ts";

interface Run {
  readonly point: number;
  readonly seed: number;
  readonly value: number | null;
  readonly censored?: boolean;
}

/** For each metric, the worst run and its command. A run without a value is the worst of all. */
export function worstRuns(
  { sweep, points }: SweepAnalysis,
  commandOf: (point: number, seed: number) => string,
): Blocks {
  return sweep.metrics.map((name) => {
    const metric = assertDefined(metricByName.get(name));
    const runs = points.flatMap(({ point, metrics }): Run[] => {
      const { over, missing } = assertDefined(metrics.get(name));
      if (missing.length > 0) return [{ point, seed: assertDefined(missing[0]), value: null }];
      return over === null ? [] : [{ point, ...over.worst, censored: over.censored?.includes("worst") ?? false }];
    });
    if (metric.worse === "neither" || runs.length === 0) return null;
    const cost = ({ value }: Run) =>
      value === null ? Number.POSITIVE_INFINITY : metric.worse === "lower" ? -value : value;
    const { point, seed, value, censored } = runs.reduce((a, b) => (cost(b) > cost(a) ? b : a));
    const where = `${formatPoint(sweep, assertDefined(sweep.points[point]))}, seed ${seed}`;
    return [
      paragraph(["The worst ", code(name), `: ${describeMetric(metric, value, censored)} at ${where}.`]),
      command(commandOf(point, seed)),
    ];
  });
}
