import { lapsesOf } from "../../../report/compare/duties.ts";
import { formatMean } from "../../../report/format.ts";
import { allowsLoss } from "../../../report/health/allowances.ts";
import { allowanceAdvice, defectsOf } from "../../../report/health/defect.ts";
import { percentDown } from "../../../report/run/verdicts.ts";
import type { Expectation } from "../../../scenario/expect/settings.ts";
import { ofAllKinds } from "../../../scenario/metrics/by-key.ts";
import { isOf } from "../../../scenario/metrics/catalog.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { SweepRun } from "../../../studies/sweep/report/sweep.ts";
import { far, type Judged, logRatio, meanIn, refuted } from "./requirements.ts";

// The cheapest cluster says nothing. So a candidate must work, and what `expect` leaves open may not get worse than it is
// with the present settings.

interface Safeguard {
  readonly subject: string;
  /** Less is better. Null without a value. */
  readonly lossIn: (runs: readonly SweepRun[]) => number | null;
  /** The loss allowed, given the loss under the current settings. */
  readonly allowed: (usual: number) => number;
  /** A loss that counts as one when candidates are compared. */
  readonly unit: number;
  readonly finding: (loss: number, allowed: number) => string;
}

/** Runs of one cluster with the same seeds and other settings lose about the same, not exactly. */
const noise = 1.1;

const publishers = ["workload.sources", "workload.kinds"];

/** An expectation on some keys or nodes says nothing of the others. */
function isGeneral({ scope }: Expectation): boolean {
  return scope.keys === null && scope.nodes === null;
}

function safeguardsOf({ expect }: Scenario): Safeguard[] {
  const general = expect.filter(isGeneral);
  const replaceable = [
    share("membership.share", 0.001),
    share("gauges.converged", 0),
    count("membership.falseDeaths"),
    count("detection.undetected"),
  ];
  return replaceable.filter(({ subject }) => !general.some(({ metric }) => metric === subject));
}

const unlessExpected = "required unless expect has a limit for it";

/** A safeguard for a metric that should be 100 %. A loss of `least` is always allowed. */
function share(metric: string, least: number): Safeguard {
  return {
    subject: metric,
    lossIn(runs) {
      const mean = meanIn(runs, metric);
      return mean === null ? null : 1 - mean;
    },
    allowed: (usual) => Math.min(Math.max(least, noise * usual), 1),
    unit: 0.001,
    finding: (loss, allowed) => `${percentDown(1 - loss)}, at least ${percentDown(1 - allowed)} ${unlessExpected}`,
  };
}

function count(metric: string): Safeguard {
  return {
    subject: metric,
    lossIn: (runs) => meanIn(runs, metric),
    allowed: (usual) => noise * usual,
    unit: 1,
    finding: (loss, allowed) => `${formatMean(loss)}, at most ${formatMean(allowed)} ${unlessExpected}`,
  };
}

export function judgeHealth(scenario: Scenario, runs: readonly SweepRun[]): Judged[] {
  const defects = defectsOf(runs, scenario);
  const severity = Math.max(...defects.map((defect) => defect.severity));
  const causeIn = (worst: number | undefined) => runs.find(({ seed }) => seed === worst)?.causes?.slice(0, 1) ?? [];
  return defects.slice(0, 1).map(({ metric, words, seeds }) => ({
    subject: metric,
    met: false,
    finding: `${[words, ...causeIn(seeds[0])].join(": ")}; ${allowanceAdvice(defects)}`,
    // Settings that lose little lead the search towards those that lose nothing.
    excess: severity < 1 ? logRatio(1000 * severity, 0) / 3 : far,
    isRefuted: true,
    isImplied: true,
  }));
}

/** `usual`: the runs of the present settings on all seeds of the stage, of which `runs` are the first. */
export function judgeSafeguards(scenario: Scenario, runs: readonly SweepRun[], usual: readonly SweepRun[]): Judged[] {
  return safeguardsOf(scenario).flatMap(({ subject, lossIn, allowed: allowedBy, unit, finding }) => {
    const inAll = lossIn(usual);
    // There is nothing to lose, or `cluster.nodes: 1` has nobody to tell.
    if (inAll === null) return [];
    const [loss, allowed] = [lossIn(runs) ?? 1, allowedBy(lossIn(usual.slice(0, runs.length)) ?? inAll)];
    const met = loss <= allowed;
    return {
      subject,
      met,
      finding: finding(loss, allowed),
      excess: met ? -far : Math.min(far, Math.max(0.001, logRatio(loss / unit, allowed / unit) / 3)),
      isRefuted: !met && loss * runs.length > allowedBy(inAll) * usual.length,
      isImplied: true,
    };
  });
}

/**
 * Rules out settings that split the cluster, silence publishers or kinds of key, or lose deliveries or keys, or leak keys, unless `expect`
 * has a limit for that. A lower rate of updates only gets a warning.
 */
export function judgeKeys(scenario: Scenario, runs: readonly SweepRun[], usual: readonly SweepRun[]): Judged[] {
  const { expect } = scenario;
  // Where each update has its own key, the number of keys is only the rate again.
  const guardsKeys = !meanIn(usual, "readable.growth");
  // A loss that is too slight to be a defect may still not clearly grow.
  const guardsLoss =
    defectsOf(runs, scenario).length === 0 && !runs.some(({ metrics }) => allowsLoss(metrics, scenario));
  const isGuarded = (metric: string) =>
    (guardsLoss && metric === "dissemination.delivered") ||
    metric === "connected" ||
    publishers.includes(metric) ||
    (guardsKeys && isOf(metric, "readable"));
  const before = usual.slice(0, runs.length);
  const kept = (metric: string) => (meanIn(runs, metric) ?? 0) / (meanIn(before, metric) || 1);
  const delivered = meanIn(runs, "dissemination.delivered") === null ? 1 : kept("dissemination.delivered");
  // Keys that never arrived are left to the limit on delivery.
  const isUndelivered = (metric: string) =>
    ofAllKinds(metric) === "readable.keys" && delivered < 1 && noise * kept(metric) >= delivered;
  // Keys on their way count as readable, but not if most of them are on their way.
  const arrived = (side: readonly SweepRun[]): readonly SweepRun[] =>
    kept("readable.keys") < 0.5
      ? side.map((run) => ({ ...run, metrics: { ...run.metrics, "readable.pending": 0 } }))
      : side;
  return lapsesOf(arrived(runs), arrived(before))
    .filter(({ metric }) => !isUndelivered(metric))
    .filter(
      ({ metric }) => isGuarded(metric) && !expect.some((limit) => isGeneral(limit) && isLimitOn(metric, limit.metric)),
    )
    .map(({ metric, words }) => ({ ...refuted(metric, words, far), isImplied: true }));
}

/** Whoever allows fewer publishers or kinds allows the loss of their keys too. */
function isLimitOn(metric: string, limited: string): boolean {
  if (limited === "workload.kinds" && metric === "workload.sources") return true;
  const ofAll = ofAllKinds(metric);
  return ofAll === limited || (ofAll === "readable.keys" && publishers.includes(limited));
}
