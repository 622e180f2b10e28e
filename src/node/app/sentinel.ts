import { sentinelKey } from "../../gossip/keys.ts";
import type { Duration } from "../../kernel/time.ts";
import type { Cancel } from "./interface.ts";
import type { Platform } from "./platform.ts";
import type { Replica } from "./replica.ts";
import type { Roster } from "./roster.ts";
import type { NodeTimers } from "./timers.ts";

/**
 * Keeps one sentinel in the cluster without a database. A node that lacks the sentinel takes itself for cut off and
 * dials others, which is what mends the overlay: so exactly one node must publish it.
 *
 * The holder is whoever published the newest one; of two holders, the one that sees the other's gives up. When the
 * sentinel is overdue or its holder has left, the member with the lowest id takes over before it expires. The others
 * follow in the order of their ids, after they have had time to reconnect.
 */
export class Sentinel {
  readonly #platform: Platform;
  readonly #replica: Replica;
  readonly #roster: Roster;
  readonly #timers: NodeTimers;
  /** 0 while none is known. */
  #holder = 0;
  /** When the last sentinel came, as `Platform.elapsed`. */
  #seenAt = 0;
  #cancel: Cancel | null = null;

  constructor(platform: Platform, parts: { replica: Replica; roster: Roster; timers: NodeTimers }) {
    this.#platform = platform;
    this.#replica = parts.replica;
    this.#roster = parts.roster;
    this.#timers = parts.timers;
  }

  get isHeld(): boolean {
    return this.#holder !== 0 && this.#holder === this.#platform.id;
  }

  start(): void {
    this.#seenAt = this.#platform.elapsed();
    if (this.#platform.founds && this.#holder === 0) this.#holder = this.#platform.id;
    this.#check();
  }

  /** A sentinel has entered the store. */
  arrived(): void {
    const platform = this.#platform;
    this.#holder = platform.gossip.store.peek(sentinelKey, platform.wallTime())?.nodeId ?? this.#holder;
    this.#seenAt = platform.elapsed();
  }

  memberLeft(id: number): void {
    if (id !== this.#holder || this.#cancel === null || this.#rank() > 0) return;
    this.#holder = this.#platform.id;
    this.#check();
  }

  #check(): void {
    this.#cancel?.();
    this.#cancel = this.#timers.after(this.#act(), () => this.#check());
  }

  /** Returns when to look again. */
  #act(): Duration {
    const platform = this.#platform;
    const { sentinelTtl, tick } = platform.timing;
    if (platform.isGuest()) return sentinelTtl;
    if (!this.isHeld) {
      const age = platform.elapsed() - this.#seenAt;
      const overdue = Math.round(0.75 * sentinelTtl);
      if (age < overdue) return overdue - age;
      const rank = this.#rank();
      if (rank > 0 && age < sentinelTtl + (2 + rank) * tick) return tick;
      // The holder may be alive in another part of the overlay, which would never look for this one.
      const holder = this.#roster.get(this.#holder);
      if (holder !== undefined) platform.dial(holder.address);
      this.#holder = platform.id;
    }
    this.#replica.write(sentinelKey, platform.clusterId, sentinelTtl);
    return Math.round(sentinelTtl / 2);
  }

  /** How many members take over before this node. */
  #rank(): number {
    const { id: own } = this.#platform;
    return this.#roster.others().filter(({ id }) => id < own && id !== this.#holder).length;
  }
}
