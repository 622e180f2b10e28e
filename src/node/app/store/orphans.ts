import { lifeOf } from "../../../gossip/extension/life.ts";
import type { Info } from "../../../gossip/info.ts";
import { later, type Stamp, unset } from "../../../gossip/stamp.ts";
import { type Duration, minute } from "../../../kernel/time.ts";
import { idAfter, memberKey, memberPrefix, provenancePrefix, resendPrefix } from "../keys.ts";
import { parseMemberRecord } from "../member-record.ts";
import type { NodeParts } from "../parts.ts";
import { earliest, latest, stampOfUnixTime } from "../time.ts";
import { isShared } from "./retention.ts";

/** With more origins than this beside the members, their infos are adopted, so that their ids can be forgotten. */
const maxFormerOrigins = 2000;

/** Staggers work that any node can do, so that usually only one does it. */
export function randomWait({ platform, roster }: NodeParts): Duration {
  return Math.round(platform.timing.tick * (0.1 + (platform.random() * Math.min(roster.size, 20)) / 2));
}

/**
 * Rescues infos that a restart hides. A stamp covers everything older from its origin, so a node that hears a new
 * process first is never sent what the previous one wrote. A node that holds such orphans publishes them again under
 * its own id: the first whose random wait ends.
 *
 * If the clock went back in the restart, the two processes hide each other's infos. Whoever sees their stamps overlap
 * publishes `gossip-resend:ID`, whose time makes orphans of both.
 */
export class Orphans {
  readonly #parts: NodeParts;
  readonly #ownWereHidden: () => void;
  /** By origin: its infos up to this stamp are orphans. */
  readonly #barriers = new Map<number, Stamp>();
  /** By origin: the highest stamps of two of its processes. */
  readonly #clashes = new Map<number, { readonly low: Stamp; readonly high: Stamp }>();
  /** By origin: no shared info of it has a lower stamp. Saves a scan of the store for each member that joins. */
  readonly #oldest = new Map<number, Stamp>();
  /** When a value was last adopted, as `Platform.elapsed`. */
  #adoptedAt = Number.NEGATIVE_INFINITY;
  readonly #judgeSoon: () => void;
  readonly #adoptSoon: () => void;
  readonly #restampSoon: () => void;

  constructor(parts: NodeParts, ownWereHidden: () => void) {
    const { timers } = parts;
    const wait = () => randomWait(parts);
    this.#parts = parts;
    this.#ownWereHidden = ownWereHidden;
    this.#judgeSoon = timers.debounced(() => this.#judge(), wait);
    this.#adoptSoon = timers.debounced(() => this.#adoptWhenCalm(), wait);
    this.#restampSoon = timers.debounced(() => this.#restamp());
    timers.every(10 * minute, () => this.#retireOrigins());
  }

  /** A peer has this stamp. */
  heard(origin: number, stamp: Stamp): void {
    const { gossip, id } = this.#parts.platform;
    const known = gossip.store.highWater.get(origin);
    if (origin === id && stamp > known) this.#overtake(stamp);
    if (known === unset || lifeOf(known) === lifeOf(stamp)) return;
    const { low, high } = this.#clashes.get(origin) ?? {};
    this.#clashes.set(origin, { low: latest(low, earliest(known, stamp)), high: latest(high, known, stamp) });
    this.#judgeSoon();
  }

  arrived({ key, nodeId, originStamp, value, record }: Info): void {
    this.heard(nodeId, originStamp);
    if (key.startsWith(provenancePrefix)) this.#adoptedAt = this.#parts.platform.elapsed();
    if (isShared(record)) this.#oldest.set(nodeId, earliest(this.#oldest.get(nodeId) ?? originStamp, originStamp));
    const member = key.startsWith(memberPrefix) ? parseMemberRecord(value.bytes) : null;
    this.#raise(nodeId, member === null ? unset : later(stampOfUnixTime(member.startedAt), -1));
    const resent = idAfter(resendPrefix, key);
    if (resent === null) return;
    if (resent === this.#parts.platform.id && value.time > this.#barrierOf(resent)) this.#overtake(value.time);
    this.#raise(resent, value.time);
  }

  /** Does now what is waiting, since the node is about to leave. */
  flush(): void {
    this.#judge();
    this.#adopt();
  }

  /** Another process has used this node's id up to that stamp. */
  #overtake(stamp: Stamp): void {
    const { platform, replica } = this.#parts;
    platform.gossip.store.stampAfter(stamp);
    this.#raise(platform.id, stamp);
    if (!replica.isHolding) this.#restampSoon();
  }

  #restamp(): void {
    this.#adopt();
    this.#ownWereHidden();
  }

  #barrierOf(origin: number): Stamp {
    return this.#barriers.get(origin) ?? unset;
  }

  #raise(origin: number, barrier: Stamp): void {
    if (barrier > this.#barrierOf(origin)) this.#barriers.set(origin, barrier);
    const oldest = this.#oldest.get(origin);
    if (oldest !== undefined && oldest <= this.#barrierOf(origin)) this.#adoptSoon();
  }

  #judge(): void {
    const { replica } = this.#parts;
    for (const [origin, { low, high }] of this.#clashes) {
      const record = replica.stored(memberKey(origin));
      // The stamps of CockroachDB's nodes and of legacy members do not name their process.
      if (record === undefined || parseMemberRecord(record.value.bytes)?.foundedAt === null) continue;
      if (low <= this.#barrierOf(origin)) continue;
      replica.writeMarker(`${resendPrefix}${origin}`, high);
      if (origin !== this.#parts.platform.id) this.#raise(origin, high);
    }
    this.#clashes.clear();
  }

  /** A transfer that is under way may be another node's adoption. Without a sign of that, the wait ends at random. */
  #adoptWhenCalm(): void {
    const { platform, extension, replica } = this.#parts;
    const { tick, failureTimeout } = platform.timing;
    const isAdoption = platform.elapsed() - this.#adoptedAt < 5 * failureTimeout;
    const isBusy = extension.isBusySince(platform.elapsed() - tick) && (isAdoption || platform.random() < 0.9);
    if (replica.isHolding || isBusy) this.#adoptSoon();
    else this.#adopt();
  }

  #adopt(): void {
    const { platform, replica } = this.#parts;
    platform.gossip.store.stampAfter(this.#barrierOf(platform.id));
    this.#oldest.clear();
    for (const info of platform.gossip.store.held()) {
      const { nodeId, originStamp } = info;
      if (!isShared(info.record)) continue;
      if (originStamp <= this.#barrierOf(nodeId)) replica.republish(info);
      else this.#oldest.set(nodeId, earliest(this.#oldest.get(nodeId) ?? originStamp, originStamp));
    }
  }

  #retireOrigins(): void {
    const { platform, roster } = this.#parts;
    const stamps = new Map(platform.gossip.store.highWater.entries());
    for (const byOrigin of [this.#barriers, this.#oldest])
      for (const origin of byOrigin.keys()) if (!stamps.has(origin)) byOrigin.delete(origin);
    if (this.#oldest.size - roster.size <= maxFormerOrigins || roster.rank() > 0) return;
    for (const [origin, stamp] of stamps) if (!roster.has(origin)) this.#raise(origin, stamp);
  }
}
