// What the updates cost together with the kinds of key that a baseline lacks, which have no row to be compared with.

import { sumBy } from "../../../kernel/sum.ts";
import { costedCountPrefix, withNewKeysMetric, writersPrefix } from "../../../measure/costs/gated-costs.ts";
import type { RecordedRun } from "../../run/record.ts";
import { updateCostMetric } from "../../scorecard/traffic-view.ts";
import { costedKinds } from "./primary.ts";

type Runs = readonly RecordedRun[];

/**
 * Both sides, with the bytes of the new kinds shared among the updates of the old ones; `before` has the present names.
 * Both are weighted by the present numbers of updates, so that a change of the mix is no change of cost. A new kind that
 * the same nodes write exactly as often as a recurring old one is also taken as part of that change, or frequent
 * heartbeats would hide it.
 */
export function withNewKinds(before: Runs, after: Runs): readonly [before: Runs, after: Runs] {
  const [was, is] = [costedKinds(before), costedKinds(after)];
  const [kept, added] = [is.filter((kind) => was.includes(kind)), is.filter((kind) => !was.includes(kind))];
  if (kept.length === 0 || added.length === 0) return [before, after];
  const bySeed = new Map(after.map(({ seed, metrics }) => [seed, metrics]));
  const countOf = (kind: string, { seed }: RecordedRun) => bySeed.get(seed)?.[costedCountPrefix + kind] ?? 0;
  const costOf = (kind: string, { metrics }: RecordedRun) => metrics[`${updateCostMetric}.${kind}`] ?? 0;
  const bytesOf = (kinds: readonly string[], run: RecordedRun) =>
    sumBy(kinds, (kind) => countOf(kind, run) * costOf(kind, run));
  const goesWith = (kind: string, old: string) =>
    after.every(
      (run) =>
        countOf(old, run) > 1 &&
        [costedCountPrefix, writersPrefix].every((prefix) => run.metrics[prefix + kind] === run.metrics[prefix + old]),
    );
  const groups = [{ name: withNewKeysMetric, old: kept, extra: added }];
  for (const kind of added) {
    const old = kept.filter((one) => goesWith(kind, one));
    const name = `${withNewKeysMetric}.${old.join(" + ")}`;
    if (old.length > 0 && old.length < kept.length && !groups.some((group) => group.name === name))
      groups.push({ name, old, extra: added.filter((one) => old.some((other) => goesWith(one, other))) });
  }
  const withCosts = (run: RecordedRun): RecordedRun => {
    const costs = groups.map(({ name, old, extra }) => {
      const count = sumBy(old, (kind) => countOf(kind, run));
      const isKnown = old.every((kind) => countOf(kind, run) === 0 || costOf(kind, run) > 0);
      return [name, count > 0 && isKnown ? bytesOf([...old, ...extra], run) / count : null];
    });
    return { ...run, metrics: { ...run.metrics, ...Object.fromEntries(costs) } };
  };
  return [before.map(withCosts), after.map(withCosts)];
}
