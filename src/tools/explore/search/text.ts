import { formatCount, formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { formatMetric } from "../../../report/format.ts";
import { visibleLine } from "../../../report/safe-text.ts";
import { aligned } from "../../../report/text-layout.ts";
import { type WrittenMapping, writtenAt } from "../../../scenario/written.ts";
import { inFlowStyle, itemsAt } from "./edits.ts";
import { formatIdle } from "./fault-plan.ts";
import { type ExplorationResult, type ExploredRun, isAsWritten, notable, worstOf } from "./found.ts";
import type { Goal } from "./goal.ts";
import type { Shrunk } from "./shrink.ts";

/** The shrunk scenario, and where it was written. */
export interface Handover {
  readonly file: string;
  readonly tree: WrittenMapping;
  readonly failure: string;
  readonly replay: string;
}

/** What an exploration has found, for the terminal. `report` is its page, or else its folder. */
export function explorationText(result: ExplorationResult, report: string, handover: Handover | null): string {
  const { name, goal, runs, shrunk } = result;
  const asWritten = runs.filter(isAsWritten);
  const usual = worstOf(asWritten);
  const rows: [string, string][] = [];
  if (usual !== null) {
    rows.push(["as written", `${formatGoalValue(goal, usual)}, the worst of ${countOf(asWritten.length, "seed")}`]);
    if (usual.shortfall !== undefined) rows.push(["", usual.shortfall]);
  }
  rows.push(...triedFaultRows(result), ...findingRows(result, usual, handover));
  if (shrunk !== null && handover !== null) {
    const unfinished = shrunk.isMinimal ? "" : "; more runs may make it smaller (--shrink)";
    rows.push(
      ["shrunk to", `${handover.file}, after ${countOf(shrunk.runs, "more run")}${unfinished}`],
      ["replay", handover.replay],
    );
  }
  if (!isBugHunt(result)) rows.push(["coverage", formatCoverage(runs)]);
  rows.push(["report", report]);
  return [`${name}: ${formatGoal(goal)} (${countOf(runs.length, "run")})`, ...aligned(rows), ""].join("\n");
}

function isBugHunt({ goal, faults }: ExplorationResult): boolean {
  return goal.kind === "violation" && faults.invented !== null;
}

/** The summary's rows on which faults were tried, and on what was judged under them. */
function triedFaultRows({ faults, goal, worst }: ExplorationResult): [string, string][] {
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

function findingRows(
  result: ExplorationResult,
  usual: ExploredRun | null,
  handover: Handover | null,
): [string, string][] {
  const { goal, runs, worst } = result;
  if (worst === null) {
    const nothing = goal.kind === "violation" ? "every expectation met" : "no run is worse";
    return [["found", isBugHunt(result) ? "no failure" : nothing]];
  }
  const times = goal.kind === "metric" ? timesAsBad(usual, worst) : "";
  const rows: [string, string][] = [
    ["found", `${formatGoalValue(goal, worst)}${times}, in run ${runs.indexOf(worst) + 1}`],
  ];
  if (worst.shortfall !== undefined && worst !== usual) rows.push(["", worst.shortfall]);
  // Most invented faults play no part in the failure, so the shrunk scenario is shown in place of the run.
  const shown = isBugHunt(result) ? handover : null;
  const settings = shown
    ? itemsAt(shown.tree, ["faults"]).map(inFlowStyle)
    : [[`seed ${worst.seed}`, ...worst.settings].join(", ")];
  if (settings.length === 0) settings.push(`seed ${worst.seed}, and no fault`);
  for (const [index, setting] of settings.entries()) rows.push([index === 0 ? "with" : "", setting]);
  const failures = shown ? [shown.failure] : worst.failures.slice(0, 3).map(({ text }) => text);
  for (const text of goal.kind === "violation" ? failures : []) rows.push(["violated", text.split("\n")[0] ?? ""]);
  return rows;
}

function formatCoverage(runs: readonly ExploredRun[]): string {
  const last = runs.findLastIndex((run, index) => run.situations > (runs[index - 1]?.situations ?? 0));
  const patterns = countOf(runs.at(-1)?.situations ?? 0, "pattern");
  return `${patterns} of node and connection events; the last new one came in run ${last + 1} of ${runs.length}`;
}

/** The parts that a shrunk scenario needs, with their values. Items of one list share a line. */
export function formatNeeded({ tree, needed, isMinimal }: Shrunk): string[] {
  if (!isMinimal) return ["Parts of it may not be needed: there were too few runs to try them all."];
  const fields = new Map<string, string[]>();
  for (const path of needed) {
    const field = path.replace(/(\.\d+)+$/, "");
    // A path cannot be followed through a key that contains a dot.
    const value = writtenAt(tree, path.split("."));
    fields.getOrInsert(field, []).push(value === undefined ? "see below" : inFlowStyle(value));
  }
  const lines = [...fields].map(([field, values]) => `  ${visibleLine(`${field}: ${values.join(", ")}`)}`);
  return lines.length === 0 ? [] : ["The failure goes away if you remove any one of these:", ...lines];
}

export function formatGoal(goal: Goal): string {
  return goal.kind === "violation" ? "can an expectation be violated?" : `how bad can ${goal.metric.name} get?`;
}

export function formatGoalValue(goal: Goal, { badness, atLeast, failures }: ExploredRun): string {
  if (goal.kind === "violation") return failures.length === 0 ? "every expectation met" : "an expectation violated";
  if (atLeast !== undefined) return formatMetric(atLeast, goal.metric.unit, true);
  if (!Number.isFinite(badness)) return badness > 0 ? "never" : "no value";
  return formatMetric(Math.abs(badness), goal.metric.unit);
}

function timesAsBad(usual: ExploredRun | null, worst: ExploredRun): string {
  const times = usual === null || usual.badness <= 0 ? Number.NaN : worst.badness / usual.badness;
  if (!Number.isFinite(times)) return "";
  const compared = `, ${formatMetric(times, "ratio")} as much`;
  return times < notable ? `${compared} (no run is ${notable} times as bad)` : compared;
}
