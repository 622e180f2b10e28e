import type { Source } from "../files/piped.ts";
import type { Simulator, Threads } from "../threads/simulator.ts";

/** The environment of a command, except for files. */
export interface Io extends Source {
  /** Set by `--no-cache`: no finished run is reused, whether from the cache, a journal or a queue. */
  readonly noCache?: boolean;
  /** Environment variables. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Standard output: results and nothing else. */
  readonly out: (text: string) => void;
  /** Standard output for GitHub's workflow commands, which `out` disarms; absent where `out` does not. */
  readonly annotate?: (commands: string) => void;
  /** Standard error: progress, warnings, errors. */
  readonly err: (text: string) => void;
  /** Columns of the terminal behind `err`; null when it is not a terminal. */
  readonly terminalWidth: () => number | null;
  /** Columns that texts on `out` fill. */
  readonly textWidth: () => number;
  /** Monotonic wall time in milliseconds. */
  readonly now: () => number;
  /** Processor time of all threads in milliseconds, where it is known. */
  readonly processorTime?: () => number;
  /** Peak memory of this process in bytes. */
  readonly peakMemory: () => number;
  /** Aborted when the program should end, for example by Ctrl-C. */
  readonly interrupted: AbortSignal;
  /** Available processor cores. */
  readonly cores: number;
  readonly createSimulator: (threads: Threads) => Promise<Simulator>;
}
