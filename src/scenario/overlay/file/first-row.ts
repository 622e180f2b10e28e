import { show } from "../../written.ts";
import { type GraphRow, nodesInColumns } from "./graph-rows.ts";

const meanings = { edge: "an edge", header: "pandas' column numbers", counts: "the numbers of nodes and edges" };

interface FirstRow {
  readonly kind: keyof typeof meanings;
  /** Absent where there is no doubt. */
  readonly remark?: string;
}

/** Decides on a first row of numbers that may be a header instead of an edge. Null for any other first row. */
export function judgeFirstRow(rows: readonly GraphRow[], count: number): FirstRow | null {
  const [first, ...rest] = rows;
  if (first === undefined || rest[0] === undefined || first.cells.length < 2) return null;
  const { cells, line, written } = first;
  const [all, below] = [nodesInColumns(rows).size, nodesInColumns(rest).size];
  const hasNoRoom = all > count && below === count;
  const doubted = (header: FirstRow["kind"], isEdge: boolean): FirstRow => {
    const [kind, other] = isEdge ? (["edge", header] as const) : ([header, "edge"] as const);
    const remark = `the first line of the overlay's file, ${show(written.trim())}, was read as ${meanings[kind]}; set cluster.overlay.header to ${isEdge} if it is ${meanings[other]}, or to ${!isEdge} to confirm`;
    return { kind, remark };
  };
  const isSize = (cell: string) => cell === `${below}` || cell === `${count}`;
  if (cells.slice(0, -1).every(isSize) && cells.at(-1) === `${rest.length}`) {
    if (all !== count || (below === count && rest.every((row) => row.cells.length !== cells.length)))
      return { kind: "counts" };
    // A ring that is listed backwards begins with its own counts: "5 4", then "4 3".
    return doubted("counts", below < count || cells.includes(rest[0].cells[0] ?? ""));
  }
  // SNAP's files often have the edge "0 1" below their comments, and attributes or decimals are no column numbers.
  const mayBePandas = (line === 1 || /[,;]/.test(written)) && !/[.{]/.test(written);
  const isNumbering = mayBePandas && cells.every((cell, index) => cell === `${index}`);
  const isRepeated = rest.some((row) => row.cells.slice(0, 2).sort().join() === "0,1");
  return isNumbering && !isRepeated ? doubted("header", !hasNoRoom) : null;
}
