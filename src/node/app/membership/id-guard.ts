import type { Stamp } from "../../../gossip/stamp.ts";
import { IdCollisionError } from "../collision-error.ts";
import { memberKey } from "../keys.ts";
import { type MemberRecord, parseMemberRecord } from "../member-record.ts";
import type { NodeParts } from "../parts.ts";
import { timeBetween, unixTimeOf } from "../time.ts";

interface Rival extends MemberRecord {
  /** The time of the record by which it was first seen. */
  readonly time: Stamp;
  readonly seenAt: number;
  unchallengedAt: number;
  isReported: boolean;
}

/**
 * Notices another node with this one's id. A record from another address may be left from this node's previous process,
 * so it takes a sign of life to make a collision.
 */
export class IdGuard {
  readonly #parts: NodeParts;
  readonly #collided: (error: IdCollisionError) => void;
  #rival: Rival | null = null;

  constructor(parts: NodeParts, collided: (error: IdCollisionError) => void) {
    this.#parts = parts;
    this.#collided = collided;
  }

  /** Why `isFree` waits; null if it has seen no other process with this id. */
  get doubt(): string | null {
    return this.#rival && `its id may still be in use at ${this.#rival.address}`;
  }

  /** For a node that has published nothing yet. `isChallenged`: the record of its id has a challenge to answer. */
  isFree(isChallenged: boolean): boolean {
    const { platform, extension, roster } = this.#parts;
    const { heartbeat, tick, failureTimeout } = platform.timing;
    const owner = platform.foreignOwner();
    if (owner !== null) this.#collided(new IdCollisionError(platform.id, owner, true));
    const seen = this.#look();
    if (owner !== null || seen === null) return owner === null;
    const { rival, hasRenewed, time } = seen;
    const now = platform.elapsed();
    if (!isChallenged) rival.unchallengedAt = now;
    const beats = rival.foundedAt === null || roster.needsHeartbeats;
    // Nobody has missed it for as long as any failure takes to show.
    const isUnmissed = !beats && rival.unchallengedAt - rival.seenAt > 2 * failureTimeout;
    if ((hasRenewed && unixTimeOf(time) > roster.self.startedAt) || isUnmissed || extension.isLinked(platform.id)) {
      this.#collided(new IdCollisionError(platform.id, rival.address, true));
      return false;
    }
    return beats ? timeBetween(time, platform.wallTime()) > 1.5 * heartbeat : now - rival.unchallengedAt > tick;
  }

  /** Another process's record has replaced this node's. `renew` answers it, and a live rival will do the same. */
  contest(renew: () => void): void {
    const { platform, roster } = this.#parts;
    const { self } = roster;
    const seen = this.#look();
    renew();
    if (seen === null) return;
    const { startedAt, address } = seen.rival;
    const stops = (startedAt - self.startedAt || (address < self.address ? -1 : 1)) < 0;
    // The rival's descriptor may have replaced this node's too, and would outlive the rival.
    if (!stops) platform.describe();
    if (!seen.hasRenewed || seen.rival.isReported) return;
    seen.rival.isReported = true;
    this.#collided(new IdCollisionError(self.id, address, stops));
  }

  #look(): { readonly rival: Rival; readonly time: Stamp; readonly hasRenewed: boolean } | null {
    const { platform, replica } = this.#parts;
    const value = replica.stored(memberKey(platform.id))?.value;
    const record = value === undefined ? null : parseMemberRecord(value.bytes);
    if (value === undefined || record === null || record.address === platform.address) return null;
    const now = platform.elapsed();
    if (this.#rival?.address !== record.address || this.#rival.startedAt !== record.startedAt)
      this.#rival = { ...record, time: value.time, seenAt: now, unchallengedAt: now, isReported: false };
    return { rival: this.#rival, time: value.time, hasRenewed: value.time > this.#rival.time };
  }
}
