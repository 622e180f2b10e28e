// The job rows of the scorecard: whether runs publish, deliver, hold, know, detect and converge no less than others.

import { mean, meanBy, sampleVariance, sumBy } from "../../kernel/sum.ts";
import { formatCount, formatPercent } from "../../kernel/units.ts";
import { shortList } from "../../kernel/words.ts";
import { kindsWith, patternsOf } from "../../measure/metrics/kind-metrics.ts";
import { isCensored, type RunMetrics } from "../../measure/metrics/metric-values.ts";
import { pairBySeed } from "../../measure/stats/pair-by-seed.ts";
import { studentTails } from "../../measure/stats/significance.ts";
import { kindIn, ofAllKinds } from "../../scenario/metrics/by-key.ts";
import { gaugeIn, isGaugeTime } from "../../scenario/metrics/gauge-settings.ts";
import { wildcard } from "../../scenario/wildcard.ts";
import { formatShare } from "../delivery.ts";
import { formatMean } from "../format.ts";
import type { SeededRun } from "../scorecard/rule.ts";

/** A duty in which one side clearly fell short of another. */
export interface Lapse {
  readonly metric: string;
  readonly duty: "published" | "delivered" | "knew" | "detected" | "converged";
  readonly words: string;
}

type Runs = readonly RunMetrics[];

interface Duty extends Pick<Lapse, "metric" | "duty"> {
  /** Higher is better. Null where a run does not tell. */
  readonly scoreOf?: (run: RunMetrics) => number | null;
  /** The relative drop that is too small to matter. */
  readonly slack: number;
  /** A smaller drop of the mean score is only suspect. */
  readonly minDrop?: number;
  /** Describes the mean scores. */
  readonly format: (is: number, was: number) => string;
}

/** Timers that are shifted a little gain or lose an update at the end of the run, and one seed shows no noise. */
const usualSlack = 0.05;

/** A larger drop in what is published or can be read does not pass, even without proof. */
const suspectDrop = 2 * usualSlack;

/** From this share on, the delivery ratio says little about single updates. */
const manyOvertaken = 0.1;

/** For each duty, so that all together add little to the false alarms of a check. */
const falseAlarms = 0.0005;

const deliveryDuties: readonly Duty[] = [
  {
    metric: "dissemination.delivered",
    duty: "delivered",
    // Only rounding is too small to matter.
    slack: 1e-9,
    format: (is, was) => `the delivery ratio is ${formatShare(is)} against ${formatShare(was)}`,
  },
  {
    metric: "membership.share",
    duty: "knew",
    slack: 0.001,
    format: (is, was) => `${formatShare(is)} of membership known at the end (against ${formatShare(was)})`,
  },
];

const duties: readonly Duty[] = [
  {
    metric: "workload.kinds",
    duty: "published",
    slack: 0,
    format: (is, was) => `the kinds of key published fell from ${formatMean(was)} to ${formatMean(is)}`,
  },
  {
    metric: "workload.sources",
    duty: "published",
    slack: 0,
    format: (is, was) =>
      `the publishers, summed over the kinds of key, fell from ${formatMean(was)} to ${formatMean(is)}`,
  },
  {
    metric: "gauges.converged",
    duty: "converged",
    // Code that no longer sets its gauges must not pass.
    scoreOf: ({ metrics }) => metrics["gauges.converged"] ?? 0,
    slack: 0,
    format: (is, was) => `${formatShare(is)} of its gauges ended within their tolerance (against ${formatShare(was)})`,
  },
  {
    metric: "workload.overtaken",
    duty: "delivered",
    scoreOf: ({ metrics: { "workload.overtaken": share = null } }) => (share === null ? null : 1 - share),
    slack: manyOvertaken,
    format: (is, was) =>
      `nodes skipped ${formatPercent(1 - is)} of the updates and only got a newer value (against ${formatPercent(1 - was)})`,
  },
  {
    metric: "membership.falseDeaths",
    duty: "knew",
    // Every observer repeats a false death, so their number varies far more than whether there is any.
    scoreOf: ({ metrics: { "membership.falseDeaths": count = null } }) => (count === null ? null : Number(count === 0)),
    slack: 0.5,
    format: () => "live nodes are declared dead",
  },
  {
    metric: "detection.undetected",
    duty: "detected",
    scoreOf: ({ metrics: { "detection.undetected": count = null } }) => count && -count,
    slack: usualSlack,
    format: (is, was) => `unnoticed outages and returns rose from ${formatMean(Math.abs(was))} to ${formatMean(-is)}`,
  },
  {
    metric: "detection.dead.max",
    duty: "detected",
    scoreOf(run) {
      const time = run.metrics["detection.dead.max"];
      return time === undefined ? null : Number(time !== null && !isCensored(run, "detection.dead.max"));
    },
    slack: usualSlack,
    format: () => "a dead node is no longer dropped by all members",
  },
  // A cluster that splits after its last update misses nothing, and sends less.
  { metric: "connected", duty: "converged", slack: 0.5, format: () => "live nodes cannot reach each other" },
];

/** The updates of one kind of key or, without a pattern, of all. */
function updateDuty(pattern: string | null, runs: Runs, others: Runs): Duty {
  const seenIn = (side: Runs) => 1 - meanBy(side, ({ metrics }) => metrics["workload.overtaken"] ?? 0);
  // Updates that were overwritten before any node saw them are not missed.
  const needed = Math.min(1, seenIn(others) / seenIn(runs));
  return {
    metric: pattern === null ? "workload.updates" : `workload.updates.${pattern}`,
    duty: "published",
    slack: 1 - needed + needed * usualSlack,
    // A shifted timer loses the last update of a rare key in some seeds.
    ...(pattern !== null && { minDrop: 1 }),
    format(is, was) {
      const [now, before] = [is, was].map((count) => (count < 10 ? formatMean(count) : formatCount(Math.round(count))));
      return pattern === null
        ? `${now} updates were published instead of ${before}`
        : `the updates of ${pattern} fell from ${before} to ${now}`;
    },
  };
}

/** Kinds that only one side has are assumed to be renamed, so their total updates are compared. */
function renamedDuties(runs: Runs, others: Runs): Duty[] {
  const [is, was] = [kindsWith("workload.updates", runs), kindsWith("workload.updates", others)];
  const [added, gone] = [is.filter((kind) => !was.includes(kind)), was.filter((kind) => !is.includes(kind))];
  if (added.length === 0 || gone.length === 0) return [];
  return [
    {
      ...updateDuty(`${shortList(gone, 3)} (now ${shortList(added, 3)})`, runs, others),
      metric: `workload.updates.${gone[0]}`,
      scoreOf: ({ metrics }) => sumBy([...added, ...gone], (kind) => metrics[`workload.updates.${kind}`] ?? 0),
    },
  ];
}

/** What nodes hold of one kind of key or, without a pattern, of all. A renamed kind only counts among all. */
function storeDuties(pattern: string | null, runs: Runs, others: Runs): Duty[] {
  const nameOf = (name: string) => `readable.${name}${pattern === null ? "" : `.${pattern}`}`;
  const keys = pattern === null ? "keys" : `keys of ${pattern}`;
  const growthOf = (side: Runs) => meanBy(side, ({ metrics }) => metrics[nameOf("growth")] ?? 0);
  const bounded: Duty = {
    metric: nameOf("growth"),
    duty: "converged",
    scoreOf: ({ metrics: { [nameOf("growth")]: growth = null } }) => (growth === null ? null : Number(growth === 0)),
    slack: 0.5,
    format: () => `each node gains ${formatMean(growthOf(runs))} ${keys} a minute, without end`,
  };
  const [is = 0, was = 0] = [runs, others].map((side) => meanBy(side, ({ metrics }) => metrics[nameOf("keys")] ?? 0));
  const readable: Duty = {
    metric: nameOf("keys"),
    duty: "knew",
    // Keys on their way count, since a slow cluster is not a broken one.
    scoreOf: ({ metrics: { [nameOf("keys")]: count = null, [nameOf("pending")]: pending } }) =>
      count === null ? null : count + (pending ?? 0),
    // In a store that grows, the mean changes twice as fast as the number of updates.
    slack: growthOf(others) > 0 ? 2 * usualSlack : usualSlack,
    format: () => `a node can read ${formatMean(is)} ${keys} on average instead of ${formatMean(was)}`,
  };
  // A store that leaks sets no standard, and waiting for fewer keys is no loss.
  return (growthOf(others) > 0 && growthOf(runs) === 0) || is >= was ? [bounded] : [bounded, readable];
}

/** The share of gauges that converged stays whole when one of several vanishes. A renamed gauge keeps their number. */
function gaugeDuties(runs: Runs, others: Runs): Duty[] {
  const gaugesOf = (side: Runs) => Object.keys(side[0]?.metrics ?? {}).filter(isGaugeTime);
  const [is, was] = [gaugesOf(runs), gaugesOf(others)];
  const gone = is.length > 0 && is.length < was.length ? was.filter((name) => !is.includes(name)) : [];
  return gone.map((metric) => ({
    metric,
    duty: "converged",
    scoreOf: ({ metrics }) => Number(metrics[metric] != null),
    slack: 0,
    format: () => `no node sets the gauge ${gaugeIn(metric)} any more`,
  }));
}

/** The duties in which `runs` fell short of `others`, by more than chance explains. */
export function lapsesOf(runs: Runs, others: Runs): Lapse[] {
  return findLapses(
    runs,
    others,
    (is, was, { slack, minDrop = 0 }) => mean(was) - mean(is) >= minDrop && isClearlyLess(is, was, slack),
  );
}

/** Large drops in what was published or can be read, which must not pass for "ok" even where the seeds cannot prove them. */
export function suspectedLapses(runs: Runs, others: Runs): Lapse[] {
  return findLapses(runs, others, (is, was, { duty, metric, slack }) => {
    if (duty !== "published" && metric !== "readable.keys") return false;
    // Among many rare kinds, some drop by chance.
    if (kindIn(metric)) return isClearlyLess(is, was, slack);
    return mean(is) < (1 - Math.max(slack, suspectDrop)) * mean(was);
  });
}

/** A suspected lapse, or fewer updates in every seed. Neither fails a check, but savings do not count beside them. */
export function lesserOutput(runs: readonly SeededRun[], others: readonly SeededRun[]): Lapse | undefined {
  const pairs = pairBySeed(runs, others);
  const inEverySeed = findLapses(
    pairs.map(([is]) => is),
    pairs.map(([, was]) => was),
    (is, was, { metric }) =>
      ofAllKinds(metric) === "workload.updates" &&
      pairs.every((_, index) => (is[index] ?? Infinity) < (was[index] ?? 0)),
  );
  return suspectedLapses(runs, others)[0] ?? inEverySeed[0];
}

function findLapses(
  ownRuns: Runs,
  otherRuns: Runs,
  isLess: (is: readonly number[], was: readonly number[], duty: Duty) => boolean,
): Lapse[] {
  const [runs, others] = withCoveredKindsMerged(ownRuns, otherRuns);
  const kinds = [...kindsWith("readable.keys", [...runs.slice(0, 1), ...others.slice(0, 1)]), null];
  const all = [
    ...deliveryDuties,
    ...kinds.toReversed().map((pattern) => updateDuty(pattern, runs, others)),
    ...renamedDuties(runs, others),
    ...duties,
    ...gaugeDuties(runs, others),
    ...kinds.flatMap((pattern) => storeDuties(pattern, runs, others)),
  ];
  return all.flatMap((one) => {
    const { metric, duty, scoreOf = ({ metrics }) => metrics[metric] ?? null, format } = one;
    const [is = [], was = []] = [runs, others].map((side) =>
      side.map((run) => scoreOf(run)).filter((score) => score !== null),
    );
    return is.length > 0 && was.length > 0 && isLess(is, was, one)
      ? { metric, duty, words: format(mean(is), mean(was)) }
      : [];
  });
}

/** A one-sided t test for two samples. */
function isClearlyLess(is: readonly number[], was: readonly number[], slack: number): boolean {
  const seeds = Math.min(is.length, was.length);
  const drop = mean(was) - mean(is);
  if (drop <= (seeds === 1 ? Math.max(slack, usualSlack) : slack) * Math.abs(mean(was))) return false;
  // A bug that strikes at random widens the variance, and would hide that every seed fell far behind.
  const least = was.reduce((a, b) => Math.min(a, b));
  if (seeds >= 5 && is.every((score) => score < least - Math.max(slack, usualSlack) * Math.abs(least))) return true;
  const error = seeds === 1 ? 0 : Math.sqrt(sampleVariance(is) / is.length + sampleVariance(was) / was.length);
  return error === 0 || studentTails(drop / error, 2 * seeds - 2) / 2 < falseAlarms;
}

const counts = ["workload.updates", "warmup.updates", "readable.keys", "readable.pending", "readable.growth"];

/**
 * Both sides, with the kinds of key that only one has counted under a pattern that the other has them in. The same key
 * is a kind of its own where the workload spells it out, as `load:1`, and part of `load:*` where it does not.
 */
function withCoveredKindsMerged(runs: Runs, others: Runs): readonly [runs: Runs, others: Runs] {
  const mergedWith = (side: Runs, other: Runs): Runs =>
    coveredKinds(side, other).reduce((all, { kinds, pattern }) => all.map((run) => merged(run, kinds, pattern)), side);
  return [mergedWith(runs, others), mergedWith(others, runs)];
}

/** The kinds that only `runs` have, by the pattern under which `others` have their keys. */
function coveredKinds(runs: Runs, others: Runs): { pattern: string; kinds: string[] }[] {
  const known = patternsOf("workload.updates", others).sort((a, b) => b.length - a.length);
  const own = patternsOf("workload.updates", runs).filter((kind) => !known.includes(kind));
  const narrowest = new Map(own.map((kind) => [kind, known.find((pattern) => wildcard(pattern)(kind))]));
  const keysOf = (side: Runs, kind: string): number =>
    meanBy(side, ({ metrics }) => metrics[`readable.keys.${kind}`] ?? 0);
  return known.flatMap((pattern) => {
    const kinds = own.filter((kind) => narrowest.get(kind) === pattern);
    const missing = keysOf(others, pattern) - keysOf(runs, pattern);
    // A key that merely fits the pattern, as `load:total` does, has taken none away from it.
    return kinds.length > 0 && missing > sumBy(kinds, (kind) => keysOf(runs, kind)) / 2 ? { pattern, kinds } : [];
  });
}

function merged(run: RunMetrics, kinds: readonly string[], pattern: string): RunMetrics {
  const metrics = { ...run.metrics };
  const published = [pattern, ...kinds].filter((kind) => metrics[`workload.updates.${kind}`]).length;
  if (metrics["workload.kinds"] && published > 1) metrics["workload.kinds"] -= published - 1;
  for (const kind of kinds) {
    for (const count of counts) {
      const value = metrics[`${count}.${kind}`];
      if (value != null) metrics[`${count}.${pattern}`] = (metrics[`${count}.${pattern}`] ?? 0) + value;
      delete metrics[`${count}.${kind}`];
    }
  }
  return { ...run, metrics };
}
