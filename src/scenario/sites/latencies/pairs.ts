import type { Duration } from "../../../kernel/time.ts";
import { suggestion } from "../../nearest-name.ts";
import { throwMistakes } from "../../scenario-error.ts";
import { nameFinder, plainName } from "../../spelling.ts";
import { isOtherMeasure, latencyRank, timeUnitOf } from "../../table/headings.ts";
import { cellText, failAt, type TableRow } from "../../table/rows.ts";
import { show } from "../../written.ts";
import { maxSites } from "../graph-sites.ts";
import { isNumberCell, isValueCell, type LatencyCells, siteNameOf, type WrittenLatencies } from "./cells.ts";
import { namesEnds } from "./grid.ts";
import { bestNamed, columnAdvice, latencyColumns } from "./latency-column.ts";
import { type PairsLayout, widthOf } from "./layout.ts";
import { readMeasurements, sitesOfPair } from "./measurements.ts";

/**
 * Reads a list of pairs; a pair in several rows gets their mean. `first` is the table's first row, `units` the one
 * below its header.
 */
export function readPairs(
  layout: PairsLayout,
  first: TableRow,
  units: TableRow | undefined,
  cells: LatencyCells,
): WrittenLatencies {
  const { header, body } = layout;
  if (body.length === 0) failAt(first, 0, "expected pairs below the header, found none");
  const column = valueColumn(layout, first, cells);
  const heading = header === null ? "" : cellText(header, column);
  if (cells.options.layout === undefined && cells.options.column === undefined && isOtherTable(layout, heading))
    failAt(
      first,
      0,
      'this does not look like latencies between sites; if it is, write the header "from,to,rtt" or "layout: pairs"',
    );
  cells.begin(`${heading} ${units === undefined ? "" : cellText(units, column)}`.trim(), () =>
    body.map((row) => cellText(row, column)),
  );
  const sites = new SiteList(cells);
  const rows = body.map((row) => {
    checkLength(row, header, cells);
    return { row, from: sites.indexOf(row, layout.from), to: sites.indexOf(row, layout.to) };
  });
  const names = sites.end(first);
  // In JSON, `units` holds the keys above the table, which describe only the latencies.
  const headings = headingsOf(layout, units?.line === 0 ? undefined : units);
  for (const index of [layout.from, layout.to, column]) headings.delete(index);
  const { latencies, limits } = readMeasurements(rows, { column, others: headings }, cells);
  throwMistakes(cells.mistakes);
  const latency = new Array<Duration | undefined>(names.length * names.length).fill(undefined);
  for (const [pair, value] of latencies) {
    const { from, to } = sitesOfPair(pair);
    latency[from * names.length + to] = value;
  }
  const nameOf = (index: number) => (header === null ? `column ${index + 1}` : show(cellText(header, index)));
  const words = `a list of pairs (sites in ${nameOf(layout.from)} and ${nameOf(layout.to)}, latencies in ${nameOf(column)})`;
  return { place: first, names, latency, limits, layout: words };
}

/** By index, each with the unit below it. */
function headingsOf({ header, body }: PairsLayout, units: TableRow | undefined): Map<number, string> {
  const names =
    header?.fields.map(({ text }) => text) ??
    Array.from({ length: widthOf(body) }, (_, index) => `column ${index + 1}`);
  const headings = names.map((name, index) => `${name} ${units === undefined ? "" : cellText(units, index)}`.trim());
  return new Map([...headings.entries()].filter(([, heading]) => heading !== ""));
}

/** A log or a list of records: nothing names a latency, no site is at both ends, and the pair is lost in other text. */
function isOtherTable({ header, body, from, to }: PairsLayout, heading: string): boolean {
  if (Number.isFinite(latencyRank(heading)) || (header && namesEnds(header.fields.map(({ text }) => text))))
    return false;
  const sources = new Set(body.map((row) => cellText(row, from)));
  if (body.some((row) => sources.has(cellText(row, to)))) return false;
  const words = ({ fields }: TableRow) => fields.filter(({ text }) => !isValueCell(text) && !timeUnitOf(text)).length;
  return (header !== null && to !== from + 1) || body.every((row) => words(row) > 3);
}

/** `a,b,30,5` below three names is a decimal comma that lacks its quotation marks. */
function checkLength(row: TableRow, header: TableRow | null, cells: LatencyCells): void {
  const width = header?.fields.length ?? Number.POSITIVE_INFINITY;
  if (!isNumberCell(cellText(row, width))) return;
  const hint = "put a number that has a comma in it between quotation marks";
  cells.add(row, width, `expected ${width} fields, one for each column, found ${row.fields.length}; ${hint}`);
}

/** The sites in the order of their appearance, each as it is spelt first. */
class SiteList {
  readonly #cells: LatencyCells;
  readonly #names: string[] = [];
  readonly #byPlainName = new Map<string, number>();
  readonly #byText = new Map<string, number>();
  readonly #respelt = new Set<string>();

  constructor(cells: LatencyCells) {
    this.#cells = cells;
  }

  indexOf(row: TableRow, column: number): number {
    const text = cellText(row, column);
    if (text === "") this.#cells.add(row, column, "expected the name of a site, found nothing");
    const known = this.#byText.get(text);
    if (known !== undefined) return known;
    const name = siteNameOf(text);
    const index = this.#byPlainName.get(plainName(name)) ?? this.#names.push(name) - 1;
    if (this.#names[index] !== name) this.#respelt.add(`${show(name)} is ${show(this.#names[index])}`);
    this.#byPlainName.set(plainName(name), index);
    this.#byText.set(text, index);
    return index;
  }

  end(place: TableRow): string[] {
    const { length } = this.#names;
    if (length > maxSites) this.#cells.add(place, 0, `expected at most ${maxSites} sites, found ${length}`);
    const respelt = [...this.#respelt];
    if (respelt.length > 0) {
      const some = `${respelt.slice(0, 3).join(", ")}${respelt.length > 3 ? ", …" : ""}`;
      this.#cells.note(`names that differ only by case or spacing are one site: ${some}`);
    }
    return this.#names;
  }
}

/**
 * Which column has the latencies: the one that the scenario names, or whose name fits best, or the only one with
 * numbers.
 */
function valueColumn({ header, body, from, to }: PairsLayout, first: TableRow, cells: LatencyCells): number {
  const width = header?.fields.length ?? widthOf(body);
  const columns = Array.from({ length: width }, (_, index) => index).filter((index) => index !== from && index !== to);
  const nameOf = (index: number) => (header === null ? `${index + 1}` : cellText(header, index));
  const { column: wanted, unit } = cells.options;
  if (wanted !== undefined) {
    const names = columns.map(nameOf);
    return (
      columns[nameFinder(names)(wanted)] ??
      failAt(first, 0, `no column is called ${show(wanted)}${suggestion(wanted, names)}`)
    );
  }
  const numeric = columns.filter((index) => body.some((row) => isNumberCell(cellText(row, index).replace(/km$/, ""))));
  const clean = numeric.filter((index) => body.every((row) => isValueCell(cellText(row, index))));
  // Data frames number their rows in a first column without a name.
  const isIndex = (index: number) => index === 0 && /^(?:|#|index|unnamed: 0)$/i.test(nameOf(index));
  const unnamed = (clean.length > 0 ? clean : numeric).filter(
    (index) => !isOtherMeasure(nameOf(index)) && !isIndex(index),
  );
  const names = numeric.map(nameOf);
  const choices = [
    ...(unit === "km" ? [] : [bestNamed(names), bestNamed(columns.map(nameOf))]),
    latencyColumns(names, unit),
    // In a file that is named as latencies, the only plausible column needs no telling name.
    unnamed.map(nameOf),
  ];
  const chosen = new Set(choices.find(({ length }) => length > 0));
  const [only, other] = columns.filter((index) => chosen.has(nameOf(index)) && !isIndex(index));
  if (numeric.length === 0 && only === undefined) failAt(first, width, "expected a column with latencies, found none");
  if (only === undefined)
    return failAt(first, numeric[0] ?? 0, `no column is named as a latency; ${columnAdvice(names)}`);
  if (other !== undefined) {
    const advice = `Say "column: ${nameOf(only)}"; columns with numbers: ${names.join(", ")}`;
    failAt(first, only, `which column has the latencies? ${advice}`);
  }
  if (clean.length > 1 && header !== null) {
    cells.note(`the column ${show(nameOf(only))} is taken, of ${clean.length} with numbers`);
  }
  return only;
}
