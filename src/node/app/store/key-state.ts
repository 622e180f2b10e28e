import type { InfoRecord } from "../../../gossip/info.ts";

/**
 * What a node remembers of a key beside its info. Each group of fields belongs to the one mechanism that is named. They
 * share a record since every arrival passes them all, and a map for each would cost several cache misses apiece. Times
 * are those of `Platform.elapsed`, so that a step of the wall clock moves none.
 */
export class KeyState {
  readonly key: string;

  /** `StoreDigest`: the version's checksum, which is 0 for a tombstone; null if the digest lacks the key. */
  checksum: number | null = null;

  /** `Expiries`: the last version that had a ttl, and when the node will have held it for that long. */
  expiring: InfoRecord | null = null;
  endsAt = 0;
  isUnswept = false;

  /** `Tombstones`: whether the version dies, when it arrived, and when it dies. */
  isMortal = false;
  arrivedAt = 0;
  diesAt = 0;

  /** `ReplacedValues`: who wrote the current value; null for a tombstone. */
  write: Pick<InfoRecord, "nodeId" | "originStamp"> | null = null;

  constructor(key: string) {
    this.key = key;
  }
}

/** By key, until the key is evicted from the store. */
export class KeyStates extends Map<string, KeyState> {
  /** Adds the key if it is new. */
  of(key: string): KeyState {
    let state = this.get(key);
    if (state === undefined) {
      state = new KeyState(key);
      this.set(key, state);
    }
    return state;
  }
}
