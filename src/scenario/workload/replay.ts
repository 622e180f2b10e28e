import type { Duration, Time } from "../../kernel/time.ts";
import { exactDuration, formatCount } from "../../kernel/units.ts";
import { type NodeNames, nodeIdIn } from "../cluster/node-names.ts";
import { size } from "../fields.ts";
import type { ScenarioFile } from "../named-file.ts";
import { type Mistake, ScenarioError, throwMistakes } from "../scenario-error.ts";
import { called, HeadedTable, type TableKind } from "../table/headed-table.ts";
import { headingWords } from "../table/headings.ts";
import { failAt, type TableRow } from "../table/rows.ts";
import { TimeReader } from "../table/times.ts";
import { show } from "../written.ts";
import { keyProblems } from "./key-problems.ts";
import { maxValueSize, type ReplayedInfo, type WorkloadItem } from "./settings.ts";

/** What a recording is read against. */
export interface ReplayOptions {
  /** The time in the run at which the recording starts. */
  readonly at: Time;
  /** The duration of the run. */
  readonly duration: Duration;
  readonly names: NodeNames;
  /** Placeholders in a key, which stand for a property of its node. */
  readonly placeholders: readonly string[];
}

/**
 * Reads what was published when, and by whom: a table with the columns `time`, `node`, `key`, `size` and `ttl`, of
 * which the last may be missing, and one info a row, in any order. A column whose name has a unit, such as `time_ns` or
 * `Size (KiB)`, may have plain numbers. Throws `ScenarioError`.
 */
export function parseReplay(source: ScenarioFile, options: ReplayOptions): Extract<WorkloadItem, { replay: unknown }> {
  const table = new HeadedTable(source, kind);
  const reader = new InfoReader(table, options);
  const replay: ReplayedInfo[] = [];
  const mistakes: Mistake[] = [];
  let count = 0;
  let first: TableRow | undefined;
  // Row by row, and nothing of it is kept but the infos: recordings are long.
  for (const row of table.rows()) {
    first ??= row;
    if (++count > maxRows) failAt(row, 0, `expected at most ${formatCount(maxRows)} rows`);
    try {
      const info = reader.read(row);
      if (info.at < options.duration) replay.push(info);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      mistakes.push({ place: error, problem: error.problem });
      if (mistakes.length > maxMistakes) break;
    }
  }
  throwMistakes(mistakes);
  if (first === undefined) return failAt(table.header, 0, "expected rows below the header, found none");
  if (replay.length === 0) {
    const end = exactDuration(options.duration - options.at);
    const problem = `expected a time before ${end}, found ${show(table.text(first, "time"))}`;
    failAt(first, table.index("time"), `all rows are past the end of the run: ${problem}`);
  }
  source.note(table.describe(), table.remarks());
  return { replay: replay.sort((a, b) => a.at - b.at), leftOut: count - replay.length };
}

/** More are not shown. */
const maxMistakes = 10;

/** What ten nodes publish by themselves in a day. */
const maxRows = 1_000_000;

type Column = "time" | "node" | "key" | "size" | "ttl";

const kind: TableKind<Column> = {
  what: "a recording",
  header: '"time,node,key,size,ttl"',
  columns: {
    ttl: called(/^ttl(?: \S+)?$/, /^time to live(?: \S+)?$/),
    time: called(/^time(?: (?:[nuμm]?s|min|h))?$/u, /^(?:time|timestamp|at|t)(?: \S+)?$/, /^date(?: ?time)?$/),
    node: called(/^node$/, /^(?:node id|nodeid|publisher|origin)$/),
    key: called(/^key$/, /^(?:info|gossip) key$/),
    size: called(/^size(?: (?:bytes|[kmg]?i? ?b))?$/, /^(?:bytes|(?:value|payload) size(?: \S+)?)$/),
  },
  optional: ["ttl"],
  numbers: ["time", "size", "ttl"],
  text: "key",
};

/** The unit that a heading gives the plain numbers below it; empty for none. */
function sizeUnitIn(heading: string): string {
  const [found, prefix = "", binary = ""] = /\b(?:([kmg])(i?) ?b|b|bytes)$/.exec(headingWords(heading)) ?? [];
  if (found === undefined) return "";
  return `${prefix === "k" && binary === "" ? prefix : prefix.toUpperCase()}${binary}B`;
}

class InfoReader {
  readonly #table: HeadedTable<Column>;
  readonly #times: TimeReader<Column>;
  readonly #sizeUnit: string;
  readonly #options: ReplayOptions;
  /** Caches, since a trace repeats a few keys and sizes many times. */
  readonly #keys = new Map<string, string>();
  readonly #sizes = new Map<string, number>();

  constructor(table: HeadedTable<Column>, options: ReplayOptions) {
    this.#table = table;
    this.#times = new TimeReader(table, { start: "time" });
    this.#sizeUnit = sizeUnitIn(table.heading("size"));
    this.#options = options;
  }

  read(row: TableRow): ReplayedInfo {
    this.#table.checkLength(row);
    const key = this.#key(row);
    return {
      at: this.#options.at + this.#times.moment(row, "time"),
      node: this.#node(row),
      key,
      size: this.#size(row),
      ttl: this.#ttl(row),
    };
  }

  #key(row: TableRow): string {
    const text = this.#table.text(row, "key");
    const known = this.#keys.get(text);
    if (known !== undefined) return known;
    const [problem] = keyProblems(text, this.#options.placeholders);
    if (problem !== undefined) failAt(row, this.#table.index("key"), problem);
    // A text of its own, so that it does not keep the whole file in memory.
    const key = ` ${text}`.slice(1);
    this.#keys.set(key, key);
    return key;
  }

  /** Read as it would be in a scenario, where a bare 0 is a number. */
  #size(row: TableRow): number {
    const unit = this.#sizeUnit;
    const plain = this.#table.number(row, "size", unit === "B");
    const text = unit !== "" && /\d$/.test(plain) ? `${plain} ${unit}` : plain;
    const known = this.#sizes.get(text);
    if (known !== undefined) return known;
    const { data, error } = sizeField.safeParse(text === "0" ? 0 : text);
    if (error) return failAt(row, this.#table.index("size"), error.issues[0]?.message ?? "expected a size");
    if (this.#sizes.size < maxRemembered) this.#sizes.set(text, data);
    return data;
  }

  #ttl(row: TableRow): Duration {
    if (!this.#times.has(row, "ttl")) return Number.POSITIVE_INFINITY;
    const { length } = this.#times.span(row, "ttl");
    return length || failAt(row, this.#table.index("ttl"), "expected a duration longer than 0 s, or never");
  }

  #node(row: TableRow): number {
    const id = nodeIdIn(this.#table.text(row, "node")) ?? this.#table.refuse(row, "node", "the id of a node");
    const found = this.#options.names.seek(id);
    return typeof found === "string" ? failAt(row, this.#table.index("node"), found) : id;
  }
}

const maxRemembered = 10_000;

const sizeField = size(0, maxValueSize);
