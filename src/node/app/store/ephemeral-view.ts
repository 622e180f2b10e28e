import { lifeOf } from "../../../gossip/extension/life.ts";
import { Info } from "../../../gossip/info.ts";
import { later, never, type Stamp } from "../../../gossip/stamp.ts";
import { hasData } from "../../../gossip/wire/checksum.ts";
import type { Platform } from "../platform.ts";
import { timeBetween } from "../time.ts";
import { type KeyVersion, writeSpacing } from "./expiries.ts";
import { isOfId, parseOwnership } from "./ownership.ts";
import type { Provenance } from "./provenance.ts";

/** As `lifeOf`, for a process or for what it has published. Null if it is unknown, which fits any other. */
export type KnownLife = number | null;

interface Entry {
  readonly version: KeyVersion;
  readonly owner: number;
  readonly life: KnownLife;
  /** When this node will have held it for its ttl, as `Platform.elapsed`. */
  readonly endsAt: number;
}

/** How long a member has to restore a retracted value: twice the failure timeout, by when it would have failed. */
const restoreTicks = 24;

/**
 * Decides which ephemeral values a node's application sees: those whose owner is a member.
 *
 * An owner has only 20 bits to tell the processes of one id apart, so the value's life must be the member's too.
 *
 * When a partition heals, tombstones arrive from the side that took the owner for dead. The owner will restore its
 * values (ephemerals.ts), so nodes that never lost it go on reading them meanwhile.
 */
export class EphemeralView {
  /** By `ownerOf`, this node included. */
  readonly members = new Map<number, KnownLife>();
  readonly #platform: Platform;
  readonly #originalOf: (info: Info) => Provenance;
  readonly #entries = new Map<string, Entry>();
  readonly #keysByOwner = new Map<number, Set<string>>();
  /** By key: for how many more ticks a retracted value is read. */
  readonly #retracted = new Map<string, number>();

  constructor(platform: Platform, originalOf: (info: Info) => Provenance) {
    this.#platform = platform;
    this.#originalOf = originalOf;
  }

  /** What to read for a key with this newest version. */
  read(key: string, newest: KeyVersion): KeyVersion | undefined {
    const entry = this.#entryOf(key, newest);
    if (entry === undefined) return this.isAbandoned(key, newest) ? undefined : newest;
    return this.#isOfMember(entry) && entry.endsAt > this.#platform.elapsed() ? entry.version : undefined;
  }

  /** Whether it is an ephemeral value whose owner is not a member. */
  isAbandoned(key: string, version: KeyVersion): boolean {
    const owner = parseOwnership(version.ttlStamp)?.owner;
    if (owner === undefined || !hasData(version.value.bytes)) return false;
    return !this.#isOfMember(this.#entryOf(key, version) ?? { owner, life: this.#lifeOf(version, owner) });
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
    if (isEmpty && known !== undefined && this.#isOfMember(known)) {
      this.#retracted.set(key, restoreTicks);
      return;
    }
    this.#forget(key);
    const ownership = isEmpty ? null : parseOwnership(version.ttlStamp);
    if (ownership === null) return;
    const { owner, ttl } = ownership;
    const endsAt = known?.endsAt ?? (ttl === 0 ? never : this.#platform.elapsed() + ttl);
    this.#entries.set(key, { version, owner, life: known?.life ?? this.#lifeOf(version, owner), endsAt });
    this.#keysByOwner.set(owner, (this.#keysByOwner.get(owner) ?? new Set<string>()).add(key));
  }

  /** Drops the retracted values that were not restored in time, and returns their keys. To be called every tick. */
  takeUnrestored(): string[] {
    const keys: string[] = [];
    for (const [key, ticks] of this.#retracted) {
      const entry = this.#entries.get(key);
      if (ticks > 0 && entry !== undefined && this.#isOfMember(entry)) this.#retracted.set(key, ticks - 1);
      else keys.push(key);
    }
    for (const key of keys) this.#forget(key);
    return keys;
  }

  #isOfMember({ owner, life }: Pick<Entry, "owner" | "life">): boolean {
    const listed = this.members.get(owner);
    return listed !== undefined && (listed === life || listed === null || life === null);
  }

  /** A version that is no info is this process's own write. A republished one has its life from its provenance. */
  #lifeOf(version: KeyVersion, owner: number): KnownLife {
    if (!(version instanceof Info)) return null;
    const { nodeId, originStamp } = this.#originalOf(version);
    return isOfId(owner, nodeId) ? lifeOf(originStamp) : null;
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
