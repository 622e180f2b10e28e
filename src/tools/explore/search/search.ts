import type { Random } from "../../../kernel/random.ts";

export const defaultRuns = { search: 200, shrink: 100 };

/** One run of an exploration. */
export interface Variation {
  readonly seed: number;
  /** For each field that varies, in [0, 1); null: the scenario as it is written. */
  readonly shares: readonly number[] | null;
}

/** The result of a candidate. */
export interface Found {
  /** The more, the worse; Infinity where it cannot be worse. */
  readonly badness: number;
  readonly situations: readonly string[];
}

interface Known extends Variation, Found {
  /** How many situations it was the first to show. */
  readonly news: number;
}

/**
 * Looks for the worst run. A quarter of the runs have the scenario as it is written with another seed, to compare with;
 * an eighth is random; the others are changes of the worst runs so far, or of those that showed something new.
 *
 * What it asks for next depends on what it has learned and on its random numbers, and on nothing else: so an
 * exploration can be repeated, and resumed.
 */
export class Search {
  readonly #random: Random;
  readonly #fields: number;
  readonly #kinds: readonly Kind[];
  readonly #known: Known[] = [];
  readonly #situations = new Set<string>();

  /** `isBlind`: a run that passes says nothing about its neighbours, so nearly all runs are random. */
  constructor(fields: number, random: Random, isBlind = false) {
    this.#kinds = isBlind ? blindKinds : guidedKinds;
    this.#fields = fields;
    this.#random = random;
  }

  /** How many different situations all runs so far have shown. */
  get situations(): number {
    return this.#situations.size;
  }

  /** The candidates of the next round, to be run in any order. */
  next(count: number): Variation[] {
    const kinds = this.#kinds;
    return Array.from({ length: count }, (_, index) => this.#candidate(kinds[index % kinds.length] ?? "random"));
  }

  /** Records a candidate's result. Call this in the order in which `next` returned the candidates. */
  learn(candidate: Variation, found: Found): void {
    const before = this.#situations.size;
    for (const situation of found.situations) this.#situations.add(situation);
    this.#known.push({ ...candidate, ...found, news: this.#situations.size - before });
  }

  #candidate(kind: Kind): Variation {
    const random = this.#random;
    const seed = 1 + random.below(maxSeed);
    if (kind === "as written" || this.#fields === 0) return { seed, shares: null };
    const parent = kind === "random" ? null : this.#parent(kind);
    if (parent === null) return { seed, shares: Array.from({ length: this.#fields }, () => random.uniform()) };
    const shares = parent.shares ?? Array.from({ length: this.#fields }, () => 0.5);
    return { seed: random.uniform() < 0.5 ? parent.seed : seed, shares: this.#changed(shares) };
  }

  /** One of the first few in that order; null while nothing is known. */
  #parent(by: "badness" | "news"): Known | null {
    // Situations that were seen before do not prolong the search.
    const known = by === "news" ? this.#known.filter(({ news }) => news > 0).slice(-elite) : this.#known;
    const best = known.toSorted((a, b) => (a[by] === b[by] ? 0 : b[by] - a[by])).slice(0, elite);
    // The first is the likeliest.
    return best[Math.floor(this.#random.uniform() * this.#random.uniform() * best.length)] ?? null;
  }

  /** Changes two fields on average: mostly by a little, sometimes to any value. */
  #changed(shares: readonly number[]): number[] {
    const random = this.#random;
    return shares.map((share) => {
      if (random.uniform() >= 2 / shares.length) return share;
      if (random.uniform() < 0.2) return random.uniform();
      const step = (random.uniform() - 0.5) * (random.uniform() < 0.5 ? 0.4 : 0.05);
      return Math.min(lastShare, Math.max(0, share + step));
    });
  }
}

type Kind = "as written" | "random" | "badness" | "news";

/** The kinds of trial, which the search takes in turn. */
const guidedKinds: readonly Kind[] = [
  "as written",
  "badness",
  "news",
  "badness",
  "as written",
  "badness",
  "news",
  "random",
];
const blindKinds: readonly Kind[] = [...new Array<Kind>(15).fill("random"), "as written"];

const maxSeed = 1_000_000;
/** Runs that are worth a change. */
const elite = 8;
const lastShare = 0.999_999;
