import { countOf, formatMetric } from "../../report/format.ts";
import { visibleLine } from "../../report/safe-text.ts";
import { aligned } from "../../report/text-layout.ts";
import { type Written, writtenAt } from "../../scenario/written.ts";
import { type ExplorationResult, type ExploredRun, isAsWritten, notable, worstOf } from "./found.ts";
import type { Goal } from "./goal.ts";
import type { Shrunk } from "./shrink.ts";

/**
 * What an exploration has found, for the terminal. `file` is the shrunk scenario in the folder of the report; null for
 * none.
 */
export function explorationText(
  result: ExplorationResult,
  { folder, file }: { readonly folder: string; readonly file: string | null },
): string {
  const { name, goal, runs, worst, shrunk } = result;
  const asWritten = runs.filter(isAsWritten);
  const usual = worstOf(asWritten);
  const rows: [string, string][] = [];
  if (usual !== null) {
    rows.push(["as written", `${formatGoalValue(goal, usual)}, the worst of ${countOf(asWritten.length, "seed")}`]);
    if (usual.shortfall !== undefined) rows.push(["", usual.shortfall]);
  }
  if (worst === null) {
    rows.push(["found", goal.kind === "violation" ? "every expectation met" : "no run is worse"]);
  } else {
    rows.push([
      "found",
      `${formatGoalValue(goal, worst)}${timesAsBad(usual, worst)}, in run ${runs.indexOf(worst) + 1}`,
    ]);
    if (worst.shortfall !== undefined && worst !== usual) rows.push(["", worst.shortfall]);
    rows.push(["with", [`seed ${worst.seed}`, ...worst.settings].join(", ")]);
    for (const { text } of goal.kind === "violation" ? worst.failures.slice(0, 3) : [])
      rows.push(["violated", text.split("\n")[0] ?? ""]);
  }
  if (shrunk !== null && file !== null) {
    const unfinished = shrunk.isMinimal ? "" : "; more runs may make it smaller (--shrink)";
    rows.push(["shrunk to", `${file}, after ${countOf(shrunk.runs, "more run")}${unfinished}`]);
  }
  const last = runs.findLastIndex((run, index) => run.situations > (runs[index - 1]?.situations ?? 0));
  const patterns = countOf(runs.at(-1)?.situations ?? 0, "pattern");
  rows.push([
    "coverage",
    `${patterns} of node and connection events; the last new one came in run ${last + 1} of ${runs.length}`,
  ]);
  rows.push(["report", folder]);
  return [`${name}: ${formatGoal(goal)} (${countOf(runs.length, "run")})`, ...aligned(rows), ""].join("\n");
}

/** The parts that a shrunk scenario needs, with their values. Items of one list share a line. */
export function formatNeeded({ tree, needed, isMinimal }: Shrunk): string[] {
  if (!isMinimal) return ["Parts of it may not be needed: there were too few runs to try them all."];
  const fields = new Map<string, string[]>();
  for (const path of needed) {
    const field = path.replace(/(\.\d+)+$/, "");
    fields.set(field, [...(fields.get(field) ?? []), inFlowStyle(writtenAt(tree, path.split(".")))]);
  }
  const lines = [...fields].map(([field, values]) => `  ${visibleLine(`${field}: ${values.join(", ")}`)}`);
  return lines.length === 0 ? [] : ["The failure goes away if you remove any one of these:", ...lines];
}

function inFlowStyle(node: Written | undefined): string {
  // A path cannot be followed through a key that contains a dot.
  if (node === undefined) return "see below";
  if (node.kind === "scalar") return String(node.value);
  if (node.kind === "list") return `[${node.items.map(inFlowStyle).join(", ")}]`;
  return `{ ${[...node.entries].map(([key, { value }]) => `${key}: ${inFlowStyle(value)}`).join(", ")} }`;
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
