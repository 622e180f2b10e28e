import type { Time } from "../../kernel/time.ts";
import type { DeliveryAccount, Miss, MissReason } from "../account.ts";
import type { PathBound } from "../bound.ts";
import type { AccountDeadlines } from "../deadlines.ts";
import type { Audience } from "./audience.ts";
import type { SpreadVersion } from "./version.ts";

/** The moment at which a node stops waiting: it goes down, or the run ends. */
export interface Closing {
  readonly time: Time;
  readonly isEnd: boolean;
  /** Whether a fault separates the node from an origin. */
  isCutOff(origin: number, node: number): boolean;
  /** Whether a link or a processor cannot keep up. */
  readonly isSaturated: boolean;
}

/** Puts each delivery into exactly one state. Only versions of the measured window are counted. */
export class Deliveries {
  readonly #deadlines: AccountDeadlines;
  readonly #audience: Audience;
  readonly #bound: PathBound;
  readonly #counts = { owed: 0, done: 0, underWay: 0, missed: 0, excused: 0, late: 0, outranked: 0 };
  readonly #misses = new Map<MissReason, Omit<Miss, "count"> & { count: number }>();
  #lastDue: Time | null = null;

  constructor(deadlines: AccountDeadlines, audience: Audience, bound: PathBound) {
    this.#deadlines = deadlines;
    this.#audience = audience;
    this.#bound = bound;
  }

  owe(version: SpreadVersion, nodes: number): void {
    if (version.group !== null) this.#counts.owed += nodes;
  }

  arrived(time: Time, node: number, version: SpreadVersion): void {
    if (version.group === null) return;
    const isLate = time - version.publishedAt > this.#deadlines.delivery && time > this.#dueAt(node, version);
    if (isLate) this.#counts.late++;
    if (isLate && this.#deadlines.isStrict) this.#miss("late", node, version);
    else this.#counts.done++;
  }

  /** Settles the latest version of a key at a node that started after its publication. */
  closeLate(node: number, version: SpreadVersion, holds: boolean, closing: Closing): void {
    this.owe(version, 1);
    version.lateNodes++;
    if (!holds) this.close(node, version, closing);
    else if (version.group !== null) this.#counts.done++;
  }

  /** Settles a delivery that has not been made. */
  close(node: number, version: SpreadVersion, closing: Closing): void {
    if (version.group === null || node === version.origin) return;
    const reason = version.isOutranked ? null : this.#whyMissed(node, version, closing);
    if (reason === null && (version.isOutranked || !closing.isEnd)) {
      this.#counts.excused++;
      if (version.isOutranked) this.#counts.outranked++;
      return;
    }
    version.shortfall ??= { age: 0, awaited: 0, departed: 0, late: 0, bound: 0, node: 0 };
    const { shortfall, publishedAt, origin } = version;
    shortfall.age = Math.max(shortfall.age, closing.time - Math.max(publishedAt, this.#audience.upSince(node)));
    if (reason === null) {
      this.#counts.underWay++;
      this.#lastDue = Math.max(this.#lastDue ?? 0, this.#dueAt(node, version));
      return;
    }
    this.#miss(reason, node, version);
    shortfall[this.#audience.isLateFor(node, version) ? "late" : closing.isEnd ? "awaited" : "departed"]++;
    shortfall.node ||= node;
    shortfall.bound = Math.max(shortfall.bound, this.#bound(origin, node));
  }

  account(): DeliveryAccount {
    const misses = [...this.#misses.values()].sort((a, b) => b.count - a.count);
    return { deadline: this.#deadlines.delivery, ...this.#counts, lastDue: this.#lastDue, misses };
  }

  #dueAt(node: number, { publishedAt, originUpSince }: SpreadVersion): Time {
    const { join, delivery } = this.#deadlines;
    return Math.max(publishedAt, originUpSince + join, this.#audience.upSince(node) + join) + delivery;
  }

  #whyMissed(node: number, version: SpreadVersion, closing: Closing): MissReason | null {
    const { origin, publishedAt } = version;
    const waited = closing.time - Math.max(publishedAt, this.#audience.upSince(node));
    if (waited > 0 && closing.isCutOff(origin, node)) return "cutOff";
    if (closing.isSaturated && waited > this.#bound(origin, node)) return "saturated";
    const due = this.#dueAt(node, version);
    if (closing.time <= due) return null;
    if (this.#audience.isLateFor(node, version)) return "startedLater";
    if (version.exact <= 1 && version.originDownAt <= due) return "originDown";
    return version.expiry < publishedAt + this.#deadlines.delivery ? "expired" : "overdue";
  }

  #miss(reason: MissReason, node: number, version: SpreadVersion): void {
    const { key, origin, publishedAt } = version;
    const miss = this.#misses.get(reason) ?? { reason, count: 0, key, origin, publishedAt, node };
    this.#misses.set(reason, miss);
    miss.count++;
    this.#counts.missed++;
    version.isMissed = true;
  }
}
