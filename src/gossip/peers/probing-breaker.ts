import type { ClientStream, Environment } from "../environment.ts";

/**
 * The circuit breakers of the RPC layer, through which gossip dials since 23.2 (`dialBreaker: probe`). A failed dial or
 * a lost connection trips the breaker of its address, and dials then fail at once until a probe has connected. Gossip
 * dials without a node id, and such an address is probed only on demand: by a dial, which itself still fails. So after
 * an outage each address takes two dials.
 *
 * Rules: L1.
 */
export class ProbingBreakers {
  readonly #environment: Pick<Environment, "dial">;
  /** By address: the probe that is under way, if any. */
  readonly #tripped = new Map<string, ClientStream | null>();

  constructor(environment: Pick<Environment, "dial">) {
    this.#environment = environment;
  }

  /** Whether a dial may go out. If not, a probe goes out instead, unless one is under way. */
  allows(address: string): boolean {
    const probe = this.#tripped.get(address);
    if (probe === null) this.#probe(address);
    return probe === undefined;
  }

  trip(address: string): void {
    if (!this.#tripped.has(address)) this.#tripped.set(address, null);
  }

  stop(): void {
    for (const probe of this.#tripped.values()) probe?.close();
    this.#tripped.clear();
  }

  #probe(address: string): void {
    const isCurrent = () => this.#tripped.get(address) === probe;
    const probe: ClientStream = this.#environment.dial(address, {
      opened: () => {
        if (isCurrent()) this.#tripped.delete(address);
        probe.close();
      },
      received: () => {},
      closed: () => {
        if (isCurrent()) this.#tripped.set(address, null);
      },
    });
    this.#tripped.set(address, probe);
  }
}
