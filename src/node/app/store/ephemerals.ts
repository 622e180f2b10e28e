import type { Info } from "../../../gossip/info.ts";
import { later, type Stamp } from "../../../gossip/stamp.ts";
import { valueData } from "../../../gossip/wire/checksum.ts";
import type { Duration } from "../../../kernel/time.ts";
import type { Cancel, Member } from "../interface.ts";
import type { NodeParts } from "../parts.ts";
import { coverage } from "../repairs.ts";
import { stemsFrom } from "./ephemeral-view.ts";
import { type KeyVersion, writeSpacing } from "./expiries.ts";
import { encodeOwnership, isOfId, ownerOf, parseOwnership } from "./ownership.ts";

interface OwnValue {
  version: KeyVersion;
  readonly cancelExpiry: Cancel | undefined;
}

/** Ticks until an absent owner's values are retracted. Usually the first member does it for all. */
const waits = { firstMember: 12, others: 14, minority: 600 };
/** Keeps the event loop responsive. */
const retractionsPerTick = 2000;

/**
 * Maintains ephemeral values in the cluster's store. Hiding them takes no message (ephemeral-view.ts), but their data
 * has to go too, and older nodes have to be told. So nodes retract the values of an owner that stays absent. An owner
 * that was only cut off restores them, dated just after the retraction, so that any write made meanwhile still wins.
 */
export class Ephemerals {
  readonly #parts: NodeParts;
  /** Is told of keys that may have appeared or gone without a new version. */
  readonly #changed: (key: string) => void;
  readonly #self: number;
  /** This process's values, until they expire or a write replaces them. */
  readonly #own = new Map<string, OwnValue>();
  /** By owner. Ticks do not count a pause of this process. */
  #ticksAbsent = new Map<number, number>();

  constructor(parts: NodeParts, changed: (key: string) => void) {
    this.#parts = parts;
    this.#changed = (key) => {
      this.#trace(key);
      changed(key);
    };
    this.#self = ownerOf(parts.roster.self);
    parts.replica.ephemeral.members.set(this.#self, parts.extension.life);
  }

  /** `ttl` 0 is for as long as this node is a member. */
  write(key: string, data: Uint8Array, ttl: Duration): void {
    const { replica, timers } = this.#parts;
    const version = replica.newVersion(key, data, () => encodeOwnership({ owner: this.#self, ttl }));
    this.#own.set(key, { version, cancelExpiry: ttl === 0 ? undefined : timers.after(ttl, () => this.#end(key)) });
    replica.put(key, version);
  }

  /** The key is about to be written, or has been elsewhere. */
  disown(key: string): void {
    this.#own.get(key)?.cancelExpiry?.();
    this.#own.delete(key);
  }

  /** Reads agree with the roster by the time that `announce` is called. Subscribers are told after it. */
  memberChanged(member: Member, isMember: boolean, announce: () => void): void {
    const { ephemeral } = this.#parts.replica;
    const owner = ownerOf(member);
    if (isMember) ephemeral.members.set(owner, this.#parts.roster.lifeOf(member.id));
    else ephemeral.members.delete(owner);
    announce();
    for (const key of ephemeral.keysOf(owner)) this.#changed(key);
  }

  arrived(info: Info): void {
    const own = this.#own.get(info.key);
    if (own === undefined) {
      // A copy of a value that has ended would otherwise stay for as long as this process lives.
      if (!info.isEmpty && parseOwnership(info.ttlStamp)?.owner === this.#self) this.#end(info.key, info);
    } else if (info.value.time >= own.version.value.time) {
      this.#replaced(own, info);
    }
    if (this.#parts.replica.ephemeral.has(info.key)) this.#trace(info.key);
  }

  tick(): void {
    const { replica, roster } = this.#parts;
    for (const key of replica.ephemeral.takeUnrestored()) this.#changed(key);
    const absent = replica.isHolding ? [] : replica.ephemeral.absentOwners();
    this.#ticksAbsent = new Map(absent.map((owner) => [owner, (this.#ticksAbsent.get(owner) ?? 0) + 1]));
    if (absent.length === 0) return;
    const usualWait = roster.rank() === 0 ? waits.firstMember : waits.others;
    const wait = this.#isMinority(absent) ? waits.minority : usualWait;
    const overdue = absent.filter((owner) => (this.#ticksAbsent.get(owner) ?? 0) > wait);
    this.#collect(overdue, retractionsPerTick);
  }

  /** Retracts now what it can, since only older nodes may be left to do it. */
  leave(): void {
    const absent = this.#parts.replica.ephemeral.absentOwners();
    if (!this.#isMinority(absent)) this.#collect(absent);
    for (const key of this.#own.keys()) this.#end(key);
    this.#parts.replica.ephemeral.members.delete(this.#self);
  }

  #trace(key: string): void {
    const { platform, replica } = this.#parts;
    platform.ephemeralChanged?.(key, replica.live(key) !== undefined);
  }

  #replaced(own: OwnValue, info: Info): void {
    const { replica } = this.#parts;
    const { key, value } = info;
    if (replica.isHolding) {
      // The write takes effect when it is published, so it follows all that arrives before then.
      own.version = replica.newVersion(key, valueData(own.version.value.bytes), () => own.version.ttlStamp);
      replica.put(key, own.version);
    } else if (stemsFrom(info, own.version)) {
      if (info.isEmpty) this.#restore(key, own, later(value.time, 1));
      else own.version = info;
    } else if (this.#isOfEarlierProcess(info)) {
      // It only looks newer, because the clock went back in the restart.
      this.#restore(key, own, later(value.time, writeSpacing));
    } else {
      this.disown(key);
    }
  }

  #isOfEarlierProcess({ ttlStamp }: Info): boolean {
    const owner = parseOwnership(ttlStamp)?.owner;
    if (owner === undefined || !isOfId(owner, this.#parts.platform.id)) return false;
    return owner === this.#self || !this.#parts.replica.ephemeral.members.has(owner);
  }

  #restore(key: string, own: OwnValue, time: Stamp): void {
    coverage.mark?.("restoration");
    own.version = { value: { bytes: own.version.value.bytes, time }, ttlStamp: own.version.ttlStamp };
    this.#parts.replica.put(key, own.version);
  }

  /** The tombstone has no ttl, which tells readers of a value with a ttl that it will not be restored. */
  #end(key: string, version = this.#own.get(key)?.version): void {
    const ttlStamp = encodeOwnership({ owner: this.#self, ttl: 0 });
    this.disown(key);
    if (version !== undefined) this.#parts.replica.retract({ key, value: version.value, ttlStamp });
    if (this.#parts.replica.isHolding) this.#changed(key);
  }

  /** Then this node is probably the one that is cut off, and its retractions would make all others resend. */
  #isMinority(absent: readonly number[]): boolean {
    return absent.length > this.#parts.roster.size;
  }

  #collect(owners: readonly number[], limit?: number): void {
    const { replica } = this.#parts;
    for (const key of owners.flatMap((owner) => replica.ephemeral.keysOf(owner)).slice(0, limit)) {
      const info = replica.stored(key);
      if (info === undefined || !replica.ephemeral.isAbandoned(key, info)) continue;
      coverage.mark?.("collection");
      replica.retract(info);
    }
  }
}
