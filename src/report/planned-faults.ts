import { formatDuration } from "../kernel/units.ts";
import { lastEffectOf } from "../scenario/faults/fault-end.ts";
import { nounOf } from "../scenario/faults/kinds.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { NamedFault } from "./charts/bands.ts";
import { andList } from "./format.ts";

/** The faults of a scenario, each from its earliest start to its latest end. */
export function plannedFaults({ faults }: Pick<Scenario, "faults">): NamedFault[] {
  return faults.flatMap((fault) => {
    if (fault.kind === "heal") return [];
    const isRepeated = "times" in fault && fault.times > 1;
    const heals = faults.filter(
      (other) =>
        other.kind === "heal" &&
        "name" in fault &&
        !isRepeated &&
        other.at >= fault.at &&
        (other.partitions?.some((name) => name === fault.name) ?? true),
    );
    const end =
      "restart" in fault && fault.restart === null
        ? Infinity
        : fault.kind === "churn"
          ? fault.until
          : lastEffectOf(fault);
    const to = Math.min(end, ...heals.map(({ at }) => at));
    const kind = nounOf(fault);
    return { from: fault.at, to: Number.isFinite(to) ? to : null, words: isRepeated ? `${kind} (recurring)` : kind };
  });
}

const maxTimed = 2;

/** `; partition from 20 s to 30 s`, for a heading. Of many faults, or ones that vary, it has only the kinds. */
export function faultsClause(scenarios: readonly Pick<Scenario, "faults">[]): string {
  const plans = scenarios.map(plannedFaults);
  const [first = [], ...others] = plans.map((faults) => faults.map(formatTimed));
  if (first.length <= maxTimed && others.every((other) => other.join() === first.join()))
    return first.length === 0 ? "" : `; ${andList(first)}`;
  const kinds = [...new Set(plans.flat().map(({ words }) => words))];
  const isShared = kinds.every((kind) => plans.every((faults) => faults.some(({ words }) => words === kind)));
  return `; faults${isShared ? "" : " on some sides"}: ${kinds.join(", ")}`;
}

function formatTimed({ words, from, to }: NamedFault): string {
  const start = formatDuration(from);
  return to === null || to === from ? `${words} at ${start}` : `${words} from ${start} to ${formatDuration(to)}`;
}
