// The self-test exercises each internal of Node.js that the runtime relies on. It uses no network, real or simulated.

import type { Resumable } from "../../../../src/kernel/resumable.ts";
import { isolateEventLoop } from "../../../../src/tools/programs/builtins/install.ts";
import { virtualizeSockets } from "../../../../src/tools/programs/builtins/network.ts";
import { runImmediates } from "../../../../src/tools/programs/native/event-loop.ts";
import type { Callback } from "../../../../src/tools/programs/patch.ts";
import { selfTestHandles } from "./handles.ts";

/** Replaces a function until the check is over, by default with itself. Returns the arguments of its calls. */
export type Spy = (owner: object, name: string, replacement?: Callback) => unknown[][];

/** By what they check. Each must come to `true` in ticks and immediates alone, so none depends on the machine's speed. */
export type InternalChecks = Readonly<Record<string, (spy: Spy) => boolean | Promise<boolean>>>;

/** Patches the sockets of this thread, and throws at the first check that fails. */
export function* testInternals(checks: InternalChecks): Resumable {
  Reflect.set(process, "noDeprecation", true);
  isolateEventLoop();
  virtualizeSockets(selfTestHandles);
  for (const [name, check] of Object.entries(checks)) {
    const undos: (() => void)[] = [];
    let outcome: unknown;
    const settle = (value: unknown) => {
      outcome ??= value;
    };
    process.on("uncaughtException", settle);
    new Promise((resolve) => resolve(check(spyWith(undos)))).then(settle, settle);
    yield;
    yield* runImmediates();
    for (const undo of undos) undo();
    process.off("uncaughtException", settle);
    if (outcome !== true) throw new Error(`not working: ${name}${outcome ? `: ${Object(outcome).message}` : ""}`);
  }
}

function spyWith(undos: (() => void)[]): Spy {
  return (owner, name, replacement = Reflect.get(owner, name)) => {
    const [calls, before] = [[] as unknown[][], Object.getOwnPropertyDescriptor(owner, name)];
    function value(this: unknown, ...values: unknown[]): unknown {
      calls.push(values);
      return replacement.apply(this, values);
    }
    Object.defineProperty(owner, name, { value, configurable: true, writable: true });
    undos.push(() => (before ? Object.defineProperty(owner, name, before) : Reflect.deleteProperty(owner, name)));
    return calls;
  };
}
