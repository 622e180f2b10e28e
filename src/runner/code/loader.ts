import { UserError } from "../../kernel/user-error.ts";
import { asError } from "../../node/app/listeners.ts";
import type { ModuleCode } from "../../scenario/workload/settings.ts";
import type { CodeMoment } from "../../simulation/code.ts";
import { describedError } from "./described.ts";
import { guardedGlobals, type Substitutes } from "./guarded-globals.ts";
import { ModuleGraph } from "./module-graph.ts";

/** What tells applications, protocols and policies apart when they are loaded. */
export interface CodeKind<Value> {
  /** The message for a scenario that has no module, when the caller gives no code either. */
  readonly missing: string;
  /** Finds the value among a module's exports. Throws if it is absent or malformed. */
  exportOf(exports: unknown): Value;
  /** What errors recommend in place of the real timers, clock and random numbers. */
  readonly substitutes?: Substitutes;
}

export interface CodeSource<Value> {
  /** Stands for the code in errors when it has no file. */
  readonly name: string;
  readonly module?: ModuleCode | null;
  readonly isStrict?: true;
  /** Takes the place of the module. */
  readonly given: Value | undefined;
}

export interface LoadedCode<Value> {
  /** Evaluates the module anew, with fresh variables. `fail` hears of calls that a simulation cannot allow. */
  load(fail?: (error: Error) => void): Value;
  /** Describes an error of the code by file, line, node and time. */
  failure(thrown: unknown, at: CodeMoment | null): UserError;
}

/** The loader of all users' code. The caller must have checked that the module may run. */
export function loadCode<Value>(kind: CodeKind<Value>, source: CodeSource<Value>): LoadedCode<Value> {
  const { name, module, isStrict = false, given } = source;
  const place = given === undefined ? (module ?? name) : name;
  const failure: LoadedCode<Value>["failure"] = (cause, at) =>
    Object.assign(new UserError(describedError(asError(cause), at, place)), { cause });
  if (given !== undefined) return { load: () => given, failure };
  if (module == null) throw failure(new Error(kind.missing), null);
  const graph = new ModuleGraph(module);
  return {
    load: (fail = rethrow) => kind.exportOf(graph.evaluate(guardedGlobals(fail, isStrict, kind.substitutes))),
    failure,
  };
}

function rethrow(error: Error): never {
  throw error;
}
