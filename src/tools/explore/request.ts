import type { ChartFormat } from "../../cli/commands/draw-charts.ts";

/** The options of `explore`. */
export interface ExploreRequest {
  readonly overrides: readonly string[];
  /** Whether to invent faults even without `explore.faults`. */
  readonly inventsFaults: boolean;
  /** A file for a copy of the shrunk scenario; null for none. */
  readonly save: string | null;
  readonly runs: number;
  /** Milliseconds after which no more runs begin; null for no limit. */
  readonly timeoutMs: number | null;
  /** The seed of the search; another seed searches elsewhere. */
  readonly seed: number;
  /** Runs to make the worst scenario smaller; 0 leaves it as it is. */
  readonly shrinkRuns: number;
  /** Runs at a time. */
  readonly jobs: number;
  /** The folder for reports, as the user would write it. */
  readonly out: string;
  readonly charts: ChartFormat;
  readonly json: boolean;
  readonly quiet: boolean;
}
