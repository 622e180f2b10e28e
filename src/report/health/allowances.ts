// What a scenario's `expect` says that its cluster may leave undone.

import type { MetricValues } from "../../measure/metrics/metric-values.ts";
import type { Expectation } from "../../scenario/expect/settings.ts";
import { measureWindow } from "../../scenario/measure-window.ts";
import { kindIn } from "../../scenario/metrics/by-key.ts";
import { isOf } from "../../scenario/metrics/catalog.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { wildcard } from "../../scenario/wildcard.ts";
import type { ReportedScenario } from "../run/reported-scenario.ts";

/** What health depends on, of a scenario or of its form in a report. */
export interface HealthRules extends Pick<Scenario, "expect" | "measure" | "duration" | "faults"> {
  /** Without these two, no loss is put down to chance. */
  readonly network?: (Scenario | ReportedScenario)["network"];
  readonly protocol?: (Scenario | ReportedScenario)["protocol"];
  readonly stop?: Scenario["stop"];
  readonly cluster: { readonly nodes: number | readonly unknown[] };
  /** The option of `assertScenario`. */
  readonly allowEmpty?: boolean;
}

/** Whether all of a run's missed deliveries are of keys whose losses `expect` limits itself. */
export function allowsLoss(metrics: MetricValues, rules: HealthRules): boolean {
  // Under faults, correct code misses deliveries too, and it is the states that show a lasting loss.
  if (metrics.comparesStates && rules.faults.length > 0) return true;
  // Updates are in flight when the last node goes down.
  if (rules.allowEmpty && metrics.running === 0) return true;
  const limits = generalLimits(rules).filter((limit) => admitsLoss(limit, metrics));
  return limits.length > 0 && lossyKinds(metrics).every((kind) => limits.some((limit) => covers(limit, kind)));
}

/** The delivered share leaves out what is undecided, so a limit that it meets holds even if all of that is lost. */
export function allowsUndecided(metrics: MetricValues, rules: HealthRules): boolean {
  const limitsShare = (limit: Expectation): boolean =>
    limit.metric === "dissemination.delivered" && limit.scope.keys === null && admitsLoss(limit, metrics);
  return allowsSome(rules, "dissemination.undecided") || generalLimits(rules).some(limitsShare);
}

interface LossyKind {
  readonly pattern: string;
  readonly delivered: number;
}

/** Losses are counted by kind, so a limit on some of its keys stands for the kind, which must then meet it too. */
function covers({ metric, min, scope }: Expectation, { pattern, delivered }: LossyKind): boolean {
  const keys = scope.keys ?? "*";
  if (wildcard(keys)(pattern)) return true;
  return wildcard(pattern)(keys) && (metric !== "dissemination.delivered" || delivered >= (min ?? 0));
}

function lossyKinds(metrics: MetricValues): LossyKind[] {
  return Object.entries(metrics).flatMap(([name, delivered]) => {
    const kind = kindIn(name);
    return kind?.metric === "dissemination.delivered" && delivered !== null ? { pattern: kind.pattern, delivered } : [];
  });
}

export function isJudgedByValues(metrics: MetricValues, { expect }: HealthRules): boolean {
  const limitsGauge = expect.some(({ metric }) => isOf(metric, "gauge"));
  return Boolean(metrics.comparesStates || (metrics.neverDelivers && limitsGauge));
}

/** Whether `expect` names 0 as a bound of one of these metrics. */
export function allowsNone(rules: HealthRules, ...names: string[]): boolean {
  return generalLimits(rules).some(
    ({ metric, min, max, scope }) => names.includes(metric) && (min === 0 || max === 0) && scope.keys === null,
  );
}

/** Whether `expect` has its own limit for a count that should be 0. */
export function allowsSome({ expect }: HealthRules, name: string): boolean {
  return expect.some(({ metric, max }) => metric === name && max !== 0);
}

export function allowsSplit({ expect }: HealthRules): boolean {
  return expect.some((limit) =>
    limit.metric === "recovery.split"
      ? limit.max !== 0
      : ["connected", "membership.share"].includes(limit.metric) && admitsLessThanAll(limit),
  );
}

/** The limits that cover all nodes and all of the measured time. */
function generalLimits(rules: HealthRules): Expectation[] {
  const { from, to } = measureWindow(rules);
  return rules.expect.filter(
    ({ scope }) => scope.nodes === null && scope.from <= from && scope.to >= Math.min(to, rules.duration),
  );
}

function admitsLoss(limit: Expectation, metrics: MetricValues): boolean {
  const { metric, min, max, share, over, scope } = limit;
  // A run that violates the limit is not allowed by it.
  const isBelow = over === "worst" && scope.keys === null && (metrics[metric] ?? 1) < (min ?? 0);
  switch (metric) {
    case "dissemination.delivered":
    case "dissemination.completeShare":
      return admitsLessThanAll(limit) && !isBelow;
    case "dissemination.incomplete":
      return max !== 0 || sparesSeeds(limit);
    case "dissemination.deliveries":
      return max === 0 || min === 0;
    default:
      return share !== undefined && admitsLessThanAll({ ...limit, min: share });
  }
}

function admitsLessThanAll(limit: Expectation): boolean {
  return (limit.min ?? limit.max ?? 1) < 1 || sparesSeeds(limit);
}

function sparesSeeds({ over }: Expectation): boolean {
  return over === "median" || over === "p95";
}
