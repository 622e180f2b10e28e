import { isNumberCell, isValueCell } from "../../table/cell-kinds.ts";
import { columnHeading } from "../../table/grid.ts";
import { endIn, endsIn, headingWords } from "../../table/headings.ts";
import { cellText, failAt } from "../../table/rows.ts";
import { dictionaryIn, type GraphGrid, nodeInCell, nodesInColumns } from "./graph-rows.ts";
import { NamedGraph } from "./named-graph.ts";

/** `ends` are columns, from 0. Throws `ScenarioError` for a row without both ends. */
export function readEdgeList(grid: GraphGrid, ends: readonly number[]): NamedGraph {
  const { header, body } = grid;
  const [from = 0, to = 1] = ends;
  const graph = new NamedGraph(`an edge list${from + to === 1 ? "" : ` (columns ${from + 1} and ${to + 1})`}`);
  for (const row of body) {
    const end = (column: number) =>
      nodeInCell(graph, row.cells[column] || failAt(row, column, "expected the two nodes of a connection"));
    const others = [...row.cells.keys()].filter((column) => !ends.includes(column) && (header || column > 0));
    const attributes = others.map((column) => [columnHeading(grid, column), cellText(row, column)] as const);
    graph.link(end(from), end(to), [...attributes, ...dictionaryIn(row)], row.line);
  }
  graph.mayBeOther = mayBeOtherTable(grid, ends);
  // networkx writes nothing but the two nodes before its attributes.
  const split = body.find(({ cells, written }) => cells.length > 2 && / \{(?:'.*)?\}$/.test(written));
  if (split !== undefined)
    graph.remarks.push(
      `names in line ${split.line} of the overlay's file seem to contain spaces; write it with tabs between them`,
    );
  return graph;
}

/** No heading speaks of edges, and the rows hold other words, or pair numbers with words. */
function mayBeOtherTable({ header, body }: GraphGrid, ends: readonly number[]): boolean {
  const [[from = 0, to = 1], headings] = [ends, header?.cells ?? []];
  const isNamed =
    ends.every((column) => endIn(headings[column] ?? "")) ||
    headings.some((name) => /rtt|latenc|delay|weight|ms\b/i.test(name));
  const isWord = (cell: string, column: number) => !ends.includes(column) && !isValueCell(cell);
  const areUnlike = body.every(({ cells }) => isNumberCell(cells[from] ?? "") !== isNumberCell(cells[to] ?? ""));
  return !isNamed && (areUnlike || body.every(({ cells }) => cells.some(isWord)));
}

const otherColumn =
  /^(?:unnamed \d+|index|row|(?:edge|link)(?: id)?|id|[mun]s|km|time(?:stamp)?|(?:weight|cost|latency|delay|rtt|distance|length)\b.*)?$/;

/** The columns that the header calls source and target, or else the first two that it calls nothing else. */
export function endColumns({ header, body }: GraphGrid, count: number | undefined): number[] {
  const words = header?.cells.map(headingWords) ?? [];
  const columns = words.flatMap((word, column) => (otherColumn.test(word) ? [] : column)).slice(0, 2);
  const fits = (columns: readonly number[]) => nodesInColumns(body, columns).size === count;
  // "id" may be that of the edge or of its first node.
  const isNodeId = words[0] === "id" && fits([0, 1]) && !fits(columns);
  return endsIn(words) ?? (columns.length < 2 || isNodeId ? [0, 1] : columns);
}
