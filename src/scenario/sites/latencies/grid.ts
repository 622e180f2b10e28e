import type { NamedFile } from "../../named-file.ts";
import { nameFinder } from "../../spelling.ts";
import { isFooter, isUnitRow, repeats } from "../../table/extra-rows.ts";
import { endIn } from "../../table/headings.ts";
import { cellText, commentsAbove, readRows, sampleSize, separatorOf, type TableRow } from "../../table/rows.ts";
import { type Separator, splitLine } from "../../table/split-line.ts";
import { isNumberCell, isValueCell } from "./cells.ts";

/** The cells of a latency table, without what stands around them. */
export interface Grid {
  readonly separator: Separator;
  /** Comments and titles around it. */
  readonly titles: readonly string[];
  /** The header, if there is one, comes first. */
  readonly rows: readonly TableRow[];
  /** The row of units below the header. */
  readonly units: TableRow | undefined;
}

export function readGrid(source: NamedFile): Grid {
  const hasTabs = /\S\t/.test(source.text.slice(0, 65_536));
  const separator = separatorOf(source.text, (rows, each) => sense(rows, each, hasTabs));
  const written = [...readRows(source, separator)];
  const above = separator === " " ? countProse(written) : 0;
  const start = above + startOf(written.slice(above));
  const titles = [
    ...commentsAbove(source.text).map(({ text }) => text),
    ...written.slice(0, start).map(({ fields }) => fields.map(({ text }) => text).join(" ")),
    // A note below a Markdown table may state its unit.
    ...(separator === "|" ? [source.text.slice(source.text.lastIndexOf("|") + 1)] : []),
  ];
  const [first, ...rest] = [...commentedHeader(source, separator, written[0]), ...written.slice(start)];
  if (first === undefined) return { separator, titles, rows: [], units: undefined };
  const isSite = nameFinder(first.fields.map(({ text }) => text));
  const isOfSite = (row: TableRow) => cellText(row, 0) !== "" && isSite(cellText(row, 0)) >= 0;
  const hasHeader = hasNoNumbers(first) && hasText(first);
  const [second] = rest;
  const hasUnits = hasHeader && second !== undefined && isUnitRow(second) && !isOfSite(second) && rest.some(hasText);
  const isExtra = (row: TableRow) => (hasHeader && repeats(first, row)) || (isFooter(row) && !isOfSite(row));
  const body = rest.slice(hasUnits ? 1 : 0).filter((row) => !isExtra(row));
  const kept = keptColumns([withCorner(first, body), ...body]);
  const narrowed = (row: TableRow): TableRow => ({ ...row, fields: kept.flatMap((index) => row.fields[index] ?? []) });
  const rows = [withCorner(first, body), ...body].map(narrowed);
  return { separator, titles, rows, units: hasUnits ? narrowed(second) : undefined };
}

/** Rows make sense that have several cells, a number among them. */
function sense(rows: readonly string[][], separator: Separator, hasTabs: boolean): number {
  // What ends with another separator was split at its padding.
  const isPadded = (cell: string) => /^\||[,;|]$/.test(cell) && !/\p{L} /u.test(cell);
  const clean = rows.filter((cells) => cells.length > 1 && !cells.some(isPadded));
  const data = clean.filter((cells) => cells.some(isNumberCell));
  const hasHeader = clean.some((cells) => namesEnds(cells) && !cells.some(isNumberCell));
  if (separator !== " " && separator !== "  ") {
    return data.length > 0 ? data.length : clean.length / (hasHeader && clean.length === rows.length ? 1 : 1000);
  }
  // Spaces count where other separators fail in most rows, or all commas are in numbers.
  const others = data.flat().filter((cell) => /[,;|]/.test(cell));
  const rating = data.length * (others.length > 0 && others.every(isNumberCell) && !hasTabs ? 1.01 : 0.4);
  if (separator === " ") return rating;
  const isAligned = data.every((cells) => cells.length > 2 && cells.length === data[0]?.length);
  return isAligned && data.flat().some((cell) => /\p{L}[^\s\p{L}]* \p{L}/u.test(cell)) ? 1.01 * rating : 0;
}

/** Between spaces a title has cells too: more than any header of the rows below could have. */
function countProse(rows: readonly TableRow[]): number {
  const width = rows.reduce(
    (most, row) => (row.fields.length > most && !hasNoNumbers(row) ? row.fields.length : most),
    0,
  );
  const isProse = (row: TableRow) => hasNoNumbers(row) && row.fields.length > width + 1;
  return Math.max(
    0,
    rows.findIndex((row) => !isProse(row)),
  );
}

/**
 * The row with which the table begins. Titles, details of an export and names of groups of columns have fewer cells
 * than the header below them.
 */
function startOf(rows: readonly TableRow[]): number {
  const top = rows.slice(0, sampleSize);
  // Data sets begin with the number of their rows.
  if (rows.length > 2 && rows[0]?.fields.length === 1 && cellText(rows[0], 0) === `${rows.length - 1}`) return 1;
  const pairs = top.findIndex((row) => namesEnds(row.fields.map(({ text }) => text)) && hasNoNumbers(row));
  if (pairs >= 0) return pairs;
  let start = 0;
  for (const [index, row] of top.entries()) {
    const above = top.slice(0, index);
    const isSite = nameFinder(above.flatMap(({ fields }) => fields.map(({ text }) => text)));
    const isWider = above.every((each) => countTexts(each) < countTexts(row) && countNumbers(each) < 2);
    const hasEmptyCorner = cellText(row, 0) === "" && !isUnitRow(row);
    const isHeader = !row.fields.slice(1).some(({ text }) => text !== "" && isValueCell(text));
    if (isHeader && (hasEmptyCorner ? above.every(hasNoNumbers) || isWider : isWider && isSite(cellText(row, 0)) < 0))
      start = index;
    if (countNumbers(row) > 1) break;
  }
  // A title above a table without a header.
  const isTitle = (row?: TableRow, next?: TableRow) =>
    row !== undefined && countTexts(row) === 1 && hasNoNumbers(row) && (next?.fields.length ?? 0) > 2;
  const isTriangle = top.length > start + 2 && top.slice(start).every((row, index) => countNumbers(row) === index);
  return isTitle(top[start], top[start + 1]) && !isTriangle ? start + 1 : start;
}

/** gnuplot and NumPy write the header of a list as a comment. */
export function commentedHeader(
  { file, text }: NamedFile,
  separator: Separator,
  first: TableRow | undefined,
): TableRow[] {
  const comment = commentsAbove(text).at(-1);
  const fields = splitLine(comment?.text ?? "", separator);
  if (comment === undefined || first === undefined || !Array.isArray(fields) || hasNoNumbers(first)) return [];
  const row = { file, line: comment.number, fields };
  return fields.length === first.fields.length && namesEnds(fields.map((field) => field.text)) ? [row] : [];
}

export function namesEnds(cells: readonly string[]): boolean {
  const ends = cells.map(endIn);
  return cells.length > 2 && ends.includes("from") && ends.includes("to");
}

/** Between spaces an empty corner is nothing, and R writes none: the names above are one less than the fields below. */
function withCorner(header: TableRow, body: readonly TableRow[]): TableRow {
  // `a,b,30,5` below `from,to,rtt` has a decimal comma, and no row name.
  const hasSplitNumbers =
    namesEnds(header.fields.map(({ text }) => text)) &&
    body.every((row) => !isNumberCell(cellText(row, 0)) && countNumbers(row) === row.fields.length - 2);
  const lacksCorner =
    !hasSplitNumbers &&
    body.length > 0 &&
    header.fields.every(({ text }) => /\p{L}/u.test(text)) &&
    body.every(({ fields }) => fields.length === header.fields.length + 1 && fields.at(-1)?.text !== "");
  return lacksCorner ? { ...header, fields: [{ text: "", column: 1 }, ...header.fields] } : header;
}

/** The columns that are not empty. */
function keptColumns(rows: readonly TableRow[]): number[] {
  const filled = new Set<number>();
  for (const { fields } of rows) for (const [index, { text }] of fields.entries()) if (text !== "") filled.add(index);
  const kept = [...filled].sort((a, b) => a - b);
  // In a matrix of values alone, an empty column may be part of a triangle.
  const hasNames = rows.slice(0, 1).some(hasText);
  const isSquare = kept.length === rows.length;
  return hasNames || isSquare ? kept : Array.from({ length: (kept.at(-1) ?? 0) + 1 }, (_, index) => index);
}

function hasText({ fields }: TableRow): boolean {
  return fields.some(({ text }) => !isValueCell(text));
}

function hasNoNumbers(row: TableRow): boolean {
  return countNumbers(row) === 0;
}

function countNumbers({ fields }: TableRow): number {
  return fields.filter(({ text }) => isNumberCell(text)).length;
}

function countTexts({ fields }: TableRow): number {
  return fields.filter(({ text }) => text !== "").length;
}
