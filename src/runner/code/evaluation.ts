import nodeModule, { createRequire } from "node:module";
import { dirname } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { types } from "node:util";
import { assertDefined } from "../../kernel/assert.ts";
import type { CompiledFile, EsModule, Script } from "./compile.ts";
import {
  type Binding,
  type ForeignModule,
  isEsModule,
  isOpen,
  type Linker,
  MissingExport,
  type Module,
  namesIn,
  type Resolver,
  type Target,
  throughImport,
} from "./link.ts";
import type { Getter } from "./rewrite.ts";
import { placed, placeIn } from "./syntax.ts";

/** What all evaluations of the same files have in common. */
export interface Sources {
  readonly linker: Linker;
  readonly resolve: Resolver;
  /** For `import.meta.resolve`. */
  readonly urlOf: (specifier: string, importer: string) => string;
  /** Whether `createRequire`, too, gives each evaluation modules of its own. */
  readonly isolatesPackages: boolean;
}

/** A module with the variables of one evaluation. */
interface Instance {
  readonly module: Module;
  state: "linked" | "running" | "waiting" | "done" | "failed";
  error?: unknown;
  /** How many modules had begun before it. */
  order?: number;
  /** An earlier module of its cycle of imports. To everybody else, the cycle ends when its first module does. */
  earlier?: Instance;
  /** Runs the body. The result is a promise if the module has a top-level `await`. */
  run: () => unknown;
  read: (key: number | string) => unknown;
  getters?: readonly Getter[];
  /** What `require` has returned for a foreign module, or the `module` of TypeScript that targets CommonJS. */
  exports?: unknown;
  namespace?: object;
  namespaceForRequire?: object;
}

/** A module that has a top-level `await`, or imports one that has, and has not finished. */
interface Wait {
  readonly awaited: readonly Instance[];
  hasStarted: boolean;
  readonly listeners: (() => void)[];
}

/** The modules of one simulated process. */
export class Evaluation {
  readonly #sources: Sources;
  readonly #globals: readonly unknown[];
  readonly #instances = new Map<Module, Instance>();
  /** A module comes after those that it waits for. */
  readonly #waits = new Map<Instance, Wait>();
  #begun = 0;
  /** `require.cache` */
  readonly #cache: Record<string, { exports: unknown }> = {};

  constructor(sources: Sources, globals: readonly unknown[]) {
    this.#sources = sources;
    this.#globals = globals;
  }

  require(target: Target): unknown {
    if ("load" in target) return this.#shared(target.load());
    if (!target.record) return this.#runScript(target);
    const instance = this.#link(target);
    this.#refuseAwait(instance, new Set());
    this.#evaluate(instance);
    if (!isEsModule(target)) return Object(instance.exports).exports;
    const namespace = this.#namespaceOf(instance) as Record<string, unknown>;
    if ("module.exports" in namespace) return namespace["module.exports"];
    if (!("default" in namespace) || "__esModule" in namespace) return namespace;
    // Node.js adds this mark for code that was compiled to CommonJS.
    instance.namespaceForRequire ??= namespaceWith([
      ...Object.keys(namespace).map((name) => [name, () => namespace[name]] as const),
      ["__esModule", () => true],
    ]);
    return instance.namespaceForRequire;
  }

  /** Allows top-level `await`. The namespace is wrapped, since it may have an export called `then`. */
  async import(module: Module): Promise<{ readonly exports: object }> {
    const instance = this.#link(module);
    // The importer goes on first, and the generator of a module with `await` gets to its `yield`.
    await undefined;
    this.#evaluate(instance);
    const root = rootOf(instance);
    const wait = this.#waits.get(root);
    if (wait !== undefined) await new Promise<void>((resolve) => wait.listeners.push(resolve));
    if (root.state === "failed") throw root.error;
    return { exports: this.#namespaceOf(instance) };
  }

  /** Makes the variables of a module and of all that it imports, and connects them. */
  #link(root: Module): Instance {
    const { linker } = this.#sources;
    const fresh = new Set(this.#instances.has(root) ? [] : [root]);
    for (const module of fresh)
      for (const next of module.record ? linker.linksOf(module).dependencies : [])
        if (!this.#instances.has(next)) fresh.add(next);
    const connections = [...fresh].map((module) =>
      module.record ? this.#addModule(module) : this.#addForeign(module),
    );
    for (const connect of connections) connect?.();
    return this.#instanceOf(root);
  }

  #instanceOf(module: Module): Instance {
    return assertDefined(this.#instances.get(module));
  }

  /** Returns what gives the module its imports. */
  #addModule(module: EsModule): () => void {
    const { bindings, unchecked } = this.#sources.linker.linksOf(module);
    const variables = module.targetsCommonJs ? this.#commonJsVariables(module.path) : [];
    const meta = module.record.hasImportMeta && this.#importMeta(module.path);
    const { receive, steps } = module.bind(this.#dynamicImport(module), meta, ...this.#globals, ...variables);
    const instance: Instance = {
      module,
      state: "linked",
      exports: variables[2],
      read: () => undefined,
      run: () => {
        for (const [from, entry] of unchecked) {
          const { exports, state } = this.#instanceOf(from);
          if (state === "done" && !hasExport(exports, String(entry.name)))
            throw new MissingExport(module, entry, namesIn(exports));
        }
        return body.next();
      },
    };
    const body = steps((getters) => {
      instance.getters = getters;
    });
    body.next();
    this.#instances.set(module, instance);
    return () => receive(bindings.map((binding) => this.#getterOf(binding)));
  }

  #addForeign(module: ForeignModule): undefined {
    const instance: Instance = {
      module,
      state: "linked",
      read: () => undefined,
      run: () => {
        const exports = this.require(module.target);
        const values = isOpen(module)
          ? Object(exports)
          : snapshotOf(exports, this.#sources.linker.exportsOf(module).keys());
        const hasOwnDefault = types.isModuleNamespaceObject(exports) || (module.isRequired && values.__esModule);
        instance.exports = exports;
        instance.read = (key) => (key === "default" && !hasOwnDefault ? exports : values[key]);
      },
    };
    this.#instances.set(module, instance);
  }

  #getterOf({ module, key }: Binding): Getter {
    const instance = this.#instanceOf(module);
    if (key === null) return () => this.#namespaceOf(instance);
    return typeof key === "number" ? assertDefined(instance.getters?.[key]) : () => instance.read(key);
  }

  #namespaceOf(instance: Instance): object {
    const { module } = instance;
    instance.namespace ??= namespaceWith(
      !module.record && isOpen(module)
        ? namesIn(instance.exports).map((name) => [name, () => instance.read(name)])
        : [...this.#sources.linker.exportsOf(module)].map(([name, binding]) => [name, this.#getterOf(binding)]),
    );
    return instance.namespace;
  }

  #refuseAwait({ module, state }: Instance, visited: Set<Module>): void {
    if (!module.record || state === "done" || visited.has(module)) return;
    visited.add(module);
    if (module.record.awaitsAt !== undefined) {
      const error = new SyntaxError("await is only valid in async functions, and in modules that a program imports");
      throw Object.assign(placed(error, placeIn(module.source, module.record.awaitsAt)), {
        code: "ERR_REQUIRE_ASYNC_MODULE",
      });
    }
    for (const next of this.#sources.linker.linksOf(module).dependencies)
      this.#refuseAwait(this.#instanceOf(next), visited);
  }

  /** Runs what the module imports and then the module, as far as no `await` is in the way. */
  #evaluate(instance: Instance): void {
    const failed = [instance, rootOf(instance)].find(({ state }) => state === "failed");
    if (failed !== undefined) throw failed.error;
    if (instance.state !== "linked") return;
    Object.assign(instance, { state: "running", order: this.#begun++ });
    try {
      const awaited = instance.module.record ? this.#evaluateImports(instance, instance.module) : [];
      if (awaited.length === 0 && instance.module.record?.awaitsAt === undefined) {
        instance.run();
        instance.state = "done";
        return;
      }
      const wait = { awaited, hasStarted: false, listeners: [] };
      instance.state = "waiting";
      this.#waits.set(instance, wait);
      this.#resume(instance, wait);
    } catch (error) {
      Object.assign(instance, { state: "failed", error });
      throw error;
    }
  }

  /** Returns those that have not finished. */
  #evaluateImports(instance: Instance, module: EsModule): Instance[] {
    return this.#sources.linker.linksOf(module).dependencies.flatMap((dependency, index) => {
      const imported = this.#instanceOf(dependency);
      try {
        this.#evaluate(imported);
      } catch (error) {
        throw throughImport(error, module, assertDefined(module.record.requests[index]));
      }
      const root = rootOf(imported);
      if (root.state !== "running") return root.state === "waiting" ? [root] : [];
      if (Number(root.order) < Number(rootOf(instance).order)) instance.earlier = root;
      return imported.state === "waiting" ? [imported] : [];
    });
  }

  #resume(instance: Instance, wait: Wait): void {
    const end = (outcome: Partial<Instance>) => {
      Object.assign(instance, outcome);
      this.#waits.delete(instance);
      for (const listener of wait.listeners) listener();
    };
    const endLater = (outcome: Partial<Instance>) => {
      end(outcome);
      for (const other of this.#waits) this.#resume(...other);
    };
    const failed = wait.awaited.find(({ state }) => state === "failed");
    if (failed !== undefined) end({ state: "failed", error: failed.error });
    if (wait.hasStarted || wait.awaited.some(({ state }) => state !== "done")) return;
    wait.hasStarted = true;
    try {
      const result = instance.run();
      if (!types.isPromise(result)) end({ state: "done" });
      else
        result.then(
          () => endLater({ state: "done" }),
          (error) => endLater({ state: "failed", error }),
        );
    } catch (error) {
      end({ state: "failed", error });
    }
  }

  #runScript(script: Script): unknown {
    const { path } = script;
    if (this.#cache[path] !== undefined) return this.#cache[path].exports;
    const variables = this.#commonJsVariables(path);
    const [exports, , module] = variables;
    this.#cache[path] = module;
    try {
      script.bind(this.#dynamicImport(script), ...this.#globals).apply(exports, variables);
    } catch (error) {
      delete this.#cache[path];
      throw error;
    }
    return Object.assign(module, { loaded: true }).exports;
  }

  #commonJsVariables(file: string): [object, unknown, { exports: unknown }, string, string] {
    const [exports, require, path] = [{}, this.#requireFrom(file), dirname(file)];
    // Older packages take a module without a parent for the main program.
    const module = {
      exports,
      require,
      id: file,
      filename: file,
      path,
      loaded: false,
      parent: {},
      paths: [],
      children: [],
    };
    return [exports, require, module, file, path];
  }

  #requireFrom(file: string): (specifier: string) => unknown {
    return Object.assign((specifier: string) => this.require(this.#sources.resolve(specifier, file, false)), {
      resolve: (specifier: string, options?: { paths?: string[] }) => createRequire(file).resolve(specifier, options),
      cache: this.#cache,
      extensions: {},
    });
  }

  #shared(exports: unknown): unknown {
    if (!this.#sources.isolatesPackages || exports !== nodeModule) return exports;
    const own = (from: string | URL) =>
      this.#requireFrom(String(from).startsWith("file:") ? fileURLToPath(from) : String(from));
    return new Proxy(nodeModule, {
      get: (_, name) => (name === "createRequire" ? own : Reflect.get(nodeModule, name)),
    });
  }

  #dynamicImport(importer: CompiledFile): unknown {
    return async (specifier: unknown, options?: { with?: { type?: unknown } }) => {
      const request = { specifier: String(specifier), type: options?.with?.type };
      return (await this.import(this.#sources.linker.imported(importer, request))).exports;
    };
  }

  #importMeta(filename: string): object {
    const resolve = (specifier: string) => this.#sources.urlOf(specifier, filename);
    return { __proto__: null, dirname: dirname(filename), filename, resolve, url: pathToFileURL(filename).href };
  }
}

function rootOf(instance: Instance): Instance {
  return instance.earlier === undefined ? instance : rootOf(instance.earlier);
}

function hasExport(exports: unknown, name: string): boolean {
  return name in Object(exports) || (name === "default" && !types.isModuleNamespaceObject(exports));
}

/** The exports of CommonJS are not live: Node.js copies them when the module has run. */
function snapshotOf(exports: unknown, names: Iterable<string>): Record<string, unknown> {
  const values = Object.create(null);
  for (const name of names) {
    try {
      if (Object.hasOwn(Object(exports), name)) values[name] = Object(exports)[name];
    } catch {
      // Node.js, too, leaves the export of a getter that throws undefined.
    }
  }
  return values;
}

function namespaceWith(getters: readonly (readonly [name: string, Getter])[]): object {
  const namespace = Object.create(null, { [Symbol.toStringTag]: { value: "Module" } });
  for (const [name, get] of new Map(getters.toSorted(([a], [b]) => (a < b ? -1 : 1))))
    Object.defineProperty(namespace, name, { enumerable: true, get });
  return Object.preventExtensions(namespace);
}
