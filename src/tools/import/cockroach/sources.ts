import { isRecord } from "../../../kernel/json.ts";
import { countOf } from "../../../kernel/words.ts";
import { ObservationError } from "./cluster.ts";
import { areClusterColumns, columnName, observeRow } from "./cluster-rows.ts";
import { gossipValueReader } from "./gossip-values.ts";
import { observeInfoStatus } from "./info-status.ts";
import { idIn, parseExactJson, recordIn, textIn } from "./json-values.ts";
import { observeNodeStatus } from "./node-status.ts";
import { NodeTable } from "./node-table.ts";
import type { ClusterObserver } from "./observer.ts";
import { StatusLog } from "./status-log.ts";

/**
 * Feeds the observer with all gossip data found in a text: JSON of `/_status/gossip/N` and `/_status/nodes`, the lines
 * of `debug gossip-values`, logs, tables of nodes, and all of these in one. Returns what it found, in words; null for
 * nothing. Throws `ObservationError` for JSON that is broken, unless there is something else to use.
 */
export function observeText(text: string, observer: ClusterObserver): string | null {
  if (text.slice(0, 4096).includes("\0")) return null;
  const reader = new TextReader(observer);
  const problems: string[] = [];
  for (const part of partsOf(unwrapped(text))) {
    if (typeof part === "string") reader.readLines(part);
    else if ("problem" in part) problems.push(part.problem);
    else reader.readJson(part.json);
  }
  const words = reader.end();
  if (words === null && problems[0] !== undefined) throw new ObservationError(problems[0]);
  for (const problem of problems) observer.skip(problem);
  return words;
}

/**
 * Without the quote marks of mails and issues, the colours of terminals, and what kubectl, Docker and journalctl put
 * before the lines of a log in JSON.
 */
function unwrapped(text: string): string {
  const unquoted = /^> ?[{["\d]/m.test(text) ? text.replace(/^(?:> ?)+/gm, "") : text;
  return unquoted.replace(colours, "").replace(/^[^\s{"][^\n{"]{0,300}\s(?=\{"(?:[^\n]*")?message": ?")/gm, "");
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: they begin with the escape character
const colours = /\u001b\[[\d;]*m/g;

/**
 * An entry of a log in JSON, the compact one too, or a line as Docker keeps it: as the text of a plain log. Empty for
 * other JSON.
 */
function logLineIn(json: unknown): string {
  const message = textIn(json, "message");
  if (message === "") return textIn(json, "stream") === "" ? "" : textIn(json, "log");
  const node = textIn(recordIn(json, "tags"), "n") || idIn(json, "nodeId") || idIn(json, "N");
  const version = textIn(json, "version") || textIn(json, "v");
  return [...(version === "" ? [] : [`CockroachDB ${version}\n`]), ...(node ? [`[n${node}] `] : []), message].join("");
}

/** In milliseconds since 1970; null if the entry has none. */
function logTimeIn(json: unknown): number | null {
  return Math.floor(1000 * Number(textIn(json, "timestamp") || textIn(json, "t"))) || null;
}

/** A row of a table as the SQL shell writes it with `--format=json`. */
function observeJsonRow(json: unknown, observer: ClusterObserver): boolean {
  if (!isRecord(json) || !areClusterColumns(Object.keys(json).map(columnName))) return false;
  const cells = Object.entries(json).map(([column, value]): [string, string] => [
    columnName(column),
    typeof value === "string" ? value : (JSON.stringify(value) ?? ""),
  ]);
  return observeRow(new Map(cells), observer);
}

/** Passes the parts of one text to the readers of each format, and counts what they find. */
class TextReader {
  readonly #observer: ClusterObserver;
  readonly #readValues: (line: string) => number;
  readonly #log: StatusLog;
  readonly #table: NodeTable;
  readonly #counts = new Map<string, number>();

  constructor(observer: ClusterObserver) {
    this.#observer = observer;
    this.#readValues = gossipValueReader(observer);
    this.#log = new StatusLog(observer);
    this.#table = new NodeTable(observer);
  }

  readJson(json: unknown, depth = 0): void {
    if (Array.isArray(json)) {
      for (const item of json) if (isRecord(item)) this.readJson(item, depth);
      return;
    }
    const infos = observeInfoStatus(json, this.#observer);
    if (infos !== null) this.#found("info", infos);
    const nodes = observeNodeStatus(json, this.#observer);
    if (nodes !== null) this.#found("node", nodes);
    if (infos !== null || nodes !== null) return;
    if (observeJsonRow(json, this.#observer)) {
      this.#found("table row");
      return;
    }
    const message = logLineIn(json);
    if (message !== "") this.readLines(message, logTimeIn(json));
    else if (isRecord(json) && depth < maxDepth) this.readJson(Object.values(json), depth + 1);
  }

  readLines(text: string, time: number | null = null): void {
    for (const line of text.replace(/[\u00a0\u202f]/g, " ").split(/\r\n|\n|\r/)) {
      if (line === "" || line.length > maxLine) continue;
      const values = this.#readValues(line);
      if (values > 0) this.#found("gossip value", values);
      else if (this.#log.read(line, time)) this.#found("log line");
      else this.#foundRows(this.#table.read(line));
    }
  }

  /** Returns what was found, in words; null for nothing. */
  end(): string | null {
    this.#log.end();
    this.#foundRows(this.#table.end());
    return [...this.#counts].map(([what, count]) => countOf(count, what)).join(", ") || null;
  }

  #found(what: string, count = 1): void {
    this.#counts.set(what, (this.#counts.get(what) ?? 0) + count);
  }

  #foundRows(count: number): void {
    if (count > 0) this.#found("table row", count);
  }
}

/** Snapshots of several nodes may be anywhere in a document, such as in a mapping by node. */
const maxDepth = 3;

/** The connectivity of thousands of nodes is one line. */
const maxLine = 1_000_000;

/**
 * JSON documents, and the text between them. A document begins a line; what people paste has prompts, headers and
 * fences around it.
 */
function* partsOf(text: string): Generator<string | Document> {
  const begin = /^[\t \uFEFF]*(?=[{[]\s*(?:["{[\]}]|$))/gm;
  let from = 0;
  let failures = 0;
  for (let match = begin.exec(text); match !== null && failures < maxFailures; match = begin.exec(text)) {
    const start = match.index + match[0].length;
    const document = documentAt(text, start);
    // A log may have a part of anything in it.
    const isApplicable = text.slice(0, start).trim() === "" || /^\{\s*"infos"/.test(text.slice(start, start + 100));
    if ("problem" in document && !isApplicable) {
      begin.lastIndex = start + 1;
      failures++;
      continue;
    }
    yield text.slice(from, match.index);
    yield document;
    from = document.end;
    begin.lastIndex = from;
  }
  yield text.slice(from);
}

/** Each of them costs a look at the rest of the text. */
const maxFailures = 100;

type Document = ({ readonly json: unknown } | { readonly problem: string }) & { readonly end: number };

function documentAt(text: string, start: number): Document {
  const end = endOfDocument(text, start);
  if (end === null) {
    const next = text.slice(start + 1).search(/^\{\s*"infos"/m);
    const problem = `line ${lineAt(text, start)}: JSON that is cut off: its end is missing`;
    return { problem, end: next < 0 ? text.length : start + 1 + next };
  }
  const document = text.slice(start, end);
  try {
    return { json: parseExactJson(document), end };
  } catch {
    return { problem: `line ${lineAt(text, start + offsetOfMistake(document))}: this is not valid JSON`, end };
  }
}

/** Behind the bracket that closes the one at `start`; null when there is none. */
function endOfDocument(text: string, start: number): number | null {
  const token = /["{}[\]]/g;
  token.lastIndex = start;
  let depth = 0;
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    const [mark] = match;
    if (mark === '"') {
      const end = endOfString(text, match.index);
      if (end === null) return null;
      token.lastIndex = end;
    } else if (mark === "{" || mark === "[") depth++;
    else if (--depth === 0) return token.lastIndex;
  }
  return null;
}

/** Behind the quotation mark that closes the one at `start`. */
function endOfString(text: string, start: number): number | null {
  for (let at = start + 1; at < text.length; at++) {
    const character = text[at];
    if (character === "\\") at++;
    else if (character === '"') return at + 1;
  }
  return null;
}

/** Where the first thing stands that JSON does not know; 0 where it is the order that is wrong. */
function offsetOfMistake(document: string): number {
  const token = /\s*(?:"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*|true|false|null|[{}[\],:])|\s*$/y;
  while (token.lastIndex < document.length) {
    const at = token.lastIndex;
    if (!token.test(document)) return at + (/^\s*/.exec(document.slice(at, at + 100))?.[0].length ?? 0);
  }
  return 0;
}

function lineAt(text: string, offset: number): number {
  let line = 1;
  for (let at = text.indexOf("\n"); at >= 0 && at < offset; at = text.indexOf("\n", at + 1)) line++;
  return line;
}
