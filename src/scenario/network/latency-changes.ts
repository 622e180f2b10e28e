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
  const reader = new ChangeReader(table, options);
  const written = readAll(rows, (row) => reader.read(row));
  const changes = written.flatMap(({ at, links }) => links.map((link) => ({ at, ...link })));
  if (changes.length === 0)
    failAt(first, table.index("latency"), "expected a latency in some row; 0, -1 and dashes are no values");
  const during = changes.filter(({ at }) => at < options.duration).sort((a, b) => a.at - b.at);
  if (during.length === 0) {
    const problem = `expected a time before ${exactDuration(options.duration)}, found ${table.text(first, "time")}`;
    failAt(first, table.index("time"), `all rows are past the end of the run: ${problem}`);
  }
  source.note(`${table.describe()}; ${reader.describe()}; ${formatChanges(during, changes.length)}`);
  const silent = written.filter(({ links }) => links.length === 0).length;
  const leftOut = silent === 0 ? [] : [`${kind.what}: ${silent} of ${rows.length} rows without a value: left out`];
  const heading = table.heading("latency");
  const hasUnit = unitIn(heading) !== undefined || !rows.some((row) => /\d$/.test(table.text(row, "latency")));
  const isStated = hasUnit && directionIn(heading) !== undefined;
  const assumed = `${source.name}: read as ${reader.describe()}; a header such as "one_way_ms" or "rtt_us" states both`;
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

class ChangeReader {
  readonly #table: HeadedTable<Column>;
  readonly #options: LatencyChangeOptions;
  readonly #find: (name: string) => number;
  readonly #isRoundTrip: boolean;
  readonly #unit: Duration | undefined;
  readonly #times: TimeReader<Column>;

  constructor(table: HeadedTable<Column>, options: LatencyChangeOptions) {
    this.#table = table;
    this.#options = options;
    this.#find = nameFinder(linkEndNames(options.network));
    const heading = table.heading("latency");
    this.#isRoundTrip = (directionIn(heading) ?? (/ping/i.test(heading) ? "round-trip" : "one-way")) === "round-trip";
    this.#unit = unitIn(heading);
    this.#times = new TimeReader(table, { start: "time" }, second);
  }

  /** No links for a row without a value. */
  read(row: TableRow): { readonly at: Time; readonly links: Omit<LatencyChange, "at">[] } {
    // Notes may follow; digits are those behind a decimal comma.
    if (/^\d+$/.test(cellText(row, this.#table.header.fields.length))) this.#table.checkLength(row);
    const cells = [
      () => this.#times.moment(row, "time"),
      () => this.#site(row, "from"),
      () => this.#site(row, "to"),
      () => this.#latency(row),
    ];
    const [at = 0, from = 0, to = 0, value = 0] = readAll(cells, (read) => read());
    if (value === 0) return { at, links: [] };
    const link = { from, to, latency: Math.round(this.#isRoundTrip ? value / 2 : value) };
    const links = this.#isRoundTrip && from !== to ? [link, { ...link, from: to, to: from }] : [link];
    readAll(links, (each) => this.#checkLink(row, each.from, each.to));
    const ofZones = links.flatMap((each) => amongZones(this.#options.network, each));
    return { at, links: ofZones.filter((each) => each.from !== each.to || each.from === from) };
  }

  describe(): string {
    return `${this.#isRoundTrip ? "round trips" : "one-way latencies"}, plain numbers in ${unitName(this.#unit ?? millisecond)}`;
  }

  /** 0 for no value. */
  #latency(row: TableRow): Duration {
    const latency = readLatency(this.#table.number(row, "latency", this.#unit === 1), this.#unit ?? millisecond);
    if (latency !== undefined && (latency ?? 0) <= longest) return latency ?? 0;
    const text = this.#table.text(row, "latency");
    const problem = `expected a latency in milliseconds, or with its unit, found ${text === "" ? "nothing" : show(text)}`;
    return failAt(row, this.#table.index("latency"), problem);
  }

  #site(row: TableRow, column: "from" | "to"): number {
    const text = this.#table.text(row, column);
    const site = this.#find(text) < 0 ? this.#find(siteNameOf(text)) : this.#find(text);
    if (site >= 0) return site;
    const hint = suggestion(text, linkEndNames(this.#options.network));
    return failAt(row, this.#table.index(column), `no site is called ${show(text)}${hint}`);
  }

  #checkLink(row: TableRow, from: number, to: number): void {
    const problem = whyNoLink(this.#options.network, from, to);
    if (problem !== null) failAt(row, this.#table.index("from"), problem);
  }
}

/** An hour. */
const longest: Duration = 3600 * second;
