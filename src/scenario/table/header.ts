// Finds the header of a table that need not have one.

import { nameFinder } from "../spelling.ts";
import { isFigure, isWholeNumber, isWord } from "./cell-kinds.ts";
import { cellText, sampleSize, type TableRow, textsOf, widthOf } from "./rows.ts";
import type { Separator } from "./split-line.ts";
import { isUnitRow, type Vocabulary, withCorner, writtenHeader } from "./table.ts";

/**
 * The names above a matrix; or else words that the reader knows; or else, if `mayBeNumbers`, the numbers of the columns;
 * or else any words above numbers.
 */
export function findHeader(
  rows: readonly TableRow[],
  separator: Separator,
  { rate, hasEdges }: Vocabulary,
  mayBeNumbers: boolean,
): TableRow | undefined {
  const sample = rows.slice(0, sampleSize);
  const last = sample.findLast((row) => countFigures(row) > 0);
  // Between spaces a title has cells too: more than any header of the rows below could have.
  const top = (hasEdges ? aboveEdges(sample) : sample).filter(
    (row) =>
      separator !== " " ||
      widthOf([row]) <=
        widthOf(last ? [last, ...sample.filter((each) => countFigures(each) > 1)] : sample.slice(-1)) + 1,
  );
  const below = (row: TableRow) => rows.slice(rows.indexOf(row) + 1);
  const worded = top.filter((row) => countFigures(row) === 0 && !isUnitRow(row));
  const numbers = top.find((row) => countFigures(row) > 1);
  const isAboveFigure = (text: string, index: number) =>
    (isWord(text) || (index === 0 && text === "")) && last !== undefined && isFigure(cellText(last, index));
  const guesses = worded.filter(
    (row) => widthOf([row]) > 1 && top.indexOf(row) <= top.indexOf(numbers ?? row) && textsOf(row).some(isAboveFigure),
  );
  // Some of a matrix's names may be numbers.
  const mixed = top.find((row) => countFigures(row) > 0);
  const named = [...(mixed && namesRows(mixed, below(mixed)) ? [mixed] : []), ...guesses].findLast(
    (row) => sideColumn(withCorner(row, below(row), false), below(row)) !== undefined,
  );
  const guess = guesses.findLast((row) => {
    // Above names, a row of words may be a pair that lacks its value, so titles must have fewer cells.
    const isAboveIds = isFigure(cellText(below(row)[0] ?? row, 0));
    return top.slice(0, top.indexOf(row)).every((title) => isAboveIds || countCells(title) < countCells(row));
  });
  const written = writtenHeader(
    worded.filter((row) => !isPair(row, sample)),
    rate,
  );
  const mayNumber = mayBeNumbers && numbers && numbers !== rows.at(-1);
  return named ?? written ?? (mayNumber && numbersColumns(numbers, below(numbers)) ? numbers : guess);
}

function countFigures(row: TableRow): number {
  return textsOf(row).filter(isFigure).length;
}

/** Those that are filled, and the corner. */
function countCells({ fields }: TableRow): number {
  return fields.filter(({ text }, index) => text !== "" || index === 0).length;
}

/** "node1 node2" and "client server" are no header if other rows have these names too. */
function isPair(row: TableRow, rows: readonly TableRow[]): boolean {
  const [names, line] = [textsOf(row).slice(0, 2), textsOf(row).join()];
  const isBetween = (cells: string[]) =>
    cells.join() !== line && cells.slice(0, 2).some((cell) => names.includes(cell));
  return !/^(?:,|from,|source,)/i.test(line) && rows.map(textsOf).some(isBetween);
}

/** The rows that may be titles or a header. In a list of pairs they end at the first one with a name that recurs. */
function aboveEdges(rows: readonly TableRow[]): readonly TableRow[] {
  const isEdge = (row: TableRow) => widthOf([row]) === 2 && textsOf(row).some(isWord) && isPair(row, rows);
  const first = widthOf(rows.slice(-1)) === 2 ? rows.findIndex(isEdge) : -1;
  return first < 0 ? rows : rows.slice(0, first);
}

/** Whether a row ends with the first cells of all rows below it, some of which are words. */
function namesRows(row: TableRow, body: readonly TableRow[]): boolean {
  const names = textsOf(row).slice(-body.length);
  const isLabel = (each: TableRow) => names.includes(cellText(each, 0)) && each.fields.length === body.length + 1;
  return body.length > 1 && names.some(isWord) && body.every(isLabel);
}

/** Whether a row of whole numbers names the columns below it. Up to two cells stand above the labels of the rows. */
function numbersColumns(row: TableRow, body: readonly TableRow[]): boolean {
  const cells = textsOf(withCorner(row, body, false));
  const left = cells.findIndex(isFigure);
  const [corner = "", names] = [cells[0], cells.slice(left)];
  if (left > (corner === "" ? 2 : 1) || !names.every(isWholeNumber) || new Set(names).size < names.length) return false;
  const diagonal = body.map((each, index) => cellText(each, left + index));
  const labels = new Set(body.map((each) => cellText(each, left - 1)));
  const isSquare = body.length === names.length;
  const countsFrom = (first: number) => names.every((name, index) => Number(name) === first + index);
  // A symmetric matrix without names looks the same if its diagonal, and so its corner, is a mark such as NaN.
  if (isSquare && names.every((name) => labels.has(name)))
    return corner === "" || isWord(corner) || diagonal.some(isFigure) || countsFrom(Number(names[0]));
  // pandas numbers the columns that have no names.
  if (left > 0) return countsFrom(0) && corner === "" && !labels.has("");
  const isMatrix = isSquare && widthOf(body) <= names.length && diagonal.every((cell) => !/[1-9]/.test(cell));
  if (names.length === 2) return isMatrix && !body.some((each) => textsOf(each).some((cell) => names.includes(cell)));
  return isMatrix || (countsFrom(0) && body.every((each) => isWord(cellText(each, 0))));
}

/** The column that repeats the names of the columns: at least half of them, or all if they are numbers. */
export function sideColumn(header: TableRow, body: readonly TableRow[]): number | undefined {
  const columnOf = nameFinder(textsOf(header));
  const width = header.fields.length;
  // Two columns are pairs, whose names recur by nature, unless they are the matrix of one name.
  if (width === 2 && body.length > 1) return undefined;
  const top = body.slice(0, sampleSize);
  const holdsWords = (index: number) => 2 * top.filter((row) => isWord(cellText(row, index))).length > top.length;
  // Row numbers or other details may stand before the names.
  return [1, 0, 2, 3, width - 1].find((side) => {
    const names = new Set(body.map((row) => cellText(row, side)));
    const columns = [...names].map(columnOf).filter((index) => index !== side && cellText(header, index) !== "");
    if (
      2 * columns.slice(0, 20).filter(holdsWords).length >= Math.min(columns.length, 20) ||
      isFigure(cellText(header, side))
    )
      return false;
    if (holdsWords(side)) return 2 * columns.length >= Math.min(body.length, width - 1);
    return columns.length === body.length && columns.length === width - side - 1;
  });
}

/** The rows of words above a table without a header. A row of a triangle, or an edge without its weight, is none. */
export function countTitles(rows: readonly TableRow[], { hasEdges }: Vocabulary): number {
  const top = rows.slice(0, sampleSize);
  // Data sets begin with the number of their rows.
  if (rows.length > 2 && rows[0] && textsOf(rows[0]).join() === `${rows.length - 1}` && widthOf(top.slice(1, 2)) > 1)
    return 1;
  const first = top.find((row) => countFigures(row) > (widthOf(top.slice(-1)) > 3 ? 1 : 0));
  if (first === undefined || (top.length > 2 && top.every((row, index) => countFigures(row) === index))) return 0;
  const isTitle = (row: TableRow) =>
    isWord(cellText(row, 0)) &&
    (!isWord(cellText(first, 0)) || widthOf([row]) === 1 || widthOf([row]) > widthOf([first]));
  const count = top.findIndex((row) => row === first || !isTitle(row));
  return hasEdges ? Math.min(count, aboveEdges(top).length) : count;
}
