import { assertDefined } from "../../kernel/assert.ts";
import { sumBy } from "../../kernel/sum.ts";

/** The connected components of a graph that changes edge by edge. Two nodes may have several edges. */
export class Components {
  /** The number of edges between each node and each of its neighbours. */
  readonly #edges = new Map<number, Map<number, number>>();
  readonly #componentOf = new Map<number, Set<number>>();
  readonly #all = new Set<Set<number>>();
  /** The largest component, or null after a change that may have made another one the largest. */
  #largest: Set<number> | null = null;

  get count(): number {
    return this.#all.size;
  }

  /** How many nodes are not in the largest component. */
  get outside(): number {
    return this.#componentOf.size - this.#findLargest().size;
  }

  insiders(): number[] {
    return [...this.#findLargest()];
  }

  /** The nodes of each component but the largest. */
  outerParts(): number[][] {
    const largest = this.#findLargest();
    return [...this.#all].filter((part) => part !== largest).map((part) => [...part]);
  }

  /** Chooses among several largest components the one with the most weight, and then the one with the lowest node. */
  breakTie(weightOf: (node: number) => number): void {
    const { size } = this.#findLargest();
    const [best] = [...this.#all]
      .filter((part) => part.size === size)
      .map((part) => ({ part, weight: sumBy([...part], weightOf), lowest: [...part].reduce((a, b) => Math.min(a, b)) }))
      .sort((a, b) => b.weight - a.weight || a.lowest - b.lowest);
    this.#largest = best?.part ?? null;
  }

  has(node: number): boolean {
    return this.#componentOf.has(node);
  }

  add(node: number): void {
    this.#edges.set(node, new Map());
    this.#found(new Set([node]));
    if (this.#largest?.size === 0) this.#largest = null;
  }

  /** Removes a node, which must have no edges left. */
  remove(node: number): void {
    const component = assertDefined(this.#componentOf.get(node));
    this.#all.delete(component);
    this.#componentOf.delete(node);
    this.#edges.delete(node);
    if (component === this.#largest) this.#largest = null;
  }

  connect(a: number, b: number): void {
    this.#countEdges(a, b, 1);
    const [one, other] = [assertDefined(this.#componentOf.get(a)), assertDefined(this.#componentOf.get(b))];
    if (one === other) return;
    const [small, large] = one.size < other.size ? [one, other] : [other, one];
    this.#all.delete(small);
    for (const node of small) this.#componentOf.set(node, large.add(node));
    if (this.#largest !== null && large.size > this.#largest.size) this.#largest = large;
  }

  disconnect(a: number, b: number): void {
    if (this.#countEdges(a, b, -1) > 0) return;
    const part = this.#splitOff(a, b);
    if (part === null) return;
    const whole = assertDefined(this.#componentOf.get(a));
    for (const node of part) whole.delete(node);
    this.#found(part);
    if (whole === this.#largest) this.#largest = null;
  }

  /** The part that has split off, or null. Searching from both nodes in turn costs only the smaller part. */
  #splitOff(a: number, b: number): Set<number> | null {
    const searchFrom = (node: number) => {
      const seen = new Set([node]);
      return { seen, waiting: seen.values() };
    };
    for (let [one, other] = [searchFrom(a), searchFrom(b)]; ; [one, other] = [other, one]) {
      const next = one.waiting.next();
      if (next.done) return one.seen;
      for (const neighbour of assertDefined(this.#edges.get(next.value)).keys()) {
        if (other.seen.has(neighbour)) return null;
        one.seen.add(neighbour);
      }
    }
  }

  #found(component: Set<number>): void {
    this.#all.add(component);
    for (const node of component) this.#componentOf.set(node, component);
  }

  #countEdges(a: number, b: number, change: number): number {
    const [ofA, ofB] = [assertDefined(this.#edges.get(a)), assertDefined(this.#edges.get(b))];
    const count = (ofA.get(b) ?? 0) + change;
    if (count > 0) {
      ofA.set(b, count);
      ofB.set(a, count);
    } else {
      ofA.delete(b);
      ofB.delete(a);
    }
    return count;
  }

  #findLargest(): Set<number> {
    this.#largest ??= [...this.#all].reduce((a, b) => (b.size > a.size ? b : a), new Set<number>());
    return this.#largest;
  }
}
