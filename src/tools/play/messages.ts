// What the command, the page and its worker tell each other.

import type { ConvergenceSeries } from "../../report/compare/curve-panels.ts";
import type { ScoredSide } from "../../report/scorecard/standing.ts";
import type { Mistake } from "../../scenario/scenario-error.ts";

/** The name of the edited scenario in error messages. */
export const editedFile = "scenario.yaml";

export interface PlayScenario {
  readonly text: string;
  /** The tables and graphs that it may name, by their paths relative to it. */
  readonly files: readonly (readonly [path: string, text: string])[];
}

export interface PlaygroundData extends PlayScenario {
  /** The presets of each protocol. */
  readonly presets: Readonly<Record<string, readonly string[]>>;
  /** The shapes of fixed overlays. */
  readonly shapes: readonly string[];
}

export interface PlayRequest extends PlayScenario {
  /** The fields whose values the controls show. */
  readonly fields: readonly string[];
  /** The visitor has agreed to a long run of this text. */
  readonly isApproved: boolean;
}

/** A valid scenario, before it runs. */
export interface PlayOutline {
  readonly name: string;
  readonly nodes: number;
  /** By field, written or by default; absent where the scenario has no single value for it. */
  readonly values: Readonly<Record<string, string>>;
  /** What the text says, with short forms expanded. */
  readonly written: Readonly<Record<string, unknown>>;
  /** The default start and length of a fault, in nanoseconds. */
  readonly fault: { readonly at: number; readonly length: number };
}

export interface PlayResult {
  readonly heading: string;
  /** Its column of the scorecard, and the rows that the scenario adds to that. */
  readonly side: ScoredSide;
  readonly addedRows: readonly string[];
  /** The rows of the command line's summary. */
  readonly rows: readonly (readonly [string, string])[];
  /** What did not arrive or complete, and why; null if all is well. */
  readonly warning: string | null;
  readonly remarks: readonly string[];
  readonly series: Omit<ConvergenceSeries, "label">;
  /** This and the rest describe the first seed. */
  readonly fingerprint: string;
  readonly runData: Uint8Array;
  readonly recording: Uint8Array;
}

export interface PlayedRun {
  readonly kind: "done";
  readonly text: string;
  readonly outline: PlayOutline;
  readonly result: PlayResult;
}

/** The last reply to a request. `problem` is a sentence for the status line. */
export type PlayOutcome =
  | PlayedRun
  | { readonly kind: "invalid" | "large" | "failed"; readonly problem: string; readonly mistakes?: readonly Mistake[] };

export type PlayProgress =
  { readonly kind: "valid"; readonly outline: PlayOutline } | { readonly kind: "progress"; readonly share: number };
