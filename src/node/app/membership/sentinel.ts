import type { Neighbour } from "../../../gossip/extension/extension.ts";
import type { Info } from "../../../gossip/info.ts";
import { sentinelKey } from "../../../gossip/keys.ts";
import { type CloseCode, isForward } from "../../../gossip/peers/close-reason.ts";
import { type Stamp, unset } from "../../../gossip/stamp.ts";
import { valueData } from "../../../gossip/wire/checksum.ts";
import type { Duration } from "../../../kernel/time.ts";
import type { Cancel } from "../interface.ts";
import type { NodeParts } from "../parts.ts";
import { pruneEvery } from "../platform.ts";
import type { RollCall } from "./roll-call.ts";

/**
 * Keeps one sentinel in the cluster without a database. A node that lacks the sentinel takes itself for cut off and
 * dials others, which is what heals the overlay: so exactly one node must publish it.
 *
 * The holder is whoever published the newest one; of two holders, the one that sees the other's gives up. When the
 * sentinel is overdue or its holder has left, the member with the lowest id takes over before it expires. The others
 * follow in the order of their ids, after they have had time to reconnect.
 *
 * Repairs leave spare links. So now and then a sentinel has one more byte, and a link that brings a second copy of it
 * is dropped. What remains is the tree of the fastest paths, as in Plumtree (Leitão, Pereira and Rodrigues, 2007).
 */
export class Sentinel {
  readonly #parts: NodeParts;
  readonly #rollCall: RollCall;
  /** 0 while none is known. */
  #holder = 0;
  /** The last sentinel's time, and the neighbour that brought it first. */
  #last: { readonly time: Stamp; readonly from: number } = { time: unset, from: 0 };
  /** When it came, as `Platform.elapsed`. */
  #seenAt = Number.NEGATIVE_INFINITY;
  #enteredAt = 0;
  #inARow = 0;
  #cancel: Cancel | null = null;

  constructor(parts: NodeParts, rollCall: RollCall) {
    this.#parts = parts;
    this.#rollCall = rollCall;
  }

  get isHeld(): boolean {
    return this.#holder !== 0 && this.#holder === this.#parts.platform.id;
  }

  get isPresent(): boolean {
    const { platform, extension } = this.#parts;
    return platform.elapsed() - this.#seenAt < platform.timing.sentinelTtl || extension.phase === "leaving";
  }

  start(): void {
    const { platform } = this.#parts;
    this.#enteredAt = platform.elapsed();
    if (platform.founds && this.#holder === 0) this.#holder = platform.id;
    this.#check();
  }

  /** A sentinel has arrived, perhaps as an advance copy. */
  arrived({ nodeId, peerId, value }: Info): void {
    if (value.time === this.#last.time) return;
    this.#last = { time: value.time, from: peerId };
    this.#holder = nodeId;
    this.#seenAt = this.#parts.platform.elapsed();
    if (!this.isHeld) this.#inARow = 0;
  }

  repeated(link: Neighbour): void {
    const { platform, replica, timers } = this.#parts;
    const info = replica.stored(sentinelKey);
    if (info === undefined || info.isEmpty || valueData(info.value.bytes).length <= platform.clusterId.length) return;
    if (this.#shapesOverlay()) timers.after(0, () => link.hangUp("pruned"));
  }

  /** A node that has lost its way to the holder dials at once, before all that are behind it miss the sentinel. */
  lost(peerId: number, code: CloseCode): void {
    const { platform, extension, roster, timers } = this.#parts;
    if (peerId === 0 || peerId !== this.#last.from || !this.#shapesOverlay() || isForward(code)) return;
    timers.after(0, () => {
      if (extension.isLinked(peerId) || [...extension.links].some(({ dialled }) => dialled !== null)) return;
      const others = roster.others().filter(({ id }) => id !== peerId);
      const target = others.find(({ id }) => id === this.#holder) ?? others.sort((a, b) => a.id - b.id)[0];
      if (target !== undefined && (target.id === this.#holder || target.id < platform.id))
        platform.dial(target.address);
    });
  }

  memberLeft(id: number): void {
    if (id !== this.#holder || this.#cancel === null || this.#parts.roster.rank() > 0) return;
    this.#holder = this.#parts.platform.id;
    this.#check();
  }

  /** Other policies choose their own links. */
  #shapesOverlay(): boolean {
    const { platform, roster } = this.#parts;
    return platform.gossip.policyName === null && !platform.hasFixedOverlay && !roster.needsHeartbeats;
  }

  #check(): void {
    this.#cancel?.();
    this.#cancel = this.#parts.timers.after(this.#act(), () => this.#check());
  }

  /** Returns when to look again. */
  #act(): Duration {
    const { platform, replica, roster } = this.#parts;
    const { sentinelTtl, tick } = platform.timing;
    if (platform.isGuest()) return sentinelTtl;
    if (!this.isHeld) {
      const age = platform.elapsed() - Math.max(this.#seenAt, this.#enteredAt);
      const overdue = Math.round(0.75 * sentinelTtl);
      if (age < overdue) return overdue - age;
      const rank = roster.rank(this.#holder);
      if (rank > 0 && age < sentinelTtl + (2 + rank) * tick) return tick;
      this.#takeOver();
    }
    const prunes = ++this.#inARow % pruneEvery === 0 && this.#shapesOverlay();
    replica.write(sentinelKey, prunes ? Uint8Array.of(...platform.clusterId, 1) : platform.clusterId, sentinelTtl);
    return Math.round(sentinelTtl / 2);
  }

  #takeOver(): void {
    const { platform, roster, timers } = this.#parts;
    const holder = roster.get(this.#holder);
    this.#holder = platform.id;
    if (holder === undefined) return;
    // The holder may be alive in another part of the overlay, which would never look for this one.
    platform.dial(holder.address);
    const lastCall = this.#rollCall.time;
    timers.after(platform.timing.failureTimeout, () => this.#rollCall.request(lastCall));
  }
}
