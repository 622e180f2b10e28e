// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every message.

/** The length of a batch. Once the tables by node outgrow the cache, a long one reuses each of their cache lines. */
export function batchSizeFor(nodes: number): number {
  return nodes > 20_000 ? 32_768 : 512;
}

/**
 * A sum for each node. Amounts are added in batches: in a large cluster each addition misses the cache, and the misses
 * of a batch overlap.
 */
export class NodeSums {
  readonly #sums: Float64Array;
  readonly #nodes: Int32Array;
  readonly #amounts: Float64Array;
  #waiting = 0;

  constructor(nodes: number) {
    this.#sums = new Float64Array(nodes);
    this.#nodes = new Int32Array(batchSizeFor(nodes));
    this.#amounts = new Float64Array(this.#nodes.length);
  }

  add(node: number, amount: number): void {
    this.#nodes[this.#waiting] = node;
    this.#amounts[this.#waiting] = amount;
    if (++this.#waiting === this.#nodes.length) this.sums();
  }

  /** Adds the pending amounts, and returns the sums, indexed by node id - 1. */
  sums(): Float64Array {
    for (let at = 0; at < this.#waiting; at++) this.#sums[this.#nodes[at]! - 1]! += this.#amounts[at]!;
    this.#waiting = 0;
    return this.#sums;
  }
}
