import { meanBy, sumBy } from "../kernel/sum.ts";
import type { Duration } from "../kernel/time.ts";
import { formatCount } from "../kernel/units.ts";
import type { Measurements } from "../measure/measurements.ts";
import type { MetricValues } from "../measure/metric-values.ts";
import { countOf } from "./format.ts";

type Runs = readonly { readonly metrics: MetricValues; readonly measurements?: Pick<Measurements, "neverDelivers"> }[];

export const noDeliverCall = "no delivery was reported with host.deliver";

/**
 * Whether `runs` delivered less than `others`, by their mean delivery ratio. Such runs must not be called faster or
 * cheaper without saying so. Files of releases without that metric count the versions under way as not complete, so
 * only a clear difference counts there.
 */
export function deliveredLess(runs: Runs, others: Runs): boolean {
  const isRecorded = [...runs, ...others].every(({ metrics }) => metrics["dissemination.delivered"] !== undefined);
  if (isRecorded) return meanOver(runs, deliveryRatio) < meanOver(others, deliveryRatio);
  return meanOver(runs, completeShare) < meanOver(others, completeShare) - underWayShare;
}

/**
 * As in "787 of 902 updates did not reach every node", summed over the runs; null where all did, or it was not
 * recorded. With a `deadline` of the user's, the count includes updates that arrived late.
 */
export function formatShortfall(runs: Runs, deadline?: Duration): string | null {
  const sum = (name: string) => sumBy(runs, ({ metrics }) => metrics[name] ?? 0);
  const incomplete = sum("dissemination.incomplete");
  if (incomplete === 0) return null;
  if (runs.every(({ measurements }) => measurements?.neverDelivers)) return noDeliverCall;
  const inTime = deadline === undefined ? "" : " in time";
  return `${formatCount(Math.ceil(incomplete - 1e-6))} of ${countOf(sum("dissemination.published"), "update")} did not reach every node${inTime}`;
}

/** More than the share of its versions that a healthy run leaves under way. */
const underWayShare = 0.1;

function deliveryRatio(metrics: MetricValues): number {
  return metrics["dissemination.delivered"] ?? 1;
}

function completeShare(metrics: MetricValues): number {
  const published = metrics["dissemination.published"] ?? 0;
  return published === 0 ? 1 : (metrics["dissemination.complete"] ?? published) / published;
}

function meanOver(runs: Runs, of: (metrics: MetricValues) => number): number {
  return meanBy(runs, ({ metrics }) => of(metrics));
}
