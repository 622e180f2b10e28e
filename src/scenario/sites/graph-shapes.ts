import { assertDefined } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";

/** Two different sites, counted from 0, with a link between them. */
export type Edge = readonly [number, number];

/** Each to each. */
export function fullMesh(count: number): Edge[] {
  return range(count).flatMap((from) => range(from).map((to): Edge => [to, from]));
}

/** The first to each of the others. */
export function star(count: number): Edge[] {
  return range(count - 1).map((index) => [0, index + 1]);
}

/** Each to the next. */
export function line(count: number): Edge[] {
  return range(count - 1).map((index) => [index, index + 1]);
}

/** A line whose ends are joined; two sites have one link. */
export function ring(count: number): Edge[] {
  return count < 3 ? line(count) : [...line(count), [0, count - 1]];
}

/** A balanced tree, filled level by level from its root. */
export function tree(count: number, children: number): Edge[] {
  return range(count - 1).map((index) => [Math.floor(index / children), index + 1]);
}

/** Rows filled one after the other, by default as close to a square as they come; the last may be shorter. */
export function grid(count: number, columns = Math.ceil(Math.sqrt(count))): Edge[] {
  return range(count).flatMap((site) => {
    const pairs: Edge[] = [];
    if ((site + 1) % columns > 0 && site + 1 < count) pairs.push([site, site + 1]);
    if (site + columns < count) pairs.push([site, site + columns]);
    return pairs;
  });
}

/** A grid in which each row and each column is a ring. */
export function torus(count: number, columns: number): Edge[] {
  const ringFrom = (first: number, step: number, length: number) =>
    ring(length).map(([a, b]): Edge => [first + a * step, first + b * step]);
  return [
    ...range(Math.ceil(count / columns)).flatMap((row) =>
      ringFrom(row * columns, 1, Math.min(columns, count - row * columns)),
    ),
    ...range(columns).flatMap((column) => ringFrom(column, columns, Math.ceil((count - column) / columns))),
  ];
}

/** The squarest width that fills all rows. If that is twice a square's, the torus would be more of a ring. */
export function torusColumns(count: number): number {
  const square = Math.ceil(Math.sqrt(count));
  return square + (range(square).find((more) => count % (square + more) === 0) ?? 0);
}

/** Links numbers that differ in one bit, which connects any count of them: an incomplete hypercube. */
export function hypercube(count: number): Edge[] {
  const pairs: Edge[] = [];
  for (let site = 1; site < count; site++) {
    for (let bit = 1; bit <= site; bit *= 2) if (site & bit) pairs.push([site - bit, site]);
  }
  return pairs;
}

/** Each pair of sites has a link with this probability (Gilbert 1959). */
export function erdosRenyi(count: number, probability: number, random: Random): Edge[] {
  const pairs: Edge[] = [];
  for (let to = 0; to < count; to++) {
    for (let from = 0; from < to; from++) if (random.uniform() < probability) pairs.push([from, to]);
  }
  return pairs;
}

/**
 * A ring in which each site has links to `neighbours` of those nearest to it, an even number; then the far end of each
 * link is moved, with probability `rewired`, to a site drawn from all to which there is no link yet (Watts and Strogatz
 * 1998).
 */
export function wattsStrogatz(count: number, neighbours: number, rewired: number, random: Random): Edge[] {
  const linked = new PairSet(count);
  const neighboursOf = range(count).map(() => new Set<number>());
  const setLink = (change: "add" | "delete", a: number, b: number): void => {
    linked[change](a, b);
    assertDefined(neighboursOf[a])[change](b);
    assertDefined(neighboursOf[b])[change](a);
  };
  for (let step = 1; step <= neighbours / 2; step++) {
    for (let site = 0; site < count; site++) setLink("add", site, (site + step) % count);
  }
  for (let step = 1; step <= neighbours / 2; step++) {
    for (let site = 0; site < count; site++) {
      if (random.uniform() >= rewired) continue;
      const taken = [site, ...assertDefined(neighboursOf[site])].sort((a, b) => a - b);
      if (taken.length === count) continue;
      // The free site with this rank, found without a list of all sites.
      let other = random.below(count - taken.length);
      for (const one of taken) if (one <= other) other++;
      setLink("delete", site, (site + step) % count);
      setLink("add", site, other);
    }
  }
  return linked.pairs();
}

/**
 * Begins with a star of `links` + 1 sites; each site after these has links to so many of those before it, drawn in
 * proportion to the links that they have (Barabási and Albert 1999).
 */
export function barabasiAlbert(count: number, links: number, random: Random): Edge[] {
  const pairs = star(Math.min(count, links + 1));
  // A site stands here once for each of its links, so that drawing from it is drawing in proportion.
  const ends = pairs.flat();
  for (let site = links + 1; site < count; site++) {
    const chosen = new Set<number>();
    while (chosen.size < links) chosen.add(assertDefined(ends[random.below(ends.length)]));
    for (const other of chosen) {
      pairs.push([other, site]);
      ends.push(other, site);
    }
  }
  return pairs;
}

/**
 * Each site has `degree` links: all ends of links are paired at random, pairs that cannot be are taken apart and paired
 * anew (Steger and Wormald 1999). Null when what is left over does not fit together, which another draw may avoid.
 */
export function randomRegular(count: number, degree: number, random: Random): Edge[] | null {
  const linked = new PairSet(count);
  let ends = range(count * degree).map((end) => Math.floor(end / degree));
  while (ends.length > 0) {
    if (!fitTogether(ends, linked)) return null;
    const shuffled = random.sample(ends, ends.length);
    const left: number[] = [];
    for (let index = 0; index < shuffled.length; index += 2) {
      const [from, to] = [assertDefined(shuffled[index]), assertDefined(shuffled[index + 1])];
      if (from === to || linked.has(from, to)) left.push(from, to);
      else linked.add(from, to);
    }
    ends = left;
  }
  return linked.pairs();
}

/** Whether there are two among the ends that may have a link. */
function fitTogether(ends: readonly number[], linked: PairSet): boolean {
  const sites = [...new Set(ends)];
  return sites.some((from) => sites.some((to) => from !== to && !linked.has(from, to)));
}

/** Pairs without an order, in the order in which they came. */
class PairSet {
  readonly #pairs = new Map<number, Edge>();
  readonly #count: number;

  constructor(count: number) {
    this.#count = count;
  }

  add(a: number, b: number): void {
    this.#pairs.set(this.#key(a, b), a < b ? [a, b] : [b, a]);
  }

  has(a: number, b: number): boolean {
    return this.#pairs.has(this.#key(a, b));
  }

  delete(a: number, b: number): void {
    this.#pairs.delete(this.#key(a, b));
  }

  pairs(): Edge[] {
    return [...this.#pairs.values()];
  }

  #key(a: number, b: number): number {
    return Math.min(a, b) * this.#count + Math.max(a, b);
  }
}

function range(count: number): number[] {
  return Array.from({ length: Math.max(0, count) }, (_, index) => index);
}
