/**
 * Numbers addresses from 0, so that what is kept by address fits an array (id-map.ts) instead of a map of texts. The
 * nodes of a simulation share one. Nothing's order may depend on the numbers.
 *
 * Rules: D3, D5, H1 (what they keep by address).
 */
export class AddressIndex {
  readonly #indices = new Map<string, number>();

  /** Everything that is kept by these numbers has to be rebuilt. */
  clear(): void {
    this.#indices.clear();
  }

  of(address: string): number {
    return this.#indices.getOrInsert(address, this.#indices.size);
  }
}
