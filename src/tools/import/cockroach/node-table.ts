import { isComment, isDecoration } from "../../../scenario/table/rows.ts";
import { cellsOf, type Separator, separators, splitLine } from "../../../scenario/table/split-line.ts";
import { show } from "../../../scenario/written.ts";
import { areClusterColumns, columnName, observeRow } from "./cluster-rows.ts";
import type { ClusterObserver } from "./observer.ts";

/**
 * Finds tables about the nodes of a cluster among other lines, as the SQL shell, debug zips and spreadsheets have them:
 * with any usual separator, or as records of one field a line.
 */
export class NodeTable {
  readonly #observer: ClusterObserver;
  #table: { readonly separator: Separator; readonly columns: readonly string[] } | null = null;
  #record: Map<string, string> | null = null;
  /** The lines of a row whose last cell is not closed yet. */
  #open: string[] = [];

  constructor(observer: ClusterObserver) {
    this.#observer = observer;
  }

  /** Returns how many rows the line completes. */
  read(line: string): number {
    if (/^\s*-\[ RECORD \d+ \]/.test(line)) {
      const rows = this.end();
      this.#record = new Map();
      return rows;
    }
    const [, name, value = ""] = this.#record === null ? [] : (/^(\w*)\s*\| ?(.*)$/.exec(line.trimStart()) ?? []);
    if (name !== undefined) {
      if (name !== "") this.#record?.set(columnName(name), value.trim());
      return 0;
    }
    if (/^\s*\(\d+ rows?\)\s*$/.test(line)) return this.end();
    const rows = this.#endRecord();
    if (this.#open.length === 0 && (isDecoration(line) || isComment(line) || this.#readHeader(line))) return rows;
    return rows + this.#readRow(line);
  }

  /** To be called after the last line; returns how many rows that completes. */
  end(): number {
    const [unclosed] = this.#open.splice(0);
    if (unclosed !== undefined)
      this.#observer.skip(`a table from ${show(unclosed)} on: a quotation mark is not closed`);
    this.#table = null;
    return this.#endRecord();
  }

  #endRecord(): number {
    const record = this.#record;
    this.#record = null;
    return record !== null && areClusterColumns([...record.keys()]) && observeRow(record, this.#observer) ? 1 : 0;
  }

  #readHeader(line: string): boolean {
    // Logs are long, and few of their lines are worth splitting.
    if (line.length > maxHeader || !/(?:^|[\s,;|│"_])(?:node)?id(?:$|[\s,;|│"])/i.test(line)) return false;
    for (const separator of headerSeparators) {
      const columns = cellsOf(line, separator).map(columnName);
      // Between spaces, a query has the names of the columns, too.
      if (!areClusterColumns(columns) || columns.some((name) => /(?:^|_)select(?:_|$)/.test(name))) continue;
      this.#table = { separator, columns };
      return true;
    }
    return false;
  }

  #readRow(line: string): number {
    if (this.#table === null) return 0;
    const { separator, columns } = this.#table;
    const isOpen = this.#open.length > 0;
    const fields =
      isOpen && !line.replaceAll('""', "").includes('"')
        ? null
        : splitLine([...this.#open, line].join("\n"), separator);
    // The SQL shell quotes nothing between bars, where JSON has quotation marks of its own.
    if (!Array.isArray(fields) && separator !== "|" && (fields?.isOpen ?? true)) {
      if (this.#open.push(line) > maxLinesOfRow) this.end();
      return 0;
    }
    this.#open = [];
    const cells = Array.isArray(fields)
      ? fields.map(({ text }) => text)
      : line.split(separator).map((cell) => cell.trim());
    if (observeRow(rowOf(columns, cells), this.#observer)) return 1;
    // A row without an id goes on with a long cell of the row above, or is empty. What has other cells, or no digit, is
    // no row.
    const id = cells[columns.findIndex((name) => /^(?:node_|source_)?id$/.test(name))];
    if (cells.length > 1 && id === "") return 0;
    if (cells.length === columns.length && /\d/.test(line) && separator !== " ")
      this.#observer.skip(`the row ${show(line.trim())}: it has no id`);
    else this.#table = null;
    return 0;
  }
}

/** Aligned columns come before single spaces, which split a heading of two words. */
const headerSeparators = [...separators.filter((separator) => separator !== " "), " " as const];

/** Characters. */
const maxHeader = 2000;

/** The metrics of a store are JSON of some thousand lines. */
const maxLinesOfRow = 20_000;

/** Cells by column. A locality whose commas are not quoted spills into the next cells. */
function rowOf(columns: readonly string[], cells: readonly string[]): Map<string, string> {
  const at = columns.indexOf("locality");
  let end = at + 1;
  while (at >= 0 && end - at <= cells.length - columns.length && cells[end]?.includes("=")) end++;
  const joined = at < 0 ? cells : [...cells.slice(0, at), cells.slice(at, end).join(), ...cells.slice(end)];
  return new Map(columns.map((column, index) => [column, joined[index] ?? ""]));
}
