import type { Redis } from "ioredis";
import { jsonOrNull } from "../../kernel/json.ts";
import type { QueueConnection } from "./connect.ts";
import { type Participant, participant } from "./messages.ts";
import { keepQueue, prefix } from "./run-queue.ts";

/** Milliseconds between heartbeats. */
const heartbeatInterval = 5000;
/** Seconds after the last heartbeat until a participant counts as gone. */
const timeoutSeconds = 20;

type Role = "workers" | "studies";

/** Announces a participant until the result is called. After each heartbeat, `seen` gets those of the other role. */
export function stayPresent(
  { redis, isThere, refusals }: QueueConnection,
  role: Role,
  me: Participant,
  seen: (others: readonly Participant[]) => void,
): () => Promise<void> {
  const sign = async (): Promise<void> => {
    await heartbeat(redis, role, me);
    seen(await listActive(redis, role === "workers" ? "studies" : "workers"));
  };
  // Without a connection this is pointless; the next heartbeat will do it.
  const tick = () => void sign().catch(refusals.note);
  tick();
  const timer = setInterval(tick, heartbeatInterval);
  return async () => {
    clearInterval(timer);
    if (isThere()) await deregister(redis, role, me).catch(() => {});
  };
}

async function deregister(redis: Redis, role: Role, who: Participant): Promise<void> {
  await redis.zrem(keyOf(role), JSON.stringify(who));
  await keepQueue(redis);
}

/**
 * Registers a participant, or renews it, and keeps its queue from expiring. Uses the clock of the server, since those
 * of the machines may differ.
 */
async function heartbeat(redis: Redis, role: Role, who: Participant): Promise<void> {
  const now = await serverTime(redis);
  await redis.zadd(keyOf(role), now, JSON.stringify(who));
  await redis.zremrangebyscore(keyOf(role), "-inf", now - timeoutSeconds);
  await redis.pexpire(keyOf(role), 1000 * timeoutSeconds);
  await keepQueue(redis);
}

async function listActive(redis: Redis, role: Role): Promise<Participant[]> {
  const now = await serverTime(redis);
  const found = await redis.zrangebyscore(keyOf(role), now - timeoutSeconds, "+inf", "LIMIT", 0, maxShown);
  return found.flatMap((text) => participant.safeParse(jsonOrNull(text)).data ?? []);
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
