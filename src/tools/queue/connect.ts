import { isIP } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Redis } from "ioredis";
import { UserError } from "../../kernel/user-error.ts";
import type { QueueAddress } from "./queue-address.ts";
import { isReadOnly, Refusals } from "./refusals.ts";

/** A connection to the server of a queue that reconnects by itself. */
export interface QueueConnection {
  readonly redis: Redis;
  readonly isThere: () => boolean;
  /** After an outage, waits until the other clients have had time to reconnect too. */
  readonly settled: () => Promise<void>;
  readonly refusals: Refusals;
  /** Closes the connection and all its duplicates. */
  close(): void;
}

/**
 * Connects to the server of a queue. When it is lost later, commands wait until it is back, and `warn` gets a line.
 * Rejects with `UserError` when there is no server, it refuses the connection, or it is part of a Redis Cluster.
 */
export async function connectQueue(address: QueueAddress, warn: (text: string) => void): Promise<QueueConnection> {
  const { Redis } = await load(() => import("ioredis"));
  const { host, port, username, password, database, tls, shown } = address;
  let state: "new" | "there" | "read-only" | "lost" = "new";
  let problem: unknown;
  const redis = new Redis({
    host,
    port,
    db: database,
    ...(username === null ? {} : { username }),
    ...(password === null ? {} : { password }),
    // Certificates for IP addresses do not use server names.
    ...(tls ? { tls: isIP(host) === 0 ? { servername: host } : {} } : {}),
    lazyConnect: true,
    connectTimeout: firstAnswer,
    maxRetriesPerRequest: null,
    retryStrategy: () => (state === "new" ? null : nextAttempt),
    // After a failover the address leads to the new primary, but an open connection stays with the old one.
    reconnectOnError: (error) => {
      if (!isReadOnly(error)) return false;
      if (state === "there") state = "read-only";
      return true;
    },
  });
  redis.on("error", (error: unknown) => {
    problem = error;
  });
  const others = duplicatesOf(redis);
  const tooLate = setTimeout(() => redis.disconnect(), firstAnswer);
  try {
    await redis.connect();
    await redis.ping();
    // Selecting a missing database fails no command.
    if (problem !== undefined) throw problem;
    if (/^cluster_enabled:1/m.test(await redis.info())) {
      throw new Error("it is part of a Redis Cluster, which is not supported; use a single server");
    }
  } catch (error) {
    const reason = problem ?? (redis.status === "ready" ? error : undefined);
    redis.disconnect();
    throw unreachable(address, reason);
  } finally {
    clearTimeout(tooLate);
  }
  state = "there";
  redis.on("reconnecting", () => {
    // Leaving a replica is no loss; the refusal is reported instead.
    if (state !== "there") return;
    warn(`the queue at ${shown} is lost; waiting for it to return`);
    state = "lost";
  });
  let settled = Promise.resolve();
  redis.on("ready", () => {
    settled = sleep(2 * nextAttempt, undefined, { ref: false });
    if (state === "lost") warn(`the queue at ${shown} is back`);
    state = "there";
  });
  const timer = setInterval(() => noticeSilence(redis), silence);
  return {
    redis,
    isThere: () => redis.status === "ready",
    settled: () => settled,
    refusals: new Refusals(address, warn),
    close() {
      clearInterval(timer);
      for (const one of [redis, ...others]) one.disconnect();
    },
  };
}

/**
 * The duplicates that will be made of a connection. BullMQ makes one to wait for runs, and may be unable to close it
 * when the server is lost.
 */
function duplicatesOf(redis: Redis): readonly Redis[] {
  const others: Redis[] = [];
  const duplicate = redis.duplicate.bind(redis);
  redis.duplicate = (...options) => {
    const other = duplicate(...options);
    others.push(other);
    return other;
  };
  return others;
}

/** Milliseconds within which a server has to answer: at first, and later, when it may be busy. */
const firstAnswer = 5000;
const silence = 20_000;
/** Milliseconds between attempts to reconnect. */
const nextAttempt = 1000;

/** Detects a server whose machine has vanished, which closes no connection. */
function noticeSilence(redis: Redis): void {
  if (redis.status !== "ready") return;
  const timer = setTimeout(() => redis.disconnect(true), silence);
  const heard = () => clearTimeout(timer);
  redis.ping().then(heard, heard);
}

/**
 * Waits until a user of the connection is ready. Closes the connection and rejects with `UserError` when the server is
 * lost before.
 */
export async function untilReady(
  user: { waitUntilReady(): Promise<unknown> },
  connection: QueueConnection,
  address: QueueAddress,
): Promise<void> {
  const tooLate = Promise.withResolvers<never>();
  using _timer = setTimeout(tooLate.reject, firstAnswer);
  try {
    await Promise.race([user.waitUntilReady(), tooLate.promise]);
  } catch (error) {
    connection.close();
    throw unreachable(address, error);
  }
}

function unreachable(address: QueueAddress, problem: unknown): UserError {
  return new UserError(`cannot reach the queue at ${address.shown}: ${reasonOf(problem, address)}`);
}

/** Loads an optional package. Rejects with `UserError` when it is not installed. */
export async function load<Package>(importPackage: () => Promise<Package>): Promise<Package> {
  try {
    return await importPackage();
  } catch (error) {
    if (!/^(?:ERR_)?MODULE_NOT_FOUND$/.test((error as NodeJS.ErrnoException).code ?? "")) throw error;
    throw new UserError("queues need the packages bullmq and ioredis: npm install bullmq ioredis");
  }
}

function reasonOf(problem: unknown, { password }: QueueAddress): string {
  if (problem === undefined) return `no answer within ${firstAnswer / 1000} s`;
  const { code, message } = problem as NodeJS.ErrnoException;
  if (message.startsWith("Protocol error")) return "the server there is neither Redis nor Valkey";
  const reason = (code === undefined ? undefined : reasons[code]) ?? (message || code || "no answer");
  return password === null ? reason : reason.replaceAll(password, "***");
}

const reasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: "connection refused",
  ECONNRESET: "the server ended the connection; does it want TLS (rediss://)?",
  ENOTFOUND: "no such host",
  EAI_AGAIN: "no such host",
  ETIMEDOUT: `no answer within ${firstAnswer / 1000} s`,
  EHOSTUNREACH: "host unreachable",
  ENETUNREACH: "host unreachable",
};
