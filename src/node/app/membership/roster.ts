import type { Member, NodeEvents } from "../interface.ts";
import type { MemberRecord } from "../member-record.ts";
import type { Platform } from "../platform.ts";
import type { KnownLife } from "../store/ephemeral-view.ts";
import { unixTimeOf } from "../time.ts";
import { WatchGraph } from "./watch-graph.ts";

/** The members of the cluster, as the failure detector has decided. */
export class Roster {
  /** As `MemberRecord.foundedAt`. */
  foundedAt: number;
  readonly graph = new WatchGraph();
  readonly #startedAt: number;
  readonly #platform: Platform;
  readonly #events: Pick<NodeEvents, "join" | "leave">;
  readonly #others = new Map<number, Member>();
  readonly #legacy = new Set<number>();
  readonly #lives = new Map<number, KnownLife>();

  constructor(platform: Platform, events: Pick<NodeEvents, "join" | "leave">) {
    this.#platform = platform;
    this.#events = events;
    this.#startedAt = unixTimeOf(platform.wallTime());
    this.foundedAt = this.#startedAt;
  }

  get self(): Member {
    const { id, address } = this.#platform;
    return { id, address, startedAt: this.#startedAt };
  }

  /** How many other members there are. */
  get size(): number {
    return this.#others.size;
  }

  /** Whether members flood heartbeats, because some neighbour would not report their failure. */
  get needsHeartbeats(): boolean {
    return this.#legacy.size > 0 || this.#platform.isLegacy || this.#platform.isGuest();
  }

  /** Another member. */
  get(id: number): Member | undefined {
    return this.#others.get(id);
  }

  /** Whether that is a member, or this node. */
  has(id: number): boolean {
    return id === this.#platform.id || this.#others.has(id);
  }

  isLegacy(id: number): boolean {
    return this.#legacy.has(id);
  }

  lifeOf(id: number): KnownLife {
    return this.#lives.get(id) ?? null;
  }

  others(): Member[] {
    return [...this.#others.values()];
  }

  /** How many members have a lower id than this node. */
  rank(except = 0): number {
    return this.others().filter(({ id }) => id < this.#platform.id && id !== except).length;
  }

  add(id: number, { address, startedAt, foundedAt }: MemberRecord, life: KnownLife): void {
    const member = Object.freeze({ id, address, startedAt });
    if (foundedAt === null) this.#legacy.add(id);
    this.#others.set(id, member);
    this.#lives.set(id, life);
    this.#events.join(member);
  }

  remove(id: number, reason: "left" | "failed"): void {
    const member = this.#others.get(id);
    this.#others.delete(id);
    this.#legacy.delete(id);
    this.#lives.delete(id);
    if (member !== undefined) this.#events.leave(member, reason);
    // Afterwards, since the successor of a root depends on its edges.
    this.graph.delete(id);
  }
}
