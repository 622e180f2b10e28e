import { isCensored } from "../measure/metrics/metric-values.ts";
import type { ReportedRun } from "../report/run/report.ts";
import { type MetricName, metricByName } from "../scenario/metrics/catalog.ts";
import { metricSuggestion, whyOnlyRow } from "../scenario/metrics/named.ts";
import { type MetricLabel, metricNameOf } from "../scenario/metrics/row-labels.ts";
import { type ShareMetricName, whyShareIsMissing } from "../scenario/metrics/timed-shares.ts";

/**
 * The value of a metric, given by its name or its row's label, in its unit: nanoseconds, bytes, a fraction of one.
 * For what never happened, `run.metrics` has null or a lower bound. This throws, since in a test either would pass for
 * less than a limit.
 *
 * @throws RangeError in one line when there is no such metric, or the run has no value for it, or only a lower bound.
 * @example
 * assert(metricOf(simulate(scenario), "membership.time") < parseDuration("2 s"));
 */
export function metricOf(
  run: Pick<ReportedRun, "seed" | "metrics" | "censored">,
  metric: MetricName | MetricLabel | (ShareMetricName & Record<never, never>),
): number {
  const name = metricNameOf(String(metric));
  if (!metricByName.has(name)) {
    const why = whyOnlyRow(name) ?? `unknown metric ${JSON.stringify(name)}${metricSuggestion(name)}`;
    throw new RangeError(`metricOf: ${why}`);
  }
  const { seed, metrics } = run;
  if (isCensored(run, name))
    throw new RangeError(`metricOf: ${name} is only a lower bound, since the run with seed ${seed} ended first`);
  const value = metrics[name];
  if (typeof value === "number") return value;
  const why = whyShareIsMissing(name, metrics) ?? `${name} has no value in the run with seed ${seed}`;
  throw new RangeError(`metricOf: ${why}`);
}
