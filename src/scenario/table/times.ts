import { type Duration, hour, microsecond, millisecond, nanosecond, second } from "../../kernel/time.ts";
import { duration } from "../fields.ts";
import { show } from "../written.ts";
import type { HeadedTable } from "./headed-table.ts";
import { headingWords, unitIn, unitName } from "./headings.ts";
import { cellText, failAt, type TableRow } from "./rows.ts";
import {
  type DateOrder,
  isDateAlone,
  microsecondsOfDate,
  readSpan,
  spanUnitOf,
  type WrittenSpan,
} from "./time-text.ts";

/** The columns that hold one moment. `date` is -1 unless the date has a column of its own. */
interface MomentColumns {
  readonly time: number;
  readonly date: number;
}

/** Reads the times of any table: spans, dates and Unix times. Throws `ScenarioError`. */
export class TimeReader<Column extends string> {
  /** Whether the table has dates or Unix times, which count from the earliest one. */
  readonly isDated: boolean;
  readonly #table: HeadedTable<Column>;
  readonly #start: Column;
  readonly #usualUnit: Duration | undefined;
  readonly #columns = new Map<Column, MomentColumns>();
  readonly #units = new Map<Column, Duration | undefined>();
  /** Microseconds since 1970, since a double cannot hold the nanoseconds. */
  readonly #origin: number = Number.POSITIVE_INFINITY;
  #order: DateOrder | undefined;

  /** Without `usualUnit`, a plain number needs a unit in its heading, unless it is a Unix time. */
  constructor(table: HeadedTable<Column>, columns: { start: Column; end?: Column }, usualUnit?: Duration) {
    const { start, end } = columns;
    this.#table = table;
    this.#start = start;
    this.#usualUnit = usualUnit;
    // The end goes first, so that the start cannot take its date.
    if (end !== undefined) this.#columns.set(end, momentColumns(table, end, false));
    this.#columns.set(start, momentColumns(table, start, true));
    this.#order = orders.find((order) => table.states(`dates: ${order}`));
    const [first] = table.rows();
    this.isDated = first !== undefined && this.#date(first, start) !== undefined;
    for (const row of this.isDated ? table.rows() : [])
      this.#origin = Math.min(this.#origin, this.#date(row, start) ?? this.#origin);
  }

  /** False for an empty cell, and for what exports write in its place. */
  has(row: TableRow, column: Column): boolean {
    return !/^(?:|[-–—]|null|none|n\/?a|na[nt]|\\N|never|ongoing)$/i.test(this.#text(row, column));
  }

  /** The time since the table's time 0, or since its earliest date. */
  moment(row: TableRow, column: Column): Duration {
    const date = this.#date(row, column);
    if (this.isDated !== (date !== undefined))
      this.#fail(row, column, `${this.isDated ? "a date" : "a time without a date"}, as in the first row`);
    if (date === undefined && /^(?:0[1-9]|1\d|2[0-3]):\d\d:/.test(this.#text(row, column)))
      this.#table.note(
        `${show(this.#text(row, column))} is read as hours into the run; a time of day needs its date`,
        "hours",
      );
    if (date === undefined) return this.span(row, column).length;
    const moment = (date - this.#origin) * microsecond;
    if (!this.#borrowsDate(row, column)) return moment;
    const rival = this.#table.ignored().find((index) => isDateAlone(cellText(row, index)));
    if (rival !== undefined)
      failAt(this.#table.header, rival, `if these are the dates of the ends, call them "end_date"; else remove them`);
    if (moment >= this.moment(row, this.#start)) return moment;
    this.#table.note(`an end before its start is taken to be on the next day`);
    return moment + 24 * hour;
  }

  span(row: TableRow, column: Column): WrittenSpan {
    const text = this.#number(row, column);
    const span = readSpan(text, this.#unit(column) ?? this.#usualUnit);
    if (span !== undefined) return span;
    if (/\d[-/:]\d/.test(text)) this.#fail(row, column, 'a time such as "90 s" or "0:01:30"');
    if (/^(?:19|20)\d{12}$/.test(text))
      this.#fail(row, column, 'a date with separators, such as "2026-03-14 10:00:00"');
    if (/^4\d{4}\.\d/.test(text)) this.#fail(row, column, "a unit, or a date in place of a spreadsheet's day number");
    if (this.lacksUnit(row, column))
      this.#fail(row, column, `a unit in the cell, or in the heading as in "${column}_s"`);
    const problem = durationField.safeParse(text).error?.issues[0]?.message ?? "expected a time";
    return failAt(row, this.#table.index(column), problem);
  }

  /** Also true of `1:30`, which may be hours or minutes. */
  lacksUnit(row: TableRow, column: Column): boolean {
    return this.#unit(column) === undefined && /^[\d.,]+(?::\d\d)?$/.test(this.#table.text(row, column));
  }

  /** Microseconds since 1970; undefined for a cell that is not meant as a date. */
  #date(row: TableRow, column: Column): number | undefined {
    const text = this.#text(row, column);
    if (!looksLikeDate(text)) return this.#unixTime(row, column);
    const date = microsecondsOfDate(text, this.#order);
    if (date !== undefined) return date;
    if (this.#order !== undefined || possibleOrders(text).length === 0)
      this.#fail(row, column, 'a time such as "2026-03-14 10:00:00", or with an offset such as "+01:00"');
    this.#order = this.#shownOrder() ?? this.#fail(row, column, unambiguousDate);
    return this.#date(row, column);
  }

  /** A day above 12 shows the order, unless it could be a year of two digits. */
  #shownOrder(): DateOrder | undefined {
    for (const row of this.#table.rows()) {
      for (const column of this.#columns.keys()) {
        const text = this.#text(row, column);
        const possible = possibleOrders(text);
        if (possible.length === 1 && /[-/.]\d+[-/.]\d{4}/.test(text)) return possible[0];
      }
    }
    return undefined;
  }

  #unixTime(row: TableRow, column: Column): number | undefined {
    const text = this.#number(row, column);
    const stated = this.#unit(column);
    const isGuessed = stated === undefined && Number(text) > 0;
    for (const unit of isGuessed ? [second, millisecond, microsecond, nanosecond] : [stated]) {
      const time = readSpan(text, unit)?.length ?? 0;
      if (time < unixTimes.from || time > unixTimes.to) continue;
      if (isGuessed && unit) this.#table.note(`numbers are read as Unix times in ${unitName(unit)}`, "Unix");
      return Math.round(time / microsecond);
    }
    return undefined;
  }

  /** The cell, after its date if that has a column of its own. */
  #text(row: TableRow, column: Column): string {
    const columns = this.#columns.get(column);
    if (columns === undefined) return this.#table.text(row, column);
    const time = cellText(row, columns.time);
    const { date = -1 } = this.#columns.get(this.#borrowsDate(row, column) ? this.#start : column) ?? {};
    if (date < 0 || !/\d/.test(time + cellText(row, date))) return time;
    return `${withoutMidnight(cellText(row, date))} ${/^\d\d?$/.test(time) ? `${time}:00` : time}`;
  }

  /** Whether this is an end with only a time of day, as in `date,start,end`. */
  #borrowsDate(row: TableRow, column: Column): boolean {
    const hasOwn = column === this.#start || this.#columns.get(column)?.date !== -1;
    return !hasOwn && timeOfDay.test(this.#table.text(row, column));
  }

  #number(row: TableRow, column: Column): string {
    return this.#table.number(row, column, this.#unit(column) === nanosecond);
  }

  #unit(column: Column): Duration | undefined {
    return this.#units.getOrInsertComputed(column, () => {
      const heading = this.#table.heading(column);
      const [last = ""] = /(?<!of |\w)\w+$/.exec(headingWords(heading)) ?? [];
      return unitIn(heading) ?? spanUnitOf(last);
    });
  }

  #fail(row: TableRow, column: Column, expected: string): never {
    return failAt(row, this.#table.index(column), `expected ${expected}, found ${show(this.#text(row, column))}`);
  }
}

const durationField = duration();

/** From 1979 to 2099: longer than any run, and narrow enough for a number to fit in only one unit. */
const unixTimes = { from: 3e8 * second, to: 4.1e9 * second };

const orders = ["day first", "month first"] as const;
const unambiguousDate = 'a date with the year first, or "# dates: day first" (or month first) above the table';

function possibleOrders(text: string): DateOrder[] {
  return orders.filter((order) => microsecondsOfDate(text, order) !== undefined);
}

/** Also true of a wrong date, which then gets the message for dates. `1.200.000` is a number. */
function looksLikeDate(text: string): boolean {
  return /\d[-/.]\w{1,9}[-/.]\d|\p{L}{3}.{0,30} \d{4}\b|^\d{8}[T ]\d/u.test(text) && !/^\d+\.\d{3}/.test(text);
}

const timeOfDay = /^\d\d?:\d\d/;

/** Spreadsheets and data frames export a date with the time 0:00. */
function withoutMidnight(date: string): string {
  return date.replace(/[T ]0?0:00[:.0]*Z?$/, "");
}

/** Pairs a column of times of day with its column of dates: one named like it, or with `takesAny` the only one. */
function momentColumns<Column extends string>(
  table: HeadedTable<Column>,
  column: Column,
  takesAny: boolean,
): MomentColumns {
  const own = table.index(column);
  const alone = { time: own, date: -1 };
  const alike = [own, ...table.ignored().filter((index) => table.fits(column, index))];
  const row =
    own < 0 ? undefined : table.rows().find((each) => alike.some((index) => /\d/.test(cellText(each, index))));
  if (row === undefined) return alone;
  const heading = (index: number) => cellText(table.header, index);
  const isTime = (index: number) => timeOfDay.test(cellText(row, index)) || /^hour$/i.test(heading(index));
  const isDate = (index: number) => isDateAlone(withoutMidnight(cellText(row, index)));
  const lacksTime = cellText(row, own) === "" && alike.some(isDate);
  const time = lacksTime ? own : (isDate(own) ? alike : [own]).find(isTime);
  if (time === undefined) {
    const stray = takesAny && isDateAlone(cellText(row, own)) ? table.ignored().find(isTime) : undefined;
    if (stray === undefined) return alone;
    const problem = `${show(heading(own))} has no time of day, and ${show(heading(stray))} is not a known column`;
    return failAt(table.header, stray, `${problem}; call the one with that time ${show(column)}`);
  }
  // A column that is only named as dates is refused below, since ignoring it would put all rows on one day.
  const isNamedDate = (index: number) => /\b(?:date|day)\b/.test(headingWords(heading(index)));
  const mayBeDate = [own, ...table.ignored()].some(isDate) ? isDate : isNamedDate;
  const named = alike.filter((index) => index !== time && mayBeDate(index));
  const [date, rival] = named.length === 0 && takesAny ? table.ignored().filter(mayBeDate) : named;
  if (date === undefined) return alone;
  const [ofTime, ofDate] = [show(heading(time)), show(heading(date))];
  if (rival !== undefined)
    failAt(table.header, rival, `is the date of ${ofTime} in ${ofDate} or ${show(heading(rival))}? Remove the other`);
  if (!isDate(date)) failAt(row, date, `expected a date such as "2026-03-14", found ${show(cellText(row, date))}`);
  table.use(time, date);
  if (takesAny) table.note(`${ofTime} is read as a time of day on ${ofDate}`);
  return { time, date };
}
