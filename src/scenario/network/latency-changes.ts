import { type Duration, millisecond, second, type Time } from "../../kernel/time.ts";
import { exactDuration, formatCount, formatDuration } from "../../kernel/units.ts";
import type { ScenarioFile } from "../named-file.ts";
import { suggestion } from "../nearest-name.ts";
import { readAll } from "../scenario-error.ts";
import { siteNameOf } from "../sites/latencies/cells.ts";
import { readLatency } from "../sites/latency-value.ts";
import { nameFinder } from "../spelling.ts";
import { called, HeadedTable, type TableKind } from "../table/headed-table.ts";
import { directionIn, endIn, latencyRank, unitIn, unitName } from "../table/headings.ts";
import { cellText, failAt, type TableRow } from "../table/rows.ts";
import { TimeReader } from "../table/times.ts";
import { show } from "../written.ts";
import { amongZones, whyNoLink } from "./links.ts";
import { type Linked, linkEndNames } from "./regions.ts";
import type { LatencyChange } from "./settings.ts";

/** What the changes are read against. */
export interface LatencyChangeOptions {
  readonly network: Linked;
  /** The duration of the run. */
  readonly duration: Duration;
}

type Column = "time" | "from" | "to" | "latency";

const none = Number.POSITIVE_INFINITY;

const kind: TableKind<Column> = {
  what: "changes of latencies",
  header: '"time,from,to,latency" (or rtt)',
  columns: {
    time: called(/^time$/, /^time/, /^(?:at|t|when|date ?time|date|elapsed|offset)\b/),
    from: (heading) => (/^(?:from|source|src)/i.test(heading) ? 1 : endIn(heading) === "from" ? 2 : none),
    to: (heading) => (endIn(heading) === "to" ? 1 : /^(?:to(?!tal)|dest|dst)/i.test(heading) ? 2 : none),
    latency: (heading) => 1 + latencyRank(heading),
  },
  numbers: ["time", "latency"],
};

/**
 * Reads how latencies change over time: a table with the columns `time`, `from`, `to` and `latency`, and one change a
 * row, in any order. Times count from the start of the run, in seconds where no unit is given, or are those of a clock;
 * latencies are milliseconds. With a column `rtt` instead of `latency`, a row is a round trip, half of which each
 * direction takes. Throws `ScenarioError` with all mistakes.
 */
export function parseLatencyChanges(
  source: ScenarioFile,
  options: LatencyChangeOptions,
): { readonly changes: LatencyChange[]; readonly remarks: string[] } {
  const table = new HeadedTable(source, kind);
  const rows = table.allRows(maxRows);
  const [first] = rows;
  const heading = table.heading("latency");
  const isRoundTrip = (directionIn(heading) ?? (/ping/i.test(heading) ? "round-trip" : "one-way")) === "round-trip";
  const unit = unitIn(heading) ?? millisecond;
  const reading = `${isRoundTrip ? "round trips" : "one-way latencies"}, plain numbers in ${unitName(unit)}`;
  const written = readAll(rows, changeReader(table, options.network, isRoundTrip, unit));
  const changes = written.flatMap(({ at, links }) => links.map((link) => ({ at, ...link })));
  if (changes.length === 0)
    failAt(first, table.index("latency"), "expected a latency in some row; 0, -1 and dashes are no values");
  const during = changes.filter(({ at }) => at < options.duration).sort((a, b) => a.at - b.at);
  if (during.length === 0) {
    const problem = `expected a time before ${exactDuration(options.duration)}, found ${table.text(first, "time")}`;
    failAt(first, table.index("time"), `all rows are past the end of the run: ${problem}`);
  }
  source.note(`${table.describe()}; ${reading}; ${formatChanges(during, changes.length)}`);
  const silent = written.filter(({ links }) => links.length === 0).length;
  const leftOut = silent === 0 ? [] : [`${kind.what}: ${silent} of ${rows.length} rows without a value: left out`];
  const hasUnit = unitIn(heading) !== undefined || !rows.some((row) => /\d$/.test(table.text(row, "latency")));
  const isStated = hasUnit && directionIn(heading) !== undefined;
  const assumed = `${source.name}: read as ${reading}; a header such as "one_way_ms" or "rtt_us" states both`;
  return {
    changes: during,
    remarks: [...(isStated ? [] : [assumed]), ...table.remarks(), ...leftOut, ...implausibleChange(during)],
  };
}

const maxRows = 100_000;

function rangeOf(changes: readonly LatencyChange[]): readonly [Duration, Duration] {
  const sorted = changes.map(({ latency }) => latency).sort((a, b) => a - b);
  return [sorted[0] ?? 0, sorted.at(-1) ?? 0];
}

function formatChanges(during: readonly LatencyChange[], count: number): string {
  const [least, most] = rangeOf(during).map(formatDuration);
  const span = `${formatDuration(during[0]?.at ?? 0)} to ${formatDuration(during.at(-1)?.at ?? 0)}`;
  return `${formatCount(during.length)} of ${formatCount(count)} changes are within the run (${span}), to ${least === most ? least : `between ${least} and ${most}`} one way`;
}

function implausibleChange(changes: readonly LatencyChange[]): string[] {
  const [least, most] = rangeOf(changes);
  const odd = most > 5 * second ? most : least < 500 ? least : null;
  return odd === null
    ? []
    : [
        `${kind.what}: ${formatDuration(odd)} one way is implausible; is the unit right? A header such as "latency_us" states it`,
      ];
}

/** Returns a function that reads a row. One without a value has no links. */
function changeReader(
  table: HeadedTable<Column>,
  network: Linked,
  isRoundTrip: boolean,
  unit: Duration,
): (row: TableRow) => { readonly at: Time; readonly links: Omit<LatencyChange, "at">[] } {
  const times = new TimeReader(table, { start: "time" }, second);
  const find = nameFinder(linkEndNames(network));
  const siteIn = (row: TableRow, column: "from" | "to") => {
    const text = table.text(row, column);
    const site = find(text) < 0 ? find(siteNameOf(text)) : find(text);
    if (site >= 0) return site;
    const hint = suggestion(text, linkEndNames(network));
    return failAt(row, table.index(column), `no site is called ${show(text)}${hint}`);
  };
  return (row) => {
    // Notes may follow; digits are those behind a decimal comma.
    if (/^\d+$/.test(cellText(row, table.header.fields.length))) table.checkLength(row);
    const cells = [
      () => times.moment(row, "time"),
      () => siteIn(row, "from"),
      () => siteIn(row, "to"),
      () => latencyIn(table, row, unit),
    ];
    const [at = 0, from = 0, to = 0, value = 0] = readAll(cells, (read) => read());
    if (value === 0) return { at, links: [] };
    const link = { from, to, latency: Math.round(isRoundTrip ? value / 2 : value) };
    const links = isRoundTrip && from !== to ? [link, { ...link, from: to, to: from }] : [link];
    readAll(links, (each) => {
      const problem = whyNoLink(network, each.from, each.to);
      if (problem !== null) failAt(row, table.index("from"), problem);
    });
    const ofZones = links.flatMap((each) => amongZones(network, each));
    return { at, links: ofZones.filter((each) => each.from !== each.to || each.from === from) };
  };
}

/** 0 for no value. */
function latencyIn(table: HeadedTable<Column>, row: TableRow, unit: Duration): Duration {
  const latency = readLatency(table.number(row, "latency", unit === 1), unit);
  if (latency !== undefined && (latency ?? 0) <= longest) return latency ?? 0;
  return table.refuse(row, "latency", "a latency in milliseconds, or with its unit");
}

/** An hour. */
const longest: Duration = 3600 * second;
