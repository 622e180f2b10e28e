// Which of a scenario's limits still make sense once the search has added faults, or made the run longer.

import type { Time } from "../../../kernel/time.ts";
import { exactDuration } from "../../../kernel/units.ts";
import type { MetricValues } from "../../../measure/metrics/metric-values.ts";
import { expectedMetric } from "../../../scenario/expect/schema.ts";
import { ofAllKinds } from "../../../scenario/metrics/by-key.ts";
import { isOf } from "../../../scenario/metrics/catalog.ts";
import { isGaugeTime } from "../../../scenario/metrics/gauge-settings.ts";
import { metricNameOf } from "../../../scenario/metrics/row-labels.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type FieldPath, type WrittenMapping, writtenAt } from "../../../scenario/written.ts";
import { scalarAt, stepsIn, timeAt, withField, without } from "./edits.ts";

interface Limit {
  readonly metric: string;
  readonly path: FieldPath;
  readonly has: (field: string) => boolean;
}

/** The last first, so that removing one leaves the paths of the others valid. */
function limitsIn(tree: WrittenMapping, path: FieldPath = ["expect"]): Limit[] {
  const has = (field: string) => scalarAt(tree, [...path, field]) !== undefined;
  const steps = path.slice(1).filter((step) => typeof step === "string");
  const metric = ofAllKinds(metricNameOf(steps.join(".")));
  if (has("max") || has("min")) return [{ metric, path, has }];
  return stepsIn(writtenAt(tree, path))
    .reverse()
    .flatMap((step) => limitsIn(tree, [...path, step]));
}

/** An upper limit on traffic or on one of the protocol's counters, over the whole run. */
function isBudget({ metric, has }: Limit): boolean {
  return isOf(metric, "traffic", "protocol") && !has("min") && !has("from") && !has("to");
}

/** Repair takes traffic. A budget below this many times the healthy run's value was not written for faults. */
const roomForRepair = 3;

/**
 * Keeps what correct code can meet under any fault: final values, budgets with room for repair, and whatever is
 * measured from `recovered` on. No protocol meets a limit on latency, missed deliveries or false deaths during a
 * partition.
 */
export function withLastingLimits(
  { tree, scenario }: { readonly tree: WrittenMapping; readonly scenario: Scenario },
  recovered: Time,
  healthy: MetricValues,
): { readonly tree: WrittenMapping; readonly skipped: readonly string[] } {
  const limits = limitsIn(tree);
  const isTight = (limit: Limit) => {
    const isSame = ({ metric }: Pick<Limit, "metric">) => metric === limit.metric;
    const max = scenario.expect.filter(isSame).reverse()[limits.filter(isSame).indexOf(limit)]?.max ?? 0;
    const usual = healthy[limit.metric];
    // Nothing says how far faults may raise a count of retries. A limit of 0 is an assertion.
    return usual === 0 ? max > 0 : max < roomForRepair * (usual ?? 0);
  };
  const lasts = (limit: Limit) =>
    isOf(limit.metric, "gauge", "application") ||
    limit.metric === "readable.lost" ||
    (isBudget(limit) && !isTight(limit)) ||
    (timeAt(tree, [...limit.path, "from"]) ?? 0) >= recovered;
  const skipped = limits.filter((limit) => !lasts(limit));
  const nameOf = (limit: Limit) => limit.metric + (isBudget(limit) ? " (no room for repair)" : "");
  return {
    tree: skipped.reduce((rest, { path }) => pruned(rest, path), tree),
    skipped: [...new Set(skipped.map(nameOf))].reverse(),
  };
}

/** For faults that bunch messages up: a node that answers its whole backlog at once exceeds any limit on a rate. */
export function withoutRateLimits(tree: WrittenMapping): WrittenMapping {
  const rates = limitsIn(tree).filter(({ metric }) => expectedMetric(metric)?.unit === "B/s");
  return rates.reduce((rest, { path }) => pruned(rest, path), tree);
}

/** Also removes the parents that this leaves empty. */
function pruned(tree: WrittenMapping, path: FieldPath): WrittenMapping {
  const [rest, parent] = [without(tree, path), path.slice(0, -1)];
  return stepsIn(writtenAt(rest, parent)).length === 0 ? pruned(rest, parent) : rest;
}

/** The scenario with time until `end` to converge. Budgets go on covering only the span that they were written for. */
export function withTimeUntil(tree: WrittenMapping, { duration, measure }: Scenario, end: Time): WrittenMapping {
  const isLonger = end > duration;
  const hasWindow = measure.to !== undefined;
  return limitsIn(tree).reduce(
    (changed, limit) => {
      const { metric, path } = limit;
      const set = (to: WrittenMapping, field: string, time: Time) =>
        withField(to, [...path, field], exactDuration(time));
      if (isGaugeTime(metric) && (timeAt(tree, [...path, "max"]) ?? end) < end) return set(changed, "max", end);
      if (!isLonger || hasWindow || !isBudget(limit) || !expectedMetric(metric)?.qualifiers.includes("window"))
        return changed;
      return set(measure.from === undefined ? changed : set(changed, "from", measure.from), "to", duration);
    },
    isLonger ? withField(tree, ["duration"], exactDuration(end)) : tree,
  );
}
