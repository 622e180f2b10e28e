const firstBackOff = 500_000_000;
const backOffFactor = 1.5;
const maxBackOff = 1_000_000_000;

/**
 * The circuit breakers of a node, one for each address (L1). A closed breaker is like a new one, so only tripped ones
 * are stored.
 *
 * Rules: L1.
 */
export class Breakers {
  #tripped: Map<string, { readonly retryAt: number; readonly backOff: number }> | null = null;

  isReady(address: string, now: number): boolean {
    return now >= (this.#tripped?.get(address)?.retryAt ?? now);
  }

  clear(): void {
    this.#tripped = null;
  }

  succeeded(address: string): void {
    this.#tripped?.delete(address);
  }

  /**
   * A breaker trips after one failure and allows the next dial after 0.5 s, growing by half up to 1 s, each ±50 %.
   * `uniform` in [0, 1).
   */
  failed(address: string, now: number, uniform: number): void {
    this.#tripped ??= new Map();
    const backOff = this.#tripped.get(address)?.backOff ?? firstBackOff;
    const retryAt = now + Math.round(backOff * (0.5 + uniform));
    this.#tripped.set(address, { retryAt, backOff: Math.min(backOff * backOffFactor, maxBackOff) });
  }
}
