import type { Time } from "../kernel/time.ts";
import { formatDuration } from "../kernel/units.ts";
import { type Context, checkBeforeEnd } from "./context.ts";
import type { Scenario } from "./scenario.ts";
import type { FieldPath } from "./written.ts";

/** The time that metrics are restricted to: [from, to), with Infinity for the end of the run. */
export function measureWindow({ measure }: Pick<Scenario, "measure">): { readonly from: Time; readonly to: Time } {
  return { from: measure.from ?? 0, to: measure.to ?? Number.POSITIVE_INFINITY };
}

/** Rejects a window that is empty or reaches beyond the run. `path` is that of the mapping with `from` and `to`. */
export function checkWindow(
  { from = 0, to }: { readonly from?: Time; readonly to?: Time },
  path: FieldPath,
  context: Context,
): void {
  const { problems, duration, written } = context;
  checkBeforeEnd(from, [...path, "from"], context);
  if (to === undefined) return;
  const wrong = (expected: string) =>
    problems.add([...path, "to"], `expected ${expected}, found ${written([...path, "to"])}`);
  if (Number.isFinite(to) && to > duration) wrong(`at most the duration of the run, ${written(["duration"])}`);
  if (to <= from) wrong(`a time after "from", ${formatDuration(from)}`);
}
