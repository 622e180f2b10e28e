import type { LinkPolicy, WaitingInfo } from "../policy/link-policy.ts";
import type { Stamp } from "../stamp.ts";
import type { InfoStore } from "./infostore.ts";
import type { PeerView } from "./peer-view.ts";
import { type Delta, emptyDelta } from "./records/info-table.ts";
import { noInfo } from "./records/infos.ts";
import type { Records } from "./records/records.ts";

interface Version {
  readonly info: WaitingInfo;
  readonly stamp: Stamp;
  readonly dueAt: number;
}

/**
 * The infos that wait on one link. They leave by origin, all of an origin or none: an info that overtook an older one
 * would raise the peer's stamp above that, and nobody would ever send it.
 *
 * Rules: P2, P3.
 */
export class Outbox {
  /** Nothing is due before this. */
  nextDueAt = Number.POSITIVE_INFINITY;
  readonly #store: InfoStore;
  readonly #records: Records;
  readonly #view: PeerView;
  readonly #policy: LinkPolicy;
  readonly #longestWait: number;
  /**
   * By the index of the key: its versions, oldest and most urgent first. Only the newest can be sent, but it is due
   * when the oldest is that the peer lacks: or a key that changes often would wait for ever.
   */
  readonly #waiting = new Map<number, Version[]>();

  constructor(
    node: { readonly store: InfoStore; readonly records: Records },
    link: { readonly view: PeerView; readonly policy: LinkPolicy; readonly longestWait: number },
  ) {
    this.#store = node.store;
    this.#records = node.records;
    this.#view = link.view;
    this.#policy = link.policy;
    this.#longestWait = link.longestWait;
  }

  /** `news` are infos that the peer lacks. */
  add(news: Delta, now: number): void {
    const { infos } = this.#records;
    // Copied first, since a policy may read the store, which invalidates a delta.
    const arrived = Array.from({ length: news.length }, (_, row) => {
      const { key, nodeId, originStamp } = infos.recordOf(news.infoAt(row));
      const info = { key: key.text, origin: nodeId, from: news.peerAt(row), since: now };
      return { index: key.index, info, stamp: originStamp };
    });
    for (const { index, info, stamp } of arrived) {
      const latest = now + this.#longestWait;
      const wanted = this.#policy.dueAt(info);
      // Not Math.min, which passes NaN on.
      this.#keep(index, { info, stamp, dueAt: wanted < latest ? wanted : latest });
    }
  }

  #keep(key: number, version: Version): void {
    const moreUrgent = this.#waiting.get(key)?.filter(({ dueAt }) => dueAt < version.dueAt) ?? [];
    moreUrgent.push(version);
    this.#waiting.set(key, moreUrgent);
    this.nextDueAt = Math.min(this.nextDueAt, version.dueAt);
  }

  /** Removes what is due, with all that has to or may go along. */
  take(now: number): Delta {
    if (now < this.nextDueAt) return emptyDelta;
    const leaving = new Set<number>();
    const waiting = this.#stillLacked();
    for (const { origin, oldest } of waiting) {
      if (oldest.dueAt > now) continue;
      leaving.add(origin);
      this.#policy.overdue?.(oldest.info);
    }
    if (leaving.size > 0) {
      for (const { origin, oldest } of waiting)
        if (!leaving.has(origin) && this.#policy.goesAlong?.(oldest.info)) leaving.add(origin);
    }
    const keys: number[] = [];
    this.nextDueAt = Number.POSITIVE_INFINITY;
    for (const { key, origin, oldest } of waiting) {
      if (leaving.has(origin)) keys.push(key);
      else this.nextDueAt = Math.min(this.nextDueAt, oldest.dueAt);
    }
    for (const key of keys) this.#waiting.delete(key);
    return this.#store.deltaOf(keys);
  }

  /**
   * Forgets what the peer has got meanwhile, and what has expired. `origin` is that of the version which the store
   * holds.
   */
  #stillLacked(): { readonly key: number; readonly origin: number; readonly oldest: Version }[] {
    const { infos, stampMaps } = this.#records;
    const isCovered = ({ info, stamp }: Version) => !stampMaps.lacks(this.#view, info.origin, stamp);
    const lacked = [];
    for (const [key, versions] of this.#waiting) {
      const held = this.#store.lackedUnder(key, this.#view);
      // A peer that has a later version has no use for those before it, even if they never raise its stamp.
      const covered = Math.min(versions.findLastIndex(isCovered) + 1, versions.length - 1);
      if (covered > 0) versions.splice(0, covered);
      const oldest = versions[0];
      if (held === noInfo || oldest === undefined) this.#waiting.delete(key);
      else lacked.push({ key, origin: infos.originOf(held), oldest });
    }
    return lacked;
  }
}
