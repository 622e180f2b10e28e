// Finds the tables in nested data, and lays them out as rows, so that they are read like any other table.

import { isMapping } from "../../fields.ts";
import { isNumberCell, isValueCell } from "../../table/cell-kinds.ts";
import { endIn, endsIn, headingWords } from "../../table/headings.ts";
import { asRecords } from "../../table/json.ts";
import { isLatencyHeader, nameHeadings, namesCoordinates } from "./places.ts";

type Cells = readonly (readonly string[])[];
type Entry = readonly [key: string, value: unknown];
type FlatRecord = ReadonlyMap<string, string>;

export interface NestedTable {
  /** The keys that lead to it. */
  readonly path: readonly string[];
  /** A header comes first. */
  readonly cells: Cells;
}

const maxDepth = 5;
const maxColumns = 100;

/** The outermost tables in `value`. `names` are those of the sites, where they stand beside it. */
export function tablesIn(value: unknown, names: readonly string[] = [], path: readonly string[] = []): NestedTable[] {
  const records = asRecords(value, isLatencyHeader);
  const cells = Array.isArray(records) ? ofList(records, names) : ofMapping(entriesOf(value));
  if (cells !== null) return [{ path, cells }];
  if (path.length === maxDepth || records !== value) return [];
  const entries = entriesOf(value);
  const beside = namesAmong(entries) ?? names;
  const inner = entries.flatMap(([key, each]) => tablesIn(each, beside, [...path, key]));
  if (inner.length > 0) return inner;
  // Sources that are nobody's destination look like any nested numbers, so they are tried last.
  const isOneWay = entries.length > 0 && entries.every(([, each]) => isRowOfSites(entriesOf(each)));
  return isOneWay ? [{ path, cells: pairsOf(entries) }] : [];
}

function ofList(items: readonly unknown[], names: readonly string[]): Cells | null {
  if (items.length > 0 && items.every(isScalarList)) {
    const rows = items.map((row) => row.map(textOf));
    if (!rows.some((row) => row.some(isNumberCell))) return null;
    return rows.some(({ length }) => length === names.length) ? [names, ...rows] : rows;
  }
  if (items.length === 0 || !items.every(isMapping)) return null;
  const cells = tableOf(items.map((item) => flattened(item)));
  const [header = [], row = []] = cells;
  if (header.length > 2 && endsIn(header)) return cells;
  const isList = row.some(isNumberCell) && row.filter((cell) => !isValueCell(cell)).length > 1;
  return (
    ofSources(items.map((item) => [nameOf(item, "from"), item])) ?? (isList || namesCoordinates(header) ? cells : null)
  );
}

function ofMapping(entries: readonly Entry[]): Cells | null {
  if (entries.length === 0) return null;
  const keys = entries.map(([key]) => key);
  const rows = entries.flatMap(([, value]) => (isScalarList(value) ? [value.map(textOf)] : []));
  if (rows.length === keys.length && rows.every((row) => row.length === keys.length && row.every(isValueCell)))
    return [keys, ...rows];
  // `{ oslo: { lat: 59.9, lon: 10.8 } }`
  const places = entries.map(([name, value]) => new Map([["site", name], ...flattened(value)]));
  const arePlaces = places.every((place) => namesCoordinates([...place.keys()]));
  return ofSources(entries) ?? (arePlaces ? tableOf(places) : ofJoinedKeys(entries));
}

/** `{ a: { b: 20 }, b: { a: 21 } }`, also with the destinations in a list, or one level further down. */
function ofSources(sources: readonly Entry[]): Cells | null {
  const names = new Set(sources.map(([name]) => name));
  const namesSource = (value: unknown) => destinationsOf(value).some(([name]) => name !== "" && names.has(name));
  const [key] =
    sources.flatMap(([, value]) => entriesOf(value)).find(([own, value]) => !names.has(own) && namesSource(value)) ??
    [];
  const rows = sources.map(([name, value]): Entry => [name, key === undefined ? value : Object(value)[key]]);
  return rows.some(([, value]) => namesSource(value)) ? pairsOf(rows, key) : null;
}

function pairsOf(sources: readonly Entry[], heading?: string): Cells {
  // A record's own name and number are no destinations.
  const isLabel = (from: string, [key, value]: Entry) =>
    key === "index" || (textOf(value) === from && !isValueCell(key));
  const records = sources.flatMap(([from, row]) =>
    destinationsOf(row).flatMap((entry) => (isLabel(from, entry) ? [] : recordsOf(from, ...entry, heading))),
  );
  return tableOf(records);
}

function destinationsOf(row: unknown): Entry[] {
  return Array.isArray(row) ? row.filter(isMapping).map((each) => [nameOf(each, "to"), each]) : entriesOf(row);
}

function nameOf(record: object, end: "from" | "to"): string {
  const fields = entriesOf(record).filter(([, value]) => isScalar(value));
  const named = (pattern: RegExp) => fields.filter(([key]) => pattern.test(headingWords(key)));
  return textOf((fields.find(([key]) => endIn(key) === end) ?? nameHeadings.flatMap(named)[0])?.[1]);
}

/** A pair has a value, a list of samples, or statistics by name. */
function recordsOf(from: string, to: string, value: unknown, heading = "latency"): FlatRecord[] {
  return [value].flat().map((sample) => {
    const fields = isMapping(sample) ? flattened(sample) : [[heading, textOf(sample)] as const];
    return new Map([["from", from], ["to", to], ...fields]);
  });
}

/** `{ eu-us: 80 }` */
function ofJoinedKeys(entries: readonly Entry[]): Cells | null {
  // A hyphen joins two sites only if some site occurs on both sides: "us-east" is no pair.
  const halves = entries.map(([key]) => key.split(/[-_]/));
  const sources = new Set(halves.map(([from]) => from));
  const areJoined = halves.every(({ length }) => length === 2) && halves.some(([, to]) => sources.has(to));
  const records: FlatRecord[][] = [];
  for (const [key, value] of entries) {
    const [from, to, more] = key
      .split(areJoined ? /[-_]/ : /<?[-=]>|[→↔|,:/]|__|--|[ _-]to[ _-]/)
      .map((end) => end.trim());
    if (!from || !to || more !== undefined || !isMeasurement(value)) return null;
    records.push(recordsOf(from, to, value));
  }
  return tableOf(records.flat());
}

const statistic = /\b(?:avg|mean|average|median|min|max|p ?\d+|rtt|latency|ping|delay)\b/;

function isMeasurement(value: unknown): boolean {
  if (!isMapping(value)) return [value].flat().every((sample) => isScalar(sample) && isValueCell(textOf(sample)));
  return Object.keys(value).some((key) => statistic.test(headingWords(key)));
}

function isRowOfSites(row: readonly Entry[]): boolean {
  return row.length > 0 && row.every(([key, value]) => !statistic.test(headingWords(key)) && isMeasurement(value));
}

/** The first list of names, or of named things. */
function namesAmong(entries: readonly Entry[]): string[] | undefined {
  const isName = (name: unknown) => typeof name === "string";
  return entries
    .map(([, list]): unknown[] =>
      Array.isArray(list) ? list.map((item) => (isMapping(item) ? nameOf(item, "from") || null : item)) : [],
    )
    .find((names): names is string[] => names.length > 1 && names.every(isName));
}

/** `{ rtt: { avg: 1 } }` has the column "rtt avg". */
function flattened(record: unknown, depth = 0): FlatRecord {
  const { metric, value: sample, geometry, properties } = Object(record);
  // A result of Prometheus has the labels apart, and the time before the value.
  if (depth === 0 && isMapping(metric) && Array.isArray(sample))
    return flattened({ ...metric, [Object(metric).__name__ ?? "latency"]: sample[1] }, 1);
  // GeoJSON has the longitude first.
  if (depth === 0 && geometry?.type === "Point" && !namesCoordinates(Object.keys(properties ?? {})))
    return flattened({ ...properties, lon: geometry.coordinates?.[0], lat: geometry.coordinates?.[1] }, 1);
  const fields = new Map<string, string>();
  for (const [key, value] of entriesOf(record)) {
    if (isScalar(value)) fields.set(key, textOf(value));
    else if (depth < 2) for (const [inner, text] of flattened(value, depth + 1)) fields.set(`${key} ${inner}`, text);
  }
  return fields;
}

function tableOf(records: readonly FlatRecord[]): Cells {
  const keys = new Set<string>();
  for (const record of records) for (const key of record.keys()) keys.add(key);
  const header = [...keys].slice(0, maxColumns);
  return [header, ...records.map((record) => header.map((key) => record.get(key) ?? ""))];
}

function entriesOf(value: unknown): Entry[] {
  return isMapping(value) ? Object.entries(value) : [];
}

function isScalar(value: unknown): boolean {
  return value === null || typeof value !== "object";
}

function isScalarList(value: unknown): value is unknown[] {
  return Array.isArray(value) && value.every(isScalar);
}

function textOf(value: unknown): string {
  return isScalar(value) ? String(value ?? "").trim() : "";
}
