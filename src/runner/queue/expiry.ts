import type { Redis } from "ioredis";
import { keepSeconds, prefix, queueName } from "./run-queue.ts";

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
