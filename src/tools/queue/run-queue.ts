import type { QueueOptions, WorkerOptions } from "bullmq";
import type { Redis } from "ioredis";
import { engineVersion } from "../../runner/jobs/engine-version.ts";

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

// BullMQ removes old results only when another job of their queue finishes, and the queue of a replaced version never
// gets one. So the server is told to expire every key itself.

/**
 * The keys that BullMQ keeps for a queue, but for `stalled-check`, whose own short expiry times the search for dead
 * workers.
 */
const queueKeys = ["wait", "active", "stalled", "completed", "failed", "meta", "id", "events", "marker"];

/** Lets a run, and later its result, live for another `keepSeconds`. */
export async function keepRun(redis: Redis, jobId: string): Promise<void> {
  // BullMQ takes a result's age from its score in this set.
  const renewed = redis.zadd(`${prefix}:${queueName()}:completed`, "XX", Date.now(), jobId);
  await Promise.all([renewed, keep(redis, [jobId])]);
}

/**
 * Renews the expiry of the queue's own keys. A list that was empty meanwhile has lost its expiry, so this has to be
 * repeated.
 */
export function keepQueue(redis: Redis): Promise<void> {
  return keep(redis, queueKeys);
}

async function keep(redis: Redis, names: readonly string[]): Promise<void> {
  await Promise.all(names.map((name) => redis.pexpire(`${prefix}:${queueName()}:${name}`, 1000 * keepSeconds)));
}
