// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import type { IntList } from "./records/int-list.ts";
import { compareUtf8, utf8Length } from "./varint.ts";

/**
 * An interned key: one object for each text in the whole process, so that keys are compared by identity and `index` can be used in arrays
 * instead of maps. The number of keys in a cluster is bounded by its nodes, stores and tables, so keys are never released.
 *
 * Rules: B.12, D.1 16.
 */
export class Key {
  readonly text: string;
  /** A small number of its own (see `nextIndex`): different from run to run, and nothing's order may depend on it. */
  readonly index: number;
  /** Bytes as UTF-8. */
  readonly length: number;
  /** The node that a `node:` key is about; null for any other key. */
  readonly nodeId: number | null;
  /** Counts the `node:` keys of the process from 0; -1 for any other key. */
  readonly nodeIndex: number;

  constructor(text: string, index: number) {
    this.text = text;
    this.index = index;
    this.length = utf8Length(text);
    this.nodeId = nodeIdOfKey(text);
    this.nodeIndex = this.nodeId === null ? -1 : nodeKeys++;
  }
}

/** The rank of a key that has none yet. */
const unranked = -1;
const keys = new Map<string, Key>();
let nodeKeys = 0;
const byIndex: (Key | null)[] = [];
/** By index: the place in the order of the keys that were there when they were ranked last; `unranked` for one that came later. */
const ranks: number[] = [];
/** The indices of the keys that have a rank, in order. */
let ranked: number[] = [];
/** Keys that were compared by their texts since the last ranking. */
let compared = 0;

/** The key with this text. */
export function keyOf(text: string): Key {
  let key = keys.get(text);
  if (key === undefined) {
    key = new Key(text, nextIndex(text));
    keys.set(text, key);
    while (byIndex.length < indices) byIndex.push(null);
    while (ranks.length < indices) ranks.push(unranked);
    byIndex[key.index] = key;
  }
  return key;
}

/** By prefix: the indices that are reserved for it, and how many were reserved last. */
const reserved = new Map<string, { next: number; left: number; size: number }>();
let indices = 0;

/**
 * Keys of one prefix get neighbouring indices, in blocks of up to 16. They are renewed equally often, so what changes all the time shares few cache lines in the
 * arrays by key.
 */
function nextIndex(text: string): number {
  const prefix = text.slice(0, text.indexOf(":") + 1);
  let block = reserved.get(prefix);
  if (block === undefined || block.left === 0) {
    const size = block === undefined ? 1 : Math.min(2 * block.size, 16);
    block = { next: indices, left: size, size };
    indices += size;
    reserved.set(prefix, block);
  }
  block.left--;
  return block.next++;
}

/** The key with this text, if it has been interned. */
export function knownKey(text: string): Key | undefined {
  return keys.get(text);
}

/** The key with this index. */
export function keyAt(index: number): Key {
  return byIndex[index]!;
}

/** The order of the keys with these indices: that of their bytes. */
export function compareKeys(a: number, b: number): number {
  if (ranks[a] !== unranked && ranks[b] !== unranked) return ranks[a]! - ranks[b]!;
  compared++;
  return compareUtf8(keyAt(a).text, keyAt(b).text);
}

/** Puts indices in the order of their keys. */
export function sortKeys(list: IntList): void {
  if (list.length < 2) return;
  rankKeys();
  if (list.length <= fewKeys) sortFew(list);
  else sortMany(list.values());
}

/** Up to this length insertion sort is faster than the engine's sort. */
const fewKeys = 24;

function sortFew(list: IntList): void {
  for (let next = 1; next < list.length; next++) {
    const index = list.at(next);
    let at = next;
    for (; at > 0 && compareKeys(list.at(at - 1), index) > 0; at--) list.set(at, list.at(at - 1));
    list.set(at, index);
  }
}

function sortMany(list: Int32Array): void {
  if (list.some((index) => ranks[index] === unranked)) {
    list.sort(compareKeys);
    return;
  }
  // Numbers are sorted several times as fast without a function.
  for (let at = 0; at < list.length; at++) list[at] = ranks[list[at]!]!;
  list.sort();
  for (let at = 0; at < list.length; at++) list[at] = ranked[list[at]!]!;
}

/**
 * Makes comparisons of keys numeric, for sorting many. Ranks all keys when a quarter of them has no rank, or when the others have been compared so often that it
 * pays.
 */
export function rankKeys(): void {
  if (keys.size - ranked.length <= keys.size >> 2 && compared <= 16 * keys.size) return;
  ranked = Array.from(keys.values(), ({ index }) => index).sort(compareKeys);
  for (const [rank, index] of ranked.entries()) ranks[index] = rank;
  compared = 0;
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
