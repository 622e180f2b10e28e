import { createRequire } from "node:module";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { compileFunction } from "node:vm";
import { assertDefined } from "../../kernel/assert.ts";
import * as gossipExports from "../../node/app/public.ts";
import { resolvePath } from "../../scenario/file-path.ts";
import type { ModuleCode } from "../../scenario/workload/settings.ts";

/** Values that stand in for the global ones of these names. */
export type Globals = Readonly<Record<string, unknown>>;

type Compiled = (...values: unknown[]) => () => void;

/**
 * The files of an application, which can be evaluated any number of times: each simulated process gets module variables
 * of its own, as a real one has. `import` could not do that, nor would it ever free a module, nor take it from a
 * queue's message. So the files are rewritten as functions, line for line. Packages are loaded by Node.js, once.
 */
export class ModuleGraph {
  readonly #code: ModuleCode;
  readonly #compiled = new Map<string, Compiled>();

  constructor(code: ModuleCode) {
    this.#code = code;
  }

  /** The exports of the entry. Every call must name the same `globals`. */
  evaluate(globals: Globals): unknown {
    const modules = new Map<string, { exports: unknown }>();
    const load = (path: string, text: string): unknown => {
      let module = modules.get(path);
      if (module !== undefined) return module.exports;
      module = { exports: path.endsWith(".json") ? JSON.parse(text) : {} };
      modules.set(path, module);
      if (path.endsWith(".json")) return module.exports;
      const require = (specifier: string) => this.#require(path, specifier, load);
      const meta = { url: pathToFileURL(this.#fileOf(path)).href };
      this.#compile(path, text, Object.keys(globals))(
        module,
        module.exports,
        require,
        meta,
        ...Object.values(globals),
      )();
      return module.exports;
    };
    const [entry] = this.#code.files;
    return entry === undefined ? undefined : load(entry.path, entry.text);
  }

  #require(importer: string, specifier: string, load: (path: string, text: string) => unknown): unknown {
    if (specifier === "gossipsim/gossip") return gossipModule;
    if (!/^\.\.?\//.test(specifier)) return createRequire(this.#fileOf(importer))(specifier);
    const wanted = resolvePath(importer, specifier);
    const file = this.#code.files.find(({ path }) => path === wanted);
    if (file !== undefined) return load(file.path, file.text);
    throw new Error(`cannot import ${specifier}: expected the name of a file that can be read, with its extension`);
  }

  #compile(path: string, text: string, globals: readonly string[]): Compiled {
    let compiled = this.#compiled.get(path);
    if (compiled === undefined) {
      const filename = resolvePath(this.#code.folder, path);
      // The inner function lets the file declare any name. Its head has a line of its own, so that lines and columns
      // stay.
      const body = `return function () {\n${commonJs(filename, text)}\n};`;
      const names = ["module", "exports", "require", metaName, ...globals];
      compiled = compileFunction(body, names, { filename, lineOffset: -1 }) as Compiled;
      this.#compiled.set(path, compiled);
    }
    return compiled;
  }

  #fileOf(path: string): string {
    return resolve(this.#code.folder, path);
  }
}

/** As long as `import.meta`. */
const metaName = "import$meta";

const gossipModule = {
  ...gossipExports,
  Gossip: {
    start(): never {
      throw new Error("a simulated application gets its node as an argument; start real nodes from another file");
    },
  },
};

/** Throws a `SyntaxError` with `loc`. */
function commonJs(file: string, text: string): string {
  // Only scenarios with a module pay for loading it.
  const { transform } = createRequire(import.meta.url)("sucrase") as typeof import("sucrase");
  const source = text.replace(/^\uFEFF/, "").replace(/^#!.*/, "");
  const isTypeScript = /\.[cm]?ts$/.test(file);
  const transforms = isTypeScript ? (["typescript", "imports"] as const) : (["imports"] as const);
  try {
    return transform(withMetaRenamed(source, isTypeScript), { transforms: [...transforms], disableESTransforms: true })
      .code;
  } catch (cause) {
    const { message, loc } = cause as Error & { loc?: { line: number; column: number } };
    const error = new SyntaxError(message.replace(/ \(\d+:\d+\)$/, ""), { cause });
    throw Object.assign(error, { stack: `${error}\n    at ${file}:${loc?.line ?? 1}:${loc?.column ?? 1}` });
  }
}

/** A function cannot use `import.meta`. It is found among the tokens, so that strings and comments stay as they are. */
function withMetaRenamed(source: string, isTypeScript: boolean): string {
  if (!/\bmeta\b/.test(source)) return source;
  const { parse } = createRequire(import.meta.url)("sucrase/dist/parser") as SucraseParser;
  const { tokens } = parse(source, false, isTypeScript, false);
  const textAt = (index: number) => source.slice(tokens[index]?.start ?? 0, tokens[index]?.end ?? 0);
  let renamed = "";
  let copied = 0;
  for (const [index, { start }] of tokens.entries()) {
    if (textAt(index) !== "import" || textAt(index + 1) !== "." || textAt(index + 2) !== "meta") continue;
    // A property that happens to be called `import`.
    if ([".", "?.", "#"].includes(textAt(index - 1))) continue;
    const { end } = assertDefined(tokens[index + 2]);
    renamed += source.slice(copied, start) + metaName + source.slice(start, end).replace(/[^\n]/g, "");
    copied = end;
  }
  return renamed + source.slice(copied);
}

type SucraseParser = typeof import("sucrase/dist/types/parser/index.js");
