import { utf8Length } from "./wire/varint.ts";

/**
 * The key of an info. It has an index once the info is in a `Records`, whose table (key-table.ts) keeps one object for
 * each text.
 *
 * Rules: B.12, D.1 16.
 */
export class Key {
  readonly text: string;
  /** A small number within its table, on which no order may depend; -1 for a key that is in none. */
  readonly index: number;
  /** Bytes as UTF-8. */
  readonly length: number;
  /** The node that a `node:` key is about; null for any other key. */
  readonly nodeId: number | null;
  /** Numbers the `node:` keys of its table from 0; -1 for any other key. */
  readonly nodeIndex: number;
  /** Cached by `KeyMatchers`: the key's match class, and the matchers for which it holds. */
  matchClass = 0;
  matchedWith: object | null = null;

  constructor(text: string, index = -1, nodeIndex = -1) {
    this.text = text;
    this.index = index;
    this.length = utf8Length(text);
    this.nodeId = nodeIdOfKey(text);
    this.nodeIndex = nodeIndex;
  }
}

// Keys that the protocol itself reads or writes.

export const sentinelKey = "sentinel";
export const clusterIdKey = "cluster-id";
export const systemConfigKey = "system-db";

export const nodeKey = (nodeId: number) => `node:${nodeId}`;
export const clientsKey = (nodeId: number) => `gossip-clients:${nodeId}`;

/** The node id in `node:<id>`, or null for any other key. */
export function nodeIdOfKey(key: string): number | null {
  return idOfKey(key, "node:");
}

/** The store id in `store:<id>`, or null for any other key. */
export function storeIdOfKey(key: string): number | null {
  return idOfKey(key, "store:");
}

function idOfKey(key: string, prefix: string): number | null {
  if (!key.startsWith(prefix)) return null;
  const digits = key.slice(prefix.length);
  return /^\d+$/.test(digits) ? Number(digits) : null;
}
