import { sumBy } from "../kernel/sum.ts";
import type { Duration } from "../kernel/time.ts";
import { formatCount, formatDuration, formatPercent } from "../kernel/units.ts";
import { countOf } from "../kernel/words.ts";
import type { Measurements } from "../measure/measurements.ts";
import type { MetricValues } from "../measure/metrics/metric-values.ts";
import { percentDown } from "./run/verdicts.ts";

type Runs = readonly { readonly metrics: MetricValues; readonly measurements?: Pick<Measurements, "neverDelivers"> }[];

export const noDeliverCall = "no delivery was reported with host.deliver";

/**
 * As in "787 of 902 updates did not reach every node", summed over the runs; null where all did, or it was not
 * recorded. With a `deadline` of the user's, the count includes updates that arrived late.
 */
export function formatShortfall(runs: Runs, deadline?: Duration): string | null {
  const sum = (name: string) => sumBy(runs, ({ metrics }) => metrics[name] ?? 0);
  const incomplete = sum("dissemination.incomplete");
  if (incomplete === 0) return null;
  if (runs.every(({ measurements }) => measurements?.neverDelivers)) return noDeliverCall;
  const inTime = deadline === undefined ? formatWait(runs) : " in time";
  return `${formatCount(Math.ceil(incomplete - 1e-6))} of ${countOf(sum("dissemination.published"), "update")} did not reach every node${inTime}`;
}

/** As in " within 2 min after the end", for the shortest time that a run waited in vain; empty if none did. */
function formatWait(runs: Runs): string {
  const waits = runs.flatMap(({ metrics }) => metrics.waitedInVain ?? []);
  return waits.length === 0 ? "" : ` within ${formatDuration(Math.min(...waits))} after the end`;
}

/** Rounded down: one missing delivery of a large cluster must not read as 100 %. */
export function formatShare(share: number): string {
  return share > 0.999 && share < 1 ? percentDown(share) : formatPercent(share);
}
