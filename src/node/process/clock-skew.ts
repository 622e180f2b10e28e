import { type Duration, millisecond, minute, second } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import type { Platform } from "../app/platform.ts";
import { isApplicationInfo } from "../app/store/retention.ts";
import { timeBetween } from "../app/time.ts";
import { maxOffsetMs } from "../grpc/clock-check.ts";

/** A larger offset is a problem whatever the store holds, since it also decides which write wins. */
const maxTolerance: Duration = 5 * second;

/** Reports a neighbour whose clock differs from this node's by more than half the shortest ttl in use. */
export class ClockSkew {
  readonly #platform: Platform;
  /** By address: how far the peer's clock is ahead. Times are `Platform.elapsed`. */
  readonly #offsets = new Map<string, { readonly offset: Duration; readonly at: number }>();
  #tolerance = { value: maxTolerance, at: Number.NEGATIVE_INFINITY };
  #warnedAt = Number.NEGATIVE_INFINITY;

  constructor(platform: Platform) {
    this.#platform = platform;
  }

  get problem(): string | null {
    this.#forgetStale();
    const [first] = this.#offsets;
    if (first === undefined) return null;
    const [address, { offset }] = first;
    const gap = `${formatDuration(Math.abs(offset))} ${offset > 0 ? "behind" : "ahead of"}`;
    return `clocks differ: this node is ${gap} ${address}, so values with a ttl expire too early or too late`;
  }

  /** The peer's clock is ahead by at least this much, or behind if it is negative. */
  measured(address: string, offsetMs: number): void {
    const at = this.#platform.elapsed();
    const offset = offsetMs * millisecond;
    if (Math.abs(offsetMs) <= maxOffsetMs || this.#isTolerable(Math.abs(offset))) this.#offsets.delete(address);
    else this.#offsets.set(address, { offset, at });
    const { problem } = this;
    if (problem === null || at - this.#warnedAt < 10 * minute) return;
    this.#warnedAt = at;
    this.#platform.advise?.(problem);
  }

  /** An offset is measured again at every ping, for as long as it and the link last. */
  #forgetStale(): void {
    const oldest = this.#platform.elapsed() - 3 * this.#platform.timing.ping;
    for (const [address, { at }] of this.#offsets) if (at < oldest) this.#offsets.delete(address);
  }

  #isTolerable(offset: Duration): boolean {
    if (offset > maxTolerance) return false;
    const { gossip, timing } = this.#platform;
    const at = this.#platform.elapsed();
    // All links share one scan of the store.
    if (at - this.#tolerance.at >= timing.ping) {
      const values = gossip.store.held().filter(isApplicationInfo);
      const ttls = values.map(({ value, ttlStamp }) => timeBetween(value.time, ttlStamp)).filter((ttl) => ttl > 0);
      this.#tolerance = { value: ttls.reduce((least, ttl) => Math.min(least, ttl / 2), maxTolerance), at };
    }
    return offset <= this.#tolerance.value;
  }
}
