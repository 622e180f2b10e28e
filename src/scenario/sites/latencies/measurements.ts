// What rows of pairs mean, whether they come as a table of latencies or as the edges of a graph.

import { mean, sum } from "../../../kernel/sum.ts";
import type { Duration } from "../../../kernel/time.ts";
import { readLoss, readSpeed, speedUnitIn } from "../../network/link-speed.ts";
import { headingWords, ignoredColumns, timeUnitOf } from "../../table/headings.ts";
import { cellText, type TableRow } from "../../table/rows.ts";
import { show } from "../../written.ts";
import { maxSites } from "../graph-sites.ts";
import { readLatency } from "../latency-value.ts";
import type { SiteLimit } from "../settings.ts";
import type { LatencyCells } from "./cells.ts";

/** A row about the way from one site to another. */
export interface Measurement {
  readonly from: number;
  readonly to: number;
  readonly row: TableRow;
}

export interface MeasuredPairs {
  /** One way, by `from * maxSites + to`; only the directions that have a value. */
  readonly latencies: ReadonlyMap<number, Duration>;
  readonly limits: SiteLimit[];
}

/**
 * Reads the latencies in `column`, and speeds and losses from the `others`, whose headings are by index. A pair in
 * several rows gets their mean, unless they `areParallel` links: then the quickest counts, and speeds add up.
 */
export function readMeasurements(
  rows: readonly Measurement[],
  { column, others }: { readonly column: number; readonly others: ReadonlyMap<number, string> },
  cells: LatencyCells,
  areParallel = false,
): MeasuredPairs {
  const [unitColumn = -1] = [...others].find(([, heading]) => /^units?\b/i.test(heading)) ?? [];
  const measured = ({ row, from, to }: Measurement) =>
    cells.latency(row, column, { from, to, unit: timeUnitOf(cellText(row, unitColumn)) });
  const samples = byPair(rows, rows.map(measured));
  const latencies = new Map<number, Duration>();
  for (const [pair, values] of samples)
    latencies.set(pair, areParallel ? values.reduce((a, b) => Math.min(a, b)) : Math.round(mean(values)));
  const repeated = [...samples.values()].filter(({ length }) => length > 1).length;
  const averaged = `${repeated} of ${samples.size} pairs are in several rows: the mean of their values is used`;
  if (repeated > 0) cells.note(areParallel ? "of parallel edges, the quickest gives the latency" : averaged);
  const [speeds, losses] = [speedKind, lossKind].map((kind) => limitColumn(kind, rows, others, cells));
  const used = [unitColumn, speeds?.index, losses?.index];
  cells.note(...ignoredColumns([...others].flatMap(([index, heading]) => (used.includes(index) ? [] : heading))));
  const limits = speeds || losses ? limitsOf([...latencies.keys()], speeds, losses, areParallel ? sum : mean) : [];
  const readings = [speeds, losses].flatMap((each) => each?.reading ?? []).join(" and ");
  if (limits.length > 0) cells.note(`the listed pairs, and no others, get ${readings}`);
  return { latencies, limits };
}

/** Groups the rows' values, and drops the missing ones. */
function byPair(rows: readonly Measurement[], values: readonly (number | undefined)[]): Map<number, number[]> {
  const samples = new Map<number, number[]>();
  for (const [index, { from, to }] of rows.entries()) {
    const [pair, value] = [from * maxSites + to, values[index]];
    if (value !== undefined) samples.getOrInsert(pair, []).push(value);
  }
  return samples;
}

export function sitesOfPair(pair: number): { readonly from: number; readonly to: number } {
  return { from: Math.floor(pair / maxSites), to: pair % maxSites };
}

function opposite(pair: number): number {
  const { from, to } = sitesOfPair(pair);
  return to * maxSites + from;
}

interface LimitColumn {
  readonly index: number;
  readonly samples: ReadonlyMap<number, readonly number[]>;
  /** How it was read, for a remark. */
  readonly reading: string;
}

/** Like a latency, a value in one direction only holds for both. */
function limitsOf(
  pairs: readonly number[],
  speeds: LimitColumn | undefined,
  losses: LimitColumn | undefined,
  combineSpeeds: typeof mean,
): SiteLimit[] {
  const directions = [...new Set([...pairs, ...pairs.map(opposite)])].sort((a, b) => a - b);
  return directions.flatMap((pair) => {
    const [rates, shares] = [speeds, losses].map(
      (each) => each?.samples.get(pair) ?? each?.samples.get(opposite(pair)),
    );
    const [rate, loss] = [rates ? combineSpeeds(rates) : null, (shares && mean(shares)) || null];
    return rate === null && loss === null ? [] : { ...sitesOfPair(pair), rate, loss };
  });
}

/** What a column of speeds or losses holds. */
interface LimitKind {
  readonly heading: RegExp;
  /** What the cells are read as, for a remark, and their values. */
  readonly read: (
    texts: readonly string[],
    heading: string,
    headings: readonly string[],
  ) => [string, (number | undefined)[]];
  readonly advice: string;
}

const speedKind: LimitKind = {
  heading: /^(?:link |avg |mean )?(?:bandwidth|capacity|bw|speed|rate|[kmg]bps)\b(?! (?:us|util))/,
  read: (texts, heading) => [
    `the speeds in ${show(heading)}`,
    texts.map((text) => readSpeed(Number(text) > 0 ? `${Number(text)} ${speedUnitIn(heading) ?? ""}` : text)),
  ],
  advice: 'is no speed; a heading such as "bandwidth_mbps" gives the unit',
};

const lossKind: LimitKind = {
  heading: /^(?:avg |mean )?(?:(?:packet ?|pkt )?loss|plr)(?: rate| ratio)?(?: ?%| pct| percent|$)/,
  read: (texts, heading, headings) => {
    // Mininet, whose speeds are called "bw", writes losses in percent.
    const isPercent = /^loss$/i.test(heading) && (headings.includes("bw") || texts.some((text) => Number(text) >= 1));
    const losses = texts.map((text) => readLoss(text, heading, isPercent));
    return [`the losses in ${show(heading)}, read ${losses.find(Boolean)?.reading}`, losses.map((loss) => loss?.share)];
  },
  advice: 'is no share of one; a heading such as "loss_percent" gives the unit',
};

function limitColumn(
  kind: LimitKind,
  rows: readonly Measurement[],
  headings: ReadonlyMap<number, string>,
  cells: LatencyCells,
): LimitColumn | undefined {
  const [index, heading = ""] = [...headings].find(([, name]) => kind.heading.test(headingWords(name))) ?? [];
  if (index === undefined) return undefined;
  const texts = cells.numbers(rows, index);
  const [reading, values] = kind.read(texts, heading, [...headings.values()]);
  const odd = texts.find((text, at) => values[at] === undefined && !isBlank(text));
  if (odd !== undefined) cells.note(`${show(odd)} in ${show(heading)} ${kind.advice}`);
  const samples = byPair(rows, values);
  return odd === undefined && samples.size > 0 ? { index, samples, reading } : undefined;
}

/** A failed measurement is written as 0, -1 or a dash. */
function isBlank(text: string): boolean {
  return Number(text) === 0 || readLatency(text, 1) === null;
}
