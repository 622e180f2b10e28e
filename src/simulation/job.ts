import type { Duration } from "../kernel/time.ts";

/**
 * Something a processor does: it takes `cost` nanoseconds, and then `run` has the effect. It waits for one processor at
 * a time.
 */
export interface Job {
  /** Whose work it is. */
  readonly host: Worker;
  readonly cost: Duration;
  /**
   * Jobs of a strand are done one after the other, in their order, however many cores there are: what the reader of a
   * stream does, or its writer. Null: it belongs to none.
   */
  readonly strand: object | null;
  /** What follows it in the queue; for the queue's use. */
  next: Job | null;
  run(): void;
  /** Called instead of `run` when its host has died. */
  discard?(): void;
}

/** A host as its processor sees it. */
export interface Worker {
  readonly id: number;
  /** Whether work is suspended because the node is down or paused. */
  readonly isSuspended: boolean;
  /** How many times as long its work takes. */
  readonly slowness: number;
  /** Takes a job that comes up while the host is suspended. */
  defer(job: Job): void;
}

/** Runs a function. */
export class CallbackJob implements Job {
  readonly host: Worker;
  readonly cost: Duration;
  readonly run: () => void;
  readonly strand: object | null;
  next: Job | null = null;

  constructor(host: Worker, cost: Duration, run: () => void, strand: object | null = null) {
    this.host = host;
    this.cost = cost;
    this.run = run;
    this.strand = strand;
  }
}
