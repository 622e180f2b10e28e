import { formatCount } from "../../kernel/units.ts";
import type { NamedFile } from "../named-file.ts";
import { mayBeSlip, nearestName, suggestion } from "../nearest-name.ts";
import { nameFinder, plainName } from "../spelling.ts";
import { show } from "../written.ts";
import { headingWords, ignoredColumns } from "./headings.ts";
import { NumberReader, statedMark } from "./numbers.ts";
import { cellText, commentsAbove, failAt, readRows, type TableRow, textsOf } from "./rows.ts";
import { type Separator, separatorNames } from "./split-line.ts";
import { isBodyRow, isUnitRow, openTable, refuseLongRow, withCorner, writtenHeader } from "./table.ts";

/** How well a heading fits a column: 0 for the column's own name, more for other names, infinite for none. */
export type Fit = (heading: string) => number;

/** The fit of a column whose names match these patterns of `headingWords`, its own name first. */
export function called(...patterns: readonly RegExp[]): Fit {
  return (heading) => {
    const words = headingWords(heading);
    const index = patterns.findIndex((pattern) => pattern.test(words));
    return index < 0 ? Number.POSITIVE_INFINITY : index;
  };
}

/** What a kind of table has in it. */
export interface TableKind<Column extends string> {
  /** What messages call the table, such as "a recording". */
  readonly what: string;
  /** An example header for messages, such as `"time,node"`. */
  readonly header: string;
  readonly columns: Readonly<Record<Column, Fit>>;
  readonly optional?: readonly NoInfer<Column>[];
  /** Optional columns for which a similar heading is no typo: "env" is not "end". */
  readonly exact?: readonly NoInfer<Column>[];
  readonly numbers?: readonly NoInfer<Column>[];
  /** A column of free text, in which `#` and "total" mean nothing. */
  readonly text?: NoInfer<Column>;
}

/**
 * A table whose columns have names, as spreadsheets and people write it: with any usual separator; titles and comments
 * above it; columns in any order and letter case, with others among them; a row of units; totals below; numbers in any
 * usual notation. Throws `ScenarioError`.
 */
export class HeadedTable<Column extends string> {
  readonly header: TableRow;
  readonly #source: NamedFile;
  readonly #kind: TableKind<Column>;
  readonly #columns: readonly Column[];
  readonly #required: readonly Column[];
  readonly #separator: Separator;
  readonly #indexOf = new Map<Column, number>();
  readonly #used = new Set<number>();
  readonly #units: TableRow | undefined;
  /** Whether the rows end with a separator that the header lacks. */
  readonly #isPadded: boolean;
  readonly #numbers: NumberReader;
  readonly #remarks = new Map<string, string>();

  /** `named` are headings that the user has given to columns. */
  constructor(source: NamedFile, kind: TableKind<Column>, named: Readonly<Record<string, string>> = {}) {
    this.#source = source;
    this.#kind = withHeadings(kind, named);
    this.#columns = Object.keys(kind.columns) as Column[];
    this.#required = this.#columns.filter((column) => !kind.optional?.includes(column));
    const rate = (cells: readonly string[]) => this.#knownAmong(cells);
    const vocabulary = { rate, ofComment: this.#required.length, hasText: kind.text !== undefined };
    const { separator, top, commented } = openTable(source, vocabulary);
    const [first = { file: source.file, line: 1, fields: [] }] = top;
    // A scenario may name any file, and its first line may be a password: what is no header is not quoted.
    const problem =
      top.length > 0 ? `the header ${kind.header}, found other text` : `${kind.what}, found an empty file`;
    const header = commented ?? writtenHeader(top, rate) ?? failAt(first, 0, `expected ${problem}`);
    const body = top.filter(({ line }) => line > header.line);
    this.#separator = separator;
    this.header = separator.startsWith(" ") ? withCorner(header, body, true) : header;
    const headings = textsOf(this.header).slice(0, maxColumns);
    for (const name of Object.values(named)) {
      if (nameFinder(headings)(name) < 0)
        failAt(this.header, 0, `no column is called ${show(name)}${suggestion(name, headings)}`);
    }
    this.#findColumns(headings);
    this.#checkMissing(headings);
    this.#isPadded = body.length > 1 && body.every(({ fields }) => fields.length > this.header.fields.length);
    const [next] = body;
    this.#units = next !== undefined && isUnitRow(next) ? next : undefined;
    this.#numbers = new NumberReader({
      separator: this.#separator,
      stated: statedMark(source.text),
      cells: () => this.rows().flatMap((row) => (kind.numbers ?? []).map((column) => this.text(row, column))),
      setting: (mark) => `"# decimal: ${mark}" above the table`,
    });
  }

  /** The rows with data, one after the other. */
  *rows(): Generator<TableRow, undefined> {
    const { text } = this.#kind;
    const { line } = this.#units ?? this.header;
    const beginsWithText = text !== undefined && this.index(text) === 0;
    for (const row of readRows(this.#source, this.#separator, text !== undefined)) {
      if (row.line <= line || (!beginsWithText && /^(?:#(?![A-Z])|\/\/)/.test(cellText(row, 0)))) continue;
      if (isBodyRow(row, this.header, (row) => this.#isComplete(row))) yield row;
    }
  }

  /** All rows at once. Throws if there are none, or more than `max`. */
  allRows(max: number): [TableRow, ...TableRow[]] {
    const [first, ...rest] = this.rows().take(max + 1);
    if (first === undefined) return failAt(this.header, 0, "expected rows below the header, found none");
    if (rest.length === max) failAt(first, 0, `expected at most ${formatCount(max)} rows`);
    return [first, ...rest];
  }

  /** Throws where a row has cells beyond the header: most likely one of its cells holds the separator. */
  checkLength(row: TableRow): void {
    const expected = this.header.fields.length;
    const isEmpty = row.fields.slice(expected).every(({ text }) => text === "");
    // An empty last cell may have been pushed out by such a separator, unless all rows end with one.
    const mayBePushed = this.#kind.text !== undefined && !this.#isPadded && cellText(row, expected - 1) !== "";
    if (row.fields.length > expected && (!isEmpty || mayBePushed)) refuseLongRow(row, this.header, this.#separator);
  }

  /** -1 for an optional column that is not there. */
  index(column: Column): number {
    return this.#indexOf.get(column) ?? -1;
  }

  /** Its name in the file, with the unit that stands below it. */
  heading(column: Column): string {
    const unit = this.#units === undefined ? "" : this.text(this.#units, column);
    return `${this.text(this.header, column)} ${/\p{L}/u.test(unit) ? unit : ""}`.trim();
  }

  text(row: TableRow, column: Column): string {
    return cellText(row, this.index(column));
  }

  /** See `NumberReader.read`. */
  number(row: TableRow, column: Column, isWhole = false): string {
    return this.#numbers.read(row, this.index(column), isWhole);
  }

  /** Throws at a cell, and quotes it. */
  refuse(row: TableRow, column: Column, expected: string): never {
    return failAt(row, this.index(column), `expected ${expected}, found ${show(this.text(row, column))}`);
  }

  /** The indices of the named columns that nothing reads. */
  ignored(): number[] {
    const fields = this.header.fields.slice(0, maxColumns);
    return fields.flatMap(({ text }, index) => (this.#used.has(index) || text === "" ? [] : index));
  }

  /** Marks columns as read that were found by their cells. */
  use(...indices: number[]): void {
    for (const index of indices) this.#used.add(index);
  }

  /** Whether the heading at `index` is one of the column's names. */
  fits(column: Column, index: number): boolean {
    return Number.isFinite(this.#kind.columns[column](cellText(this.header, index)));
  }

  /** Whether a comment above the table begins with this setting. */
  states(setting: string): boolean {
    return commentsAbove(this.#source.text).some(({ text }) => headingWords(text).startsWith(headingWords(setting)));
  }

  /** Records an assumption. Of those with the same `topic`, such as one that quotes its row, the first is kept. */
  note(assumption: string, topic = assumption): void {
    this.#remarks.getOrInsert(topic, assumption);
  }

  /** What was assumed and ignored so far. */
  remarks(): string[] {
    const ignored = ignoredColumns(this.ignored().map((index) => cellText(this.header, index)));
    const all = [...this.#remarks.values(), ...this.#numbers.remarks, ...ignored];
    return all.map((text) => `${this.#kind.what}: ${text}`);
  }

  /** Which columns are read. */
  describe(): string {
    const names = this.header.fields.flatMap(({ text }, index) => (this.#used.has(index) ? show(text) : []));
    const separator = this.header.fields.length > 1 ? ` separated by ${separatorNames[this.#separator]}` : "";
    return `${names.length > 1 ? "columns" : "column"} ${names.join(", ")}${separator}`;
  }

  /** How many of the columns have a cell of their own among these. */
  #knownAmong(cells: readonly string[]): number {
    const headings = cells.slice(0, maxColumns);
    const found = this.#columns.map((column) => bestFits(headings, this.#kind.columns[column]).indices[0]);
    return new Set(found.filter((index) => index !== undefined)).size;
  }

  #findColumns(headings: readonly string[]): void {
    const { header } = this;
    for (const column of this.#columns) {
      const free = headings.map((text, index) => (this.#used.has(index) ? "" : text));
      const { indices, rank } = bestFits(free, this.#kind.columns[column]);
      const [index, second] = indices;
      if (index === undefined) continue;
      this.#indexOf.set(column, index);
      this.use(index);
      if (second === undefined) continue;
      if (rank === 0) failAt(header, second, `duplicate column ${show(column)}`);
      this.note(`the column ${show(headings[index])} is taken, not ${show(headings[second])}`);
    }
  }

  #checkMissing(headings: readonly string[]): void {
    const missing = this.#columns.filter((column) => !this.#indexOf.has(column) && !this.#kind.exact?.includes(column));
    for (const [index, text] of headings.entries()) {
      const meant = this.#used.has(index) ? undefined : nearestName(text, missing, mayBeSlip);
      if (meant !== undefined)
        failAt(this.header, index, `no column is called ${show(text)}; did you mean ${show(meant)}?`);
    }
    const needed = missing.find((column) => this.#required.includes(column));
    if (needed === undefined) return;
    const problem = `the column ${show(needed)} is missing: expected the header ${this.#kind.header}`;
    failAt(this.header, headings.length, problem);
  }

  #isComplete(row: TableRow): boolean {
    const isName = (column: Column) => this.index(column) > 0 || !this.#kind.numbers?.includes(column);
    return this.#required.every((column) => this.text(row, column) !== "" && isName(column));
  }
}

/** Columns further to the right are not looked at. */
const maxColumns = 200;

/** A named heading fits its own column best, and no other. The usual names still fit, as a column of dates may. */
function withHeadings<Column extends string>(
  kind: TableKind<Column>,
  named: Readonly<Record<string, string>>,
): TableKind<Column> {
  const names = Object.entries(named);
  const columns = Object.entries<Fit>(kind.columns).map(([column, usual]) => [
    column,
    (heading: string) => {
      const [owner] = names.find(([, name]) => plainName(heading) === plainName(name)) ?? [];
      if (owner !== undefined) return owner === column ? 0 : Number.POSITIVE_INFINITY;
      return usual(heading) + Number(column in named);
    },
  ]);
  return { ...kind, columns: Object.fromEntries(columns) };
}

function bestFits(headings: readonly string[], fit: Fit): { readonly indices: number[]; readonly rank: number } {
  const ranks = headings.map(fit);
  const rank = Math.min(...ranks);
  return { indices: Number.isFinite(rank) ? ranks.flatMap((each, index) => (each === rank ? index : [])) : [], rank };
}
