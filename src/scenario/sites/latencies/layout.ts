import { isNumberCell, isValueCell, isWholeNumber } from "../../table/cell-kinds.ts";
import { type Grid, hasRowNumbers, looksLikeMatrix } from "../../table/grid.ts";
import { endsIn, latencyRank } from "../../table/headings.ts";
import { plainNumber } from "../../table/numbers.ts";
import { cellText, type TableRow, textsOf, widthOf } from "../../table/rows.ts";
import { readLatency } from "../latency-value.ts";
import type { LatencyCells } from "./cells.ts";

/** A list with a source, a destination and values in each row. `from` and `to` are columns. */
export type PairsLayout = Grid & { readonly kind: "pairs"; readonly from: number; readonly to: number };

/** `side` is the column with the names of the rows, whether or not the header repeats them. */
export type MatrixLayout = Grid & { readonly kind: "matrix" };

/** Tells a matrix from a list of pairs: by the scenario, or else by the header, or else by the cells. */
export function layoutOf(grid: Grid, cells: LatencyCells): PairsLayout | MatrixLayout {
  const { header, body } = grid;
  const { layout, column, names } = cells.options;
  const headings = header === undefined ? [] : textsOf(header);
  const pairs = ([from = 0, to = 1]: readonly number[]): PairsLayout => ({ ...grid, kind: "pairs", from, to });
  const left = Number(hasRowNumbers(grid) && headings.length > 3);
  const values = () => body.map((row) => textsOf(row).slice(left));
  // Row numbers may repeat those of the columns by chance, as they do in a data frame of three pairs.
  const arePairs = layout === undefined && left > 0 && areNumberedPairs(values(), false);
  if (grid.side !== undefined && layout !== "pairs" && !arePairs) {
    const hasDiagonal = body.some((row, index) => isNumberCell(cellText(row, index + 1)));
    const isOutOfSequence = (name: string, index: number) => Math.abs(Number(name) - Number(headings[1]) - index) > 0;
    if (headings[0] === "" && !hasDiagonal && headings.slice(1).some(isOutOfSequence))
      cells.note(`the first row and column are taken for the numbers of sites; with "names" they are latencies`);
    return { ...grid, kind: "matrix" };
  }
  const [named, texts] = [endsIn(headings), textColumns(body)];
  const ends = texts.length > 1 ? texts : [left, left + 1];
  if (layout === "pairs" || (layout === undefined && named !== undefined)) return pairs(named ?? ends);
  const matrix: MatrixLayout = { ...grid, kind: "matrix", side: texts[0] };
  if (layout === "matrix" || widthOf(body) < 3) return matrix;
  if (texts.length > 0) return areEnds(texts, body) ? pairs(texts) : matrix;
  const hasLatency = headings.slice(2).some((heading) => Number.isFinite(latencyRank(heading)));
  if (names !== undefined || !areNumberedPairs(values(), hasLatency)) return matrix;
  if (header === undefined && column === undefined)
    cells.note(
      `there is no header: the first two columns are taken for sites; "layout: matrix" takes them for latencies`,
    );
  return pairs(ends);
}

/** Two columns of names, of which the second is no column of notes. */
function areEnds([from = 0, to]: readonly number[], body: readonly TableRow[]): boolean {
  if (to === undefined) return false;
  const sources = new Set(body.map((row) => cellText(row, from)));
  return to === from + 1 || sources.size < body.length || body.some((row) => sources.has(cellText(row, to)));
}

/**
 * `0 1 10`: whole numbers in the first two columns, and nothing of a matrix. Without a heading that `hasLatency`, they
 * must be few enough to be connected by the rows.
 */
function areNumberedPairs(rows: readonly string[][], hasLatency: boolean): boolean {
  const width = rows[0]?.length ?? 0;
  const ids = rows.flatMap(([from = "", to = ""]) => [from, to].map((id) => id.replace(/\.0+$/, "")));
  if (!ids.every(isWholeNumber)) return false;
  const valuesOf = (row: readonly string[]) => row.map((text) => readLatency(plainNumber(text), 1) ?? 0);
  // A site's name can pass for such a heading, as "Central US" does for microseconds.
  if (hasLatency) return rows.length !== width || !looksLikeMatrix(rows.map(valuesOf));
  if (new Set(ids).size > rows.length + 1 || (width !== 3 && rows.length <= width)) return false;
  return rows.length === 1 || rows.length > width || !looksLikeMatrix(rows.map(valuesOf));
}

/** Columns with names or notes: no value in them, or mostly none. */
function textColumns(rows: readonly TableRow[]): number[] {
  const top = rows.slice(0, 200);
  return Array.from({ length: widthOf(top) }, (_, index) => index).filter((index) => {
    const texts = top.filter((row) => !isValueCell(cellText(row, index))).length;
    return texts > top.filter((row) => isNumberCell(cellText(row, index))).length;
  });
}
