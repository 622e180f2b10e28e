/**
 * The order in which a node without an id asks the addresses of its list: each once, before it waits for its bootstrap
 * loop. So do CockroachDB's nodes since 20.2; earlier ones took each other for themselves, and waited for a second.
 */
export class JoinRound {
  readonly #addresses: readonly string[];
  #left: string[] = [];
  #asked: string | undefined;

  constructor(addresses: readonly string[]) {
    this.#addresses = addresses;
  }

  /** Whom to ask when the node at `address` has no cluster either; undefined when all have been asked. */
  after(address: string): string | undefined {
    if (address !== this.#asked) {
      const place = this.#addresses.indexOf(address);
      this.#left = place < 0 ? [] : [...this.#addresses.slice(place + 1), ...this.#addresses.slice(0, place)];
    }
    this.#asked = this.#left.shift();
    return this.#asked;
  }
}
