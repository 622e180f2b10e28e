import { assertDefined } from "../../../kernel/assert.ts";
import type { Random } from "../../../kernel/random.ts";
import { sumBy } from "../../../kernel/sum.ts";
import { decay, GaussianProcess, type Prediction } from "./gaussian-process.ts";
import { type Levels, offGrid } from "./problem.ts";
import type { Candidate, Race } from "./race.ts";
import { leadOver, Standings } from "./standings.ts";

/** Candidates that a model learns from: fitting it takes the cube of their number. */
const maxObserved = 200;

/** Points of which a round predicts the result. */
const poolSize = 600;

/**
 * Chooses the settings to try next, by expected improvement times the probability of meeting the requirements (Gardner
 * et al. 2014).
 */
export class Proposer {
  readonly #race: Race;
  readonly #random: Random;
  readonly #costs: readonly GaussianProcess[];
  readonly #excess: GaussianProcess;

  constructor(race: Race, random: Random) {
    const { axes, objectives } = race.problem;
    this.#race = race;
    this.#random = random;
    this.#costs = Array.from({ length: objectives }, () => new GaussianProcess(axes));
    this.#excess = new GaussianProcess(axes);
  }

  /** A Latin hypercube, for the start. */
  spread(count: number): Levels[] {
    const random = this.#random;
    const strata = Array.from({ length: count }, (_, index) => index);
    const columns = this.#race.problem.axes.map(({ size }) =>
      random.sample(strata, count).map((stratum) => Math.floor(((stratum + random.uniform()) * size) / count)),
    );
    const points = strata.map((row) => columns.map((column) => assertDefined(column[row])));
    return distinct(points).filter((levels) => this.#race.admits(levels));
  }

  /** Fewer only if few valid settings are left. */
  next(count: number): Levels[] {
    const standings = new Standings(this.#race);
    const pool = this.#predicted(standings);
    // A chosen point counts as if it had turned out as predicted, so that the next one goes elsewhere on the front.
    const front = [...standings.front];
    const isPareto = this.#costs.length > 1 && front.length > 0;
    const rate = ({ costs, chance, weight }: Guess) => weight * chance * improvement(front, costs);
    const chosen: Levels[] = [];
    while (chosen.length < count && pool.length > 0) {
      const rates = pool.map(rate);
      const best = assertDefined(pool.splice(rates.indexOf(Math.max(...rates)), 1)[0]);
      if (!this.#race.admits(best.levels)) continue;
      chosen.push(best.levels);
      if (isPareto && best.chance > 0.5) front.push(best.costs.map(({ mean }) => mean));
      for (const other of pool) other.weight *= apartness(other.levels, best.levels);
    }
    return chosen;
  }

  /**
   * Predicts how far settings are beyond the limits. It draws on their neighbours, so it sees through a candidate's
   * luck.
   */
  risks(): (levels: Levels) => Prediction {
    const data = observedIn(this.#race).map(({ levels, search, confirmation }) => {
      const excess = confirmation?.isRefuted ? Math.max(0.1, confirmation.excess) : search.excess;
      return { levels, value: squashed(excess) };
    });
    return this.#excess.fit(data, this.#race.candidates.length);
  }

  /** Predicts the probability that settings meet the requirements. */
  chances(): (levels: Levels) => number {
    const risks = this.risks();
    return (levels) => {
      const { mean, deviation } = risks(levels);
      return normalBelow(-mean / deviation);
    };
  }

  #predicted(standings: Standings): Guess[] {
    const race = this.#race;
    const observed = observedIn(race);
    const known = race.candidates.length;
    const ranked = observed.filter(({ search }) => search.costs !== null);
    const costs = this.#costs.map((model, objective) =>
      model.fit(
        ranked.map((one) => ({ levels: one.levels, value: assertDefined(standings.scores(one)[objective]) })),
        known,
      ),
    );
    const excess = this.risks();
    // While nothing meets the requirements, coming nearer counts.
    const goal = squashed(Math.max(0, Math.min(...observed.map(({ search }) => search.excess), 10)));
    return this.#pool(parentsAmong(observed, standings)).map((levels) => {
      const { mean, deviation } = excess(levels);
      return {
        levels,
        costs: costs.map((cost) => cost(levels)),
        chance: normalBelow((goal - mean) / deviation),
        weight: 1,
      };
    });
  }

  /** All untried points of a small grid; of a large one, some near the parents and some from anywhere. */
  #pool(parents: readonly Candidate[]): Levels[] {
    const { axes } = this.#race.problem;
    const random = this.#random;
    const anywhere = () => axes.map(({ size }) => random.below(size));
    const near = ({ levels }: Candidate) =>
      axes.map(({ size, isOrdered }, axis) => {
        const level = assertDefined(levels[axis]);
        if (random.uniform() * axes.length > 2) return level;
        if (!isOrdered) return random.below(size);
        const step = (1 + random.below(Math.ceil(size / 6))) * (random.uniform() < 0.5 ? -1 : 1);
        return Math.min(size - 1, Math.max(0, level + step));
      });
    const size = axes.reduce((product, { size }) => product * size, 1);
    const points =
      size <= poolSize + this.#race.candidates.length
        ? axes.reduce<Levels[]>(
            (some, { size }) =>
              some.flatMap((levels) => Array.from({ length: size }, (_, level) => [...levels, level])),
            [[]],
          )
        : Array.from({ length: poolSize }, (_, index) => {
            const parent = index % 3 === 0 ? undefined : parents[random.below(parents.length || 1)];
            return parent === undefined ? anywhere() : near(parent);
          });
    return distinct(points).filter((levels) => !this.#race.isKnown(levels));
  }
}

/** One that is far beyond a limit says no more about where the limit lies than one that is well beyond it. */
function squashed(excess: number): number {
  return excess / (0.5 + Math.abs(excess));
}

/** The latest, and those that ran all seeds. */
function observedIn(race: Race): Candidate[] {
  const onGrid = race.candidates.filter(({ levels }) => !levels.includes(offGrid));
  const where = (isComplete: boolean) => onGrid.filter((one) => race.isComplete(one) === isComplete);
  return [...where(false), ...where(true)].slice(-maxObserved);
}

interface Guess {
  readonly levels: Levels;
  readonly costs: readonly Prediction[];
  /** The probability of meeting the requirements. */
  readonly chance: number;
  /** Falls when a point nearby is chosen. */
  weight: number;
}

/** The best that meet the requirements, then the nearest to that. */
function parentsAmong(candidates: readonly Candidate[], standings: Standings): Candidate[] {
  const meeting = candidates
    .filter(({ search }) => search.meets)
    .map((one) => ({ one, lead: standings.front.length === 0 ? 0 : leadOver(standings.front, standings.scores(one)) }))
    .sort((a, b) => b.lead - a.lead);
  const others = candidates.filter(({ search }) => !search.meets).sort((a, b) => a.search.excess - b.search.excess);
  return [...meeting.map(({ one }) => one), ...others].slice(0, 5 + standings.front.length);
}

/** Expected improvement over the front; without a front, anything that meets the requirements is one. */
function improvement(front: Standings["front"], costs: readonly Prediction[]): number {
  if (front.length === 0) return 1;
  const deviation = Math.max(...costs.map(({ deviation }) => deviation));
  const means = costs.map(({ mean }) => mean);
  const z = leadOver(front, means) / deviation;
  // z Φ(z) + φ(z), in a form that is as near to it as the models are to the truth, and stays positive.
  return deviation * (Math.max(z, 0) + 0.4 * decay(1.25 * Math.abs(z) + 0.3 * z * z));
}

/** The logistic approximation of the normal distribution function. */
function normalBelow(z: number): number {
  const odds = decay(1.7 * Math.abs(z));
  return (z >= 0 ? 1 : odds) / (1 + odds);
}

/** 1/2 for neighbours on the grid, near 1 for distant points. */
function apartness(a: Levels, b: Levels): number {
  const steps = sumBy(a, (level, axis) => Math.abs(level - assertDefined(b[axis])));
  return steps / (steps + 1);
}

function distinct(points: readonly Levels[]): Levels[] {
  return [...new Map(points.map((levels) => [levels.join(), levels])).values()];
}
