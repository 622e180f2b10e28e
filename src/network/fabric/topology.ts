import { present } from "../../kernel/assert.ts";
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
    return present(this.#latency[from * this.siteCount + to]);
  }

  /** Draws a latency with this mean. */
  vary(mean: Duration, random: Random): Duration {
    return this.jitter === null ? mean : Math.round(mean * this.jitter(random));
  }

  /** Shortest one-way paths between sites over any number of relays (Floyd 1962), row-major. */
  shortest(): Float64Array {
    const n = this.siteCount;
    const distance = Float64Array.from(this.#latency);
    for (let via = 0; via < n; via++) {
      for (let from = 0; from < n; from++) {
        const first = present(distance[from * n + via]);
        for (let to = 0; to < n; to++) {
          // A relay at the site of origin or destination adds that site's inner latency, which `from === to` keeps.
          const detour = first + present(distance[via * n + to]);
          if (from !== to && detour < present(distance[from * n + to])) distance[from * n + to] = detour;
        }
      }
    }
    return distance;
  }
}
