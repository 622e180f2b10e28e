import type { NamedFile } from "../named-file.ts";
import { show } from "../written.ts";
import { isWholeNumber, isWord } from "./cell-kinds.ts";
import { cellText, commentsAbove, failAt, readRows, sampleSize, type TableRow, textsOf } from "./rows.ts";
import { separatorOf } from "./separator.ts";
import { type Separator, splitLine } from "./split-line.ts";

/** What a reader knows of its headers. */
export interface Vocabulary {
  /** How well these cells name the reader's columns; 0 if they do not. */
  readonly rate: (cells: readonly string[]) => number;
  /** The rating from which a comment passes for the header, as gnuplot and NumPy write it. */
  readonly ofComment: number;
  /** See `readRows`. */
  readonly hasText?: boolean;
  /** Whether two names alone can be a row of data. */
  readonly hasEdges?: boolean;
}

/**
 * Where every reader of tables starts: the separator, the first rows, and the last comment if that is the header. Throws
 * `ScenarioError`.
 */
export function openTable(source: NamedFile, { rate, ofComment, hasText }: Vocabulary) {
  const separator = separatorOf(source.text, rate);
  const top = readRows(source, separator, hasText).take(sampleSize).toArray();
  const comment = commentsAbove(source.text).at(-1);
  const fields = splitLine(comment?.text ?? "", separator);
  const row: TableRow = { file: source.file, line: comment?.number ?? 0, fields: Array.isArray(fields) ? fields : [] };
  const isHeader = rate(textsOf(row)) >= ofComment && top.every((each) => rate(textsOf(each)) < ofComment);
  return { separator, top, commented: isHeader ? row : undefined };
}

/** The first of the rows that name the reader's columns best. */
export function writtenHeader(rows: readonly TableRow[], rate: Vocabulary["rate"]): TableRow | undefined {
  const ratings = rows.map((row) => rate(textsOf(row)));
  const best = Math.max(0, ...ratings);
  return best > 0 ? rows[ratings.indexOf(best)] : undefined;
}

/**
 * Adds the cell above the names or numbers of the rows: R writes none, and between spaces an empty one is nothing. Rows
 * may also be longer for a value without a heading or an unquoted decimal comma, so their first cells must be labels.
 */
export function withCorner(header: TableRow, body: readonly TableRow[], isWritten: boolean): TableRow {
  const isLonger = ({ fields }: TableRow) => fields.length === header.fields.length + 1;
  const labels = body.map((row) => cellText(row, 0));
  if (body.length === 0 || !body.every(isLonger) || new Set(labels).size < body.length) return header;
  const areCounted = [0, 1].some((first) => labels.every((label, index) => label === `${first + index}`));
  const isSetOff =
    /^[\s"]/.test(header.written ?? "") ||
    header.fields.length > 2 ||
    (labels[0] === "0" && !body.some((row) => labels.includes(cellText(row, 1))));
  const isNoPair = (row: TableRow) => isWord(cellText(row, 1)) || cellText(row, 1) === cellText(row, 0);
  const areLabels = !labels.every(isWholeNumber)
    ? !isWritten && !body.every((row) => isWord(cellText(row, 1)))
    : (areCounted && isSetOff) || textsOf(header).every((name) => labels.includes(name)) || body.some(isNoPair);
  return areLabels ? { ...header, fields: [{ text: "", column: 1 }, ...header.fields] } : header;
}

/** Whether a row has nothing but the units of the columns: `-,-,ms` or `,,[µs]`. */
export function isUnitRow({ fields }: TableRow): boolean {
  return fields.every(({ text }) => unitCell.test(text));
}

const unitCell =
  /^[([]?(?:|[-–—#%]|units?|(?:[nuµμm]|nano|micro|milli)?s(?:ec(?:ond)?s?)?|min|h|(?:[kmg]i?)?b(?:ytes?)?|[kmg]?(?:bps|bit\/s)|km)[)\]]?$/iu;

/** Names of rows and columns that sum up the others. */
export const summaryWord = /^(?:avg|average|mean|median|min|minimum|max|maximum|sum|(?:grand |sub)?totals?):?$/i;

/**
 * Whether a row below the header holds data. Files that were put together repeat their header, and totals or notes may
 * follow. `isComplete` tells a total from a row that begins like one: a key or a site may be called "max".
 */
export function isBodyRow(
  row: TableRow,
  header: TableRow | undefined,
  isComplete: (row: TableRow) => boolean,
): boolean {
  if (header?.fields.every(({ text }, index) => text === cellText(row, index)) && textsOf(header).some(isWord))
    return false;
  const [first = "", ...others] = textsOf(row).filter(Boolean);
  const isNote =
    others.length === 0 && /^(?:\*|(?:sources?|notes?|generated|exported|updated|time)\b.*[: ])/i.test(first);
  const isTotal = summaryWord.test(first) && others.every((text) => /^[-+.\d]/.test(text) || summaryWord.test(text));
  return !(isNote || isTotal) || isComplete(row);
}

/** Throws `ScenarioError` for a row with cells beyond its header: most likely one of them holds the separator. */
export function refuseLongRow(row: TableRow, { fields: { length } }: TableRow, separator: Separator): never {
  const hint = `put a field that has ${separator === "," ? "a comma" : show(separator)} in it between quotation marks`;
  return failAt(row, length, `expected ${length} fields, one for each column, found ${row.fields.length}; ${hint}`);
}
