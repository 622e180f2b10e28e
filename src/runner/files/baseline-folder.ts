import { accessSync, constants, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { fileError } from "../../node/files/file-error.ts";
import { readTextFile, sizeLimit } from "../../node/files/read-file.ts";
import {
  type Baseline,
  BaselineError,
  parseBaseline,
  recordedByOf,
  serializeBaseline,
} from "../../report/check/baseline.ts";
import {
  type BaselineTable,
  parseBaselineTable,
  serializeBaselineTable,
  shortRecord,
} from "../../report/check/baseline-table.ts";
import type { Recorded } from "../../report/run/record.ts";
import { waitingForLock } from "./lock.ts";
import { isOwnFile } from "./own-files.ts";
import { leftoversOf, temporaryName } from "./temporary-names.ts";
import { writingTo } from "./writing-to.ts";

/**
 * The baselines of a project: one file for each scenario, named after it, and a row for those that `table.txt` lists.
 */
export class BaselineFolder {
  /** The folder's path, as shown in messages. */
  readonly shown: string;
  readonly #path: string;
  readonly #table: BaselineTable;
  readonly #nameOf: (scenario: string) => string;

  /** With `file`, that file in the folder is the only baseline, whatever the scenario's name. */
  constructor(folder: string, cwd: string, file?: string) {
    this.shown = folder.replace(/[/\\]+$/, "");
    this.#path = resolve(cwd, folder);
    this.#nameOf = (scenario) => file ?? `${scenario}.yaml`;
    this.#table = file === undefined ? this.#readTable() : emptyTable;
  }

  /** The path of a scenario's baseline, as shown in messages. */
  fileOf(scenario: string): string {
    return `${this.shown}/${this.#table.records.has(scenario) ? table : this.#nameOf(scenario)}`;
  }

  /** The part of a record that the baseline of this scenario contains. */
  heldOf(record: Recorded): Recorded {
    return this.#table.records.has(record.scenario) ? shortRecord(record, this.#table) : record;
  }

  /** Null when there is none. Throws `BaselineError` when it cannot be read or belongs to another scenario. */
  read(scenario: string): Baseline | null {
    const row = this.#table.records.get(scenario);
    if (row !== undefined) return row.runs.length === 0 ? null : row;
    const text = this.#text(this.#nameOf(scenario));
    if (text === null) return null;
    const recorded = this.#parse(text, this.#nameOf(scenario));
    if (recorded.scenario === scenario) return recorded;
    throw new BaselineError(`it belongs to another scenario, ${recorded.scenario}`);
  }

  /** Recording again replaces a damaged baseline, but no file of the user's, such as the scenario itself. */
  #parse(text: string, file: string): Baseline {
    try {
      return parseBaseline(text);
    } catch (error) {
      if (isOwnFile(join(this.#path, file), "baseline")) throw error;
      throw new BaselineError("it is not a baseline; move it away, or keep the baselines in another folder", false);
    }
  }

  /** The command that recorded a scenario's baseline file; null without one. Throws `BaselineError`. */
  recordedBy(scenario: string): string | null {
    return this.isInTable(scenario) ? null : recordedByOf(this.#text(this.#nameOf(scenario)) ?? "");
  }

  isInTable(scenario: string): boolean {
    return this.#table.records.has(scenario);
  }

  #readTable(): BaselineTable {
    try {
      const text = this.#text(table);
      return text === null ? emptyTable : parseBaselineTable(text);
    } catch (error) {
      if (!(error instanceof BaselineError)) throw error;
      throw new UserError(`${this.shown}/${table}: ${error.message}`);
    }
  }

  #text(file: string): string | null {
    try {
      return readTextFile(join(this.#path, file), sizeLimit.baseline);
    } catch (error) {
      const { cause, message } = error as Error;
      if ((cause as NodeJS.ErrnoException | undefined)?.code === "ENOENT") return null;
      throw new BaselineError(message, false);
    }
  }

  /** Names of the scenarios that have a baseline here. */
  scenarios(): string[] {
    try {
      const names = readdirSync(this.#path).filter((name) => name.endsWith(".yaml") && !name.startsWith("."));
      return [...names.map((name) => name.slice(0, -".yaml".length)), ...this.#table.records.keys()].sort();
    } catch {
      return [];
    }
  }

  /** Creates the folder. Throws `UserError` unless files can be written to it. */
  prepare(): void {
    writingTo(this.shown, () => {
      mkdirSync(this.#path, { recursive: true });
      accessSync(this.#path, constants.W_OK | constants.X_OK);
    });
  }

  /**
   * Writes several baselines, all or none: first under temporary names, then renamed into place once all are written.
   * With concurrent writers the last one wins, scenario by scenario. Throws `UserError`.
   */
  write(baselines: readonly { readonly record: Baseline; readonly recordedBy: string }[]): void {
    const rows = new Map<string, Recorded>();
    const texts = new Map<string, string>();
    for (const { record, recordedBy } of baselines) {
      if (this.isInTable(record.scenario)) rows.set(record.scenario, record);
      else texts.set(this.#nameOf(record.scenario), serializeBaseline(record, recordedBy));
    }
    if (rows.size === 0) this.#writeFiles(texts);
    else
      waitingForLock(join(this.#path, table), `${this.shown}/${table}`, () => {
        // Another process may have recorded other rows during the runs.
        const records = new Map([...this.#readTable().records, ...rows]);
        this.#writeFiles(texts.set(table, serializeBaselineTable({ ...this.#table, records })));
      });
  }

  #writeFiles(texts: ReadonlyMap<string, string>): void {
    const files = [...texts].map(([file, text]) => {
      const path = join(this.#path, file);
      return { path, temporary: temporaryName(path, "new"), text };
    });
    try {
      for (const { path, temporary, text } of files) {
        for (const leftover of leftoversOf(path)) rmSync(leftover.path, { force: true });
        writeFileSync(temporary, text, { flag: "wx" });
      }
      for (const { path, temporary } of files) renameSync(temporary, path);
    } catch (error) {
      for (const { temporary } of files) rmSync(temporary, { force: true });
      throw fileError(error, `cannot write to ${this.shown}`);
    }
  }
}

const table = "table.txt";
const emptyTable: BaselineTable = { metrics: [], records: new Map() };
