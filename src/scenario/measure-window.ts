import type { Time } from "../kernel/time.ts";
import { formatDuration } from "../kernel/units.ts";
import { type Context, checkBeforeEnd, checkWithinRun } from "./context.ts";
import type { Scenario } from "./scenario.ts";
import { usualWindowStart } from "./timeline/warm-up.ts";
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
  const { problems, written } = context;
  checkBeforeEnd(from, [...path, "from"], context);
  if (to === undefined) return;
  const at = [...path, "to"];
  if (Number.isFinite(to)) checkWithinRun(to, at, context);
  if (to <= from) problems.add(at, `expected a time after "from", ${formatDuration(from)}, found ${written(at)}`);
}

/** Opens the window after the warm-up. */
export function withUsualWindow(scenario: Scenario, { problems, written }: Context): Scenario {
  const from = usualWindowStart(scenario);
  if (from === 0) return scenario;
  const path = ["measure", "to"];
  if (measureWindow(scenario).to <= from)
    problems.add(
      path,
      `expected a time after the warm-up, which ends at ${formatDuration(from)}, found ${written(path)}`,
    );
  // Digests depend on the order of members, which must be that of a written `from`.
  const { settle, bin, ...rest } = scenario.measure;
  return { ...scenario, measure: { settle, bin, from, ...rest } };
}
