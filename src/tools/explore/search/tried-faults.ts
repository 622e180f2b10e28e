import { formatCount, formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../report/format.ts";
import type { Fault } from "../../../scenario/faults/settings.ts";
import { formatIdle } from "./fault-plan.ts";
import type { ExplorationResult } from "./found.ts";

/** In the words of `explore.faults`, where it has one. */
export function kindsOfFault(fault: Fault): string[] {
  if (fault.kind === "heal") return [];
  if (fault.kind === "one-way") return ["partition"];
  if (fault.kind === "powerOff") return ["crash"];
  if (fault.kind !== "degrade") return [fault.kind];
  const has = {
    loss: fault.loss > 0,
    delay: fault.latency > 1,
    duplicate: fault.duplicate > 0,
    rate: fault.rate < Infinity,
  };
  return Object.entries(has).flatMap(([kind, is]) => (is ? kind : []));
}

/** The summary's rows on which faults were tried, and on what was judged under them. */
export function triedFaultRows({
  faults,
  goal,
  worst,
}: Pick<ExplorationResult, "faults" | "goal" | "worst">): [string, string][] {
  const counts = Object.entries(faults.tried).sort(([, a], [, b]) => b - a);
  const list = counts.map(([kind, count]) => `${kind} ${formatCount(count)}`).join(", ");
  const { invented, checked, skipped, slowRuns, unprovenRuns } = faults;
  const recovery = formatDuration(faults.recovery);
  const rows: [string, string][] = [];
  if (invented === null) {
    rows.push([
      "tried",
      list ? `only the scenario's faults (${list}); --faults invents more` : "no faults; --faults invents them",
    ]);
  } else if (list === "") {
    rows.push(["tried", "no faults"]);
  } else {
    rows.push(["tried", list], ["", `until ${formatDuration(invented.calm)}, then ${recovery} to recover`]);
    if (invented.idle.length > 0) rows.push(["", formatIdle(invented.idle)]);
    if (goal.kind === "violation" && worst === null) {
      const words = checked.join(", ") || "only that nothing throws; add `expect: { invariants: converge }`";
      rows.push(["checked", words]);
      if (skipped.length > 0) rows.push(["", `not under invented faults: ${skipped.join(", ")}`]);
    }
  }
  if (slowRuns > 0)
    rows.push([
      "slow",
      `${countOf(slowRuns, "run")} needed more than ${recovery} to recover; \`explore.recovery\` sets a limit`,
    ]);
  if (unprovenRuns > 0) rows.push(["unjudged", `in ${countOf(unprovenRuns, "run")}, ${faults.whyUnproven}`]);
  return rows;
}
