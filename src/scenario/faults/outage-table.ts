import { type Duration, microsecond, second, type Time } from "../../kernel/time.ts";
import { formatCount, formatDuration } from "../../kernel/units.ts";
import { type NodeNames, nodeIdIn } from "../cluster/node-names.ts";
import { remark } from "../coded-remark.ts";
import { duration } from "../fields.ts";
import type { ScenarioFile } from "../named-file.ts";
import { suggestion } from "../nearest-name.ts";
import { called, HeadedTable, type TableKind } from "../table/headed-table.ts";
import { headingWords, unitIn, unitName } from "../table/headings.ts";
import { failAt, type TableRow } from "../table/rows.ts";
import { show } from "../written.ts";
import { microsecondsOfDate, secondsOnClock } from "./clock-text.ts";
import { maxTimes, outageKinds } from "./fault-fields.ts";
import type { Fault } from "./settings.ts";

type OutageKind = (typeof outageKinds)[number];

export interface OutageOptions {
  /** The time in the run of the table's time 0, or of its earliest date. */
  readonly at: Time | undefined;
  /** For rows that name no kind. */
  readonly by: OutageKind;
  /** The duration of the run. */
  readonly duration: Duration;
  readonly names: NodeNames;
}

/** Reads a table with one outage a row, and returns at least one fault, in order of time. Throws `ScenarioError`. */
export function parseOutages(source: ScenarioFile, options: OutageOptions): Fault[] {
  const table = new HeadedTable(source, tableKind);
  checkEnds(table);
  const rows: TableRow[] = [];
  for (const row of table.rows()) {
    if (rows.push(row) > maxTimes) failAt(row, 0, `expected at most ${formatCount(maxTimes)} outages`);
  }
  const [first = failAt(table.header, 0, "expected rows below the header, found none")] = rows;
  const reader = new OutageReader(table, rows, options);
  // The order of rows must not affect the run.
  const all = rows
    .map((row) => reader.read(row))
    .sort((a, b) => a.at - b.at || (a.nodes[0] ?? 0) - (b.nodes[0] ?? 0) || a.lasts - b.lasts || 0);
  const outages = all.filter(({ at }) => at < options.duration);
  const end = `the end of the run at ${formatDuration(options.duration)}`;
  if (outages.length === 0) failAt(first, table.index("start"), `all outages begin after ${end}`);
  source.note(table.describe(), [
    ...table.remarks(),
    ...(outages.length < all.length
      ? [remark("lateOutages")`${end} leaves out ${all.length - outages.length} of ${all.length} outages`]
      : []),
  ]);
  return outages.map((one) => faultOf(one.at + one.lasts > options.duration ? { ...one, lasts: never } : one));
}

/** Without ends, no node comes back. That is only believable if no other column could have held them. */
function checkEnds(table: HeadedTable<Column>): void {
  if (table.index("end") >= 0 || table.index("duration") >= 0) return;
  const known = [table.index("node"), table.index("start"), table.index("kind")];
  const other = table.header.fields.findIndex(({ text }, index) => text !== "" && !known.includes(index));
  if (other >= 0)
    failAt(table.header, other, 'expected a column "end" or "duration", left empty where a node stays down');
}

const never = Number.POSITIVE_INFINITY;

interface Outage {
  readonly kind: OutageKind;
  readonly nodes: readonly number[];
  readonly at: Time;
  readonly lasts: Duration;
}

function faultOf({ kind, nodes, at, lasts }: Outage): Fault {
  const shared = { at, within: 0, every: null, times: 1, nodes, each: 0 };
  if (kind === "pause") return { kind, ...shared, for: lasts };
  const restart = lasts === never ? null : lasts;
  if (kind === "powerOff") return { kind, ...shared, restart };
  const back = { restart, memory: "lost" } as const;
  return kind === "crash" ? { kind, ...shared, ...back } : { kind, ...shared, drain: 0, ...back };
}

type TimeColumn = "start" | "end" | "duration";
type Column = "node" | "kind" | TimeColumn;

/** One of these names, with or without a unit. */
const timed = (names: string) =>
  new RegExp(`^(?:${names})(?: in)?(?: (?:[nuμm]?s|\\w*sec(?:ond)?s?|millis|min(?:ute)?s?|h|hours?|utc))?$`, "u");

const tableKind: TableKind<Column> = {
  what: "a table of outages",
  header: '"node,start,end" or "node,start,duration"',
  columns: {
    node: called(/^nodes?$/, /^(?:node|host|server|machine|instance) ?(?:id|name)?$/, /^(?:site|zone|region|group)$/),
    start: called(
      timed("start"),
      timed("(?:start(?:ed)?|begin|failed|crash(?:ed)?)(?: ?time| at)?|down at|from"),
      timed("time|timestamp|at|t"),
      timed("down"),
    ),
    end: called(
      timed("end"),
      timed("(?:end(?:ed)?|stop|recovered|resolved)(?: ?time| at)?|(?:up|back)(?: at)?|to|until"),
    ),
    duration: called(timed("duration"), timed("down ?time|(?:down )?for|length|restart")),
    kind: called(/^kind$/, /^(?:by|fault|type|action)$/),
  },
  optional: ["end", "duration", "kind"],
  numbers: ["start", "end", "duration"],
};

const timeField = duration();

class OutageReader {
  readonly #table: HeadedTable<Column>;
  readonly #options: OutageOptions;
  /** The earliest date, in microseconds; infinite in a table without dates. */
  readonly #origin: number;
  readonly #hasNumberedGraph: boolean;

  constructor(table: HeadedTable<Column>, rows: readonly TableRow[], options: OutageOptions) {
    this.#table = table;
    this.#options = options;
    this.#hasNumberedGraph = options.names.ofGraph.some((name) => /^\d+$/.test(name));
    this.#origin = Math.min(...rows.map((row) => microsecondsOfDate(table.text(row, "start")) ?? never));
  }

  read(row: TableRow): Outage {
    this.#table.checkLength(row);
    const at = this.#moment(row, "start");
    return { nodes: this.#nodes(row), kind: this.#kind(row), at, lasts: this.#downtime(row, at) };
  }

  #downtime(row: TableRow, at: Time): Duration {
    const has = (column: Column) => !/^(?:|[-–—]|null|none|n\/?a|nan|never)$/i.test(this.#table.text(row, column));
    const stated = has("duration") ? this.#span(row, "duration") : never;
    if (stated === 0) this.#fail(row, "duration", "more than 0");
    if (!has("end")) return stated;
    const lasts = this.#moment(row, "end") - at;
    if (lasts <= 0) this.#fail(row, "end", "a time after the start");
    // A log may round its durations.
    if (stated !== never && Math.abs(stated - lasts) >= second)
      this.#fail(row, "duration", `${formatDuration(lasts)}, the time from start to end`);
    return lasts;
  }

  #moment(row: TableRow, column: TimeColumn): Time {
    const { at } = this.#options;
    if (this.#origin === never) return (at ?? 0) + this.#span(row, column);
    const date = microsecondsOfDate(this.#table.text(row, column));
    if (date === undefined) return this.#fail(row, column, `a date like the others, such as ${exampleDate}`);
    if (at !== undefined) return at + (date - this.#origin) * microsecond;
    return failAt(
      row,
      this.#table.index(column),
      'with dates, write "at" beside "replay": when in the run the first outage begins',
    );
  }

  #span(row: TableRow, column: TimeColumn): Duration {
    const seconds = secondsOnClock(this.#table.text(row, column));
    if (seconds !== undefined) return Math.round(seconds * second);
    const unit = unitOf(this.#table.heading(column));
    const plain = this.#table.number(row, column, unit === "ns");
    if (plain === "0") return 0;
    const isBare = /^[-+]?[\d.]+(?:e[-+]?\d+)?$/i.test(plain);
    if (isBare && unit === "") this.#fail(row, column, `a unit in the cell, or in the heading as in "${column}_s"`);
    if (/\d[-/:]\d/.test(plain))
      this.#fail(row, column, `a time such as "90 s" or "0:01:30"${column === "start" ? `, or ${exampleDate}` : ""}`);
    const { data, error } = timeField.safeParse(isBare ? `${plain} ${unit}` : plain);
    return data ?? failAt(row, this.#table.index(column), error?.issues[0]?.message ?? "expected a time");
  }

  #nodes(row: TableRow): readonly number[] {
    const text = this.#table.text(row, "node");
    if (text === "") this.#fail(row, "node", "a node id, or the name of a group or site");
    const { names } = this.#options;
    const id = nodeIdIn(text);
    const isName =
      id === undefined || names.ofGraph.includes(text) || (!/^\d/.test(text) && names.known.includes(text));
    // Files are joined by name, so beside a graph that numbers its nodes in its own way, a number is no id.
    const found = names.seek(isName ? text : this.#hasNumberedGraph ? String(id) : id);
    return typeof found === "string" ? failAt(row, this.#table.index("node"), found) : found;
  }

  #kind(row: TableRow): OutageKind {
    const text = this.#table.text(row, "kind");
    if (text === "") return this.#options.by;
    const found = outageKinds.find((kind) => kind.toLowerCase() === headingWords(text).replace(" ", ""));
    return (
      found ??
      failAt(
        row,
        this.#table.index("kind"),
        `no kind of outage is called ${show(text)}${suggestion(text, outageKinds)}`,
      )
    );
  }

  #fail(row: TableRow, column: Column, expected: string): never {
    return failAt(row, this.#table.index(column), `expected ${expected}, found ${show(this.#table.text(row, column))}`);
  }
}

const exampleDate = '"2026-03-01 14:05:00"';

/** The unit that a heading gives the plain numbers below it; empty for none. */
function unitOf(heading: string): string {
  const unit = unitIn(heading);
  return unit === undefined ? (/ (min|h)\w*$/.exec(headingWords(heading))?.[1] ?? "") : unitName(unit);
}
