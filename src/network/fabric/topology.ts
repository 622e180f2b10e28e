import { assertDefined } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import type { Duration } from "../../kernel/time.ts";

/** Draws the factor on a one-way latency. */
export type Jitter = (random: Random) => number;

/** Mean one-way latencies between sites, and how they vary. */
export class Topology {
  readonly siteCount: number;
  readonly loopback: Duration;
  readonly #latency: readonly Duration[];
  /** Null where latencies do not vary. */
  readonly jitter: Jitter | null;

  /** `latency` is row-major, from site to site. */
  constructor(options: { siteCount: number; latency: readonly Duration[]; loopback: Duration; jitter: Jitter | null }) {
    this.siteCount = options.siteCount;
    this.loopback = options.loopback;
    this.#latency = options.latency;
    this.jitter = options.jitter;
  }

  mean(from: number, to: number): Duration {
    return assertDefined(this.#latency[from * this.siteCount + to]);
  }

  /** Draws a latency with this mean. */
  vary(mean: Duration, random: Random): Duration {
    return this.jitter === null ? mean : Math.round(mean * this.jitter(random));
  }
}
