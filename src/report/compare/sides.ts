import { formatPercent } from "../../kernel/units.ts";
import { isApplicable } from "../../scenario/metrics/meaning.ts";
import { formatMetric } from "../format.ts";
import { metricNamed } from "../run/record.ts";
import type { Report, ReportedRun } from "../run/report.ts";
import { formatMeasuredSpan } from "../run/rows.ts";
import { type DeliveryGap, deliveryGapOf, formatDeliveredLess, formatLoss } from "./delivery-gap.ts";
import { type MeanValue, meanValueOf } from "./mean-value.ts";

/** One of the scenarios or reports that are compared. */
export interface NamedReport {
  readonly name: string;
  readonly report: Report;
}

/** The key figures of every side, over the seeds that all have. */
export interface SideBySide {
  readonly seeds: readonly number[];
  /** The columns in which at least one side has a value. */
  readonly columns: readonly SideColumn[];
  readonly sides: readonly SideFigures[];
}

export interface SideColumn {
  readonly title: string;
  readonly metric: string;
}

export interface SideFigures extends NamedReport {
  readonly runs: readonly ReportedRun[];
  /** In the order of the columns. */
  readonly figures: readonly MeanValue[];
  /** What it lost and another side did not; null for nothing. */
  readonly loss: DeliveryGap | null;
}

const sideColumns: readonly SideColumn[] = [
  { title: "membership", metric: "membership.time" },
  { title: "99 % reached", metric: "dissemination.t99.p50" },
  { title: "all reached", metric: "dissemination.t100.p50" },
  { title: "bound", metric: "bound.time" },
  { title: "delivered", metric: "dissemination.delivered" },
  { title: "bytes", metric: "bytes.total" },
  { title: "steady/node", metric: "steady.bytesPerSecondPerNode" },
];

export function sideBySide(named: readonly NamedReport[]): SideBySide {
  const seeds = commonSeeds(named.map(({ report }) => report.runs.map(({ seed }) => seed)));
  const all = named.map((side) => ({ ...side, runs: side.report.runs.filter(({ seed }) => seeds.includes(seed)) }));
  const columns = sideColumns.filter(({ metric }) =>
    all.some(({ report, runs }) =>
      metric === "membership.time"
        ? isApplicable(metric, report.scenario)
        : runs.some(({ metrics }) => metrics[metric] != null),
    ),
  );
  const sides = all.map((side) => ({
    ...side,
    figures: columns.map(({ metric }) =>
      meanValueOf(isApplicable(metric, side.report.scenario) ? side.runs : [], metricNamed(metric)),
    ),
    loss: all.map(({ runs }) => deliveryGapOf(side.runs, runs)).find((shortfall) => shortfall?.isLoss) ?? null,
  }));
  return { seeds, columns, sides };
}

/** In the order of the first list. */
export function commonSeeds([first = [], ...others]: readonly (readonly number[])[]): number[] {
  return first.filter((seed) => others.every((seeds) => seeds.includes(seed)));
}

/** What the winner of a metric is called. */
const contests = [
  { metric: "membership.time", title: "fastest membership" },
  { metric: "dissemination.t99.p50", title: "fastest dissemination" },
  { metric: "bytes.total", title: "fewest bytes" },
] as const;

/**
 * The sides with the lowest value of a metric, if another has a higher one. A side that delivered less, or has a
 * censored value, does not compete.
 */
export function winnersOf({ columns, sides }: SideBySide, metric: string): SideFigures[] {
  const column = columns.findIndex((column) => column.metric === metric);
  if (column < 0 || metricNamed(metric).worse !== "higher") return [];
  const exact = ({ loss, figures }: SideFigures) =>
    loss !== null || figures[column]?.isCensored ? null : figures[column]?.value;
  const lowest = Math.min(...sides.flatMap((side) => exact(side) ?? []));
  const winners = sides.filter((side) => exact(side) === lowest);
  const isBeaten = (side: SideFigures) => (side.figures[column]?.value ?? Number.POSITIVE_INFINITY) > lowest;
  return sides.some(isBeaten) ? winners : [];
}

/**
 * `fewest bytes: tree, 1.2 MiB (ring +40 %)`, for each contest that has a winner; then which winners had less to
 * deliver.
 */
export function formatRanking(table: SideBySide): string[] {
  const results = contests.flatMap((contest) => resultOf(table, contest) ?? []);
  return [...results.map(({ words }) => words), ...new Set(results.flatMap(({ caveat }) => caveat ?? []))];
}

function resultOf(table: SideBySide, { metric, title }: (typeof contests)[number]) {
  const column = table.columns.findIndex((column) => column.metric === metric);
  const winners = winnersOf(table, metric);
  const [first] = winners;
  if (first === undefined) return null;
  const costOf = ({ figures }: SideFigures) => figures[column]?.value ?? Number.NaN;
  const others = table.sides.filter((side) => side.loss === null && costOf(side) > costOf(first));
  const behind = others
    .toSorted((a, b) => costOf(a) - costOf(b))
    .map((side) => `${side.name} ${formatLead(costOf(side) / costOf(first), side.figures[column]?.isCensored)}`);
  const against = behind.length === 0 || costOf(first) === 0 ? "" : ` (${behind.join(", ")})`;
  const isUndercut = table.sides.some((side) => side.loss !== null && costOf(side) < costOf(first));
  const names = winners.map(({ name }) => name).join(" and ");
  const caveats = others.flatMap(({ name, runs }) => {
    const gap = deliveryGapOf(first.runs, runs);
    return gap === null ? [] : [`but ${first.name} delivered less than ${name}: ${gap.words}`];
  });
  return {
    words: `${title}${isUndercut ? " without delivering less" : ""}: ${names}, ${first.figures[column]?.words}${against}`,
    caveat: caveats[0],
  };
}

function formatLead(factor: number, isCensored = false): string {
  return factor < 2 && !isCensored ? `+${formatPercent(factor - 1)}` : formatMetric(factor, "ratio", isCensored);
}

/** What is wrong with each side: what it did not deliver, and the expectations that it violates. */
export function formatWarnings({ sides }: SideBySide): string[] {
  return sides.flatMap(({ name, runs, loss, report }) => {
    const lost = formatLoss(runs);
    const [first, ...more] = report.verdicts.filter(({ met }) => !met);
    const others = more.length === 0 ? "" : `; also ${more.map(({ subject }) => subject).join(", ")}`;
    return [
      ...(loss !== null ? [`${name} ${formatDeliveredLess(loss)}`] : lost === null ? [] : [`${name}: ${lost}`]),
      ...(first === undefined ? [] : [`${name} violates ${first.subject}: ${first.finding}${others}`]),
    ];
  });
}

/** What the figures are, for a reader who sees only their titles. */
export function figuresNote({ seeds, sides }: SideBySide): string {
  const span = formatMeasuredSpan(...sides.map(({ report }) => report.scenario));
  return `${seeds.length > 1 ? "Means over the seeds. " : ""}Reached and bound are times of the median version; bytes are payload bytes (${span}).`;
}
