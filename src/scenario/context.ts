import type { Duration } from "../kernel/time.ts";
import { defaultsByVersion, type VersionDefaults } from "./defaults.ts";
import type { Problems } from "./problems.ts";
import { type FieldPath, show, type WrittenMapping, writtenAt } from "./written.ts";

/** State that the checks of one scenario share. */
export interface Context {
  readonly problems: Problems;
  /** What is accepted and does nothing, for the scenario's remarks. */
  readonly remarks: string[];
  readonly defaults: VersionDefaults;
  /** The duration of the run. */
  readonly duration: Duration;
  /** The value at a path as its author wrote it, for messages; `nothing` for one that is not written. */
  readonly written: (path: FieldPath) => string;
}

export function createContext(tree: WrittenMapping, duration: Duration, problems: Problems): Context {
  const written = (path: FieldPath): string => {
    const node = writtenAt(tree, path);
    return show(node?.kind === "scalar" ? node.value : undefined);
  };
  return { problems, remarks: [], defaults: defaultsOf(tree), duration, written };
}

/** An unknown version gets the latest defaults, so that it is the only mistake that the schema finds. */
export function defaultsOf(tree: WrittenMapping): VersionDefaults {
  const version = writtenAt(tree, ["version"]);
  return defaultsByVersion[version === undefined || (version.kind === "scalar" && version.value === 1) ? 1 : 2];
}

/** Nothing happens at or after the end of the run. */
export function checkBeforeEnd(at: Duration, path: FieldPath, { problems, duration, written }: Context): void {
  if (at < duration) return;
  problems.add(path, `expected a time before the end of the run at ${written(["duration"])}, found ${written(path)}`);
}

/** A span, or an end, may reach the end of the run. */
export function checkWithinRun(time: Duration, path: FieldPath, { problems, duration, written }: Context): void {
  if (time <= duration) return;
  problems.add(path, `expected at most the duration of the run, ${written(["duration"])}, found ${written(path)}`);
}
