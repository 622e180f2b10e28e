// Each process evaluates its own copy of the undici that Node.js ships, so that connections and timers are its own.

import http from "node:http";
import { createRequire } from "node:module";
import { compileFunction } from "node:vm";
import { perLife } from "../life.ts";
import { undiciSource } from "../node-internals.ts";
import type { Callback } from "../patch.ts";
import { globalObjectOf, virtualizeGlobal } from "./global-object.ts";

let compiled: ReturnType<typeof compileFunction> | undefined;

export function evaluateUndici(global: object): { readonly fetch: Callback } {
  const names = ["module", "exports", "require", "globalThis", "global"];
  compiled ??= compileFunction(undiciSource(), names, { filename: "node:internal/deps/undici/undici" });
  const module = { exports: {} as { fetch: Callback } };
  compiled(module, module.exports, createRequire(import.meta.url), global, global);
  return module.exports;
}

const undiciOf = perLife((life) => evaluateUndici(globalObjectOf(life)));

export const undiciClasses = [
  ...["Headers", "Request", "Response", "FormData", "WebSocket", "EventSource"],
  ...["CloseEvent", "ErrorEvent", "MessageEvent"],
].filter((name) => name in globalThis);

export function virtualizeFetch(): void {
  // Many packages only look whether it exists, which need not load anything.
  virtualizeGlobal(
    "fetch",
    (life) =>
      function fetch(input: unknown, options: unknown) {
        return undiciOf(life).fetch(input, options);
      },
  );
  for (const name of undiciClasses) {
    virtualizeGlobal(name, (life) => Reflect.get(undiciOf(life), name));
    // Not enumerable, or each `import * as http` would load undici.
    if (name in http)
      Object.defineProperty(http, name, { enumerable: false, get: () => Reflect.get(globalThis, name) });
  }
}
