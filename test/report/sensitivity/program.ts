import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Recorded } from "../../../src/report/run/record.ts";
import type { ProgramChange } from "./changes.ts";

const repository = fileURLToPath(new URL("../../../", import.meta.url));

/** Copies of the built program with one change each, in a folder of their own. */
export class Workshop {
  readonly #folder = mkdtempSync(join(tmpdir(), "gossipsim-sensitivity-"));
  #copies = 0;

  constructor() {
    symlinkSync(join(repository, "node_modules"), join(this.#folder, "node_modules"), "junction");
    writeFileSync(join(this.#folder, "package.json"), '{ "type": "module" }');
  }

  /** With `change` made, or as it is. Throws when there is not exactly one place to change. */
  async program(change: Pick<ProgramChange, "file" | "from" | "to"> | null): Promise<Program> {
    const folder = join(this.#folder, `dist-${++this.#copies}`);
    cpSync(join(repository, "dist"), folder, {
      recursive: true,
      filter: (path) => !/dist.(?:bundle|types)$/.test(path),
    });
    if (change !== null) {
      const file = join(folder, change.file);
      const parts = readFileSync(file, "utf8").split(change.from);
      if (parts.length !== 2) throw new Error(`${change.file} has ${parts.length - 1} places with ${change.from}`);
      writeFileSync(file, parts.join(change.to));
    }
    return loadProgram(folder);
  }

  close(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** Runs a scenario with each seed and keeps what a baseline would. */
export type Program = (text: string, seeds: readonly number[]) => Recorded[];

async function loadProgram(folder: string): Promise<Program> {
  const load = (file: string) => import(pathToFileURL(join(folder, file)).href);
  const { parseScenario } = await load("scenario/parse.js");
  const { simulateSeed } = await load("runner/simulate.js");
  const { buildReport } = await load("report/run/report.js");
  const { recordOf } = await load("report/run/record.js");
  return (text, seeds) => {
    const scenario = parseScenario({ file: "scenario.yaml", text, read: () => "" });
    return seeds.map((seed) => {
      const { run } = simulateSeed({ scenario, seed, wire: "counted" }, () => {});
      return recordOf(buildReport(scenario, [run]));
    });
  };
}
