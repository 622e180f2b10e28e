import { assertDefined } from "../../../kernel/assert.ts";
import type { Assessment, Levels, Problem, SearchStage } from "./problem.ts";

/** Settings that were tried, and how they stand. */
export interface Candidate {
  readonly levels: Levels;
  /** How many runs the search had done after its first. */
  readonly foundAt: number;
  search: Assessed;
  confirmation: Assessed | null;
}

export interface Assessed extends Assessment {
  /** The number of seeds that were assessed. */
  readonly seeds: number;
}

/** The candidates of a search, and its budget. */
export class Race {
  readonly problem: Problem;
  /** In the order in which they were first run; the present settings first. */
  readonly candidates: Candidate[] = [];
  /** Runs charged to the budget, including those read from the journal. */
  spent = 0;
  readonly #byLevels = new Map<string, Candidate | "invalid">();

  constructor(problem: Problem) {
    this.problem = problem;
  }

  get left(): number {
    return this.problem.budget - this.spent;
  }

  get present(): Candidate {
    return assertDefined(this.candidates[0]);
  }

  isKnown(levels: Levels): boolean {
    return this.#byLevels.has(levels.join());
  }

  find(levels: Levels): Candidate | null {
    const found = this.#byLevels.get(levels.join());
    return typeof found === "object" ? found : null;
  }

  /** Invalid settings become known, so that they are proposed once. */
  admits(levels: Levels): boolean {
    if (this.isKnown(levels)) return false;
    if (this.problem.isValid(levels)) return true;
    this.#byLevels.set(levels.join(), "invalid");
    return false;
  }

  isComplete({ search }: Candidate): boolean {
    return search.seeds === this.problem.seeds.search;
  }

  /** Whether it meets the requirements on all seeds of the search, and has not failed on others. */
  holds(candidate: Candidate): boolean {
    return this.isComplete(candidate) && candidate.search.meets && candidate.confirmation?.isRefuted !== true;
  }

  isConfirmed(candidate: Candidate): boolean {
    const { confirmation } = candidate;
    return this.holds(candidate) && confirmation?.seeds === this.problem.seeds.confirmation;
  }

  /**
   * Gives each candidate, known or new, twice its seeds so far, or all. Leaves out those for which more than `room`
   * runs would be needed.
   */
  async advance(
    stage: SearchStage,
    wanted: readonly Levels[],
    { room = this.left, isAll = false } = {},
  ): Promise<number> {
    const all = this.problem.seeds[stage];
    let runs = 0;
    const requests = wanted.flatMap((levels) => {
      const done = this.find(levels)?.[stage]?.seeds ?? 0;
      const seeds = isAll ? all : nextRung(done, all, stage);
      if (seeds === done || runs + seeds - done > room) return [];
      runs += seeds - done;
      return [{ levels, seeds }];
    });
    if (runs === 0) return 0;
    const assessments = await this.problem.assess(stage, requests);
    this.spent += runs;
    for (const [index, { levels, seeds }] of requests.entries()) {
      const assessment = assertDefined(assessments[index]);
      this.#note(stage, levels, {
        ...assessment,
        seeds,
        isRefuted: seeds === all ? !assessment.meets : assessment.isRefuted,
      });
    }
    return runs;
  }

  /** Runs candidates on all seeds of a stage, but drops each as soon as it is refuted. */
  async finish(stage: SearchStage, wanted: readonly Levels[]): Promise<void> {
    const isOpen = (levels: Levels) => this.find(levels)?.[stage]?.isRefuted !== true;
    while ((await this.advance(stage, wanted.filter(isOpen))) > 0);
  }

  #note(stage: SearchStage, levels: Levels, progress: Assessed): void {
    const known = this.find(levels);
    if (known !== null) {
      known[stage] = progress;
      return;
    }
    const candidate = { levels, foundAt: this.spent, search: progress, confirmation: null };
    this.candidates.push(candidate);
    this.#byLevels.set(levels.join(), candidate);
  }
}

/** A finalist mostly passes, so it starts with enough seeds for several threads. */
function nextRung(done: number, all: number, stage: SearchStage): number {
  const seeds = Math.max(2 * done, stage === "search" ? 1 : 4);
  return seeds > 0.75 * all ? all : seeds;
}
