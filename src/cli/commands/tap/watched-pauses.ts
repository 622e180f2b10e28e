/**
 * Detects when the process does not read for a while, because it or the machine is busy, or the reader of its output is slow. The tapped node
 * then buffers some 90 kB, and beyond that keeps only the last version of each info.
 */
export class WatchedPauses {
  readonly #timer: NodeJS.Timeout;
  #last = performance.now();
  #longest = 0;

  constructor() {
    this.#timer = setInterval(() => {
      const now = performance.now();
      const pause = now - this.#last - interval;
      this.#last = now;
      if (pause > tolerated) this.#longest = Math.max(this.#longest, pause);
    }, interval);
  }

  /** What may be missing; empty if there was no such pause. */
  get warning(): string {
    if (this.#longest === 0) return "";
    const seconds = (this.#longest / 1000).toFixed(1);
    return `nothing was read for ${seconds} s: versions that were replaced meanwhile may be missing`;
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}

/** Milliseconds. */
const interval = 100;
const tolerated = 1000;
