/** What a search knows of the settings that it varies, and of their runs. */
export interface Problem {
  readonly axes: readonly GridAxis[];
  /** 1 or 2. */
  readonly objectives: number;
  /** How many seeds each stage has. */
  readonly seeds: Readonly<Record<SearchStage, number>>;
  /** The most runs, of both stages. */
  readonly budget: number;
  /** Whether these settings go together. Asking costs no run. */
  isValid(levels: Levels): boolean;
  /**
   * Judges each candidate on the first seeds of a stage, and runs those that it has not run yet. The present settings
   * come first in each stage, with all seeds, so that others can be held against them.
   */
  assess(stage: SearchStage, requests: readonly SeedRequest[]): Promise<Assessment[]>;
}

/** The seeds of `confirmation` choose no candidate: they only accept or reject one. */
export type SearchStage = "search" | "confirmation";

export interface GridAxis {
  readonly size: number;
  /** Whether neighbouring levels are alike, as numbers are and names are not. */
  readonly isOrdered: boolean;
  /** The level of the present settings; `offGrid` if they have none. */
  readonly present: number;
}

/** A placeholder level that leaves the field unchanged. */
export const offGrid = -1;

/** For each axis the index of a level. */
export type Levels = readonly number[];

export interface SeedRequest {
  readonly levels: Levels;
  readonly seeds: number;
}

export interface Assessment {
  /** For each objective, seed by seed; less is better. Null if a run failed, or has no exact value. */
  readonly costs: readonly (readonly number[])[] | null;
  /** Whether it meets all requirements on these seeds; never without costs. */
  readonly meets: boolean;
  /** How far it is beyond its tightest limit, about as the logarithm of their ratio; negative within all limits. */
  readonly excess: number;
  /** It does not meet them, whatever the other seeds of the stage give. */
  readonly isRefuted: boolean;
}
