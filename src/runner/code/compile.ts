import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { compileFunction } from "node:vm";
import { decodedText } from "../../node/files/read-file.ts";
import { type ModuleParts, type ModuleRecord, rewriteModule, rewriteScript } from "./rewrite.ts";
import type { SourceFile } from "./syntax.ts";
import { compileTypeScript, isTypeScriptFile } from "./typescript.ts";

interface File {
  /** The absolute path. */
  readonly path: string;
  /** As JavaScript. */
  readonly source: SourceFile;
  /**
   * Whether it is TypeScript that tsc would make CommonJS of. Even with `import` and `export` it then has the variables
   * of CommonJS, and imports what `require` returns.
   */
  readonly targetsCommonJs: boolean;
}

export interface EsModule extends File {
  readonly record: ModuleRecord;
  /** Takes `import()`, `import.meta`, the globals and, if it has them, the variables of CommonJS. */
  readonly bind: (...values: unknown[]) => ModuleParts;
}

/** CommonJS or JSON. */
export interface Script extends File {
  readonly record?: undefined;
  /** Takes `import()` and the globals. The result takes the variables of CommonJS. */
  readonly bind: (...values: unknown[]) => (...variables: unknown[]) => void;
}

export type CompiledFile = EsModule | Script;

const commonJsVariables = ["exports", "require", "module", "__filename", "__dirname"];

/** Tells the file's format as Node.js does. Throws a `SyntaxError` whose stack has the place. */
export function compileFile(path: string, { name, text }: SourceFile, globals: readonly string[]): CompiledFile {
  const isTypeScript = isTypeScriptFile(path);
  const isModule = /\.m[jt]s$/.test(path) || (/\.[jt]s$/.test(path) && packageType(dirname(path)) === "module");
  const code = { name, text: text.replace(/^#!.*/, "") };
  const source = isTypeScript ? { name, text: compileTypeScript(code) } : code;
  const file = { path, source, targetsCommonJs: isTypeScript && !isModule };
  // The inner function lets the file declare any name. Its head has a line of its own, so lines keep their numbers.
  const compile = <Bind>(body: string, names: string[]) =>
    compileFunction(body, names, { filename: name, lineOffset: -1 }) as Bind;
  const asScript = (body: string): Script => ({
    ...file,
    bind: compile(`return function (${commonJsVariables.join()}) {\n${body}\n};`, ["import$", ...globals]),
  });
  const asModule = (): EsModule => {
    const { body, record } = rewriteModule(source);
    const names = ["import$", "import$meta", ...globals, ...(file.targetsCommonJs ? commonJsVariables : [])];
    return { ...file, record, bind: compile(body, names) };
  };
  if (path.endsWith(".json")) return asScript(`module.exports = JSON.parse(${JSON.stringify(text)});`);
  if (isModule) return asModule();
  try {
    return asScript(rewriteScript(source));
  } catch (error) {
    if (path.endsWith(".cjs")) throw error;
    try {
      return asModule();
    } catch (moduleError) {
      throw /^\s*(?:import|export)\b(?!\s*\()/m.test(source.text) ? moduleError : error;
    }
  }
}

/** The `type` in the nearest package.json. */
function packageType(folder: string): unknown {
  if (basename(folder) === "node_modules") return undefined;
  const manifest = join(folder, "package.json");
  if (!existsSync(manifest)) return dirname(folder) === folder ? undefined : packageType(dirname(folder));
  try {
    return JSON.parse(decodedText(readFileSync(manifest))).type;
  } catch (cause) {
    throw new Error(`cannot read ${manifest} as JSON`, { cause });
  }
}
