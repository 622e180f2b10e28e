import { type Duration, millisecond, type Time } from "../../kernel/time.ts";
import type { TracedInfo } from "../../simulation/traced.ts";
import { NumberLog } from "../stats/number-log.ts";
import { LivenessProbe } from "../world/liveness.ts";

/**
 * Records how many live nodes each live node knows, by holding their unexpired `node:` info. Above `maxChanges` entries
 * it keeps one count per node and step of time, and doubles the step until there are few enough.
 */
export class KnowledgeLog extends LivenessProbe {
  readonly #nodes: number;
  readonly #maxChanges: number;
  #step: Duration = 0;
  /** The time at which each holder's info about each subject expires, or 0 while it holds none. */
  readonly #expiries: Float64Array;
  /** Whether each node is live. Unlike `isLive`, this changes only after the expiries up to that moment. */
  readonly #live: Uint8Array;
  readonly #counts: Int32Array;
  /** The row of each node's latest entry, or -1 if it has none. */
  readonly #latest: Int32Array;
  #nextExpiry = Number.POSITIVE_INFINITY;
  readonly #time = new NumberLog();
  readonly #node = new NumberLog();
  readonly #count = new NumberLog();

  constructor(nodes: number, maxChanges: number) {
    super();
    this.#nodes = nodes;
    this.#maxChanges = maxChanges;
    this.#expiries = new Float64Array((nodes + 1) * (nodes + 1));
    this.#live = new Uint8Array(nodes + 1);
    this.#counts = new Int32Array(nodes + 1);
    this.#latest = new Int32Array(nodes + 1).fill(-1);
  }

  protected liveChanged(time: Time, node: number, isLive: boolean): void {
    this.advance(time);
    this.#live[node] = Number(isLive);
    this.#countSubject(time, node, isLive ? 1 : -1);
  }

  protected override memoryLost(time: Time, node: number): void {
    this.advance(time);
    const first = node * (this.#nodes + 1);
    this.#expiries.fill(0, first, first + this.#nodes + 1);
    this.#set(time, node, 0);
  }

  stored(time: Time, node: number, info: TracedInfo, subject: number): void {
    // A descriptor without data says that the node has left (D1).
    if (subject <= this.#nodes) this.knowsUntil(time, node, subject, info.isEmpty ? time : Number(info.ttlStamp));
  }

  knowsUntil(time: Time, node: number, subject: number, expiry: Time): void {
    this.advance(time);
    const place = node * (this.#nodes + 1) + subject;
    const knew = this.#expiries[place] !== 0;
    const knows = expiry > time;
    this.#expiries[place] = knows ? expiry : 0;
    if (knows && expiry < this.#nextExpiry) this.#nextExpiry = expiry;
    if (knows !== knew && this.#live[subject] === 1)
      this.#set(time, node, (this.#counts[node] ?? 0) + (knows ? 1 : -1));
  }

  /** Forgets what has expired by `time`. */
  advance(time: Time): void {
    while (this.#nextExpiry <= time) {
      const now = this.#nextExpiry;
      this.#nextExpiry = Number.POSITIVE_INFINITY;
      for (let place = 0; place < this.#expiries.length; place++) {
        const expiry = this.#expiries[place] ?? 0;
        if (expiry === 0) continue;
        if (expiry > now) {
          if (expiry < this.#nextExpiry) this.#nextExpiry = expiry;
          continue;
        }
        this.#expiries[place] = 0;
        const holder = Math.floor(place / (this.#nodes + 1));
        if (this.#live[place % (this.#nodes + 1)] === 1) this.#set(now, holder, (this.#counts[holder] ?? 0) - 1);
      }
    }
  }

  /** The most by which a change of a count may be shown late. */
  get step(): Duration {
    return this.#step;
  }

  columns() {
    this.#drop();
    return { knownTime: this.#time.values(), knownNode: this.#node.values(), knownCount: this.#count.values() };
  }

  #countSubject(time: Time, subject: number, change: 1 | -1): void {
    for (let holder = 1; holder <= this.#nodes; holder++) {
      if (this.#expiries[holder * (this.#nodes + 1) + subject] === 0) continue;
      this.#set(time, holder, (this.#counts[holder] ?? 0) + change);
    }
  }

  /** Logs a node's count. Several changes at one moment make one entry. */
  #set(time: Time, node: number, count: number): void {
    this.#counts[node] = count;
    const latest = this.#latest[node] ?? -1;
    if (latest >= 0 && this.#time.at(latest) === time) {
      this.#count.set(latest, count);
      return;
    }
    if (this.#time.length >= this.#maxChanges) this.#thin();
    this.#latest[node] = this.#time.length;
    this.#time.push(time);
    this.#node.push(node);
    this.#count.push(count);
  }

  #thin(): void {
    // Thinning cannot get below one entry for each node.
    const most = Math.max(0.75 * this.#maxChanges, this.#nodes);
    while (this.#time.length > most) {
      this.#step = Math.max(millisecond, 2 * this.#step);
      this.#drop();
    }
  }

  /** Keeps the last change of each node in each step. */
  #drop(): void {
    if (this.#step === 0) return;
    const total = this.#time.length;
    const isKept = new Uint8Array(total);
    const stepOf = (change: number) => Math.floor(this.#time.at(change) / this.#step);
    const next = new Float64Array(this.#nodes + 1).fill(Number.POSITIVE_INFINITY);
    for (let change = total - 1; change >= 0; change--) {
      const node = this.#node.at(change);
      const step = stepOf(change);
      if (step === next[node]) continue;
      next[node] = step;
      isKept[change] = 1;
    }
    let length = 0;
    for (let change = 0; change < total; change++) {
      if (isKept[change] === 0) continue;
      for (const log of [this.#time, this.#node, this.#count]) log.set(length, log.at(change));
      this.#latest[this.#node.at(length)] = length;
      length++;
    }
    for (const log of [this.#time, this.#node, this.#count]) log.length = length;
  }
}
