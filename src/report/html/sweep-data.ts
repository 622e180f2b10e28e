import type { MetricUnit } from "../../scenario/metrics/metric.ts";
import type { Point } from "../charts/picture.ts";

/** What the script of a sweep's page reads. */
export interface SweepData {
  readonly axes: readonly {
    readonly name: string;
    readonly levels: readonly string[];
    /** Describes the environment of the cluster: its levels are different tasks, not alternatives. */
    readonly isTask: boolean;
    /** Its levels are names, with nothing between them. */
    readonly isNamed: boolean;
  }[];
  readonly metrics: readonly SweepMetric[];
  /** Indices into `metrics`: what is drawn at first. */
  readonly x: number;
  readonly y: number;
  readonly points: readonly SweepPoint[];
}

export interface SweepMetric {
  readonly name: string;
  readonly label: string;
  readonly unit: MetricUnit;
  readonly isBetterLow: boolean;
}

export interface SweepPoint extends Pick<Point, "caveat"> {
  /** For each axis the index of its level. */
  readonly levels: readonly number[];
  /** Means over the seeds, in the order of `metrics`; null where a run has no value. */
  readonly values: readonly (number | null)[];
  /** Indices of the values that are only lower bounds. */
  readonly censored: readonly number[];
  /** What it violates, and what it did not deliver. */
  readonly warnings: readonly string[];
  /** False where it has no alternative, or delivered less than one. */
  readonly mayBeOptimal: boolean;
  readonly seeds: number;
  /** The seed of its first run. */
  readonly seed: number;
  /** Repeats its first run, with an interactive report. */
  readonly command: string;
  /** File with the page of its first run, beside this one; null: there is none. */
  readonly page: string | null;
}
