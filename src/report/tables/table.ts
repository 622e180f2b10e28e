import type { MetricUnit } from "../../scenario/metrics/metric.ts";
import type { LevelUnit } from "../../scenario/sweep/sweep-levels.ts";
import { csvCell } from "../safe-text.ts";

/** Rows for other tools: plain numbers in base units. */
export interface Table {
  readonly columns: readonly Column[];
  /** A cell for each column. They can be read once. */
  readonly rows: Iterable<readonly Cell[]>;
}

export interface Column {
  /** Ends with the unit of its numbers, unless they are counts; see `nameWithUnit`. */
  readonly name: string;
  readonly type: "integer" | "int32" | "number" | "text" | "boolean";
}

/** Null for a value that is missing. */
export type Cell = number | string | boolean | null;

const unitNames: Readonly<Record<Exclude<MetricUnit | LevelUnit, "count">, string>> = {
  ns: "ns",
  B: "bytes",
  "B/s": "bytes_per_second",
  "bit/s": "bits_per_second",
  share: "share",
  ratio: "ratio",
};

/** `membership.time_ns`, `coldStart.bytes`: with its unit, unless it says that already. */
export function nameWithUnit(name: string, unit: MetricUnit | LevelUnit): string {
  if (unit === "count") return name;
  const suffix = unitNames[unit];
  const plain = (text: string) => text.replace(/[^a-z]/gi, "").toLowerCase();
  return plain(name).endsWith(plain(suffix)) ? name : `${name}_${suffix}`;
}

/** Yields the table's CSV lines (RFC 4180, but lines end with a line feed). */
export function* csvLines({ columns, rows }: Table): Generator<string> {
  yield csvLine(columns.map(({ name }) => name));
  for (const row of rows) yield csvLine(row.map((cell) => (cell === null ? "" : `${cell}`)));
}

function csvLine(cells: readonly string[]): string {
  return `${cells.map(csvCell).join(",")}\n`;
}
