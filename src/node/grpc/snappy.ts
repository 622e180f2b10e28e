import { createRequire } from "node:module";
import { orNull } from "../../kernel/or-null.ts";
import { descriptorShortage } from "./local-failure.ts";

type Snappy = typeof import("snappy");

let library: Snappy | null | undefined;

/**
 * The native library, or null where this machine has none. Loaded on first use, and not by a top-level `await`: Node.js
 * aborts when a worker thread is terminated while it starts such a module.
 */
export function snappy(): Snappy | null {
  // Without a file descriptor it would seem to be missing for good.
  if (library === undefined && descriptorShortage() === null) {
    // A CommonJS bundle has no `import.meta`.
    library = orNull(() => createRequire(import.meta.url ?? process.argv[1])("snappy") as Snappy);
  }
  return library ?? null;
}
