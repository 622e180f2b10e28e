import type { Info } from "../../../gossip/info.ts";
import { nanosecondsSince1970, type Stamp, stampOf } from "../../../gossip/stamp.ts";
import { keyHash } from "./checkpoint.ts";
import type { KeyState } from "./key-state.ts";

/** A set of buckets is the bits of one integer. */
export const buckets = 32;

export const bucketOf = (key: string): number => Math.floor(keyHash(key) / 0x1_0000_0000) % buckets;

/** A running checksum of which version each key has, in buckets. Tombstones count as no version. */
export class StoreDigest {
  readonly sums = new Int32Array(buckets);
  /** The number of keys, those of tombstones included. */
  size = 0;

  arrived({ key, record, isEmpty }: Info, state: KeyState): void {
    record.checksum ??= isEmpty ? 0 : keyHash(`${record.time} ${key}`) | 0;
    if (state.checksum === null) this.size++;
    this.#replace(state, record.checksum);
  }

  forget(state: KeyState): void {
    if (state.checksum !== null) this.size--;
    this.#replace(state, null);
  }

  #replace(state: KeyState, checksum: number | null): void {
    const bucket = bucketOf(state.key);
    this.sums[bucket] = (this.sums[bucket] ?? 0) ^ (state.checksum ?? 0) ^ (checksum ?? 0);
    state.checksum = checksum;
  }
}

/** What a node tells a neighbour about its store. */
export interface Inventory {
  readonly sums: Int32Array;
  /** The buckets whose versions are all in `times`. */
  readonly listed: number;
  /** By `keyHash`. */
  readonly times: ReadonlyMap<number, Stamp>;
}

const lengths = { head: 4 + 4 * buckets, version: 16 };

/** Big-endian: listed (4 bytes) | each bucket's sum (4) | each version's key hash (8) and time (8). */
export function encodeInventory({ sums, listed, times }: Inventory): Uint8Array {
  const view = new DataView(new ArrayBuffer(lengths.head + lengths.version * times.size));
  for (const [place, word] of [listed, ...sums].entries()) view.setInt32(4 * place, word);
  let at = lengths.head;
  for (const [hash, time] of times) {
    view.setBigInt64(at, BigInt(hash));
    view.setBigInt64(at + 8, nanosecondsSince1970(time));
    at += lengths.version;
  }
  return new Uint8Array(view.buffer);
}

/** Throws if the data is cut short. */
export function decodeInventory(data: Uint8Array): Inventory {
  const view = new DataView(data.buffer, data.byteOffset, data.length);
  const times = new Map<number, Stamp>();
  for (let at = lengths.head; at < data.length; at += lengths.version)
    times.set(Number(view.getBigInt64(at)), stampOf(view.getBigInt64(at + 8)));
  const sums = Int32Array.from({ length: buckets }, (_, bucket) => view.getInt32(4 + 4 * bucket));
  return { listed: view.getInt32(0), sums, times };
}
