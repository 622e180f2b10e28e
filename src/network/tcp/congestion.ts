import type { Duration, Time } from "../../kernel/time.ts";
import { millisecond } from "../../kernel/time.ts";
import { Cubic } from "./cubic.ts";
import { fullSegment } from "./overhead.ts";
import { minVariance } from "./retransmission-timeout.ts";

/** Ten segments (RFC 6928). */
export const initialWindow = 10 * fullSegment;

export interface CongestedLink {
  roundTrip(): Duration;
  /** Whether a thin link is on the way now. Elsewhere no queue lasts long enough to end slow start. */
  readonly isThin: boolean;
}

/**
 * How many bytes of one direction of a connection may be in flight: slow start (RFC 5681 3.1), and CUBIC after a
 * loss or a rise in delay. As in Linux, a window grows only while it is used, and shrinks towards the initial one after
 * a pause of more than a retransmission timeout (tcp_is_cwnd_limited, tcp_cwnd_restart).
 *
 * An offset counts all bytes that were sent before, retransmissions included.
 */
export class CongestionWindow {
  readonly #link: CongestedLink;
  #size = initialWindow;
  /** Slow start ends here. */
  #threshold = Number.POSITIVE_INFINITY;
  #hyStart: HyStart | null = null;
  #cubic: Cubic | null = null;
  /** Bytes that have left, and those of them that the sender knows to have arrived or to be lost. */
  #sent = 0;
  #settled = 0;
  #lastDeparture: Time = 0;
  /** The largest number of bytes in flight, until all that had left by then is acknowledged. */
  #peak = 0;
  #peakEnd = 0;
  /** Losses up to this offset have been reacted to. */
  #recoveryEnd = -1;
  /** Fills a gap without having waited for a timeout: the window does not grow meanwhile. */
  #isFastRecovery = false;

  constructor(link: CongestedLink) {
    this.#link = link;
    this.watchDelayIfThin();
  }

  /** A fault may have made the path thin since the connection was opened. */
  watchDelayIfThin(): void {
    if (this.#hyStart === null && this.#link.isThin) this.#hyStart = new HyStart();
  }

  get sent(): number {
    return this.#sent;
  }

  /** How many more bytes may leave. */
  get capacity(): number {
    return this.#size - this.#inFlight();
  }

  departed(now: Time, bytes: number): void {
    if (this.#inFlight() === 0) this.#cubic?.skip(Math.max(0, now - this.#lastDeparture - this.#link.roundTrip()));
    this.#sent += bytes;
    this.#hyStart?.departed(now, this.#sent);
    this.#lastDeparture = now;
    if (this.#settled < this.#peakEnd && this.#inFlight() <= this.#peak) return;
    this.#peak = this.#inFlight();
    this.#peakEnd = this.#sent;
  }

  acknowledged(time: Time, bytes: number): void {
    this.#settled += bytes;
    if (this.#hyStart !== null)
      this.#threshold = Math.min(this.#threshold, this.#hyStart.acknowledged(time, this.#settled, this.#size));
    if (this.#isFastRecovery) {
      this.#isFastRecovery = this.#settled <= this.#recoveryEnd;
      if (!this.#isFastRecovery) this.#size = this.#threshold;
    } else if (this.#size < this.#threshold) {
      if (2 * this.#peak > this.#size) this.#size = Math.min(this.#size + bytes, this.#threshold);
    } else if (this.#peak + fullSegment > this.#size) {
      this.#cubic ??= Cubic.beforeLoss(this.#size);
      this.#size = this.#cubic.grow(this.#size, bytes, time, this.#link.roundTrip());
    }
  }

  /**
   * The window shrinks once for all that is in flight when a loss is noticed (RFC 6582). Until that is acknowledged, a
   * segment leaves only for one that has arrived (RFC 6937), even if the window was not full.
   */
  lost(offset: number, bytes: number): void {
    this.#settled += bytes;
    if (offset <= this.#recoveryEnd) return;
    this.#cubic = new Cubic(this.#size, this.#cubic);
    this.#threshold = this.#cubic.threshold;
    this.#size = Math.min(Math.max(this.#inFlight(), fullSegment), this.#threshold);
    this.#recoveryEnd = this.#sent;
    this.#isFastRecovery = true;
  }

  /** Nothing was acknowledged for a retransmission timeout (RFC 5681 3.1). */
  timedOut(): void {
    this.#size = fullSegment;
    this.#recoveryEnd = this.#sent;
    this.#isFastRecovery = false;
  }

  /** An idle window halves for each timeout that has passed since the last departure, down to the initial one. */
  restartIfIdle(now: Time): void {
    if (this.#size <= initialWindow || this.#inFlight() !== 0) return;
    const timeout: Duration = this.#link.roundTrip() + minVariance;
    let pause = now - this.#lastDeparture - timeout;
    if (pause <= 0) return;
    this.#threshold = Math.max(this.#threshold, 0.75 * this.#size);
    for (; pause > 0 && this.#size > initialWindow; pause -= timeout) this.#size /= 2;
    this.#size = Math.max(this.#size, initialWindow);
    this.#lastDeparture = now;
  }

  #inFlight(): number {
    return this.#sent - this.#settled;
  }
}

/** hystart_low_window. */
const minWindow = 16 * fullSegment;
/** Linux decides after eight acknowledgements (HYSTART_MIN_SAMPLES), and the window grows meanwhile. */
const growthWhileSampling = 8 * fullSegment;
/** The bounds on the rise of the round trip that counts as queueing (HYSTART_DELAY_MIN and HYSTART_DELAY_MAX). */
const minRise: Duration = 4 * millisecond;
const maxRise: Duration = 16 * millisecond;

/** Ends slow start when a queue builds up, before it overflows. It times one segment in each round trip. */
class HyStart {
  #minRoundTrip: Duration = Number.POSITIVE_INFINITY;
  /** Where the timed segment ends; 0 while there is none. */
  #offset = 0;
  #sentAt: Time = 0;

  departed(now: Time, offset: number): void {
    if (this.#offset > 0) return;
    this.#offset = offset;
    this.#sentAt = now;
  }

  /** All up to `offset` was acknowledged at `time`. Returns the window at which slow start ends, or Infinity. */
  acknowledged(time: Time, offset: number, window: number): number {
    if (this.#offset === 0 || offset < this.#offset) return Number.POSITIVE_INFINITY;
    const roundTrip = time - this.#sentAt;
    this.#offset = 0;
    this.#minRoundTrip = Math.min(this.#minRoundTrip, roundTrip);
    const rise = Math.min(Math.max(this.#minRoundTrip / 8, minRise), maxRise);
    const isQueueing = window >= minWindow && roundTrip > this.#minRoundTrip + rise;
    return isQueueing ? window + growthWhileSampling : Number.POSITIVE_INFINITY;
  }
}
