import { mean } from "../../kernel/sum.ts";
import { formatSeedsToShow, isSignificant, seedsToShow } from "../../measure/significance.ts";
import { minSeedsForInterval } from "../../measure/statistics.ts";
import { gaugeIn, isGaugeTime } from "../../scenario/metrics/gauge-settings.ts";
import { isApplicable } from "../../scenario/metrics/meaning.ts";
import { crossSiteMetric, doubtAbout, formatAssumed } from "../cross-site.ts";
import { formatMetric, isMilestone, shortList } from "../format.ts";
import { kindIn, kindMetric, kindsOf, maxKinds } from "../run/key-kinds.ts";
import { metricNamed } from "../run/record.ts";
import type { ReportedRun } from "../run/report.ts";
import { formatPatterns } from "../subject.ts";
import { formatRelative } from "./change-words.ts";
import type { Change, Comparison } from "./comparison.ts";
import { deliveredNothing, deliveryGapOf, gapLabel } from "./delivery-gap.ts";
import { type MeanValue, meanValueOf } from "./mean-value.ts";
import { formatPlainDifference, formatRankingNeeds } from "./plain-difference.ts";
import type { SideBySide, SideFigures } from "./sides.ts";
import { steadyDisagreement } from "./steady-disagreement.ts";

/** Bytes are ranked on the wire, since protocols differ in what they add to their payload. */
const contests = [
  { metric: "membership.time", topic: "membership", best: "fastest" },
  { metric: "dissemination.t99.p50", topic: "dissemination", best: "fastest" },
  { metric: "detection.dead.max", topic: "failure detection", best: "fastest" },
  { metric: "bytes.wire", topic: "wire bytes", best: "fewest" },
] as const;

type Contest = Readonly<Record<"metric" | "topic" | "best", string>>;

function isContested(metric: string): boolean {
  return isGaugeTime(metric) || contests.some((contest) => contest.metric === metric);
}

interface Entry {
  readonly side: SideFigures;
  readonly figure: MeanValue;
}

interface Standing {
  /** The lowest exact mean among the sides that did not deliver less. */
  readonly leader: Entry;
  /** The sides that the seeds do not show to be worse, each with the number of seeds that might, and any plain gap. */
  readonly rivals: readonly (Entry & { readonly seeds: number | null; readonly plain: string | null })[];
  readonly behind: readonly Entry[];
  /** Whether a side has a lower value, and clearly delivered less. */
  readonly isUndercut: boolean;
}

/** The side that is clearly the best in one of the verdict's metrics, if there is one. */
export function winnersOf(table: SideBySide, metric: string): SideFigures[] {
  const standing = isContested(metric) ? standingIn(table, metric) : null;
  return standing?.rivals.length === 0 ? [standing.leader.side] : [];
}

/**
 * Which winner had less to deliver; then a line for each metric of the verdict, the largest difference first. One seed
 * gives no ranking.
 */
export function formatRanking(table: SideBySide): string[] {
  const lines = [
    steadyDisagreement(table),
    ...contestsIn(table).map((contest) => findingOn(table, contest)),
    crossSiteFinding(table),
  ]
    .filter((finding) => finding !== null)
    .sort((a, b) => b.factor - a.factor)
    .map(({ words }) => words);
  const single =
    table.seeds.length === 1 ? ["one seed cannot tell a difference from chance; --seeds 10 ranks the sides"] : [];
  return [...lighterLoads(table), ...lines, ...single];
}

/** `factor` is the largest ratio that the words claim. */
function findingOn(table: SideBySide, { metric, topic, best }: Contest): { words: string; factor: number } | null {
  const [first, ...others] = entriesIn(table, metric);
  if (first === undefined || others.length === 0) return null;
  if (others.every(({ figure }) => figure.value === first.figure.value && figure.words === first.figure.words))
    return { words: `${topic}: ${first.figure.words} on every side`, factor: 1 };
  const standing = table.seeds.length === 1 ? null : standingIn(table, metric);
  if (standing === null)
    return { words: `${topic}: ${formatAgainst(first, others)}`, factor: factorAmong([first, ...others]) };
  const { leader, rivals, behind, isUndercut } = standing;
  const factor = factorAmong([leader, ...behind, ...rivals.filter(({ plain }) => plain !== null)]);
  if (rivals.length > 0) return { words: `${topic}: ${formatUnranked(standing)}`, factor };
  return {
    words: `${best} ${topic}${isUndercut ? " without delivering less" : ""}: ${formatAgainst(leader, behind)}`,
    factor,
  };
}

/** Only for a difference of over 10 %: the bills below the table give the smaller ones. */
function crossSiteFinding(table: SideBySide): ReturnType<typeof findingOn> {
  const rates = entriesIn(table, crossSiteMetric).flatMap(({ figure }) => figure.value ?? []);
  if (Math.max(...rates) <= 1.1 * Math.min(...rates)) return null;
  const finding = findingOn(table, { metric: crossSiteMetric, topic: "traffic across sites", best: "least" });
  const assumed = new Set(table.sides.map(({ report }) => formatAssumed(report.scenario)));
  const caveats = [...assumed].join("") + doubtAbout(table.sides.flatMap(({ runs }) => runs));
  return finding && { ...finding, words: finding.words + caveats };
}

function formatUnranked({ leader, rivals, behind }: Standing): string {
  const seedsFor = (some: typeof rivals) =>
    some.some(({ seeds }) => seeds === null) ? null : Math.max(...some.map(({ seeds }) => seeds ?? 0));
  const apart = rivals.filter(({ plain }) => plain !== null).reverse();
  const close = rivals.filter(({ plain }) => plain === null);
  const parts: string[] = [];
  if (apart.length > 0) {
    const gaps = formatSome(apart.map(({ side, plain }) => `${side.name} is ${plain}`));
    parts.push(`against ${leader.side.name}, ${gaps}`, formatRankingNeeds(seedsFor(apart)));
  }
  if (close.length > 0) {
    const names = formatSome([leader, ...close].map(({ side }) => side.name));
    const among = behind.length + apart.length === 0 ? "" : ` between ${names}`;
    parts.push(`no clear difference${among} (${formatSeedsToShow(seedsFor(close))})`);
  }
  if (behind.length > 0) parts.push(`behind: ${formatSome(behind.map((entry) => formatGap(leader, entry)))}`);
  return parts.join("; ");
}

/** The largest mean over the smallest; no difference is larger than "never". */
function factorAmong(entries: readonly Entry[]): number {
  if (entries.some(({ figure }) => figure.isNever)) return Number.MAX_VALUE;
  const values = entries.flatMap(({ figure }) => figure.value || []);
  return values.length === 0 ? 1 : Math.max(...values) / Math.min(...values);
}

/** The comparison without any `better` or `worse` that the seeds do not show. `sides`: how many are compared. */
export function withoutNoise(comparison: Comparison, sides: number): Comparison {
  const changes = comparison.changes.map((change): Change => {
    const isRanked = isContested(change.metric.name);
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
function contestsIn({ sides, columns }: SideBySide): Contest[] {
  const kinds = kindsOf(sides.flatMap(({ runs }) => runs));
  const ofKinds = kinds.slice(0, kinds.length > 1 ? maxKinds : 0).map(({ pattern }) => ({
    metric: kindMetric(pattern),
    topic: `dissemination of ${formatPatterns([pattern])}`,
    best: "fastest",
  }));
  const ofGauges = columns.flatMap(({ metric }) =>
    isGaugeTime(metric) ? { metric, topic: `convergence of ${gaugeIn(metric)}`, best: "fastest" } : [],
  );
  return [...ofGauges, ...contests].flatMap((contest) =>
    contest.topic === "dissemination" ? [contest, ...ofKinds] : [contest],
  );
}

function entriesIn({ columns, sides }: SideBySide, metric: string): Entry[] {
  const column = columns.findIndex((one) => one.metric === metric);
  const isInTable = kindIn(metric) === null && metric !== crossSiteMetric;
  return sides.flatMap((side) => {
    const figure = isInTable ? side.figures[column] : meanValueOf(side.runs, metricNamed(metric));
    return figure !== undefined && isApplicable(metric, side.report.scenario) ? { side, figure } : [];
  });
}

function standingIn(table: SideBySide, metric: string): Standing | null {
  const costOf = ({ figure }: Entry) => figure.value ?? Number.MAX_VALUE;
  const entries = entriesIn(table, metric).sort((a, b) => costOf(a) - costOf(b));
  const leader = entries.find(({ side, figure }) => mayWin(side) && figure.value !== null && !figure.isCensored);
  if (leader === undefined || entries.length < 2) return null;
  const tests = pairsAmong(entries.length);
  const others = entries
    .filter((entry) => entry !== leader)
    .map((entry) => {
      const gaps = differencesIn(metric, entry.side, leader.side);
      const isWorse = (name: string, differences: number[]) =>
        mean(differences) > 0 && isSignificant(differences, { metric: name, tests });
      const hasLost =
        entry.side.loss?.duty !== undefined ||
        deliveryMetrics.some((name) => isWorse(name, differencesIn(name, leader.side, entry.side)));
      return { ...entry, isBehind: isWorse(metric, gaps), hasLost, gaps };
    });
  const rivals = others.filter(({ isBehind, hasLost }) => !isBehind && !hasLost);
  // A side without values, or one that is clearly cheaper but lost something in a few seeds, is neither the winner nor
  // a draw.
  if (rivals.some(({ gaps }) => gaps.length === 0 || isSignificant(gaps, { metric, tests }))) return null;
  const valuesOf = ({ side }: Entry) => side.runs.flatMap(({ metrics }) => metrics[metric] ?? []);
  return {
    leader,
    rivals: rivals.map((rival) => ({
      ...rival,
      seeds: seedsToShow(rival.gaps, { metric, tests }),
      plain: formatPlainDifference(metric, valuesOf(rival), valuesOf(leader)),
    })),
    behind: others.filter(({ isBehind }) => isBehind),
    isUndercut: others.some(({ isBehind, hasLost }) => hasLost && !isBehind),
  };
}

/** Two sides that delivered nothing lost no more than each other, but neither is the better one. */
function mayWin({ loss, runs }: SideFigures): boolean {
  return loss === null && !deliveredNothing(runs);
}

const deliveryMetrics = ["dissemination.delivered", "membership.share"];

/** `a` minus `b`, seed by seed. What never converged took at least the whole run. */
function differencesIn(metric: string, a: SideFigures, b: SideFigures): number[] {
  const valueIn = (run: ReportedRun | undefined) =>
    run?.metrics[metric] ?? (isMilestone(metric) ? run?.measurements.endTime : undefined);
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

    return gap ? `${side.name} ${gapLabel(gap)} than ${name}: ${gap.words}` : [];
  });
  return gaps.slice(0, 1);
}
