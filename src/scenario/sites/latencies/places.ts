import { type Coordinates, distance, positionOf } from "../../../kernel/sphere.ts";
import { parseSpeed } from "../../../kernel/units.ts";
import { defaults } from "../../defaults.ts";
import { readAll } from "../../scenario-error.ts";
import { isValueCell } from "../../table/cell-kinds.ts";
import type { Grid } from "../../table/grid.ts";
import { endsIn, headingWords } from "../../table/headings.ts";
import { plainNumber } from "../../table/numbers.ts";
import { cellText, failAt, type TableRow, textsOf } from "../../table/rows.ts";
import { show } from "../../written.ts";
import { maxSites } from "../graph-sites.ts";
import { formatLatencies, propagationDelay } from "../latency-value.ts";
import type { Sites } from "../settings.ts";
import { type LatencyTableOptions, siteNameOf } from "./cells.ts";

type Rows = readonly [header: TableRow, ...TableRow[]];

const latitude = { name: "latitude", heading: /\blat(?:itude)?(?: deg(?:rees)?| n)?$/, max: 90, signs: "NS" };
const longitude = {
  name: "longitude",
  heading: /\b(?:long?|lng|longitude)(?: deg(?:rees)?| e)?$/,
  max: 180,
  signs: "EW",
};
type Axis = typeof latitude;

/** The headings of a column that names sites, the most likely first. */
export const nameHeadings = [
  /^(?:name|site)$/,
  /\b(?:name|label|site)$/,
  /\b(?:region|city|location|place|zone|datacenter|dc|host|node|code|iata)$/,
  /\bid$/,
];

function columnsOf(headings: readonly string[], pattern: RegExp): number[] {
  return headings.flatMap((heading, index) => (pattern.test(headingWords(heading)) ? index : []));
}

/** Whether these are the headings of a list of places. A list of pairs may have coordinates too. */
export function namesCoordinates(headings: readonly string[]): boolean {
  return !endsIn(headings) && [latitude, longitude].every(({ heading }) => columnsOf(headings, heading).length === 1);
}

/** Whether these are the headings of a list of pairs or of places. */
export function isLatencyHeader(headings: readonly string[]): boolean {
  return (headings.length > 2 && endsIn(headings) !== undefined) || namesCoordinates(headings);
}

/** The header and rows of a list of places; null for another table. In a matrix, "LAT" and "LON" are sites. */
export function placeRows({ header, body, side }: Grid): Rows | null {
  if (header !== undefined) {
    const rows = body.filter((row) => !/^(?:\W|deg(?:rees)?)*$/.test(textsOf(row).join()));
    return side === undefined && namesCoordinates(textsOf(header)) ? [header, ...rows] : null;
  }
  // Three or more rows of a name and two fractions are neither a matrix nor a list of pairs.
  const isPlace = ([name = "", ...numbers]: string[]) =>
    !isValueCell(name) && numbers.length === 2 && numbers.every((cell) => /^-?\d+\.\d+$/.test(cell));
  const [first] = body;
  if (first === undefined || body.length < 3 || !body.map(textsOf).every(isPlace)) return null;
  return [{ ...first, fields: ["name", "lat", "lon"].map((text) => ({ text, column: 1 })) }, ...body];
}

/** Sites whose latencies follow from the great circles between them. Throws `ScenarioError`. */
export function readPlaces([header, ...body]: Rows, options: LatencyTableOptions): Omit<Sites, "links"> {
  const { within, propagation = parseSpeed(defaults.propagation) } = options;
  const idle = (["values", "unit", "layout", "column", "names"] as const).find((key) => options[key] !== undefined);
  if (idle !== undefined) failAt(header, 0, `this is a list of coordinates: leave ${show(idle)} out`);
  if (body.length === 0 || body.length > maxSites)
    failAt(header, 0, `expected from 1 to ${maxSites} sites, found ${body.length}`);
  const headings = header.fields.map(({ text }) => text);
  const [north = 0, east = 0] = [latitude, longitude].flatMap(({ heading }) => columnsOf(headings, heading));
  const positions = readAll(body, (row) =>
    positionOf(degreesAt(row, north, latitude), degreesAt(row, east, longitude)),
  );
  const others = [...headings.keys()].filter((index) => index !== north && index !== east);
  const names = namesIn(body, [...nameHeadings.flatMap((pattern) => columnsOf(headings, pattern)), ...others]);
  const between = (from: Coordinates, to: Coordinates) => propagationDelay(distance(from, to), propagation, within);
  const latency = positions.flatMap((from) => positions.map((to) => (from === to ? within : between(from, to))));
  const assumption = `latencies are great circles at ${defaults.propagation}, a lower bound; a slower "propagation" allows for detours`;
  return {
    names,
    latency,
    positions,
    naming: "rows",
    remarks: options.propagation === undefined ? [assumption] : [],
    reading: `${header.file}: a list of coordinates; ${formatLatencies({ names, latency })}`,
  };
}

/** From the first of these columns that tells all rows apart; otherwise the sites are numbered. */
function namesIn(body: readonly TableRow[], columns: readonly number[]): string[] {
  const candidates = columns.map((column) => body.map((row) => siteNameOf(cellText(row, column))));
  const distinct = candidates.find(
    (names) => new Set(names.filter((name) => /\p{L}/u.test(name))).size === body.length,
  );
  return distinct ?? body.map((_, index) => `site-${index + 1}`);
}

/** `-87.6`, `-87,6` or `87.6° W`. Degrees have no thousands, so a comma is always the decimal mark. */
function degreesAt(row: TableRow, column: number, { name, max, signs }: Axis): number {
  const text = cellText(row, column);
  const written = new RegExp(`^([+-]?[\\d.]+(?:e[+-]?\\d+)?) ?°? ?([${signs}]?)$`, "i");
  const [, digits, sign] = written.exec(plainNumber(text.replace(",", "."))) ?? [];
  const degrees = Number(digits) * (sign?.toUpperCase() === signs[1] ? -1 : 1);
  if (Math.abs(degrees) <= max) return degrees;
  return failAt(row, column, `expected a ${name} from -${max} to ${max} degrees, found ${show(text)}`);
}
