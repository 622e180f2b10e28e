import { second } from "../../kernel/time.ts";
import { dutySlack } from "../compare/duties.ts";
import { meanValueOf } from "../compare/mean-value.ts";
import { beforeFaultsMetric, crossSiteMetric, formatAssumed, monthlyRows } from "../cross-site.ts";
import { metricNamed } from "../run/record.ts";
import { visibleLine } from "../safe-text.ts";
import { differ, isRepeated } from "./repeated.ts";
import { busiestMetric, isMeasuredIn, type RowDefinition } from "./rows.ts";
import { isUnsteady, type SeededRun, signOf } from "./rule.ts";
import { type ScoredSide, type Standing, tradeOffIn, winsRow } from "./standing.ts";
import { maxSentences } from "./verdict.ts";

/** The table that every command shows. It may gain rows, and its texts may change. */
export interface Scorecard {
  /** The field in which the sides differ; may be empty. */
  readonly field: string;
  readonly sides: readonly string[];
  readonly rows: readonly ScorecardRow[];
  /** The indices of the sides that are best. Empty for a trade-off, and where nothing clearly differs. */
  readonly best: readonly number[];
  /** What the marks in the cells mean. */
  readonly footnotes: readonly string[];
  /** The verdict, in at most three sentences. */
  readonly sentences: readonly string[];
}

export interface ScorecardRow {
  /** Null for a row that is no metric, such as `expect`. */
  readonly metric: string | null;
  readonly label: string;
  /** The short table leaves it out. */
  readonly isDetail: boolean;
  /** One for each side. */
  readonly cells: readonly ScorecardCell[];
  /** What a command adds beside the cells. */
  readonly notes?: readonly string[];
}

export interface ScorecardCell {
  /** The mean over the seeds, in base units; null unless every seed has a value. */
  readonly value: number | null;
  readonly text: string;
  /** It is clearly better than the other sides. */
  readonly isBest: boolean;
  /** It shows a job that is not done, or fails a check. */
  readonly isBad: boolean;
}

export interface ScorecardOptions {
  readonly field?: string;
  /** Of each group of sides that are alternatives. */
  readonly standings?: readonly Standing[];
  /** The most important first. */
  readonly sentences?: readonly (string | null)[];
  readonly assumed?: readonly string[] | undefined;
  /** Why rates are not steady, where more is known than their metrics say. */
  readonly whyUnsteady?: string | undefined;
}

export function scorecardOf(
  sides: readonly ScoredSide[],
  definitions: readonly RowDefinition[],
  { field = "", standings = [], sentences = [], assumed, whyUnsteady }: ScorecardOptions = {},
): Scorecard {
  const ownStandings = new Map(standings.flatMap((standing) => standing.sides.map((side) => [side, standing])));
  const deciding = [...new Set(sides.flatMap((side) => ownStandings.get(side) ?? []))].flatMap(decidingMetrics);
  // One line stands for all job rows that are complete.
  const summary = definitions.find(({ complete }) => complete === 1);
  const rows = definitions.flatMap((row): ScorecardRow[] => {
    const { metric, label } = row;
    const all = sides.map((side) => cellOf(row, side, ownStandings.get(side)));
    // A side that violates `expect` may be unranked, but a star beside its better value would look like a mistake.
    const cost = ({ value }: ScorecardCell) => signOf(metricNamed(metric)) * (value ?? Number.NaN);
    const unranked = all.filter((_, index) => sides[index]?.meets === false);
    const cells = all.map((cell) => ({
      ...cell,
      isBest: cell.isBest && !unranked.some((one) => cost(one) < cost(cell)),
    }));
    const isNews = isWorthShowing(row, cells, sides) && !isRepeated(row, sides);
    const isShown = row === summary || row.isAsked || deciding.includes(metric) || isNews;
    return [
      { metric, label, isDetail: !isShown, cells },
      ...(metric === crossSiteMetric ? billOf(cells, sides) : busiestOf(metric, cells, sides)),
    ];
  });
  const marks = sides.map(({ meets }) => (meets === undefined ? "" : meets ? "✓" : "✗"));
  const shown = rows.filter(({ isDetail }) => !isDetail).flatMap(({ cells }) => cells);
  const isBilled = rows.some(({ metric }) => metric === crossSiteMetric);
  return {
    field,
    sides: sides.map(({ name, title = name }) => visibleLine(title, 48)),
    rows: marks.some(Boolean) ? [textRow("expect", marks), ...rows] : rows,
    best: standings.flatMap(({ best }) => best.map((side) => sides.indexOf(side))).filter((index) => index >= 0),
    footnotes: [
      shown.some(({ isBest }) => isBest) && "* clearly best",
      shown.some(({ text }) => text.startsWith(">")) && "> lower bound: the run ended first",
      shown.some(({ text }) => text.startsWith("~")) && `~ not steady: ${whyUnsteady ?? formatNeeds(sides)}`,
      isBilled && assumed !== undefined && `traffic across sites rests on guesses${formatAssumed({ assumed })}`,
    ].filter((note) => note !== false),
    sentences: sentences.filter((sentence) => sentence !== null).slice(0, maxSentences),
  };
}

/** What the traffic across sites comes to. Only a steady rate lasts for a month. */
function billOf(cells: readonly ScorecardCell[], sides: readonly ScoredSide[]): ScorecardRow[] {
  // Several sides need the room, and without a price the volume only repeats the rate.
  if (sides.length > 2 && sides.every(({ pricePerGB }) => pricePerGB === undefined)) return [];
  const rates = sides.map(({ runs }, side) => ({
    value: isUnsteady(runs, crossSiteMetric) ? null : (cells[side]?.value ?? null),
  }));
  // An early fault leaves no healthy rate to compare with.
  const hasChanged = sides.some(
    ({ runs, hasFaults }) =>
      differ(runs, beforeFaultsMetric, crossSiteMetric) ||
      (hasFaults && differ(runs, crossSiteMetric, beforeFaultsMetric)),
  );
  return monthlyRows(rates, sides).map(([label, texts]) =>
    textRow(hasChanged ? `${label}, with faults` : label, texts),
  );
}

function busiestOf(metric: string, cells: readonly ScorecardCell[], sides: readonly ScoredSide[]): ScorecardRow[] {
  if (metric !== busiestMetric) return [];
  return [
    textRow(
      "which node",
      sides.map((side, index) => (cells[index]?.value ? formatBusiest(side, sides.length === 1) : "–")),
    ),
  ];
}

export function textRow(label: string, texts: readonly string[]): ScorecardRow {
  const cells = texts.map((text) => ({ value: null, text, isBest: false, isBad: text === "✗" }));
  return { metric: null, label, isDetail: false, cells };
}

/** Each side's largest defeat, and its failures in the job, must be there to see. */
function decidingMetrics(standing: Standing): (string | undefined)[] {
  const { sides, defeats } = standing;
  const largest = sides.map((side) => defeats.find(({ loser }) => loser === side));
  return [
    ...[...largest, ...(tradeOffIn(standing) ?? [])].map((defeat) => defeat?.row?.metric),
    ...defeats.map(({ gap }) => gap?.metric),
  ];
}

function isWorthShowing(
  { metric, group, complete, isDetail }: RowDefinition,
  cells: readonly ScorecardCell[],
  sides: readonly ScoredSide[],
): boolean {
  const values = cells.flatMap(({ value }) => value ?? []);
  const [least, most] = [Math.min(...values), Math.max(...values)];
  if (metric === "workload.share") return most < 0.25;
  // Where each update has its own key, all sides grow.
  if (metric.startsWith("readable.growth") && cells.length > 1 && least > 0) return false;
  if (group !== "job") return !isDetail;
  if (complete === 1 && isDetail) return least < 1 - dutySlack(metric);
  if (complete !== undefined) return !isDetail && values.some((value) => value !== complete);
  if (!metric.startsWith("readable.")) return !isDetail && (cells.length === 1 || least <= 0.95 * most);
  // Keys that only arrive later lower the mean of readable ones, and the times show that already.
  const isAmiss = ({ metrics }: SeededRun) => metrics["dissemination.delivered"] !== 1 || metrics["readable.growth"];
  return !isDetail && (cells.length === 1 ? sides.some(({ runs }) => runs.some(isAmiss)) : least <= 0.5 * most);
}

function cellOf({ metric, complete }: RowDefinition, side: ScoredSide, standing: Standing | undefined): ScorecardCell {
  const runs = side.runs.filter((run) => isMeasuredIn(run, metric));
  const { value, words, isCensored, isNever } = meanValueOf(runs, metricNamed(metric));
  const mark = value !== null && isUnsteady(runs, metric) ? "~ " : "";
  return {
    value,
    text: mark + words,
    isBest: !isCensored && value !== null && standing !== undefined && winsRow(standing, side, metric),
    isBad: isCensored || isNever === true || (complete === 1 && (value ?? 1) < 1),
  };
}

/** The node that is busiest in most seeds, or else, where there is room, that of the worst seed. */
function formatBusiest({ runs }: ScoredSide, hasRoom: boolean): string {
  const nodeIn = ({ metrics }: SeededRun) => metrics["bytes.busiestNode"] ?? 0;
  const nodes = runs.map(nodeIn).sort((a, b) => a - b);
  const middle = nodes[nodes.length >> 1];
  if (2 * nodes.filter((node) => node === middle).length > nodes.length) return middle ? `node ${middle}` : "–";
  const worst = runs.reduce((a, b) => ((b.metrics[busiestMetric] ?? 0) > (a.metrics[busiestMetric] ?? 0) ? b : a));
  return hasRoom ? `node ${nodeIn(worst)} (seed ${worst.seed})` : "varies";
}

function formatNeeds(sides: readonly ScoredSide[]): string {
  const needs = sides
    .flatMap(({ runs }) => runs)
    .reduce((most, { metrics }) => Math.max(most, metrics["steady.needs"] ?? 0), 0);
  return needs > 0 ? `it needs a run of ${Math.ceil(needs / second)} s` : "the rate is still changing";
}
