import { lifeOf } from "../../../gossip/extension/life.ts";
import { nanosecondsSince1970, type Stamp, stampOf } from "../../../gossip/stamp.ts";
import { parseOnce } from "../../../gossip/wire/parse-once.ts";

/** The stamps of one process, from its start to the last one seen. */
export interface Lifespan {
  readonly origin: number;
  readonly from: Stamp;
  readonly to: Stamp;
  /** Tells apart processes whose stamps overlap because the clock went back. Null where stamps name no process. */
  readonly life: number | null;
}

export function isOfLife({ life }: Pick<Lifespan, "life">, stamp: Stamp): boolean {
  return life === null || life === lifeOf(stamp);
}

/** The origin of a lifespan that applies to all nodes. */
export const anyOrigin = 0;

/**
 * Stands in for all tombstones that a cluster has discarded. An info that it covers, and whose key it does not list,
 * has been removed or has expired. It is a version vector with the set of surviving keys, as in an observed-remove set.
 */
export interface Checkpoint {
  /** It says nothing of infos from before this, when its cluster was founded. */
  readonly from: Stamp;
  /** By origin: the last stamp that it covers. */
  readonly covered: ReadonlyMap<number, Stamp>;
  /** Values outside these never reached its side of the cluster. */
  readonly lifespans: readonly Lifespan[];
  /** The `keyHash` of each key that is left. */
  readonly keys: ReadonlySet<number>;
}

/** 48 bits, from two multiplicative hashes. A collision keeps a stale value, and never drops a live one. */
export function keyHash(key: string): number {
  let [low, high] = [0x811c9dc5, key.length];
  for (let at = 0; at < key.length; at++) {
    low = Math.imul(low ^ key.charCodeAt(at), 0x01000193);
    high = Math.imul((high ^ (high >>> 15)) + key.charCodeAt(at), 0x9e3779b1);
  }
  return (high >>> 16) * two32 + (low >>> 0);
}

const two32 = 0x1_0000_0000;
const version = 2;
const lengths = { head: 17, origin: 12, lifespan: 22, key: 6 };

/**
 * Big-endian: version (1 byte) | from (8) | number of origins (4) and of lifespans (4) | each origin's id (4) and
 * stamp (8) | each lifespan's origin (4), from (8), to (8) and life (2, -1 for none) | each key's hash (6).
 */
export function encodeCheckpoint({ from, covered, lifespans, keys }: Checkpoint): Uint8Array {
  const body = lengths.origin * covered.size + lengths.lifespan * lifespans.length + lengths.key * keys.size;
  const view = new DataView(new ArrayBuffer(lengths.head + body));
  view.setUint8(0, version);
  view.setBigInt64(1, nanosecondsSince1970(from));
  view.setUint32(9, covered.size);
  view.setUint32(13, lifespans.length);
  let at = lengths.head;
  for (const [origin, stamp] of covered) {
    view.setInt32(at, origin);
    view.setBigInt64(at + 4, nanosecondsSince1970(stamp));
    at += lengths.origin;
  }
  for (const span of lifespans) {
    view.setInt32(at, span.origin);
    view.setBigInt64(at + 4, nanosecondsSince1970(span.from));
    view.setBigInt64(at + 12, nanosecondsSince1970(span.to));
    view.setInt16(at + 20, span.life ?? -1);
    at += lengths.lifespan;
  }
  for (const hash of keys) {
    view.setUint16(at, Math.floor(hash / two32));
    view.setUint32(at + 2, hash % two32);
    at += lengths.key;
  }
  return new Uint8Array(view.buffer);
}

/** Null for a tombstone, a later version, or damaged data. */
export const parseCheckpoint = parseOnce((data): Checkpoint | null => {
  if (data[0] !== version) return null;
  const view = new DataView(data.buffer, data.byteOffset, data.length);
  const stampAt = (offset: number) => stampOf(view.getBigInt64(offset));
  const lifeAt = (offset: number) => (view.getInt16(offset) < 0 ? null : view.getInt16(offset));
  const [covered, keys] = [new Map<number, Stamp>(), new Set<number>()];
  let at = lengths.head;
  for (let left = view.getUint32(9); left > 0; left--, at += lengths.origin)
    covered.set(view.getInt32(at), stampAt(at + 4));
  const lifespans: Lifespan[] = [];
  for (let left = view.getUint32(13); left > 0; left--, at += lengths.lifespan)
    lifespans.push({ origin: view.getInt32(at), from: stampAt(at + 4), to: stampAt(at + 12), life: lifeAt(at + 20) });
  for (; at < data.length; at += lengths.key) keys.add(view.getUint16(at) * two32 + view.getUint32(at + 2));
  return { from: stampAt(1), covered, lifespans, keys };
});
