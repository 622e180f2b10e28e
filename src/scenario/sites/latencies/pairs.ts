import { suggestion } from "../../nearest-name.ts";
import { NamedGraph } from "../../overlay/file/named-graph.ts";
import { nameFinder, plainName } from "../../spelling.ts";
import { isNumberCell, isValueCell } from "../../table/cell-kinds.ts";
import { checkWidths, columnHeading, otherColumns } from "../../table/grid.ts";
import { endsIn, isOtherMeasure, latencyRank, timeUnitOf } from "../../table/headings.ts";
import { cellText, failAt, type TableRow, textsOf } from "../../table/rows.ts";
import { show } from "../../written.ts";
import { maxSites } from "../graph-sites.ts";
import { type LatencyCells, siteNameOf, type WrittenLatencies } from "./cells.ts";
import { bestNamed, columnAdvice, latencyColumns } from "./latency-column.ts";
import type { PairsLayout } from "./layout.ts";
import { type Measurement, readMeasurements } from "./measurements.ts";

/** Reads a list of pairs; a pair in several rows gets their mean. `first` is the table's first row. */
export function readPairs(layout: PairsLayout, first: TableRow, cells: LatencyCells): WrittenLatencies {
  const { header, units, body } = layout;
  if (body.length === 0) failAt(first, 0, "expected pairs below the header, found none");
  checkWidths(layout);
  const columns = otherColumns(layout, layout.from, layout.to);
  const column = valueColumn(layout, columns, first, cells);
  const heading = columnHeading(layout, column);
  const advice = 'if it is, write the header "from,to,rtt" or "layout: pairs"';
  if (cells.options.layout === undefined && cells.options.column === undefined && isOtherTable(layout, heading))
    failAt(first, 0, `this does not look like latencies between sites; ${advice}`);
  cells.begin(heading, () => body.map((row) => cellText(row, column)));
  const { names, rows } = sitesIn(layout, cells);
  if (names.length > maxSites) failAt(first, 0, `expected at most ${maxSites} sites, found ${names.length}`);
  // In JSON, `units` holds the keys above the table, which describe only the latencies.
  const named = units?.line === 0 ? { ...layout, units: undefined } : layout;
  const others = new Map(columns.map((index) => [index, columnHeading(named, index)]));
  for (const [index, name] of others) if (index === column || name === "") others.delete(index);
  const { latencies, limits } = readMeasurements(rows, { column, others }, cells);
  const latency = names.flatMap((_, from) => names.map((_, to) => latencies.get(from * maxSites + to)));
  const nameOf = (index: number) => (header === undefined ? `column ${index + 1}` : show(cellText(header, index)));
  const words = `a list of pairs (sites in ${nameOf(layout.from)} and ${nameOf(layout.to)}, latencies in ${nameOf(column)})`;
  return { place: first, names, latency, limits, layout: words };
}

/** A log or a list of records: nothing names a latency, no site is at both ends, and the pair is lost in other text. */
function isOtherTable({ header, body, from, to }: PairsLayout, heading: string): boolean {
  if (Number.isFinite(latencyRank(heading)) || (header && endsIn(textsOf(header)))) return false;
  const sources = new Set(body.map((row) => cellText(row, from)));
  if (body.some((row) => sources.has(cellText(row, to)))) return false;
  const words = ({ fields }: TableRow) => fields.filter(({ text }) => !isValueCell(text) && !timeUnitOf(text)).length;
  return (header !== undefined && to !== from + 1) || body.every((row) => words(row) > 3);
}

/** The sites in the order of their appearance, each as it is spelt first. */
function sitesIn({ body, from, to }: PairsLayout, cells: LatencyCells): { names: string[]; rows: Measurement[] } {
  const sites = new NamedGraph("a list of pairs");
  const respelt = new Set<string>();
  const siteAt = (row: TableRow, column: number) => {
    const name = siteNameOf(cellText(row, column));
    if (name === "") cells.add(row, column, "expected the name of a site, found nothing");
    const index = sites.node(name, plainName(name));
    if (sites.names[index] !== name) respelt.add(`${show(name)} is ${show(sites.names[index])}`);
    return index;
  };
  const rows = body.map((row) => ({ row, from: siteAt(row, from), to: siteAt(row, to) }));
  const some = `${[...respelt].slice(0, 3).join(", ")}${respelt.size > 3 ? ", …" : ""}`;
  if (respelt.size > 0) cells.note(`names that differ only by case or spacing are one site: ${some}`);
  return { names: sites.names, rows };
}

/** The column that the scenario names, or whose name fits best, or the only one with numbers. */
function valueColumn(
  { header, body }: PairsLayout,
  columns: readonly number[],
  first: TableRow,
  cells: LatencyCells,
): number {
  const nameOf = (index: number) => (header === undefined ? `${index + 1}` : cellText(header, index));
  const { column: wanted, unit } = cells.options;
  const all = columns.map(nameOf);
  const refuse = (name: string) => failAt(first, 0, `no column is called ${show(name)}${suggestion(name, all)}`);
  if (wanted !== undefined) return columns[nameFinder(all)(wanted)] ?? refuse(wanted);
  const numeric = columns.filter((index) => body.some((row) => isNumberCell(cellText(row, index).replace(/km$/, ""))));
  const clean = numeric.filter((index) => body.every((row) => isValueCell(cellText(row, index))));
  const unnamed = (clean.length > 0 ? clean : numeric).filter((index) => !isOtherMeasure(nameOf(index)));
  const names = numeric.map(nameOf);
  const choices = [
    ...(unit === "km" ? [] : [bestNamed(names), bestNamed(all)]),
    latencyColumns(names, unit),
    // In a file that is named as latencies, the only plausible column needs no telling name.
    unnamed.map(nameOf),
  ];
  const chosen = new Set(choices.find(({ length }) => length > 0));
  const [only, other] = columns.filter((index) => chosen.has(nameOf(index)));
  if (numeric.length === 0 && only === undefined)
    failAt(first, first.fields.length, "expected a column with latencies, found none");
  if (only === undefined)
    return failAt(first, numeric[0] ?? 0, `no column is named as a latency; ${columnAdvice(names)}`);
  const advice = `Say "column: ${nameOf(only)}"; columns with numbers: ${names.join(", ")}`;
  if (other !== undefined) failAt(first, only, `which column has the latencies? ${advice}`);
  if (clean.length > 1 && header)
    cells.note(`the column ${show(nameOf(only))} is taken, of ${clean.length} with numbers`);
  return only;
}
