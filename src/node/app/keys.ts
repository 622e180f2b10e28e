import { clusterIdKey, sentinelKey, systemConfigKey } from "../../gossip/keys.ts";
import { utf8Length } from "../../gossip/wire/varint.ts";
import { limits } from "./limits.ts";

export const memberPrefix = "gossip-member:";
export const suspectPrefix = "gossip-suspect:";
export const resendPrefix = "gossip-resend:";
export const checkpointPrefix = "gossip-checkpoint:";
export const provenancePrefix = "gossip-origin:";
export const lifespanPrefix = "gossip-lifespan:";
export const rollCallKey = "gossip-roll-call";
/** A request and its answer between neighbours (anti-entropy.ts). They enter no store. */
export const auditKey = "gossip-audit";
export const inventoryKey = "gossip-inventory";

/** The node id in a key with that prefix; null for any other key. */
export function idAfter(prefix: string, key: string): number | null {
  const id = key.startsWith(prefix) ? Number(key.slice(prefix.length)) : 0;
  return Number.isInteger(id) && id > 0 ? id : null;
}

export const suspectKey = (nodeId: number): string => `${suspectPrefix}${nodeId}`;
export const memberKey = (nodeId: number): string => `${memberPrefix}${nodeId}`;

/** The keys by which nodes run the protocol: applications neither write nor see them. */
export function isProtocolKey(key: string): boolean {
  return key.startsWith("gossip-") || key.startsWith("node:") || key === sentinelKey || key === clusterIdKey;
}

/** CockroachDB's nodes end their process at a key that contains "system-db", and the core does as they do. */
export function isReservedKey(key: string): boolean {
  return isProtocolKey(key) || key.includes(systemConfigKey);
}

/** @throws TypeError or RangeError if an application may not publish this key */
export function checkKey(key: string): void {
  if (typeof key !== "string" || key === "") throw new TypeError(`expected a key, found ${quoted(key)}`);
  const bytes = utf8Length(key);
  if (bytes > limits.keyBytes) {
    throw new RangeError(`the key ${quoted(key)} has ${bytes} bytes, at most ${limits.keyBytes} are allowed`);
  }
  if (!isWellFormed(key)) throw new TypeError(`the key ${quoted(key)} has half of a surrogate pair`);
  if (isReservedKey(key)) throw new RangeError(`the key ${quoted(key)} ${reserved}`);
}

const reserved = `is reserved: the protocol owns "sentinel", "cluster-id", and all keys that begin with "node:" or "gossip-" or contain "${systemConfigKey}"`;

/** Whether the text has a UTF-8 form. */
export function isWellFormed(text: string): boolean {
  return !/\p{Surrogate}/u.test(text);
}

/** Quotes a value for an error message. */
export function quoted(value: unknown): string {
  if (typeof value !== "string") return typeof value === "function" ? "a function" : String(value);
  return JSON.stringify(value.length > 60 ? `${value.slice(0, 60)}…` : value);
}
