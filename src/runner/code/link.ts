// Finds the variable behind each import before any module runs, as "Source Text Module Records" in ECMA-262 describes.

import { types } from "node:util";
import { suggestion } from "../../scenario/nearest-name.ts";
import type { CompiledFile, EsModule } from "./compile.ts";
import type { ImportEntry, ModuleRequest } from "./rewrite.ts";
import { library, placed, placeIn } from "./syntax.ts";
import { isTypeScriptFile } from "./typescript.ts";

/** What Node.js loads itself, once for all simulated processes. */
export interface SharedModule {
  readonly load: () => unknown;
}

export type Target = CompiledFile | SharedModule;

/** Throws if there is no such module. */
export type Resolver = (specifier: string, importer: string, isImport: boolean) => Target;

/** What `require` returns, as an ES module sees it. */
export interface ForeignModule {
  readonly record?: undefined;
  readonly target: Target;
  /** Whether it is imported by TypeScript that targets CommonJS, which honours `__esModule`. */
  readonly isRequired: boolean;
}

export type Module = EsModule | ForeignModule;

export interface Binding {
  readonly module: Module;
  /** The index of an ES module's getter, the name of a foreign module's export, or null for the namespace. */
  readonly key: number | string | null;
}

export interface ModuleLinks {
  /** One for each of the module's requests, and one for each of its imports. */
  readonly dependencies: readonly Module[];
  readonly bindings: readonly Binding[];
  /** Names that can be checked only once their module has been loaded. */
  readonly unchecked: readonly (readonly [ForeignModule, ImportEntry])[];
}

export class Linker {
  readonly #resolve: Resolver;
  readonly #links = new Map<EsModule, ModuleLinks>();
  readonly #requested = new Map<ModuleRequest, Module>();
  readonly #foreign = { required: new Map<Target, ForeignModule>(), imported: new Map<Target, ForeignModule>() };
  readonly #exports = new Map<Module, ReadonlyMap<string, Binding>>();
  readonly #names = new Map<Module, ReadonlySet<string>>();

  constructor(resolve: Resolver) {
    this.#resolve = resolve;
  }

  /** The module that `import` gives the importer. */
  imported(importer: CompiledFile, { specifier, type }: Omit<ModuleRequest, "offset">): Module {
    const target = this.#resolve(specifier, importer.path, true);
    const isJson = "path" in target ? target.path.endsWith(".json") : specifier.endsWith(".json");
    if (type !== (isJson ? "json" : undefined) && !isTypeScriptFile(importer.path))
      throw new TypeError(`${specifier} ${isJson ? 'needs `with { type: "json" }`' : `is not of type "${type}"`}`);
    if (isEsModule(target)) return target;
    const isRequired = importer.targetsCommonJs;
    return this.#foreign[isRequired ? "required" : "imported"].getOrInsert(target, { target, isRequired });
  }

  /** Throws, with the place, if the module or any that it imports asks for a module or an export that does not exist. */
  linksOf(module: EsModule, visited = new Set<Module>()): ModuleLinks {
    const known = this.#links.get(module);
    if (known !== undefined) return known;
    visited.add(module);
    const { requests, imports, exports } = module.record;
    const dependencies = requests.map((request) => {
      const dependency = this.#requestedBy(module, request);
      try {
        if (dependency.record && !visited.has(dependency)) this.linksOf(dependency, visited);
      } catch (error) {
        throw throughImport(error, module, request);
      }
      return dependency;
    });
    // TypeScript may pass on a type as if it were a value, so there only the import of such a name fails.
    const passedOn = isTypeScriptFile(module.path)
      ? []
      : [...exports.values()].filter((one) => typeof one !== "number");
    const entries = [...imports, ...passedOn];
    const bindings = entries.map((entry) => {
      const found = this.#follow(module, entry, []);
      if (found !== null && found !== "ambiguous") return found;
      const known = found === null ? [...this.exportsOf(this.#requestedBy(module, entry.request)).keys()] : null;
      throw new MissingExport(module, entry, known);
    });
    const unchecked = entries.flatMap((entry) => {
      const from = this.#requestedBy(module, entry.request);
      return !from.record && isOpen(from) && entry.name !== null ? [[from, entry] as const] : [];
    });
    const links = { dependencies, bindings: bindings.slice(0, imports.length), unchecked };
    this.#links.set(module, links);
    return links;
  }

  #requestedBy(importer: EsModule, request: ModuleRequest): Module {
    return this.#requested.getOrInsertComputed(request, () => {
      try {
        return this.imported(importer, request);
      } catch (error) {
        // A syntax error has its place in the imported file.
        if (Object(error).name !== "SyntaxError") Object(error).stack = String(error);
        throw throughImport(error, importer, request);
      }
    });
  }

  /** Leaves out the names on which several `export *` disagree. */
  exportsOf(module: Module): ReadonlyMap<string, Binding> {
    return this.#exports.getOrInsertComputed(module, () => {
      const all = [...this.#namesOf(module)].map((name) => [name, this.#export(module, name, [])] as const);
      return new Map(all.flatMap(([name, found]) => (found === null || found === "ambiguous" ? [] : [[name, found]])));
    });
  }

  #follow(importer: EsModule, { request, name }: ImportEntry, asked: Binding[]): Binding | null | "ambiguous" {
    const module = this.#requestedBy(importer, request);
    return name === null || (!module.record && isOpen(module))
      ? { module, key: name }
      : this.#export(module, name, asked);
  }

  #export(module: Module, name: string, asked: Binding[]): Binding | null | "ambiguous" {
    if (!module.record) return this.#namesOf(module).has(name) ? { module, key: name } : null;
    if (asked.some((one) => one.module === module && one.key === name)) return null;
    asked.push({ module, key: name });
    const own = module.record.exports.get(name);
    if (own !== undefined) return typeof own === "number" ? { module, key: own } : this.#follow(module, own, asked);
    if (name === "default") return null;
    let result: Binding | null = null;
    for (const request of module.record.starExports) {
      const found = this.#export(this.#requestedBy(module, request), name, asked);
      if (found === "ambiguous") return found;
      if (found && result && (found.module !== result.module || found.key !== result.key)) return "ambiguous";
      result ??= found;
    }
    return result;
  }

  #namesOf(module: Module): ReadonlySet<string> {
    return this.#names.getOrInsertComputed(module, () => {
      const modules = new Set([module]);
      for (const one of modules)
        if (one.record) for (const request of one.record.starExports) modules.add(this.#requestedBy(one, request));
      const all = [...modules].flatMap((one) => {
        const own = one.record ? [...one.record.exports.keys()] : this.#foreignNames(one.target);
        return one === module ? own : own.filter((name) => name !== "default");
      });
      return new Set(all);
    });
  }

  /** Node.js finds the names of CommonJS in its text. */
  #foreignNames(target: Target): string[] {
    if ("load" in target) return namesIn(target.load());
    const [files, names] = [new Set([target]), ["default"]];
    for (const { path, source } of files) {
      if (path.endsWith(".json")) continue;
      try {
        const { exports, reexports } = library("cjs-module-lexer").parse(source.text);
        names.push(...exports);
        for (const specifier of reexports) {
          const next = this.#resolve(specifier, path, false);
          if ("path" in next) files.add(next);
        }
      } catch {
        // If the flaw matters, it is reported when the file runs.
      }
    }
    return names;
  }
}

/** TypeScript that imports, but sets `module.exports`, does not count. */
export function isEsModule(target: Target): target is EsModule {
  if ("load" in target || !target.record) return false;
  const { usesCommonJsExports, exports, starExports } = target.record;
  return !(target.targetsCommonJs && usesCommonJsExports && exports.size + starExports.length === 0);
}

/** Whether any property that the module turns out to have may be imported. */
export function isOpen({ target, isRequired }: ForeignModule): boolean {
  return isRequired || "load" in target;
}

/** The names that can be imported from what `require` has returned. */
export function namesIn(exports: unknown): string[] {
  const names = Object.keys(Object(exports));
  // `require` adds `__esModule` to a namespace.
  return types.isModuleNamespaceObject(exports) ? names.filter((name) => name !== "__esModule") : [...names, "default"];
}

/** Adds the import to the error's stack, since no call stands for it. */
export function throughImport(error: unknown, { source }: EsModule, { offset }: ModuleRequest): unknown {
  if (error instanceof Error) Reflect.set(error, "stack", `${error.stack}\n    at ${placeIn(source, offset)}`);
  return error;
}

export class MissingExport extends SyntaxError {
  /** `known` is null for a name that is ambiguous. */
  constructor(importer: EsModule, { request, name, offset }: ImportEntry, known: readonly string[] | null) {
    const reason = known === null ? ", since several of its `export *` have one" : suggestion(String(name), known);
    super(`${request.specifier} has no export named "${name}"${reason}`);
    placed(this, placeIn(importer.source, offset));
  }
}
