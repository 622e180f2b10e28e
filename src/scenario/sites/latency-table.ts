import { ScenarioError, throwMistakes } from "../scenario-error.ts";
import { isNumberCell } from "../table/cell-kinds.ts";
import { type Grid, type GridKind, readGrid } from "../table/grid.ts";
import { endsIn } from "../table/headings.ts";
import { statedMark } from "../table/numbers.ts";
import { refuseConfidential, refuseOtherKinds } from "../table/other-kinds.ts";
import { failAt, textsOf } from "../table/rows.ts";
import { separatorNames } from "../table/split-line.ts";
import { afterComments, dotFormat, unsupportedGraphFormats } from "./graph-formats.ts";
import { LatencyCells, type LatencyTableOptions } from "./latencies/cells.ts";
import { withoutGaps } from "./latencies/gaps.ts";
import { isJson, readJsonGrid } from "./latencies/json.ts";
import { layoutOf } from "./latencies/layout.ts";
import { readMatrix } from "./latencies/matrix.ts";
import { readPairs } from "./latencies/pairs.ts";
import { isLatencyHeader, placeRows, readPlaces } from "./latencies/places.ts";
import { formatLatencies } from "./latency-value.ts";
import type { Sites } from "./settings.ts";

/**
 * Reads latencies between sites from a matrix, a list of pairs or a list of places, as a table or in JSON. Values are
 * round trips in milliseconds unless the file or `options` say otherwise. Throws `ScenarioError` with all mistakes.
 */
export function parseLatencyTable(file: string, text: string, options: LatencyTableOptions): Omit<Sites, "links"> {
  if (text.length > maxLength) {
    throw new ScenarioError({ file, line: 0, column: 0 }, "it is larger than 32 MiB, which no table of 1,000 sites is");
  }
  const rate = (cells: readonly string[]) => Number(isLatencyHeader(cells));
  const kind: GridKind = { rate, ofComment: 1, header: options.names && "words" };
  if (isJson(text)) {
    const { column, ...others } = options;
    const { path, ...grid } = readJsonGrid({ file, text }, kind, column);
    const format = path.length === 0 ? "in JSON" : `in JSON at ${path.join(".")}`;
    return readSites(file, grid, format, { decimal: "point", ...(path.includes(column ?? "") ? others : options) });
  }
  refuseOtherKinds({ file, text }, expected);
  refuseGraphs(file, text);
  refuseConfidential({ file, text }, expected);
  const grid = readGrid({ file, text }, kind);
  const decimal = statedMark(text);
  const format = `separated by ${separatorNames[grid.separator]}`;
  return readSites(file, grid, format, { ...(decimal && { decimal }), ...options });
}

const expected = 'latencies between sites, such as a table with the columns "from,to,rtt_ms"';

function refuseGraphs(file: string, text: string): void {
  const start = afterComments(text);
  const refuse = (problem: string) => throwMistakes([{ place: { file, line: 1, column: 1 }, problem }]);
  if (/^<[\s\S]*graphml|^graph\s*\[/i.test(start)) refuse('this is GraphML or GML; write "graphml" in place of "rtt"');
  if (dotFormat.begins.test(start) || /^\s*%%?MatrixMarket/i.test(text))
    refuse('this is a graph, not a table; write "graph" in place of "rtt"');
  const other = unsupportedGraphFormats.find(({ begins }) => begins?.test(start));
  if (other !== undefined) refuse(`this is ${other.name}; expected ${expected}`);
}

/** `format` says how the file is written. */
function readSites(file: string, grid: Grid, format: string, options: LatencyTableOptions): Omit<Sites, "links"> {
  const start = { file, line: 1, column: 1 };
  const { separator, titles, header, body } = grid;
  const places = placeRows(grid);
  if (places !== null) return readPlaces(places, options);
  const first = header ?? body[0];
  if (first === undefined) throw new ScenarioError(start, "expected latencies between sites, found an empty file");
  // The file is not a latency table, and may be confidential, so its contents are not quoted.
  const isList = endsIn(textsOf(first)) !== undefined && separator !== " ";
  if (!isList && !body.some((row) => textsOf(row).some(isNumberCell)))
    failAt(first, 0, "expected latencies between sites, found none");
  const cells = new LatencyCells(options, separator, titles);
  const layout = layoutOf(grid, cells);
  const written = layout.kind === "pairs" ? readPairs(layout, first, cells) : readMatrix(layout, first, cells);
  throwMistakes(cells.mistakes);
  if (options.propagation !== undefined && !cells.hasDistances)
    throw new ScenarioError(start, 'there are no columns "lat" and "lon": leave "propagation" out');
  const sites = withoutGaps(cells.withZeros(written), options.within);
  const { limits = [] } = written;
  const assumed = cells.assumed();
  const isUnnamed = layout.kind === "matrix" && header === undefined && layout.side === undefined && !options.names;
  return {
    ...sites,
    ...(limits.length > 0 && { limits }),
    ...(assumed && { assumed }),
    ...(layout.kind === "pairs" && { naming: "rows" }),
    ...(isUnnamed && { naming: "invented" }),
    ...cells.remarksOn(sites, limits, sites.remarks),
    reading: `${file}: ${written.layout} ${format}, ${cells.describe()}; ${formatLatencies(sites)}`,
  };
}

/** Characters. */
const maxLength = 32 * 1024 * 1024;
