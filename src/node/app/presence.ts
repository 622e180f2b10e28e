import { sentinelKey } from "../../gossip/keys.ts";
import { minute } from "../../kernel/time.ts";
import { IdCollisionError } from "./collision-error.ts";
import type { Member, NodeEvents } from "./interface.ts";
import { memberKey, memberPrefix } from "./keys.ts";
import { Orphans } from "./orphans.ts";
import { PeerSearch } from "./peer-search.ts";
import type { Platform } from "./platform.ts";
import type { Replica } from "./replica.ts";
import { memberRecord, Roster, readMemberRecord } from "./roster.ts";
import { Sentinel } from "./sentinel.ts";
import type { Subscriptions } from "./subscriptions.ts";
import { timeBetween, unixTimeOf } from "./time.ts";
import type { NodeTimers } from "./timers.ts";

export interface PresenceParts extends Pick<NodeEvents, "join" | "leave"> {
  readonly replica: Replica;
  readonly subscriptions: Subscriptions;
  readonly timers: NodeTimers;
  /** The node belongs to the cluster, and publishes. */
  readonly ready: () => void;
  readonly collided: (error: IdCollisionError) => void;
}

/** How often a node renews its descriptor. */
export const descriptorInterval = 4 * minute;

/**
 * A node's part in the cluster, from its start until it leaves.
 *
 * A node that joins publishes nothing until it has a peer's infos and has found its id free in them, so a wrong id does
 * no harm. From then on it renews its member record, and takes its turn with the sentinel, the search for lost peers
 * and the infos of restarted nodes.
 */
export class NodePresence {
  readonly #platform: Platform;
  readonly #parts: PresenceParts;
  readonly #startedAt: number;
  readonly #roster: Roster;
  readonly #sentinel: Sentinel;
  readonly #search: PeerSearch;
  readonly #orphans: Orphans;
  #hasContact: boolean;
  /** Whether there was a peer at the last tick. */
  #hadPeer = false;
  #lastRival: Member | null = null;

  constructor(platform: Platform, parts: PresenceParts) {
    const { replica, subscriptions, timers } = parts;
    const { gossip, timing } = platform;
    const roster = new Roster(replica, () => platform.id, {
      join: (member) => this.#joined(member),
      leave: (member, reason) => this.#left(member, reason),
    });
    this.#platform = platform;
    this.#parts = parts;
    this.#startedAt = unixTimeOf(platform.wallTime());
    this.#roster = roster;
    this.#sentinel = new Sentinel(platform, { replica, roster, timers });
    this.#search = new PeerSearch(platform, roster);
    this.#orphans = new Orphans(platform, { replica, roster, timers });
    this.#hasContact = platform.founds;
    subscriptions.add(memberPrefix, (key, rawBytes) => roster.update(key, rawBytes));
    // The descriptors of dead nodes stay for a while, and the most distant of them would be dialled again and again.
    gossip.avoid((id) => roster.get(id) === undefined && !platform.isGuest());
    timers.every(timing.tick, () => this.#tick(), Math.round(timing.tick * (1 + platform.random())));
  }

  get self(): Member {
    const { id, address } = this.#platform;
    return { id, address, startedAt: this.#startedAt };
  }

  members(): Member[] {
    return [this.self, ...this.#roster.others()].sort((a, b) => a.id - b.id);
  }

  /** Takes part, if the node may by now. */
  tryToEnter(): void {
    if (!this.#parts.replica.isHolding || !this.#hasContact) return;
    const owner = this.#platform.foreignOwner();
    if (owner !== null) this.#parts.collided(new IdCollisionError(this.self.id, owner, true));
    else if (this.#isIdFree()) this.#enter();
  }

  /** An info has entered the store. */
  arrived(key: string): void {
    const { gossip } = this.#platform;
    if (key === sentinelKey) this.#sentinel.arrived();
    if (this.#hasContact) {
      if (key.startsWith(memberPrefix) && key === memberKey(this.#platform.id)) this.#isIdFree();
    } else if ((gossip.store.peek(key, Number.NEGATIVE_INFINITY)?.hops ?? 0) > 0) {
      this.#hasContact = true;
      // After the callbacks of the other infos of that message.
      this.#parts.timers.after(0, () => this.tryToEnter());
    }
  }

  leave(): void {
    this.#search.share();
    if (!this.#parts.replica.isHolding) this.#parts.replica.remove(memberKey(this.self.id));
  }

  #enter(): void {
    const platform = this.#platform;
    const { replica, timers, ready } = this.#parts;
    const { heartbeat } = platform.timing;
    platform.admitted();
    replica.release();
    this.#beat();
    timers.every(heartbeat, () => this.#beat(), Math.round(heartbeat * (1 - platform.random())));
    timers.every(descriptorInterval, () => platform.describe());
    this.#sentinel.start();
    ready();
  }

  #beat(): void {
    const { self } = this;
    this.#parts.replica.write(memberKey(self.id), memberRecord(self), this.#platform.timing.failureTimeout);
  }

  #tick(): void {
    if (!this.#parts.replica.isHolding) {
      this.#search.tick(this.#sentinel.isHeld);
      return;
    }
    // Nodes that all wait for each other have no infos to send.
    const { gossip } = this.#platform;
    const hasPeer = gossip.server.incoming.size > 0 || gossip.clientPeers().some((id) => id !== 0);
    this.#hasContact ||= hasPeer && this.#hadPeer;
    this.#hadPeer = hasPeer;
    this.tryToEnter();
  }

  /**
   * Looks at the record of this node's id, and reports a collision. One from another address that is older than this
   * process may be that of its own earlier life: only the next heartbeat, or its absence, tells.
   */
  #isIdFree(): boolean {
    const { self } = this;
    const record = this.#parts.replica.live(memberKey(self.id))?.value;
    const rival = record === undefined ? null : readMemberRecord(self.id, record.bytes);
    if (record === undefined || rival === null || rival.address === self.address) return true;
    if (unixTimeOf(record.time) <= self.startedAt) {
      return timeBetween(record.time, this.#platform.wallTime()) > 1.5 * this.#platform.timing.heartbeat;
    }
    this.#collide(rival);
    return false;
  }

  #collide(rival: Member): void {
    const { self } = this;
    const { replica, collided } = this.#parts;
    const stops =
      replica.isHolding || (rival.startedAt - self.startedAt || (rival.address < self.address ? -1 : 1)) < 0;
    // Being the newest info of that id, the record reaches the other node, whatever stamps it has.
    if (!replica.isHolding) this.#beat();
    if (!stops) {
      this.#platform.describe();
      this.#orphans.republishOwn();
    }
    const isKnown = rival.address === this.#lastRival?.address && rival.startedAt === this.#lastRival.startedAt;
    this.#lastRival = rival;
    if (!isKnown) collided(new IdCollisionError(self.id, rival.address, stops));
  }

  #joined(member: Member): void {
    this.#search.joined(member);
    this.#orphans.lookSoon();
    this.#parts.join(member);
  }

  #left(member: Member, reason: "left" | "failed"): void {
    this.#search.left(member, reason);
    if (reason === "left") this.#sentinel.memberLeft(member.id);
    this.#parts.leave(member, reason);
  }
}
