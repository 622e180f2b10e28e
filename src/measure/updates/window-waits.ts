import type { Duration, Time } from "../../kernel/time.ts";
import type { AccountDeadlines } from "../../scenario/timeline/deadlines.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { TracedInfo } from "../../simulation/traced.ts";
import type { Part } from "../metrics/part.ts";
import { KeyGroups } from "./key-group.ts";
import type { KeyClasses } from "./measured-keys.ts";

/** The kind of update that TCP's congestion window held up longest. */
export interface WindowWait {
  /** The pattern of the keys of that kind. */
  readonly keys: string;
  /** The share of the time from publication to arrival that was spent waiting, summed over the nodes. */
  readonly share: number;
}

/** The share of an update's delay below which waits for the window go unreported, since other delays matter more. */
const minShare = 1 / 4;

interface Totals {
  arrivals: number;
  delay: Duration;
  waited: Duration;
}

interface Followed {
  readonly keyIndex: number;
  readonly version: TracedInfo["record"]["time"];
  readonly bytes: number;
  readonly publishedAt: Time;
  readonly totals: Totals;
}

/** Follows one update at a time, and adds up how long the window stalled each connection on its way to each node. */
export class WindowWaitProbe implements Probe {
  readonly #deadlines: AccountDeadlines;
  readonly #part: Part;
  /** The kind of each key, or null for a key that is not measured. */
  readonly #kinds: KeyGroups<string | null>;
  readonly #totals = new Map<string, Totals>();
  /** The last followed update that each node got; the next two arrays say when, and how long it had waited. */
  readonly #held: (Followed | undefined)[];
  readonly #arrivedAt: Float64Array;
  readonly #waited: Float64Array;
  /** How long the window has stalled each connection since its sender got the update, by receiver and sender. */
  readonly #stalls = new Map<number, Map<number, Duration>>();
  #followed: Followed | null = null;
  #lacking = 0;
  #hasEnded = false;

  constructor({ keys, deadlines }: { keys: KeyClasses; deadlines: AccountDeadlines }, part: Part, nodes: number) {
    this.#deadlines = deadlines;
    this.#part = part;
    this.#kinds = new KeyGroups((key) => (keys.isMeasured(key) ? keys.kindOf(key) : null));
    this.#held = new Array(nodes + 1);
    this.#arrivedAt = new Float64Array(nodes + 1);
    this.#waited = new Float64Array(nodes + 1);
  }

  stored(time: Time, node: number, info: TracedInfo): void {
    const followed = this.#followed;
    if (info.peerId === 0) this.#published(time, node, info);
    else if (info.keyIndex === followed?.keyIndex && !this.#has(node) && info.record.time >= followed.version)
      this.#arrived(time, node, info.peerId, followed);
  }

  windowWaited(time: Time, from: number, to: number, wait: Duration): void {
    if (!this.#has(from) || this.#has(to)) return;
    const stalls = this.#stalls.get(to) ?? new Map<number, Duration>();
    const own = Math.min(wait, time - (this.#arrivedAt[from] ?? 0));
    this.#stalls.set(to, stalls.set(from, (stalls.get(from) ?? 0) + own));
  }

  ended(): void {
    this.#hasEnded = true;
  }

  /** This probe counts arrivals after the end of the run, but never extends the run for them. */
  isWaiting(): boolean {
    return false;
  }

  measurement(): { readonly windowWait?: WindowWait } {
    const [worst] = [...this.#totals]
      .filter(([, { waited, delay }]) => waited > minShare * delay)
      .sort(([, a], [, b]) => b.waited / b.arrivals - a.waited / a.arrivals);
    return worst ? { windowWait: { keys: worst[0], share: worst[1].waited / worst[1].delay } } : {};
  }

  #has(node: number): boolean {
    return this.#held[node] === this.#followed;
  }

  #published(time: Time, node: number, info: TracedInfo): void {
    if (this.#hasEnded || time < this.#part.from || time >= this.#part.to || !this.#prefers(time, info.length)) return;
    const kind = this.#kinds.of(info);
    if (kind === null) return;
    const totals = this.#totals.get(kind) ?? { arrivals: 0, delay: 0, waited: 0 };
    this.#totals.set(kind, totals);
    this.#followed = {
      keyIndex: info.keyIndex,
      version: info.record.time,
      bytes: info.length,
      publishedAt: time,
      totals,
    };
    this.#lacking = this.#arrivedAt.length - 2;
    this.#stalls.clear();
    this.#held[node] = this.#followed;
    this.#arrivedAt[node] = time;
    this.#waited[node] = 0;
  }

  /** Whether to follow a new update. A much larger one takes over at once, so that small ones do not hide it. */
  #prefers(time: Time, bytes: number): boolean {
    const followed = this.#followed;
    if (followed === null || this.#lacking === 0) return true;
    return bytes > 2 * followed.bytes || time - followed.publishedAt > this.#deadlines.delivery;
  }

  #arrived(time: Time, node: number, from: number, followed: Followed): void {
    const { publishedAt, totals } = followed;
    const delay = time - publishedAt;
    const before = this.#has(from) ? (this.#waited[from] ?? 0) : 0;
    const waited = Math.min(delay, before + (this.#stalls.get(node)?.get(from) ?? 0));
    this.#arrivedAt[node] = time;
    this.#held[node] = followed;
    this.#waited[node] = waited;
    this.#stalls.delete(node);
    this.#lacking--;
    totals.arrivals++;
    totals.delay += delay;
    totals.waited += waited;
  }
}
