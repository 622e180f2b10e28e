// Splits a run's wire bytes into three costs: the updates', the background and the start-up.

import { sum, sumBy } from "../../kernel/sum.ts";
import { type Duration, second, type Time } from "../../kernel/time.ts";
import { protocolTiming } from "../../scenario/protocol/timing.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { applicationOf } from "../../scenario/workload/settings.ts";
import type { WireRecord } from "../bytes.ts";
import type { SteadyState } from "../steady.ts";
import type { Cohort } from "./cohort.ts";
import type { Charges } from "./cost-probe.ts";
import type { Ledger } from "./ledger.ts";

/** What the updates of a window cost, and what else is sent in it. */
export interface WindowCosts {
  /** Over the updates that the times cover; null without any. */
  readonly perUpdate: (UpdateCost & UpdateRoutes) | null;
  readonly byKind: readonly (UpdateCost & { readonly pattern: string })[];
  /** Per second; null for an empty window. */
  readonly backgroundRate: number | null;
  /** Whether updates keep coming until the end, so that the rates of all traffic last. */
  readonly recurs: boolean;
}

/** Wire bytes by what they were for. `updates`, `background` and `startUp` add up to all that the run sent. */
export interface CostsMeasurement extends WindowCosts {
  /** Of the messages that carried measured updates. */
  readonly updates: number;
  /** All else from the start of the window on. */
  readonly background: number;
  /** All else before the window, and the later copies of what was published then. */
  readonly startUp: number;
  /** The long-term rate of the background; null if the run does not show it. */
  readonly steadyBackgroundRate: number | null;
}

export interface UpdateCost {
  /** The mean, for all nodes together. */
  readonly bytes: number;
  /** Copies were still being sent when the run ended, so this is a lower bound. */
  readonly censored?: true;
}

/** Parts of an update's cost. */
export interface UpdateRoutes {
  readonly crossSite: number;
  readonly busiest: number;
  readonly busiestNode: number;
}

/** Undefined if updates were published, but no message is known to have carried one. */
export function windowCostsOf(scenario: Scenario, charges: Charges, window: WireRecord): WindowCosts | undefined {
  const { updates, others } = ledgersOf(charges);
  const all = [...updates, ...others];
  if (charges.kinds.length > 0 && all.every(({ total }) => total === 0)) return undefined;
  const timed = charges.kinds.flatMap(({ timed }) => timed ?? []);
  const early = charges.kinds.flatMap(({ early }) => early ?? []);
  const background = sum(window.queuedByBin) - sumBy(all, ({ inWindow }) => inWindow);
  return {
    perUpdate: pooledCost(timed.length > 0 ? timed : early, charges.end),
    byKind: charges.kinds
      .flatMap(({ pattern, timed, early }) => {
        const cost = meanCost([timed ?? early ?? []].flat(), charges.end);
        return pattern === undefined || cost === null ? [] : { pattern, ...cost };
      })
      .sort((a, b) => (a.pattern < b.pattern ? -1 : 1)),
    backgroundRate: rateOf(clamped(background, window.sent), window.length),
    recurs: mayRecur(scenario) && timed.some(({ publications }) => lastUntil(window.end, publications)),
  };
}

export interface RunTraffic {
  readonly whole: WireRecord;
  readonly window: WireRecord;
  /** The traffic with which the window ends, measured from this time on at the earliest. */
  readonly steadyFrom: (time: Time) => SteadyState;
}

/** The costs of a whole run, and the updates' bytes by bin. Undefined like `windowCostsOf`. */
export function costsOf(
  scenario: Scenario,
  charges: Charges,
  { whole, window, steadyFrom }: RunTraffic,
): { readonly costs: CostsMeasurement; readonly series: readonly number[] } | undefined {
  const ofWindow = windowCostsOf(scenario, charges, window);
  if (ofWindow === undefined) return undefined;
  const { updates, others } = ledgersOf(charges);
  const untilEnd = (ledgers: readonly Ledger[]) => sumBy(ledgers, ({ byBin }) => sum(byBin));
  const chargedEarly = sumBy([...updates, ...others], ({ beforeWindow }) => beforeWindow);
  // What a saturated link never carried is taken off the updates first, since they are what fills links.
  const rest = clamped(sum(whole.queuedByBin) - untilEnd(updates), whole.sent);
  const startUp = clamped(whole.queuedEarly - chargedEarly + untilEnd(others), rest);
  const { series, background } = splitBins(whole, updates, others);
  const { bin } = scenario.measure;
  const { traffic, unsteady } = steadyFrom(regularFrom(scenario, charges, ofWindow.recurs));
  const steady = unsteady === undefined ? traffic : null;
  const steadyBackgroundRate =
    steady && rateOf(sum(background.slice(steady.from / bin, steady.to / bin)), steady.to - steady.from);
  return {
    costs: { updates: whole.sent - rest, background: rest - startUp, startUp, ...ofWindow, steadyBackgroundRate },
    series,
  };
}

/**
 * When the updates have stopped changing the background. With anti-entropy it grows as their copies turn late, and
 * library nodes audit their links when they get their first key.
 */
function regularFrom(scenario: Scenario, { kinds }: Charges, recurs: boolean): Time {
  const cohorts = kinds
    .flatMap(({ timed, early }) => timed ?? early ?? [])
    .filter(({ publications }) => publications.length > 0);
  const audits = protocolTiming(scenario).afterFirstKey ?? 0;
  const firstKey = kinds.reduce((time, { timed, early }) => Math.min(time, (early ?? timed)?.first ?? time), Infinity);
  const ends = cohorts.map((cohort) => (recurs ? cohort.first : cohort.last) + cohort.oldestCopy);
  return ends.reduce((a, b) => Math.max(a, b), ends.length > 0 ? firstKey + audits : 0);
}

/** As with times, a kind's updates of the warm-up are measured only if it has no others. */
function ledgersOf({ kinds, timed, earlier }: Charges): Record<"updates" | "others", Ledger[]> {
  const early = (isMeasured: boolean) =>
    kinds.flatMap((kind) => (kind.early && isMeasured === (kind.timed === undefined) ? kind.early.ledger : []));
  return { updates: [timed, ...early(true)], others: [earlier, ...early(false)] };
}

/** The bytes that left in each bin. Those that were queued for updates wait behind all others. */
function splitBins({ queuedByBin, sentByBin }: WireRecord, updates: readonly Ledger[], others: readonly Ledger[]) {
  let waiting = 0;
  const background: number[] = [];
  const series = sentByBin.map((sent, index) => {
    const of = (ledgers: readonly Ledger[]) => sumBy(ledgers, ({ byBin }) => byBin[index] ?? 0);
    waiting += (queuedByBin[index] ?? 0) - of(updates);
    const rest = clamped(waiting, sent);
    waiting -= rest;
    background.push(Math.max(0, rest - of(others)));
    return sent - rest;
  });
  return { series, background };
}

/** Null where no copy was seen: such an update is not known to be free. */
function meanCost(cohorts: readonly Cohort[], end: Time): UpdateCost | null {
  const published = cohorts.filter(({ publications }) => publications.length > 0);
  const count = sumBy(published, ({ publications }) => publications.length);
  const bytes = sumBy(published, (cohort) => cohort.meanCost(end) * (cohort.publications.length / count));
  return bytes === 0 ? null : { bytes, ...(published.some((one) => one.isCutShort(end)) && { censored: true }) };
}

function pooledCost(cohorts: readonly Cohort[], end: Time): WindowCosts["perUpdate"] {
  const cost = meanCost(cohorts, end);
  if (cost === null) return null;
  const ledgers = [...new Set(cohorts.map(({ ledger }) => ledger))];
  const byNode = ledgers
    .map(({ bySender }) => bySender.sums())
    .reduce((a, b) => a.map((own, node) => own + (b[node] ?? 0)));
  const most = byNode.reduce((a, b) => Math.max(a, b));
  const partOf = (bytes: number) => (cost.bytes * bytes) / sumBy(ledgers, ({ total }) => total);
  return {
    ...cost,
    crossSite: partOf(sumBy(ledgers, ({ crossSite }) => crossSite)),
    busiest: partOf(most),
    busiestNode: byNode.indexOf(most) + 1,
  };
}

/** A recording or a list of single updates runs out, however evenly it fills this window. */
function mayRecur(scenario: Scenario): boolean {
  return (
    applicationOf(scenario) !== undefined || scenario.workload.some((item) => "infos" in item && item.every !== null)
  );
}

/** Whether the silence after the last of these times is not much longer than one between them. */
function lastUntil(end: Time, times: readonly Time[]): boolean {
  const sorted = Float64Array.from(times).sort();
  const longestGap = sorted.reduce((gap, time, at) => Math.max(gap, time - (sorted[at - 1] ?? time)), 0);
  return longestGap > 0 && end - (sorted.at(-1) ?? 0) <= 2 * longestGap;
}

function rateOf(bytes: number, length: Duration): number | null {
  return length > 0 ? (bytes * second) / length : null;
}

/** A whole number of bytes from 0 to `most`. */
function clamped(bytes: number, most: number): number {
  return Math.max(0, Math.min(Math.round(bytes), most));
}
