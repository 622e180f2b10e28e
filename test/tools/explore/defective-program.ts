import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "rolldown";
import type { Defect } from "./defects.ts";

const root = fileURLToPath(new URL("../../../", import.meta.url));

/** Compiles a module of this folder with a defect in what it imports. */
export class DefectivePrograms {
  readonly #folder = mkdtempSync(join(tmpdir(), "gossipsim-defects-"));
  #count = 0;

  constructor() {
    symlinkSync(join(root, "node_modules"), join(this.#folder, "node_modules"), "junction");
  }

  /** Throws when there is not exactly one place to change. */
  async load<Module>(module: string, { file, from, to }: Defect): Promise<Module> {
    const path = join(root, "src", file);
    const places = readFileSync(path, "utf8").split(from).length - 1;
    if (places !== 1) throw new Error(`${file} has ${places} places with ${from}`);
    const { output } = await build({
      cwd: root,
      input: join("test/tools/explore", module),
      platform: "node",
      // Packages, which are the same in all programs.
      external: /^[^./]/,
      write: false,
      output: { codeSplitting: false },
      logLevel: "silent",
      plugins: [{ name: "defect", transform: (code, id) => (id === path ? code.replace(from, () => to) : null) }],
    });
    const program = join(this.#folder, `${++this.#count}.mjs`);
    writeFileSync(program, output[0].code);
    return import(pathToFileURL(program).href);
  }

  close(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
