const kibibyte = 1024;

/** The most bytes of infos in one part of a split delta. */
export const partLength = 128 * kibibyte;

const leastWindow = 4 * kibibyte;
/** About TCP's initial window, so that pacing adds little to slow start. */
const initialWindow = 16 * kibibyte;
/** The window of HTTP/2, beyond which nothing leaves anyway. */
const largestWindow = 2048 * kibibyte;
/** Caps the estimate, in nanoseconds: a link that opens during a transfer mistakes queueing for latency. */
const longestRoundTrip = 1_000_000_000;

interface Unconfirmed {
  readonly sentAt: number;
  readonly bytes: number;
  /** The bytes that were in flight when these had left. */
  readonly inFlight: number;
}

/**
 * Limits the unconfirmed bytes on a link to what it delivers in a round trip plus a target delay. TCP alone fills every
 * buffer on the way, and pings and refutations would then wait for many seconds. This is delay-based congestion control
 * as in FAST TCP: links that share an uplink see the same queue, and a constant term gives each its share.
 */
export class SendWindow {
  readonly #targetDelay: number;
  readonly #unconfirmed: Unconfirmed[] = [];
  #size = initialWindow;
  #inFlight = 0;
  /** Bytes that have left since the last request for a receipt. */
  #unasked = 0;
  /** The shortest round trip measured during this transfer. */
  #roundTrip = longestRoundTrip;
  #confirmedAt = Number.NEGATIVE_INFINITY;

  /** All times are nanoseconds. */
  constructor(targetDelay: number) {
    this.#targetDelay = targetDelay;
  }

  get missingReceipts(): number {
    return this.#unconfirmed.length;
  }

  /** The next message's size limit. An idle link starts with a small window, since all links may begin at once. */
  room(now: number): number {
    const free = Math.floor(this.#size - this.#inFlight);
    if (this.#unconfirmed.length > 0) return free < this.#part() / 2 ? 0 : Math.min(free, this.#part());
    if (now - this.#confirmedAt > this.#targetDelay) {
      this.#size = initialWindow;
      this.#roundTrip = Math.max(longestRoundTrip, 4 * this.#targetDelay);
    }
    return this.#part();
  }

  /** Counts a message, and returns whether it asks for a receipt: after each part's worth of bytes, or if it `must`. */
  sent(now: number, bytes: number, must: boolean): boolean {
    this.#inFlight += bytes;
    this.#unasked += bytes;
    if (!must && this.#unasked < this.#part()) return false;
    this.#unconfirmed.push({ sentAt: now, bytes: this.#unasked, inFlight: this.#inFlight });
    this.#unasked = 0;
    return true;
  }

  confirmed(now: number, receipts: number): void {
    for (const { sentAt, bytes, inFlight } of this.#unconfirmed.splice(0, receipts)) {
      const delay = Math.max(1, now - sentAt);
      this.#roundTrip = Math.min(this.#roundTrip, delay);
      const fitting = leastWindow + (inFlight / delay) * (this.#roundTrip + this.#targetDelay);
      // Long links need the window to double each round trip while nothing queues. It shrinks only above the target.
      const queueing = (delay - this.#roundTrip) / this.#targetDelay;
      const least = queueing < 1 ? this.#size + (queueing < 0.2 ? bytes : 0) : 0;
      // A burst says little about the lasting rate.
      this.#size = Math.min(Math.max(least, fitting), this.#size + 3 * bytes, largestWindow);
      this.#inFlight -= bytes;
      this.#confirmedAt = now;
    }
  }

  #part(): number {
    return Math.min(Math.max(leastWindow, Math.ceil(this.#size / 2)), partLength);
  }
}
