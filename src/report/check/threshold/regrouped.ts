// Splitting or merging entries of the workload changes how its costs are listed, but not what an update costs.

import { meanBy, sumBy } from "../../../kernel/sum.ts";
import { costedCountPrefix, infoSizePrefix, writersPrefix } from "../../../measure/costs/gated-costs.ts";
import { groupOf } from "../../../measure/key-group.ts";
import { isCensored } from "../../../measure/metric-values.ts";
import { coveredKinds } from "../../compare/covered-kinds.ts";
import type { RecordedRun } from "../../run/record.ts";
import { isOfStartUp } from "../../scorecard/rows.ts";
import { costedKinds } from "./primary.ts";
import { costedCount, costOf, unmatchedKinds } from "./renamed.ts";
import { windowOf } from "./window.ts";

type Runs = readonly RecordedRun[];
type Sides = readonly [recorded: Runs, present: Runs];

/** Both sides, each with one cost for the kinds and forms of key that were split, merged or given other publishers. */
export function withRegroupedPooled(recorded: Runs, present: Runs): Sides {
  const prefixOf = (form: string): string => groupOf(form.replace(/ from .*/, ""));
  let sides: Sides = [withCoveredPooled(recorded, present), withCoveredPooled(present, recorded)];
  // Each prefix on its own first, so that an edit to another key does not interfere.
  for (const prefix of new Set(unmatchedKinds(recorded, present).map(prefixOf)))
    sides = poolIfRegrouped(sides, (form) => prefixOf(form) === prefix);
  return poolIfRegrouped(sides, () => true);
}

/** A kind that both sides have includes the keys that `runs` spell out. */
function withCoveredPooled(runs: Runs, others: Runs): Runs {
  return coveredKinds(runs, others)
    .filter(({ pattern }) => [runs, others].every((side) => costedKinds(side).includes(pattern)))
    .reduce((all, { kinds, pattern }) => all.map((run) => pooled(run, [pattern, ...kinds], pattern)), runs);
}

function poolIfRegrouped([recorded, present]: Sides, isCandidate: (form: string) => boolean): Sides {
  const gone = unmatchedKinds(recorded, present).filter(isCandidate);
  const added = unmatchedKinds(present, recorded).filter(isCandidate);
  const stretch = windowOf(present) / windowOf(recorded) || 1;
  const was = gone.map((form) => stretch * meanBy(recorded, (run) => costedCount(run, form)));
  const is = added.map((form) => meanBy(present, (run) => costedCount(run, form)));
  if (!isSplitOrMerge(was, is) && !differInPublishers(gone, added)) return [recorded, present];
  const name = (gone.length < added.length ? gone : added).join(" + ");
  return [recorded.map((run) => pooled(run, gone, name)), present.map((run) => pooled(run, added, name))];
}

/** Whether the numbers of updates agree far better in total than one by one, which is how they agree after a rename. */
function isSplitOrMerge(was: readonly number[], is: readonly number[]): boolean {
  if (was.length === 0 || is.length === 0 || was.length === is.length) return false;
  const total = (counts: readonly number[]): number => sumBy(counts, (count) => count);
  const unpaired = [...is];
  const mismatch = sumBy(
    was.toSorted((a, b) => b - a),
    (old) => Math.abs((unpaired.sort((a, b) => Math.abs(a - old) - Math.abs(b - old)).shift() ?? 0) - old),
  );
  return Math.abs(total(is) - total(was)) < mismatch / 2;
}

/** A node that moves from a cheap entry to a dear one changes the cost of neither, but raises their mean. */
function differInPublishers(gone: readonly string[], added: readonly string[]): boolean {
  const withoutPublishers = (forms: readonly string[]): string =>
    forms
      .map((form) => form.replace(/ from .* (?=every |once|at random)/, " "))
      .sort()
      .join();
  return gone.length > 1 && withoutPublishers(gone) === withoutPublishers(added);
}

function pooled(run: RecordedRun, forms: readonly string[], name: string): RecordedRun {
  const count = sumBy(forms, (form) => costedCount(run, form));
  const metrics = { ...run.metrics };
  for (const metricOf of [costOf, (form: string) => infoSizePrefix + form]) {
    const total = sumBy(forms, (form) => costedCount(run, form) * (run.metrics[metricOf(form)] ?? 0));
    for (const form of forms) delete metrics[metricOf(form)];
    if (total > 0) metrics[metricOf(name)] = total / count;
  }
  for (const prefix of [costedCountPrefix, writersPrefix]) {
    for (const form of forms) delete metrics[prefix + form];
    metrics[prefix + name] = sumBy(forms, (form) => run.metrics[prefix + form] ?? 0);
  }
  if (forms.every((form) => isOfStartUp(run, costOf(form)))) metrics[`warmup.updates.${name}`] ??= count;
  const isCutShort = forms.some((form) => isCensored(run, costOf(form)));
  return { ...run, metrics, ...(isCutShort && { censored: [...(run.censored ?? []), costOf(name)] }) };
}
