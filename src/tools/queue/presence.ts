import type { Redis } from "ioredis";
import { orNull } from "../../runner/or-null.ts";
import { type Participant, participant } from "./messages.ts";
import { keepQueue, prefix } from "./run-queue.ts";

/** Milliseconds between heartbeats. */
export const heartbeatInterval = 5000;
/** Seconds after the last heartbeat until a participant counts as gone. */
const timeoutSeconds = 20;

export type Role = "workers" | "studies";

/**
 * Registers a participant, or renews it, and keeps its queue from expiring. Uses the clock of the server, since those
 * of the machines may differ.
 */
export async function heartbeat(redis: Redis, role: Role, who: Participant): Promise<void> {
  const now = await serverTime(redis);
  await redis.zadd(keyOf(role), now, JSON.stringify(who));
  await redis.zremrangebyscore(keyOf(role), "-inf", now - timeoutSeconds);
  await redis.pexpire(keyOf(role), 1000 * timeoutSeconds);
  await keepQueue(redis);
}

export async function deregister(redis: Redis, role: Role, who: Participant): Promise<void> {
  await redis.zrem(keyOf(role), JSON.stringify(who));
  await keepQueue(redis);
}

export async function listActive(redis: Redis, role: Role): Promise<Participant[]> {
  const now = await serverTime(redis);
  const found = await redis.zrangebyscore(keyOf(role), now - timeoutSeconds, "+inf", "LIMIT", 0, maxShown);
  return found.flatMap((text) => {
    const read = participant.safeParse(orNull(() => JSON.parse(text)));
    return read.success ? [read.data] : [];
  });
}

const maxShown = 10_000;

/** The Redis server's time, in seconds. */
async function serverTime(redis: Redis): Promise<number> {
  const [seconds] = await redis.time();
  return Number(seconds);
}

function keyOf(role: Role): string {
  return `${prefix}:${role}`;
}
