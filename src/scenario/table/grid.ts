import type { NamedFile } from "../named-file.ts";
import { nameFinder } from "../spelling.ts";
import { isFigure, isWholeNumber, isWord } from "./cell-kinds.ts";
import { countTitles, findHeader, sideColumn } from "./header.ts";
import { cellText, commentsAbove, readRows, type TableRow, textsOf, widthOf } from "./rows.ts";
import { withTabs } from "./separator.ts";
import type { Separator } from "./split-line.ts";
import { isBodyRow, isUnitRow, openTable, refuseLongRow, type Vocabulary, withCorner } from "./table.ts";

/** A whole table whose header may be missing, or hold names that no reader knows: a matrix, or a list of pairs. */
export interface Grid {
  readonly separator: Separator;
  /** Comments and titles around it. */
  readonly titles: readonly string[];
  readonly header: TableRow | undefined;
  /** The row of units below the header. */
  readonly units: TableRow | undefined;
  readonly body: readonly TableRow[];
  /** The column that repeats the names of the header, which makes the table a matrix. */
  readonly side: number | undefined;
}

export interface GridKind extends Vocabulary {
  /** Whether the first row is a header, where the scenario says so. With "words", a row of numbers is none. */
  readonly header?: boolean | "words" | undefined;
  /** Whether a row that begins like a total is data. */
  readonly isComplete?: (row: TableRow) => boolean;
  /** Sees each row as it is read, and may refuse a long file before its end. */
  readonly check?: (row: TableRow) => void;
}

/** Throws `ScenarioError`. */
export function readGrid({ file, text }: NamedFile, kind: GridKind): Grid {
  const source = { file, text: withTabs(text) };
  const { separator, top, commented } = openTable(source, kind);
  const isCommented = kind.header === undefined && commented?.fields.length === top[0]?.fields.length;
  const rows = commented && isCommented ? [commented] : [];
  for (const row of readRows(source, separator)) {
    kind.check?.(row);
    rows.push(row);
  }
  const grid = gridOfRows(rows, separator, kind);
  // A note below a Markdown table may state its unit.
  const below = separator === "|" ? [text.slice(text.lastIndexOf("|") + 1)] : [];
  return { ...grid, titles: [...commentsAbove(text).map((comment) => comment.text), ...grid.titles, ...below] };
}

/** Sorts rows into titles, header and body. */
export function gridOfRows(written: readonly TableRow[], separator: Separator, kind: GridKind): Grid {
  const rows = withPlainHeader(withoutMargin(written), kind);
  const stated = kind.header === true ? rows[0] : undefined;
  const found = typeof kind.header === "boolean" ? stated : findHeader(rows, separator, kind, !kind.header);
  const start = found ? rows.indexOf(found) : kind.header === false ? 0 : countTitles(rows, kind);
  const titles = rows.slice(0, start).map((row) => textsOf(row).join(" "));
  const columnOf = nameFinder(found ? textsOf(found) : []);
  const isNamed = (row: TableRow) => cellText(row, 0) !== "" && columnOf(cellText(row, 0)) >= 0;
  const below = rows.slice(found ? start + 1 : start);
  const [next] = found ? below.slice(0, 1).filter((row) => !isNamed(row) && !textsOf(row).some(isFigure)) : [];
  const units =
    next && isUnitRow(next) && (textsOf(next).some(isWord) || below.length > widthOf(below)) ? next : undefined;
  // pandas prints the name of its index on a line of its own.
  const indexName = separator.startsWith(" ") && next?.fields.length === 1 && widthOf(below) > 2 ? next : undefined;
  const isComplete = (row: TableRow) => isNamed(row) || kind.isComplete?.(row) === true;
  const body = below.filter((row) => row !== units && row !== indexName && isBodyRow(row, found, isComplete));
  const header = found && withCorner(found, body, kind.rate(textsOf(found)) > 0 && !body.every(isNamed));
  return { separator, titles, header, units, body, side: header && sideColumn(header, body) };
}

/** A spreadsheet's table need not begin in its first column, and its rows are filled up with empty cells. */
function withoutMargin(rows: readonly TableRow[]): readonly TableRow[] {
  const filled = new Set<number>();
  for (const { fields } of rows) for (const [index, { text }] of fields.entries()) if (text !== "") filled.add(index);
  if (rows.every(({ fields }) => fields.every((_, index) => filled.has(index)))) return rows;
  return rows.map((row) => ({ ...row, fields: row.fields.filter((_, index) => filled.has(index)) }));
}

/** Rewrites the two headers that pandas does not write as one row of words. */
function withPlainHeader(rows: readonly TableRow[], { rate }: GridKind): readonly TableRow[] {
  const [first, second, third] = rows;
  if (first === undefined || second === undefined || widthOf([first]) < 3) return rows;
  const top = textsOf(first);
  const renamed = (row: TableRow, names: readonly string[]) => ({
    ...row,
    fields: row.fields.map((field, index) => ({ ...field, text: names[index] || field.text })),
  });
  // The values of a series without a name stand below "0".
  const named = [...top.slice(0, -1), "value"];
  if (top.at(-1) === "0" && !named.some(isFigure) && (top[0] === "" || rate(named) > 0))
    return [renamed(first, named), ...rows.slice(1)];
  // Columns of two levels: the measure above each, their own names, and a row with only the names of the index.
  const measures = top.filter(Boolean);
  const index = third === undefined ? [] : textsOf(third).slice(0, top.length - measures.length);
  const isOfIndex =
    index.length > 0 && index.every(isWord) && third?.fields.slice(index.length).every(({ text }) => !text);
  if (!isOfIndex || new Set(measures).size > 1 || textsOf(second).some(isFigure)) return rows;
  // The measure may state the unit, which is looked for in a matrix's corner and in a list's headings.
  const headings = textsOf(second).map((name, at) => index[at] ?? `${measures[0]} ${name}`);
  return [renamed(second, index.length === 1 ? measures.slice(0, 1) : headings), ...rows.slice(3)];
}

/** The name of a column with the unit below it, or else its number. */
export function columnHeading({ header, units }: Grid, column: number): string {
  const name = header?.fields[column]?.text;
  if (name === undefined || isWholeNumber(name)) return `column ${column + 1}`;
  return `${name} ${units ? cellText(units, column) : ""}`.trim();
}

/** Whether a square of numbers is unlikely to be a list: its diagonal is minimal, or it is symmetric. */
export function looksLikeMatrix(values: readonly (readonly number[])[]): boolean {
  const isNearest = values.every((row, from) => row.every((value) => value === 0 || (row[from] ?? 0) <= value));
  return isNearest || values.every((row, from) => values.every((other, to) => row[to] === other[from]));
}

/** Whether the first column numbers the rows, as data frames and spreadsheets write it. */
export function hasRowNumbers({ header, body }: Grid): boolean {
  const isCalled = header !== undefined && /^(?:|#|no\.?|index|row|unnamed: 0)$/i.test(cellText(header, 0));
  return isCalled && body.every((row) => isWholeNumber(cellText(row, 0)));
}

/** The indices of all columns but the row numbers and those in `except`. */
export function otherColumns(grid: Grid, ...except: readonly (number | undefined)[]): number[] {
  const all = Array.from({ length: grid.header?.fields.length ?? widthOf(grid.body) }, (_, index) => index);
  return all.slice(Number(hasRowNumbers(grid))).filter((index) => !except.includes(index));
}

/** Throws `ScenarioError` for `a,b,30,5` below three names: a decimal comma that lacks its quotation marks. */
export function checkWidths({ header, body, separator }: Grid): void {
  const long = header && body.find((row) => isFigure(cellText(row, header.fields.length)));
  if (long !== undefined && header !== undefined) refuseLongRow(long, header, separator);
}
