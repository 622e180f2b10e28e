import { mean } from "../../kernel/sum.ts";
import { formatSeedsToShow, isSignificant, seedsToShow } from "../../measure/significance.ts";
import { minSeedsForInterval } from "../../measure/statistics.ts";
import { isApplicable } from "../../scenario/metrics/meaning.ts";
import { formatMetric, shortList } from "../format.ts";
import { kindIn, kindMetric, kindsOf, maxKinds } from "../run/key-kinds.ts";
import { metricNamed } from "../run/record.ts";
import type { ReportedRun } from "../run/report.ts";
import { formatPatterns } from "../subject.ts";
import { formatRelative } from "./change-words.ts";
import type { Change, Comparison } from "./comparison.ts";
import { deliveryGapOf, gapLabel } from "./delivery-gap.ts";
import { type MeanValue, meanValueOf } from "./mean-value.ts";
import type { SideBySide, SideFigures } from "./sides.ts";

/** Bytes are ranked on the wire, since protocols differ in what they add to their payload. */
const contests = [
  { metric: "membership.time", topic: "membership", best: "fastest" },
  { metric: "dissemination.t99.p50", topic: "dissemination", best: "fastest" },
  { metric: "detection.dead.max", topic: "failure detection", best: "fastest" },
  { metric: "bytes.wire", topic: "wire bytes", best: "fewest" },
] as const;

interface Entry {
  readonly side: SideFigures;
  readonly figure: MeanValue;
}

interface Standing {
  /** The lowest exact mean among the sides that did not deliver less. */
  readonly leader: Entry;
  /** The sides that the seeds do not show to be worse, each with the number of seeds that might. */
  readonly rivals: readonly (Entry & { readonly seeds: number | null })[];
  readonly behind: readonly Entry[];
  /** Whether a side has a lower value, and clearly delivered less. */
  readonly isUndercut: boolean;
}

/** The side that is clearly the best in one of the verdict's metrics, if there is one. */
export function winnersOf(table: SideBySide, metric: string): SideFigures[] {
  const standing = contests.some((contest) => contest.metric === metric) ? standingIn(table, metric) : null;
  return standing?.rivals.length === 0 ? [standing.leader.side] : [];
}

/** A line for each metric of the verdict; then which winners had less to deliver. One seed gives no ranking. */
export function formatRanking(table: SideBySide): string[] {
  const lines = contestsIn(table).flatMap(({ metric, topic, best }) => {
    const [first, ...others] = entriesIn(table, metric);
    if (first === undefined || others.length === 0) return [];
    if (others.every(({ figure }) => figure.value === first.figure.value && figure.words === first.figure.words))
      return `${topic}: ${first.figure.words} on every side`;
    const standing = table.seeds.length === 1 ? null : standingIn(table, metric);
    if (standing === null) return `${topic}: ${formatAgainst(first, others)}`;
    const { leader, rivals, behind, isUndercut } = standing;
    if (rivals.length === 0)
      return `${best} ${topic}${isUndercut ? " without delivering less" : ""}: ${formatAgainst(leader, behind)}`;
    const seeds = rivals.some((rival) => rival.seeds === null)
      ? null
      : Math.max(...rivals.map((rival) => rival.seeds ?? 0));
    const among = behind.length === 0 ? "" : ` between ${formatSome([leader, ...rivals].map(({ side }) => side.name))}`;
    const rest = behind.length === 0 ? "" : `; behind: ${formatSome(behind.map((entry) => formatGap(leader, entry)))}`;
    return `${topic}: no clear difference${among} (${formatSeedsToShow(seeds)})${rest}`;
  });
  const single =
    table.seeds.length === 1 ? ["one seed cannot tell a difference from chance; --seeds 10 ranks the sides"] : [];
  return [...lines, ...single, ...lighterLoads(table)];
}

/** The comparison without any `better` or `worse` that the seeds do not show. `sides`: how many are compared. */
export function withoutNoise(comparison: Comparison, sides: number): Comparison {
  const changes = comparison.changes.map((change): Change => {
    const isRanked = contests.some(({ metric }) => metric === change.metric.name);
    const tests = pairsAmong(sides) * (isRanked ? 1 : comparison.changes.length);
    const comings = change.pairs.map(({ before, after }) => Number(before === null) - Number(after === null));
    const differences = change.pairs.map(({ before, after }) => (after ?? 0) - (before ?? 0));
    // Counts and rare events repeat by chance, so outside the verdict a few agreeing seeds show nothing.
    const hasSeeds = isRanked || change.pairs.length >= minSeedsForInterval;
    const isClear =
      hasSeeds && isSignificant(comings.some(Boolean) ? comings : differences, { metric: change.metric.name, tests });
    return isClear ? change : { ...change, direction: "neither", isWithinNoise: change.pairs.length > 1 };
  });
  return { ...comparison, changes };
}

/** Several kinds of key are also ranked one by one, so that a frequent one cannot hide a slow one. */
function contestsIn({ sides }: SideBySide): Record<"metric" | "topic" | "best", string>[] {
  const kinds = kindsOf(sides.flatMap(({ runs }) => runs));
  const ofKinds = kinds.slice(0, kinds.length > 1 ? maxKinds : 0).map(({ pattern }) => ({
    metric: kindMetric(pattern),
    topic: `dissemination of ${formatPatterns([pattern])}`,
    best: "fastest",
  }));
  return contests.flatMap((contest) => (contest.topic === "dissemination" ? [contest, ...ofKinds] : [contest]));
}

function entriesIn({ columns, sides }: SideBySide, metric: string): Entry[] {
  const column = columns.findIndex((one) => one.metric === metric);
  return sides.flatMap((side) => {
    const figure = kindIn(metric) === null ? side.figures[column] : meanValueOf(side.runs, metricNamed(metric));
    return figure !== undefined && isApplicable(metric, side.report.scenario) ? { side, figure } : [];
  });
}

function standingIn(table: SideBySide, metric: string): Standing | null {
  const costOf = ({ figure }: Entry) => figure.value ?? Number.MAX_VALUE;
  const entries = entriesIn(table, metric).sort((a, b) => costOf(a) - costOf(b));
  const leader = entries.find(({ side, figure }) => side.loss === null && figure.value !== null && !figure.isCensored);
  if (leader === undefined || entries.length < 2) return null;
  const tests = pairsAmong(entries.length);
  const others = entries
    .filter((entry) => entry !== leader)
    .map((entry) => {
      const gaps = differencesIn(metric, entry.side, leader.side);
      const isWorse = (name: string, differences: number[]) =>
        mean(differences) > 0 && isSignificant(differences, { metric: name, tests });
      const hasLost = deliveryMetrics.some((name) => isWorse(name, differencesIn(name, leader.side, entry.side)));
      return { ...entry, isBehind: isWorse(metric, gaps), hasLost, gaps };
    });
  const rivals = others.filter(({ isBehind, hasLost }) => !isBehind && !hasLost);
  // A side without values, or one that is clearly cheaper but lost something in a few seeds, is neither the winner nor
  // a draw.
  if (rivals.some(({ gaps }) => gaps.length === 0 || isSignificant(gaps, { metric, tests }))) return null;
  return {
    leader,
    rivals: rivals.map((rival) => ({ ...rival, seeds: seedsToShow(rival.gaps, { metric, tests }) })),
    behind: others.filter(({ isBehind }) => isBehind),
    isUndercut: others.some(({ isBehind, hasLost }) => hasLost && !isBehind),
  };
}

const deliveryMetrics = ["dissemination.delivered", "membership.share"];

/** `a` minus `b`, seed by seed. Membership that was never complete took at least the whole run. */
function differencesIn(metric: string, a: SideFigures, b: SideFigures): number[] {
  const valueIn = (run: ReportedRun | undefined) =>
    run?.metrics[metric] ?? (metric === "membership.time" ? run?.measurements.endTime : undefined);
  const others = new Map(b.runs.map((run) => [run.seed, run]));
  return a.runs.flatMap((run) => {
    const [one, other] = [valueIn(run), valueIn(others.get(run.seed))];
    return one === undefined || other === undefined ? [] : one - other;
  });
}

function pairsAmong(count: number): number {
  return (count * (count - 1)) / 2;
}

/** The table below the verdict has all sides. */
function formatSome(items: readonly string[]): string {
  return shortList(items, items.length > 4 ? 3 : 4);
}

function formatAgainst(base: Entry, others: readonly Entry[]): string {
  const gaps = others.length === 0 ? "" : ` (${formatSome(others.map((entry) => formatGap(base, entry)))})`;
  return `${base.side.name}, ${base.figure.words}${gaps}`;
}

function formatGap({ figure: base }: Entry, { side, figure }: Entry): string {
  if (!base.value || figure.value === null || base.isCensored || figure.isCensored)
    return `${side.name}: ${figure.words}`;
  const factor = figure.value / base.value;
  return `${side.name}: ${factor < 2 ? formatRelative({ relative: factor - 1 }) || "the same" : formatMetric(factor, "ratio")}`;
}

/** A side that sent the least because it had less to deliver. */
function lighterLoads(table: SideBySide): string[] {
  const side = standingIn(table, "bytes.wire")?.leader.side;
  const gaps = table.sides.flatMap(({ name, runs }) => {
    const gap = side && deliveryGapOf(side.runs, runs);

    return gap ? `but ${side.name} ${gapLabel(gap)} than ${name}: ${gap.words}` : [];
  });
  return gaps.slice(0, 1);
}
