import type { Duration, Time } from "../../kernel/time.ts";
import type { BackgroundSettings } from "../cockroach/settings.ts";
import type { Distribution } from "../distribution.ts";

/** Bytes. */
export const maxValueSize = 64 * 1024 * 1024;

/** What needs more of a protocol than publishing. */
export type OwnWorkloadItem = BackgroundSettings | ApplicationItem;

export type WorkloadItem =
  | OwnWorkloadItem
  | {
      /**
       * What is published together. `{node}`, `{group}` and `{site}` in a key are those of the node that publishes it,
       * `{of}` is one of `of`, and `{seq}` numbers the publications.
       */
      readonly infos: readonly PublishedInfo[];
      /** Node ids. */
      readonly from: readonly number[];
      /** Each update comes from this many live nodes, drawn anew from `from`. Absent: all of `from` publish. */
      readonly drawn?: number;
      /** Each of `from` publishes the infos once for each of these node ids, evenly spread over `every`; null: once. */
      readonly of: readonly number[] | null;
      readonly at: Time;
      /** Whether a node begins at `at`, or at a random moment of the first `every` after it. */
      readonly phase: "fixed" | "random";
      /** Repeats until the end; null for once. */
      readonly every: Duration | Distribution | null;
      /** How many publications there are each time, one after the other; null: one. */
      readonly burst: { readonly count: number; readonly spacing: Duration } | null;
      /** Relative half-width of each interval's uniform jitter, 0 … 1. */
      readonly jitter: number;
    }
  | {
      /** A recording, in the order of time; at least one info. */
      readonly replay: readonly ReplayedInfo[];
      /** How many infos of it are not here, since they come after the end of the run. */
      readonly leftOut: number;
    };

/** Code that runs on every node. */
export interface ApplicationItem {
  /** Null: the caller of `simulate` gives it. */
  readonly module: ModuleCode | null;
  /** Patterns of the keys that it may publish. */
  readonly keys: readonly string[];
  /** Placeholders in texts as in keys. */
  readonly options: Readonly<Record<string, string | number | boolean>>;
  readonly failureTimeout: Duration;
  /** For `verify`: reading the real clock or random numbers ends the run. */
  readonly isStrict?: true;
}

export interface ModuleCode {
  /**
   * The folder of the entry, as the user would name it: empty, or with a slash at its end. It does not affect a run.
   */
  readonly folder: string;
  /** The entry first; paths are relative to the folder. */
  readonly files: readonly { readonly path: string; readonly text: string }[];
}

/** A scenario has one at most. */
export function applicationOf(scenario: { readonly workload: readonly WorkloadItem[] }): ApplicationItem | undefined {
  return scenario.workload.find((item) => "module" in item);
}

/** The scenario with its application replaced by what `change` makes of it. */
export function mapApplication<Whole extends { readonly workload: readonly WorkloadItem[] }>(
  scenario: Whole,
  change: (item: ApplicationItem) => ApplicationItem,
): Whole {
  if (applicationOf(scenario) === undefined) return scenario;
  return { ...scenario, workload: scenario.workload.map((item) => ("module" in item ? change(item) : item)) };
}

export interface ReplayedInfo {
  readonly at: Time;
  /** Id of the one that publishes it. */
  readonly node: number;
  /** Placeholders as in other keys. */
  readonly key: string;
  /** Bytes of the value; none delete the info. */
  readonly size: number;
  /** Infinity for no expiry. */
  readonly ttl: Duration;
}

export interface PublishedInfo {
  readonly key: string;
  /** Bytes of the value; none delete the info. */
  readonly size: number | Distribution;
  /** Infinity for no expiry. */
  readonly ttl: Duration;
}
