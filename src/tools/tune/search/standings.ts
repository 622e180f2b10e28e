import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { logarithm } from "../../../kernel/distributions.ts";
import { mean, populationVariance } from "../../../kernel/sum.ts";
import { paretoFront } from "../../../report/charts/pareto-front.ts";
import type { Candidate, Race } from "./race.ts";

/** The mean of each objective over the first seeds of the search; by default over all that it has run. */
export function meanCosts({ search }: Candidate, seeds = search.seeds): number[] {
  return notNull(search.costs).map((costs) => mean(costs.slice(0, seeds)));
}

/**
 * The candidates that hold and are Pareto-optimal, by their first objective: with one objective, the best. Of equal
 * ones the earliest.
 */
export function leaders(race: Race): Candidate[] {
  const costsOf = (candidate: Candidate) => {
    const [first = 0, second = 0] = meanCosts(candidate);
    return [first, second] as const;
  };
  const holding = race.candidates.filter((candidate) => race.holds(candidate));
  const front = paretoFront(holding, costsOf);
  return front.filter((one, index) => index === 0 || costsOf(one)[0] !== costsOf(assertDefined(front[index - 1]))[0]);
}

/**
 * The candidates of a race at one moment, on scales on which objectives and different numbers of seeds can be compared.
 */
export class Standings {
  /** The scores of the leaders. */
  readonly front: readonly (readonly number[])[];
  readonly #race: Race;
  readonly #scales: readonly ((cost: number) => number)[];
  readonly #errors = new Map<number, readonly SeedError[]>();

  constructor(race: Race) {
    this.#race = race;
    const ranked = race.candidates.filter(({ search }) => search.costs !== null);
    this.#scales = Array.from({ length: race.problem.objectives }, (_, objective) => scaleOf(ranked, objective));
    this.front = leaders(race).map((leader) => this.scores(leader));
  }

  /** What its objectives will come to on all seeds, `hope` standard errors better. Less is better. */
  scores(candidate: Candidate, hope = 0): number[] {
    const errors = this.#errorsAt(candidate.search.seeds);
    const costs = meanCosts(candidate);
    return this.#scales.map((scale, objective) => {
      const { bias, deviation } = assertDefined(errors[objective]);
      return scale(assertDefined(costs[objective])) - bias - hope * deviation;
    });
  }

  /** All candidates have the same seeds, so those that ran them all show how the first few mislead. */
  #errorsAt(seeds: number): readonly SeedError[] {
    return this.#errors.getOrInsertComputed(seeds, () => {
      const race = this.#race;
      const complete = race.candidates.filter((one) => race.isComplete(one) && one.search.costs !== null);
      return this.#scales.map((scale, objective) => seedError(costsAmong(complete, objective), seeds, scale));
    });
  }
}

/**
 * By how much these scores would have to worsen until a point of the front is as good in all; negative if one is
 * already.
 */
export function leadOver(front: Standings["front"], scores: readonly number[]): number {
  let least = Number.POSITIVE_INFINITY;
  for (const point of front) {
    let most = Number.NEGATIVE_INFINITY;
    for (const [objective, score] of scores.entries()) most = Math.max(most, assertDefined(point[objective]) - score);
    least = Math.min(least, most);
  }
  return least;
}

/** The error of a mean over the first seeds, relative to the mean over all seeds. */
interface SeedError {
  readonly bias: number;
  readonly deviation: number;
}

function seedError(samples: readonly (readonly number[])[], seeds: number, scale: (cost: number) => number): SeedError {
  const [first] = samples;
  if (first === undefined) return { bias: 0, deviation: 0 };
  const errors = samples.map((costs) => scale(mean(costs.slice(0, seeds))) - scale(mean(costs)));
  const bias = (mean(errors) * errors.length) / (errors.length + 1);
  // What independent seeds would give counts as one more observation.
  const independent =
    mean(samples.map((costs) => populationVariance(costs.map(scale)))) * (1 / seeds - 1 / first.length);
  return { bias, deviation: Math.sqrt(populationVariance(errors) + independent / errors.length) };
}

/** For each candidate, one objective seed by seed. */
function costsAmong(ranked: readonly Candidate[], objective: number): (readonly number[])[] {
  return ranked.map(({ search }) => assertDefined(search.costs?.[objective]));
}

/** Logarithmic where the costs allow it, and in standard deviations among the candidates. */
function scaleOf(ranked: readonly Candidate[], objective: number): (cost: number) => number {
  const costs = costsAmong(ranked, objective);
  const sign = [1, -1].find((sign) => costs.every((some) => some.every((cost) => sign * cost > 0)));
  const bend = (cost: number) => (sign === undefined ? cost : sign * logarithm(sign * cost));
  const deviation = Math.sqrt(populationVariance(costs.map((some) => bend(mean(some))))) || 1;
  return (cost) => bend(cost) / deviation;
}
