import { assertDefined } from "../../../kernel/assert.ts";
import { formatDuration, formatPercent } from "../../../kernel/units.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import { isCockroachRun } from "../../../measure/measurements.ts";
import { membershipShare } from "../../../measure/metrics/metric-values.ts";
import { countOf } from "../../format.ts";

/** Membership, when it was complete and lost, in words. */
export function formatMembership({ membership, ...rest }: Measurements, isCutShort = false): string {
  const share = formatPercent(membershipShare({ membership, ...rest }) ?? 0);
  const { time, complete } = membership;
  const changes = membership.changes.filter(({ planned }, index, all) => !planned && !all[index - 1]?.planned);
  if (time === null) {
    if (isCutShort) return `${share} known so far`;
    const best = formatPercent(membership.series.reduce((most, point) => Math.max(most, point.share), 0));
    return `never complete: ${best === share ? "" : `at best ${best}, `}${share} known at the end`;
  }
  const down = membership.down === 0 ? "" : `; ${countOf(membership.down, "node")} down at the end`;
  const end = `${complete ? "" : `; not complete at the end (${share} known)`}${down}`;
  const start = `complete at ${formatDuration(time)}`;
  if (changes.length > 4) {
    const losses = changes.filter((change) => !change.complete).length;
    return `${start}, then lost ${countOf(losses, "time")}, last change at ${formatDuration(assertDefined(changes.at(-1)).time)}${end}`;
  }
  const events = changes.map((change) => `${change.complete ? "regained" : "lost"} at ${formatDuration(change.time)}`);
  return `${[start, ...events].join(", ")}${end}`;
}

/** Where membership is not measured. */
export function noMembership({ protocol }: Measurements): string {
  return isCockroachRun({ protocol }) ? "is not known: nodes publish no descriptors" : "is not measured";
}
