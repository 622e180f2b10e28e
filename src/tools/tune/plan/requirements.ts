import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { logarithm } from "../../../kernel/distributions.ts";
import { mean } from "../../../kernel/sum.ts";
import { exactPercent, formatCount } from "../../../kernel/units.ts";
import type { ExpectedValue } from "../../../measure/measurements.ts";
import {
  type BoundVerdict,
  type MeasuredRun,
  percentDown,
  type Tally,
  tallyOf,
  type Verdict,
  verdictsOn,
} from "../../../report/run/verdicts.ts";
import type { Expectation } from "../../../scenario/expect/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { invariantsVerdict, measuredFor } from "../../../studies/sweep/plan/judge-point.ts";
import type { SweepRun } from "../../../studies/sweep/report/sweep.ts";
import { valuesIn } from "../report/compared.ts";
import type { Requirement } from "../report/result.ts";

/** A requirement on some seeds, with what a search needs to know beyond the verdict; see `Assessment`. */
export interface Judged extends Requirement {
  readonly excess: number;
  readonly isRefuted: boolean;
}

/** The `excess` of what has no measure: far within a limit, or far beyond it. */
export const far = 2;

/** A requirement that is not met, whatever the other seeds give. */
export function refuted(subject: string, finding: string, excess: number): Judged {
  return { subject, met: false, finding, excess, isRefuted: true };
}

export interface Judging {
  /** Seeds that are still to run. */
  readonly missing: number;
  /** Whether a share of versions gets its confidence limit, which seeds that chose the candidate would flatter. */
  readonly needsConfidence: boolean;
}

/** The verdicts that `run` would give. */
export function judgeExpectations(scenario: Scenario, runs: readonly SweepRun[], judging: Judging): Judged[] {
  const judged = scenario.expect.map((expectation) =>
    judge(expectation, measuredFor(expectation, scenario, runs), judging),
  );
  if (scenario.invariants === null) return judged;
  const { subject, met, finding } = invariantsVerdict(runs);
  return [{ subject, met, finding, excess: met ? -far : far, isRefuted: !met }, ...judged];
}

function judge(expectation: Expectation, runs: readonly MeasuredRun[], { missing, needsConfidence }: Judging): Judged {
  const verdict = verdictOf(expectation, runs);
  const { subject, met, finding, bounds } = verdict;
  const luck = missing === 0 ? 0 : luckIn(expectation, runs);
  const excess = Math.max(...bounds.map((bound) => excessOf(bound, verdict, luck)));
  const atBest = (bound: BoundVerdict["bound"]) => [...runs, ...idealRuns(runs, bound, missing)];
  const isRefuted = bounds.some(
    ({ bound, met }) =>
      !met && verdictOf(expectation, atBest(bound)).bounds.some((one) => one.bound === bound && !one.met),
  );
  const judged = { subject, met, finding, excess, isRefuted };
  const { share, over } = expectation;
  if (share === undefined || !met || !needsConfidence || (over !== "mean" && over !== "worst")) return judged;
  return { ...judged, finding: `${finding}; ${formatConfidence(share, runs)}` };
}

function verdictOf(expectation: Expectation, runs: readonly MeasuredRun[]): Verdict {
  return assertDefined(verdictsOn([expectation], runs)[0]);
}

/** The best that the missing seeds can bring. */
function idealRuns(runs: readonly MeasuredRun[], bound: BoundVerdict["bound"], missing: number): MeasuredRun[] {
  const count = Math.ceil(tallyOf(valuesOf(runs)).count / runs.length);
  const value: ExpectedValue =
    count > 0 ? { value: 1, count } : { value: bound === "max" ? 0 : Number.MAX_SAFE_INTEGER };
  return Array.from({ length: missing }, () => ({ seed: 0, measurements: { expected: [value], endTime: 0 } }));
}

function valuesOf(runs: readonly MeasuredRun[]): ExpectedValue[] {
  return runs.flatMap(({ measurements }) => measurements.expected);
}

/**
 * 999 of 1,000 meets `expect`, but is no evidence of 99.9 %. The verdict stays that of `run`: the best settings lie so
 * near their limit that demanding confidence would leave the answer to luck.
 */
function formatConfidence(share: number, runs: readonly MeasuredRun[]): string {
  const tally = tallyOf(valuesOf(runs));
  const least = leastShare(tally);
  const shown = `with 99 % confidence at least ${percentDown(least)}`;
  if (least >= share || share === 1) return shown;
  const needed = versionsToShow(share);
  return tally.count < needed
    ? `${shown}: to show ${exactPercent(share)} takes ${formatCount(needed)} updates (--confirm)`
    : `${shown}: too near the limit to show ${exactPercent(share)}, so try a larger --confirm`;
}

/**
 * One standard deviation of a share of versions that is just at its limit: among few versions, one that is late says
 * little.
 */
function luckIn({ share }: Expectation, runs: readonly MeasuredRun[]): number {
  const { count } = tallyOf(valuesOf(runs));
  return share === undefined || count === 0 ? 0 : Math.sqrt((share * (1 - share)) / count);
}

function excessOf({ bound, limit, value, censored, met }: BoundVerdict, { unit }: Verdict, luck: number): number {
  if (!met && (value === null || (censored === true && bound === "max"))) return far;
  const found = notNull(value) + (met ? 0 : luck);
  // Near 100 % what matters is the rest, which varies by orders of magnitude.
  const excess =
    bound === "max"
      ? logRatio(found, limit)
      : unit === "share"
        ? logRatio(1 - found, 1 - limit) / 3
        : logRatio(limit, found);
  return met
    ? Math.max(-far, Math.min(excess, -0.001))
    : Math.max(0.001, Math.min(excess, far - 1 / (1 + Math.abs(excess))));
}

/** With nothing allowed there is no ratio, but more is still worse. */
export function logRatio(amount: number, allowed: number): number {
  if (amount <= 0) return -3 * far;
  return allowed > 0 ? logarithm(amount / allowed) : 0.3 + logarithm(1 + amount) / 5;
}

/** Null unless every run has a value. */
export function meanIn(runs: readonly SweepRun[], name: string): number | null {
  const values = valuesIn(runs, name);
  return values === null ? null : mean(values);
}

/** Up to five finalists are tried, and together they keep 95 % (Bonferroni). */
const risk = 0.01;

/**
 * The lower limit of the share at 99 % confidence, one-sided and exact (Clopper and Pearson 1934). Rounded, since
 * logarithms differ between machines.
 */
export function leastShare({ within, count }: Tally): number {
  let [low, high] = [0, 1];
  for (let step = 0; step < 40; step++) {
    const share = (low + high) / 2;
    if (chanceOfAtMost(count - within, count, share) < risk) low = share;
    else high = share;
  }
  return Number(low.toFixed(9));
}

/** So many versions, all in time, show a share below 1. */
export function versionsToShow(share: number): number {
  return Math.ceil(Math.log(risk) / Math.log(share));
}

/** That at most `late` of `count` are late, if each is in time with the probability `share`. */
function chanceOfAtMost(late: number, count: number, share: number): number {
  const odds = Math.log((1 - share) / share);
  let logTerm = count * Math.log(share);
  let sum = 0;
  for (let k = 0; k <= late; k++) {
    sum += Math.exp(logTerm);
    logTerm += Math.log((count - k) / (k + 1)) + odds;
  }
  return sum;
}
