import { nameFinder } from "../../spelling.ts";
import { endIn, latencyRank } from "../../table/headings.ts";
import { plainNumber } from "../../table/numbers.ts";
import { cellText, type TableRow } from "../../table/rows.ts";
import { maxSites } from "../graph-sites.ts";
import { readLatency } from "../latency-value.ts";
import { isNumberCell, isValueCell, type LatencyCells } from "./cells.ts";

export type Rows = readonly [TableRow, ...TableRow[]];

/** A list with a source, a destination and values in each row. */
export interface PairsLayout {
  readonly kind: "pairs";
  readonly header: TableRow | null;
  readonly body: readonly TableRow[];
  /** Columns. */
  readonly from: number;
  readonly to: number;
}

export interface MatrixLayout {
  readonly kind: "matrix";
  /** The row with the names of the columns. */
  readonly header: TableRow | null;
  readonly body: readonly TableRow[];
  /** The column with the names of the rows. */
  readonly side: number | null;
}

/** Tells a matrix from a list of pairs, and finds the names in it. */
export function layoutOf(rows: Rows, cells: LatencyCells): PairsLayout | MatrixLayout {
  const [first, ...body] = rows;
  const { layout, column } = cells.options;
  const side = layout === "pairs" ? null : isNumbered(first, body, cells) ? 0 : sideOfNames(first, body);
  if (side !== null) return { kind: "matrix", header: first, body, side };
  const pairs = layout === "matrix" ? null : namedPairs(first, body);
  if (pairs !== null) return pairs;
  const hasHeader = first.fields.slice(1).some(({ text }) => !isValueCell(text)) && !first.fields.some(isNumber);
  const [header, values] = hasHeader ? [first, body] : [null, rows];
  const [from, to] = textColumns(values);
  const isList = layout === "pairs" || (layout === undefined && widthOf(values) > 2 && isListOfPairs(header, values));
  if (isList)
    return {
      kind: "pairs",
      header,
      body: values,
      ...(to === undefined ? { from: 0, to: 1 } : { from: from ?? 0, to }),
    };
  if (layout === undefined && from === undefined && cells.options.names === undefined && areNumberedPairs(values)) {
    if (header === null && column === undefined) {
      cells.note(
        `there is no header: the first two columns are taken for sites; "layout: matrix" takes them for latencies`,
      );
    }
    return { kind: "pairs", header, body: values, from: 0, to: 1 };
  }
  return {
    kind: "matrix",
    header,
    body: values,
    side: from ?? (isValueCell(cellText(values[0] ?? first, 0)) ? null : 0),
  };
}

/** The column that repeats the names above the others, as in a matrix; null where none does. */
function sideOfNames(header: TableRow, body: readonly TableRow[]): number | null {
  if (body.length > 2 * maxSites) return null;
  const columnOf = nameFinder(header.fields.map(({ text }) => text));
  const texts = textColumns(body);
  const repeated = (side: number) => {
    const found = new Set(body.map((row) => (isValueCell(cellText(row, side)) ? -1 : columnOf(cellText(row, side)))));
    return [...found].filter((index) => index >= 0 && index !== side).length;
  };
  const [side, other] = texts.slice(0, 20).filter((index) => repeated(index) > 0);
  if (side === undefined || other !== undefined || isListBelow(header, side)) return null;
  const rowOf = nameFinder(body.map((row) => cellText(row, side)));
  const isData = header.fields.some(({ text }) => isNumberCell(text) && rowOf(text) < 0);
  const isList = texts.some((index) => index !== side && body.some((row) => rowOf(cellText(row, index)) >= 0));
  return !isData && !isList && repeated(side) >= Math.min(body.length, header.fields.length - 1) / 2 ? side : null;
}

/** Sites that are called by numbers above and at the side, around a corner that is none: `,1,2` and `1,…`. */
function isNumbered(header: TableRow, body: readonly TableRow[], cells: LatencyCells): boolean {
  const [corner = "", ...above] = header.fields.map(({ text }) => text);
  const side = new Set(body.map((row) => cellText(row, 0)));
  const areNames = above.length === body.length && above.every((name) => /^\d+$/.test(name) && side.has(name));
  if (!areNames || isNumberCell(corner) || above.length === 0) return false;
  const hasDiagonal = body.some((row, index) => isNumberCell(cellText(row, index + 1)));
  if (hasDiagonal || !isValueCell(corner)) return true;
  // A symmetric matrix of whole numbers with an empty diagonal looks just the same.
  if (above.length === 1 || cells.options.names !== undefined) return false;
  const areInSequence = above.every((name, index) => Number(name) === Number(above[0]) + index);
  // A mark such as -1 or NaN in the corner is part of the diagonal.
  if (/\d/.test(corner) || (corner !== "" && !areInSequence)) return false;
  if (!areInSequence) {
    cells.note(`the first row and column are taken for the numbers of sites; with "names" they are latencies`);
  }
  return true;
}

/** A list may have sites that are called like its columns: "client", "server". */
function isListBelow(header: TableRow, side: number): boolean {
  const ends = header.fields.map(({ text }) => endIn(text));
  return (
    ends[side] !== undefined &&
    ends.includes(ends[side] === "from" ? "to" : "from") &&
    header.fields.some(({ text }) => Number.isFinite(latencyRank(text)))
  );
}

/** A list whose header says which columns are the source and the destination. */
function namedPairs(header: TableRow, body: readonly TableRow[]): PairsLayout | null {
  const ends = header.fields.map(({ text }) => endIn(text));
  const [from, to] = [ends.indexOf("from"), ends.indexOf("to")];
  const isData = header.fields.some(isNumber);
  return from < 0 || to < 0 || isData ? null : { kind: "pairs", header, body, from, to };
}

/**
 * Two columns of names, of which the second is no column of notes; or numbered sites beside a column that is called
 * latency.
 */
function isListOfPairs(header: TableRow | null, body: readonly TableRow[]): boolean {
  const [from, to] = textColumns(body);
  if (from !== undefined && to !== undefined) {
    const sources = new Set(body.map((row) => cellText(row, from)));
    const isShared = body.some((row) => sources.has(cellText(row, to)));
    return to === from + 1 || isShared || sources.size < body.length;
  }
  const hasLatency = header?.fields.slice(2).some(({ text }) => Number.isFinite(latencyRank(text))) ?? false;
  return hasLatency && from === undefined && body.every(hasIds) && !looksLikeMatrix(body);
}

/**
 * `0 1 10`: whole numbers in the first two columns, few enough to be connected by the rows, and nothing of a matrix.
 */
function areNumberedPairs(rows: readonly TableRow[]): boolean {
  if (widthOf(rows) < 3 || !rows.every(hasIds) || looksLikeMatrix(rows)) return false;
  const ids = new Set(rows.flatMap((row) => [cellText(row, 0), cellText(row, 1)]));
  return ids.size <= rows.length + 1 && (widthOf(rows) === 3 || rows.length > widthOf(rows));
}

function hasIds(row: TableRow): boolean {
  return [0, 1].every((index) => /^\d+(?:\.0+)?$/.test(cellText(row, index)));
}

/** The diagonal is minimal, or the matrix is symmetric. */
function looksLikeMatrix(rows: readonly TableRow[]): boolean {
  if (rows.length > widthOf(rows) || rows.length < 2) return false;
  const values = rows.map(({ fields }) => fields.map(({ text }) => readLatency(plainNumber(text), 1) ?? 0));
  const isNearest = values.every((row, from) => row.every((value) => value === 0 || (row[from] ?? 0) <= value));
  return isNearest || values.every((row, from) => values.every((other, to) => row[to] === other[from]));
}

/** Columns with names or notes: no value in them, or mostly none. */
function textColumns(rows: readonly TableRow[]): number[] {
  const top = rows.slice(0, 200);
  return Array.from({ length: widthOf(top) }, (_, index) => index).filter((index) => {
    const texts = top.filter((row) => !isValueCell(cellText(row, index))).length;
    return texts > top.filter((row) => isNumberCell(cellText(row, index))).length;
  });
}

function isNumber({ text }: TableRow["fields"][number]): boolean {
  return isNumberCell(text);
}

export function widthOf(rows: readonly TableRow[]): number {
  return rows.reduce((most, { fields }) => Math.max(most, fields.length), 0);
}
