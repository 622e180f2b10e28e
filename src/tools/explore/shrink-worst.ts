import { assertDefined } from "../../kernel/assert.ts";
import type { Simulator } from "../../runner/threads/simulator.ts";
import { assign, type ScenarioSource } from "../../scenario/layers.ts";
import type { MetricName } from "../../scenario/metrics/catalog.ts";
import { completeScenario } from "../../scenario/parse.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { WrittenMapping } from "../../scenario/written.ts";
import { explainMetric } from "../explain/explain-metric.ts";
import { isExplainable } from "../explain/explainable.ts";
import { withField, without } from "./search/edits.ts";
import { isJudgedAtEnd } from "./search/explorer.ts";
import type { ExploredRun } from "./search/found.ts";
import { badnessOf, expectationOf, type Goal } from "./search/goal.ts";
import { shrink } from "./search/shrink.ts";
import { formatGoalValue, formatNeeded } from "./search/text.ts";
import { isUnproven, type Trial } from "./trial.ts";
import type { RunTrials } from "./trials.ts";
import type { Smallest } from "./write-exploration.ts";

export interface WorstRun {
  readonly source: ScenarioSource;
  /** The scenario of the worst run. */
  readonly tree: WrittenMapping;
  readonly goal: Goal;
  readonly worst: ExploredRun;
  /** The worst with other seeds alone; null when there was none. */
  readonly asWritten: ExploredRun | null;
}

export interface ShrinkWorstOptions {
  readonly runTrials: RunTrials;
  readonly simulator: Simulator;
  readonly maxRuns: number;
}

/**
 * Makes the worst run as small as it can, as a scenario that violates an expectation, with an account of
 * what goes wrong.
 */
export async function shrinkWorst(
  found: WorstRun,
  { runTrials, simulator, maxRuns }: ShrinkWorstOptions,
): Promise<Smallest> {
  const { source, goal, worst } = found;
  const tryOnce = async (scenario: Scenario) => assertDefined((await runTrials([{ scenario, seed: worst.seed }]))[0]);
  const shrunk = await shrink(treeOf(found), {
    shows: async (scenario) => showsTheSame(found, await tryOnce(scenario)),
    read: source.read,
    maxRuns,
    keepsDuration: isAboutNever(found),
  });
  const smallest = completeScenario(shrunk.tree, source.read);
  const [failure] = (await tryOnce(smallest)).failures;
  const metric = goal.kind === "metric" ? goal.metric.name : "";
  const explained = isExplainable(metric)
    ? await explainMetric(smallest, metric as MetricName, (question) =>
        simulator.ask({ scenario: smallest, seed: worst.seed, question }, () => {}),
      )
    : null;
  const text = failure?.text ?? formatGoalValue(goal, worst);
  const comment = [
    `${text}.`,
    `Found by \`gossipsim explore\` in ${source.file}${found.asWritten === null ? "" : `; with other seeds alone: ${formatGoalValue(goal, found.asWritten)}`}.`,
    ...formatNeeded(shrunk),
    ...(explained === null || "undecided" in explained ? [] : ["", ...explained.text.trimEnd().split("\n")]),
  ];
  return { shrunk, comment, failure: text, job: { scenario: smallest, seed: worst.seed, wire: "counted" } };
}

/** The scenario of that run, with an expectation that the run violates. */
function treeOf({ tree, goal, worst, asWritten }: WorstRun): WrittenMapping {
  const seeded = withField(without(tree, ["seed"]), ["seed"], worst.seed);
  if (goal.kind === "violation") return seeded;
  const limit = limitBetween(Math.abs(asWritten?.badness ?? Number.NaN), Math.abs(worst.badness));
  return assign(without(seeded, ["expect"]), ["expect"], expectationOf(goal.metric, limit));
}

/** Halfway in proportion, with two digits. */
function limitBetween(usual: number, worst: number): number {
  if (!Number.isFinite(worst)) return rounded(2 * usual);
  return rounded(Number.isFinite(usual) && usual > 0 ? Math.sqrt(usual * worst) : worst / 2);
}

function rounded(value: number): number {
  return Number.isFinite(value) ? Number(value.toPrecision(2)) : 1;
}

/** Whether something did not happen at all in the worst run. */
function isAboutNever({ goal, worst }: WorstRun): boolean {
  return goal.kind === "metric" ? !Number.isFinite(worst.badness) : worst.failures.slice(0, 1).some(isJudgedAtEnd);
}

/** Whether a trial shows the worst run's failure. "Never happened" does not count as a case of "happened late". */
function showsTheSame({ goal, worst }: WorstRun, trial: Trial): boolean {
  if (goal.kind === "violation")
    return trial.failures.some((one) => one.name === worst.failures[0]?.name && !isUnproven(one));
  const comes = Number.isFinite(badnessOf(goal, trial));
  return trial.failures.length > 0 && comes === Number.isFinite(worst.badness);
}
