import { isWholeNumber } from "../../table/cell-kinds.ts";
import { show } from "../../written.ts";
import { type GraphGrid, type GraphRow, nodesInColumns } from "./graph-rows.ts";

/** The table without a first row that is no edge, and what was assumed about that row. */
type Judged = GraphGrid & { readonly remark?: string };

/** In a table without a known header, only the graph shows whether the first row is an edge. */
export function judgeFirstRow(grid: GraphGrid, count: number | undefined): Judged {
  const [first, ...rest] = grid.body;
  const [next] = rest;
  if (first === undefined || next === undefined) return grid;
  const { cells, line, written } = first;
  const [all, nodes] = [nodesInColumns(grid.body).size, nodesInColumns(rest)];
  const below = nodes.size;
  const isSize = (cell: string) => cell === `${below}` || cell === `${count}`;
  const without = { ...grid, body: rest };
  const doubted = (meaning: string, isEdge: boolean): Judged => {
    const [taken, other] = isEdge ? ["an edge", meaning] : [meaning, "an edge"];
    const remark = `the first line of the overlay's file, ${show(written.trim())}, was read as ${taken}; set cluster.overlay.header to ${isEdge} if it is ${other}, or to ${!isEdge} to confirm`;
    return { ...(isEdge ? grid : without), remark };
  };
  // The numbers of nodes and of edges, each on a line of its own.
  if (cells.length === 1) {
    const body = rest.slice(next.cells.join() === `${rest.length - 1}` ? 1 : 0);
    const isCount = cells.every(isSize);
    return isCount && body.every(({ cells }) => cells.length > 1) ? { ...grid, body } : grid;
  }
  if (cells.slice(0, -1).every(isSize) && cells.at(-1) === `${rest.length}`) {
    const counts = "the numbers of nodes and edges";
    if (count === undefined) return doubted(counts, cells[0] !== cells[1] && next.cells.length === cells.length);
    if (all !== count || (below === count && rest.every((row) => row.cells.length !== cells.length))) return without;
    // A ring may begin with its own counts, as "5 4" does.
    return doubted(counts, below < count || isRegular(grid.body) || cells.includes(next.cells[0] ?? ""));
  }
  const hasNoRoom = count === undefined ? all === below + 2 : all > count && below === count;
  // SNAP's files often have the edge "0 1" below their comments, and attributes or decimals are no column numbers.
  const mayBePandas = (line === 1 || /[,;]/.test(written)) && !/[.{]/.test(written);
  const isRepeated = rest.some((row) => row.cells.slice(0, 2).sort().join() === "0,1");
  const isTable = cells.length === next.cells.length;
  if (mayBePandas && isTable && !isRepeated && cells.every((cell, index) => cell === `${index}`))
    return doubted("pandas' column numbers", !hasNoRoom);
  // Unknown words above named nodes are a header if the cluster has no room for them.
  const isSpare = below === count && cells.every((cell) => !nodes.has(cell) && !isWholeNumber(cell));
  return isSpare ? { ...without, header: first } : grid;
}

/** Whether these edges give all nodes the same degree, which a line of counts would hardly do by chance. */
function isRegular(rows: readonly GraphRow[]): boolean {
  const degrees = new Map<string, number>();
  for (const node of rows.flatMap(({ cells }) => cells.slice(0, 2))) degrees.set(node, (degrees.get(node) ?? 0) + 1);
  return new Set(degrees.values()).size === 1;
}
