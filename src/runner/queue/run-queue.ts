import type { QueueOptions, WorkerOptions } from "bullmq";
import type { Redis } from "ioredis";
import { engineVersion } from "../jobs/engine-version.ts";

/** Prefix of all keys on the server. */
export const prefix = "gossipsim";

/** How long unused scenarios and results are kept: time to resume an interrupted sweep. */
export const keepSeconds = 7 * 24 * 3600;

/** One queue for each version of the code, since only that version gives the same results. */
export function queueName(): string {
  return `runs-${engineVersion()}`;
}

/** A job id that depends only on the run, so that repeated requests run it once. */
export function jobIdOf(runKey: string): string {
  return `run-${runKey}`;
}

export function queueOptions(redis: Redis): QueueOptions {
  return {
    connection: redis,
    prefix,
    defaultJobOptions: { removeOnComplete: { age: keepSeconds }, removeOnFail: { age: keepSeconds } },
    // Nobody reads the events: sweeps poll the runs instead, since messages can be lost.
    streams: { events: { maxLen: 100 } },
  };
}

/**
 * A worker renews its lock on a run every few seconds from its main thread. The run of a dead worker is available again
 * after 8 to 16 seconds; a run that has killed ten workers fails.
 */
export function workerOptions(redis: Redis): WorkerOptions {
  return { connection: redis, prefix, autorun: false, lockDuration: 8000, stalledInterval: 4000, maxStalledCount: 10 };
}
