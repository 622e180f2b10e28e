/**
 * V8 lets a heap grow up to fourfold between full collections. With twofold, 1,000 nodes take 1.1 GB instead of 1.8, in
 * the same time. The setting affects all threads of the process, so only the command line uses it, and not the library.
 */
const heapGrowingPercent = 100;

/**
 * Bytes of bytecode that a function runs before Node.js 20 optimizes it. With the default, a sixth of this, a short run
 * spends a fifth of its time on optimizing functions that are hardly used any more. Later versions have another
 * compiler before that, and no such setting.
 */
const initialBudget = 400_000;
const laterBudget = 135_000;

/** A run that lasts longer than this many milliseconds gains more from early optimization than that costs. */
const shortRun = 700;

/**
 * Sets V8's options once the first thread is ready. Once an option has changed, Node.js cannot use its precompiled
 * modules, and a thread takes 50 ms longer to start.
 */
export function tuneV8(): void {
  process.once("worker", (worker) => worker.once("message", setOptions));
}

async function setOptions(): Promise<void> {
  const { setFlagsFromString } = await import("node:v8");
  setFlagsFromString(`--heap-growing-percent=${heapGrowingPercent}`);
  // While nodes join, messages queue up and live long. V8 would conclude that they always do, and allocate them in the
  // old generation for the rest of the run, which costs dskit a fifth of its time.
  setFlagsFromString("--no-allocation-site-pretenuring");
  // A protocol with timers, TCP and UDP has six classes of events. By default V8 gives up on inline caches after four.
  setFlagsFromString("--max-valid-polymorphic-map-count=8");
  if (!process.versions.node.startsWith("20.")) return;
  // The optimizing compiler takes a fifth of a run of ten seconds. Loop peeling makes it compile loop bodies twice.
  setFlagsFromString("--no-turbo-loop-peeling");
  setFlagsFromString(`--interrupt-budget=${initialBudget}`);
  setTimeout(() => setFlagsFromString(`--interrupt-budget=${laterBudget}`), shortRun).unref();
}
