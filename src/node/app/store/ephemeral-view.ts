import { later, never, type Stamp } from "../../../gossip/stamp.ts";
import { hasData } from "../../../gossip/wire/checksum.ts";
import type { Platform } from "../platform.ts";
import { timeBetween } from "../time.ts";
import { type KeyVersion, writeSpacing } from "./expiries.ts";
import { parseOwnership } from "./ownership.ts";

interface Entry {
  readonly version: KeyVersion;
  readonly owner: number;
  /** When this node will have held it for its ttl, as `Platform.elapsed`. */
  readonly endsAt: number;
}

/** How long a member has to restore a retracted value: twice the failure timeout, by when it would have failed. */
const restoreTicks = 24;

/**
 * Decides which ephemeral values a node's application sees: those whose owner is a member.
 *
 * When a partition heals, tombstones arrive from the side that took the owner for dead. The owner will restore its
 * values (ephemerals.ts), so nodes that never lost it go on reading them meanwhile.
 */
export class EphemeralView {
  /** As `ownerOf`, this node included. */
  readonly members = new Set<number>();
  readonly #platform: Platform;
  readonly #entries = new Map<string, Entry>();
  readonly #keysByOwner = new Map<number, Set<string>>();
  /** By key: for how many more ticks a retracted value is read. */
  readonly #retracted = new Map<string, number>();

  constructor(platform: Platform) {
    this.#platform = platform;
  }

  /** What to read for a key with this newest version. */
  read(key: string, newest: KeyVersion): KeyVersion | undefined {
    const entry = this.#entryOf(key, newest);
    if (entry === undefined) return this.isAbandoned(newest) ? undefined : newest;
    return this.members.has(entry.owner) && entry.endsAt > this.#platform.elapsed() ? entry.version : undefined;
  }

  /** Whether it is an ephemeral value whose owner is not a member. */
  isAbandoned({ value, ttlStamp }: KeyVersion): boolean {
    const ownership = parseOwnership(ttlStamp);
    return ownership !== null && hasData(value.bytes) && !this.members.has(ownership.owner);
  }

  /** When a value of any kind expires, by this node's wall clock. */
  expiryOf(key: string, version: KeyVersion): Stamp {
    const entry = this.#entryOf(key, version);
    if (entry === undefined) return version.ttlStamp;
    return later(this.#platform.wallTime(), Math.ceil(entry.endsAt - this.#platform.elapsed()));
  }

  has(key: string): boolean {
    return this.#entries.has(key);
  }

  keysOf(owner: number): string[] {
    return [...(this.#keysByOwner.get(owner) ?? [])];
  }

  /** The owners that have values here, but are not members. */
  absentOwners(): number[] {
    return [...this.#keysByOwner.keys()].filter((owner) => !this.members.has(owner));
  }

  /** The key has a new version of any kind. */
  update(key: string, version: KeyVersion): void {
    const [known, isEmpty] = [this.#entryOf(key, version), !hasData(version.value.bytes)];
    if (isEmpty && known !== undefined && this.members.has(known.owner)) {
      this.#retracted.set(key, restoreTicks);
      return;
    }
    this.#forget(key);
    const ownership = isEmpty ? null : parseOwnership(version.ttlStamp);
    if (ownership === null) return;
    const { owner, ttl } = ownership;
    const endsAt = known?.endsAt ?? (ttl === 0 ? never : this.#platform.elapsed() + ttl);
    this.#entries.set(key, { version, owner, endsAt });
    this.#keysByOwner.set(owner, (this.#keysByOwner.get(owner) ?? new Set<string>()).add(key));
  }

  /** Drops the retracted values that were not restored in time, and returns their keys. To be called every tick. */
  takeUnrestored(): string[] {
    const keys: string[] = [];
    for (const [key, ticks] of this.#retracted) {
      const entry = this.#entries.get(key);
      if (ticks > 0 && entry !== undefined && this.members.has(entry.owner)) this.#retracted.set(key, ticks - 1);
      else keys.push(key);
    }
    for (const key of keys) this.#forget(key);
    return keys;
  }

  #forget(key: string): void {
    const entry = this.#entries.get(key);
    if (entry === undefined) return;
    const keys = this.#keysByOwner.get(entry.owner);
    keys?.delete(key);
    if (keys?.size === 0) this.#keysByOwner.delete(entry.owner);
    this.#entries.delete(key);
    this.#retracted.delete(key);
  }

  #entryOf(key: string, version: KeyVersion): Entry | undefined {
    const entry = this.#entries.get(key);
    return entry !== undefined && stemsFrom(version, entry.version) ? entry : undefined;
  }
}

/** Whether a version is that ephemeral value, a republished copy or a retraction of it, rather than another write. */
export function stemsFrom({ value, ttlStamp }: KeyVersion, original: KeyVersion): boolean {
  if (Math.abs(timeBetween(original.value.time, value.time)) >= writeSpacing / 2) return false;
  // Older nodes retract with an ordinary tombstone.
  return ttlStamp === original.ttlStamp || (!hasData(value.bytes) && parseOwnership(ttlStamp) === null);
}
