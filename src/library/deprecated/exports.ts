// The exports that the library had at commit 2e5641a.

import type { MetricValues } from "../../measure/metrics/metric-values.ts";
import { formatMetric } from "../../report/format.ts";
import { type MetricName, metrics } from "../../scenario/metrics/catalog.ts";
import type { Metric, MetricUnit } from "../../scenario/metrics/metric.ts";
import { metricOf } from "../metric-of.ts";

/** @deprecated Use `Metric`. */
export type Figure<Name extends string = string> = Metric<Name>;
/** @deprecated Use `MetricName`. */
export type FigureName = MetricName;
/** @deprecated Use `MetricUnit`. */
export type FigureUnit = MetricUnit;
/** @deprecated Use `MetricValues`. */
export type FigureValues = MetricValues;

/** @deprecated Use `metrics`. */
export const figures: readonly Metric<MetricName>[] = metrics;

/** @deprecated Use `formatMetric`. */
export function formatFigure(value: number, unit: MetricUnit): string {
  return formatMetric(value, unit);
}

/** @deprecated Use `metricOf`. */
export function figureOf(run: { readonly seed: number; readonly figures: MetricValues }, name: MetricName): number {
  return metricOf({ ...run, metrics: run.figures }, name);
}
