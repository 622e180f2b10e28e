import type { ChartFormat } from "../draw-charts.ts";

/** The options of `explore`. */
export interface ExploreRequest {
  readonly overrides: readonly string[];
  readonly runs: number;
  /** Milliseconds after which no more runs begin; null for no limit. */
  readonly timeoutMs: number | null;
  /** Of the search; another one searches elsewhere. */
  readonly seed: number;
  /** Runs to make the worst scenario smaller; 0 leaves it as it is. */
  readonly shrinkRuns: number;
  /** Runs at a time. */
  readonly jobs: number;
  /** Of reports, as the user would name it. */
  readonly out: string;
  readonly charts: ChartFormat;
  readonly json: boolean;
  readonly quiet: boolean;
}

/** Where the report goes, as the user would name it. */
export function folderFor({ out }: Pick<ExploreRequest, "out">, name: string): string {
  return `${out.replace(/(?<=.)[/\\]+$/, "")}/${name}-explore`;
}
