import { createRequire } from "node:module";
import { setFlagsFromString } from "node:v8";

/**
 * V8 lets a heap grow up to fourfold between full collections. With twofold, 1,000 nodes take 1.1 GB instead of 1.8, in
 * the same time. The setting affects all threads of the process, so only the command line uses it, and not the library.
 */
const heapGrowingPercent = 100;

/**
 * The least threshold for a full collection in a worker, in mebibytes. Smaller heaps hold little garbage, since the
 * cluster is still being built, but a long run of a few nodes fills all of it. V8 caps this at half of
 * `--max-old-space-size`.
 */
const initialOldSpace = 96;

/** Once an option has changed, Node.js cannot use its precompiled modules. Nearly every command needs these. */
const builtins = ["assert", "crypto", "fs/promises", "net", "os", "perf_hooks", "timers/promises", "tty"];

/** Sets V8's options. They must not change later, since V8 rejects bytecode that was cached under other options. */
export function tuneV8(): void {
  const load = createRequire(import.meta.url);
  for (const name of builtins) load(`node:${name}`);
  // A long run would discard the bytecode of its start before that is cached.
  setFlagsFromString("--no-flush-bytecode");
  setFlagsFromString(`--heap-growing-percent=${heapGrowingPercent}`);
  setFlagsFromString(`--initial-old-space-size=${initialOldSpace}`);
  // While nodes join, messages queue up and live long. V8 would conclude that they always do, and allocate them in the
  // old generation for the rest of the run, which costs dskit a fifth of its time.
  setFlagsFromString("--no-allocation-site-pretenuring");
  // A protocol with timers, TCP and UDP has six classes of events. By default V8 gives up on inline caches after four.
  setFlagsFromString("--max-valid-polymorphic-map-count=8");
}
