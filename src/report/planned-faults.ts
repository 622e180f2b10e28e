import { formatDuration } from "../kernel/units.ts";
import { andList } from "../kernel/words.ts";
import { formatIds } from "../scenario/cluster/node-words.ts";
import { lastEffectOf } from "../scenario/faults/fault-end.ts";
import { nounOf } from "../scenario/faults/kinds.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { NamedFault } from "./charts/bands.ts";

export interface PlannedFault extends NamedFault {
  /** The ids of the nodes that it hits, if the scenario lists them. */
  readonly nodes?: readonly number[];
}

/** The faults of a scenario, each from its earliest start to its latest end. */
export function plannedFaults({ faults }: Pick<Scenario, "faults">): PlannedFault[] {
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
    return {
      from: fault.at,
      to: Number.isFinite(to) ? to : null,
      words: isRepeated ? `${kind} (recurring)` : kind,
      ...("nodes" in fault && Array.isArray(fault.nodes) && { nodes: fault.nodes }),
    };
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
  const isShared = plans.every(({ length }) => length > 0);
  return `; faults${isShared ? "" : " on some sides"}: ${kinds.join(", ")}`;
}

function formatTimed({ words, from, to, nodes }: PlannedFault): string {
  const what = nodes ? `${words} of node${nodes.length === 1 ? "" : "s"} ${formatIds(nodes, 3)}` : words;
  const start = formatDuration(from);
  return to === null || to === from ? `${what} at ${start}` : `${what} from ${start} to ${formatDuration(to)}`;
}
