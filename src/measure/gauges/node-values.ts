/** Holds a number for some of the nodes. A segment tree keeps the extremes current in logarithmic time. */
export class NodeValues {
  /** How many nodes have a value. */
  count = 0;
  /** Node n is the leaf at `#leaves + n`, and the root is at 1. */
  readonly #leaves: number;
  readonly #low: Float64Array;
  readonly #high: Float64Array;

  constructor(nodes: number) {
    this.#leaves = nodes + 1;
    this.#low = new Float64Array(2 * this.#leaves).fill(Infinity);
    this.#high = new Float64Array(2 * this.#leaves).fill(-Infinity);
  }

  get min(): number {
    return this.#low[1] as number;
  }

  get max(): number {
    return this.#high[1] as number;
  }

  /** The median, or the lower of two middle values. Nodes without a value sort last. */
  median(): number {
    return this.#low.slice(this.#leaves).sort()[(this.count - 1) >> 1] as number;
  }

  /** Sets a node's value, or removes it if `value` is not finite. */
  set(node: number, value: number): void {
    const [low, high, isSet] = [this.#low, this.#high, Number.isFinite(value)];
    const leaf = this.#leaves + node;
    this.count += Number(isSet) - Number(Number.isFinite(low[leaf]));
    low[leaf] = isSet ? value : Infinity;
    high[leaf] = isSet ? value : -Infinity;
    for (let at = leaf >> 1; at > 0; at >>= 1) {
      low[at] = Math.min(low[2 * at] as number, low[2 * at + 1] as number);
      high[at] = Math.max(high[2 * at] as number, high[2 * at + 1] as number);
    }
  }
}
