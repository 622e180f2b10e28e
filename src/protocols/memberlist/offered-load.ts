import type { Duration, Time } from "../../kernel/time.ts";

/** Gossip rounds. A burst that needs fewer is no overload. */
const windowRounds = 25;

/**
 * What the whole cluster has lately published. Every node has to pass on all of it, but an overloaded one receives only
 * a part, so its own queue would understate the load.
 */
export class OfferedLoad {
  readonly #window: Duration;
  #windowEnd: Time = 0;
  #packets = 0;

  constructor(round: Duration) {
    this.#window = windowRounds * round;
  }

  /** The packets that it takes in each round to transmit every broadcast once. */
  get packetsPerRound(): number {
    return this.#packets / windowRounds;
  }

  /** Adds a broadcast, of which `perPacket` fit into a packet. */
  add(now: Time, perPacket: number): void {
    if (now >= this.#windowEnd) {
      this.#windowEnd = now + this.#window;
      this.#packets = 0;
    }
    this.#packets += 1 / perPacket;
  }
}
