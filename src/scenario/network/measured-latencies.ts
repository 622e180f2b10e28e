import { assertDefined } from "../../kernel/assert.ts";
import type { Quantile } from "../../kernel/distributions.ts";
import { type Duration, millisecond } from "../../kernel/time.ts";
import { formatCount } from "../../kernel/units.ts";
import type { ScenarioFile } from "../named-file.ts";
import { maxLatency, readLatency } from "../sites/latency-value.ts";
import { called, HeadedTable, type TableKind } from "../table/headed-table.ts";
import { latencyRank, unitIn } from "../table/headings.ts";
import { failAt, type TableRow } from "../table/rows.ts";

type Column = "quantile" | "ms";

const kind: TableKind<Column> = {
  what: "measured latencies",
  header: '"ms", "factor", "quantile,ms" or "quantile,factor"',
  columns: {
    quantile: called(/^quantiles?$/),
    ms: (heading) => (/^factors?$/i.test(heading) ? 0 : 1 + latencyRank(heading)),
  },
  optional: ["quantile"],
  numbers: ["quantile", "ms"],
};

/**
 * Reads measured latencies as quantiles of a factor with mean 1: a table with a column `ms` or `factor` and one
 * measured value a row, in any order; or with a column `quantile` beside it, ascending from 0 to 1. Throws
 * `ScenarioError`.
 */
export function parseLatencies(source: ScenarioFile): Quantile[] {
  const table = new HeadedTable(source, kind);
  const rows = [...table.rows()];
  const isTable = table.index("quantile") >= 0;
  const unit = unitIn(table.heading("ms")) ?? millisecond;
  const read = (row: TableRow, column: Column) => valueIn(table, row, column, unit);
  const values = isTable ? [] : rows.flatMap((row) => read(row, "ms") ?? []);
  if ((isTable ? rows : values).length === 0) failAt(table.header, 0, "expected values below the header, found none");
  const quantiles = isTable ? readQuantiles(table, rows, read) : quantilesOf(values);
  const mean = meanOf(quantiles);
  if (mean === 0) failAt(assertDefined(rows[0]), 0, "expected latencies that are not all 0");
  const factors = quantiles.map(({ share, factor }) => ({ share, factor: factor / mean }));
  const [least, most] = [factors[0], factors.at(-1)].map((each) => each?.factor.toPrecision(3));
  const count = isTable
    ? `${formatCount(rows.length)} quantiles`
    : `values in ${formatCount(values.length)} of ${formatCount(rows.length)} rows`;
  source.note(`${table.describe()}; ${count}, from ${least} to ${most} times their mean`, table.remarks());
  return factors;
}

function readQuantiles(
  table: HeadedTable<Column>,
  rows: readonly TableRow[],
  read: (row: TableRow, column: Column) => number | null,
): Quantile[] {
  const [shares, factors] = [table.index("quantile"), table.index("ms")];
  let previous: Quantile | null = null;
  const quantiles = rows.map((row) => {
    const [share, factor] = [read(row, "quantile"), read(row, "ms")];
    if (share === null || factor === null) return failAt(row, 0, "expected a quantile and its value");
    if (previous === null && share !== 0) failAt(row, shares, `expected the quantile 0 first, found ${share}`);
    if (previous !== null && share <= previous.share)
      failAt(row, shares, `expected quantiles in ascending order, found ${share} after ${previous.share}`);
    if (previous !== null && factor < previous.factor)
      failAt(row, factors, `expected at least the value before, ${previous.factor}, found ${factor}`);
    previous = { share, factor };
    return previous;
  });
  const last = assertDefined(quantiles.at(-1));
  if (last.share !== 1) failAt(assertDefined(rows.at(-1)), shares, `expected the quantile 1 last, found ${last.share}`);
  return quantiles;
}

/** In the `unit` of the column; null for no value. */
function valueIn(table: HeadedTable<Column>, row: TableRow, column: Column, unit: Duration): number | null {
  table.checkLength(row);
  const text = table.number(row, column);
  const latency = readLatency(text, unit);
  if (latency === null) return null;
  const value = Number.isNaN(Number(text)) ? (latency ?? Number.NaN) / unit : Number(text);
  if (latency !== undefined && latency <= maxLatency) return value;
  return table.refuse(row, column, "a number that is not negative");
}

/**
 * The distribution that is linear between each two neighbours of the sorted values (Hyndman and Fan 1996, type 7), at
 * most a thousand steps of it.
 */
function quantilesOf(values: readonly number[]): Quantile[] {
  const sorted = values.toSorted((a, b) => a - b);
  const steps = Math.min(maxSteps, Math.max(1, sorted.length - 1));
  return Array.from({ length: steps + 1 }, (_, step) => {
    const share = step / steps;
    const place = share * (sorted.length - 1);
    const below = Math.floor(place);
    const low = assertDefined(sorted[below]);
    const high = assertDefined(sorted[Math.min(below + 1, sorted.length - 1)]);
    return { share, factor: low + (place - below) * (high - low) };
  });
}

/** The number of steps is limited because the report includes them. */
const maxSteps = 1000;

function meanOf(quantiles: readonly Quantile[]): number {
  let sum = 0;
  for (const [index, { share, factor }] of quantiles.entries()) {
    const previous = quantiles[index - 1];
    if (previous !== undefined) sum += (share - previous.share) * ((factor + previous.factor) / 2);
  }
  return sum;
}
