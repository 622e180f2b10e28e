import { assertDefined } from "../../../kernel/assert.ts";
import { formatPercent } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { usualThreshold } from "../../../measure/stats/significance.ts";
import { paretoFront } from "../../../report/charts/pareto-front.ts";
import { formatDeliveryGap, formatLoss, gapOf } from "../../../report/compare/delivery-gap.ts";
import { lapsesOf } from "../../../report/compare/duties.ts";
import { isConditionField, isTaskField } from "../../../report/compare/task.ts";
import { defectsOf } from "../../../report/health/defect.ts";
import { rowsFor } from "../../../report/scorecard/rows.ts";
import { isUnsteady, pairsAmong, significantChange } from "../../../report/scorecard/rule.ts";
import { type Scorecard, scorecardOf, textRow } from "../../../report/scorecard/scorecard.ts";
import { formatDominance, formatLosses, withSentences } from "../../../report/scorecard/sentences.ts";
import { isWorking, lossOf, standingOf } from "../../../report/scorecard/standing.ts";
import { formatSubject } from "../../../report/subject.ts";
import { isOf } from "../../../scenario/metrics/catalog.ts";
import { shippedIn } from "../../../scenario/protocol/registry.ts";
import type { Objective } from "../../../scenario/tune/tuning.ts";
import type { SweepRun } from "../../../studies/sweep/report/sweep.ts";
import { comparedMetrics } from "../report/compared.ts";
import type { SkippedCandidate, TunedSettings, TuningResult } from "../report/result.ts";
import { withOutcome } from "../report/verdict.ts";
import { notSteady, shortPath } from "../report/words.ts";
import type { Levels, SearchStage } from "../search/problem.ts";
import type { Candidate } from "../search/race.ts";
import type { Searched } from "../search/search.ts";
import { meanCosts } from "../search/standings.ts";
import { finishedAmong } from "./candidate-runs.ts";
import { configurationFor } from "./declared.ts";
import { judgeCandidate, type RunsOf } from "./judge.ts";
import type { TuningPlan } from "./plan.ts";
import { meanIn } from "./requirements.ts";

/** `unrun`: the candidates that were skipped before their first run. */
export function tuningResult(
  plan: TuningPlan,
  searched: Searched,
  runsOf: RunsOf,
  unrun: readonly SkippedCandidate[],
): TuningResult {
  const { scenario, space, objectives, seeds, budget } = plan;
  const { race, finalists, nearest } = searched;
  const runsBy = new Map<TunedSettings, readonly SweepRun[]>();
  const describe = (one: Candidate) => {
    const stage = one.confirmation === null ? "search" : "confirmation";
    const settings = described(plan, runsOf, one, stage);
    runsBy.set(settings, finishedAmong(runsOf(stage, one.levels)));
    return settings;
  };
  const runsAt = (one: TunedSettings) => assertDefined(runsBy.get(one));
  const usual = describe(race.present);
  const passed = finalists.filter((one) => race.isConfirmed(one)).map(describe);
  const recommended =
    objectives.length > 1
      ? frontOf([...(usual.meets ? [usual] : []), ...passed], plan)
      : passed.filter((one) => !usual.meets || isGain(assertDefined(objectives[0]), runsAt(one), runsAt(usual)));
  const isTuned = recommended.some((one) => one !== usual);
  const closest = nearest === null ? null : describe(nearest);
  const sideOf = (one: TunedSettings, name: string) => ({ ...one, name, runs: runsAt(one) });
  const sides = [
    sideOf(usual, "present"),
    ...recommended.flatMap((one, index) =>
      one === usual ? [] : sideOf(one, objectives.length > 1 ? `option ${index + 1}` : "tuned"),
    ),
    ...(closest?.settings.length ? [sideOf(closest, "nearest")] : []),
  ];
  const result: TuningResult = {
    format: "gossipsim-tuning/2",
    name: scenario.name,
    subject: formatSubject([scenario]),
    outcome: nearest !== null ? "infeasible" : isTuned ? "tuned" : usual.meets ? "unchanged" : "unconfirmed",
    objectives: objectives.map(({ metric: { name, unit }, direction }) => ({ metric: name, unit, direction })),
    axes: space.axes.map(({ path, values, presentValue }) => ({ path, values, present: presentValue })),
    seeds,
    runs: { budget, done: race.spent },
    present: usual,
    recommended: isTuned ? recommended : [],
    rejected: [
      ...finalists.filter((one) => !race.isConfirmed(one)).map(describe),
      ...passed.filter((one) => !recommended.includes(one)),
    ],
    nearest: closest,
    candidates: race.candidates.map((one) => ({
      settings: space.settingsAt(one.levels),
      foundAt: one.foundAt,
      seeds: one.search.seeds,
      meets: one.search.meets,
      safeguards: safeguardsAgainst(one, plan, runsOf),
      means: one.search.costs === null ? null : meanCosts(one).map((cost, index) => signOf(plan, index) * cost),
    })),
    skipped: [...unrun, ...race.candidates.flatMap(({ levels }) => failureOf(levels, plan, runsOf))],
  };
  return { ...result, scorecard: withOutcome(tuningScorecard(plan, sides), result) };
}

function described(plan: TuningPlan, runsOf: RunsOf, candidate: Candidate, stage: SearchStage): TunedSettings {
  const { space, objectives } = plan;
  const { levels } = candidate;
  const settings = space.settingsAt(levels);
  const runs = finishedAmong(runsOf(stage, levels));
  const usual = finishedAmong(runsOf(stage, space.presentPoint));
  // Only the present settings get to the confirmation without having met the requirements before.
  const judgedOn = !candidate.search.meets && candidate.confirmation?.meets !== false ? "search" : stage;
  const { requirements, meets } = judgeCandidate(plan, runsOf, judgedOn, levels);
  const seeds = runsOf(stage, levels).map(({ seed }) => seed);
  return {
    settings,
    values: space.axes.map(({ values, presentValue }, axis) => values[assertDefined(levels[axis])] ?? presentValue),
    set: plan.setLine(settings),
    command: plan.commandFor(settings, seeds),
    configuration: configurationFor(
      space.scenarioAt(levels),
      space.axes.map(({ path }) => path),
    ),
    seeds,
    meets,
    requirements: requirements.map(({ excess: _, isRefuted: __, ...requirement }) => requirement),
    warnings: warningsOn(plan, settings, runs, usual),
    loss: formatLoss(runs),
    metrics: comparedMetrics(
      objectives.map(({ metric }) => metric.name),
      runs,
      usual,
    ),
  };
}

function safeguardsAgainst({ levels, search }: Candidate, plan: TuningPlan, runsOf: RunsOf): string[] {
  if (search.meets) return [];
  const unmet = judgeCandidate(plan, runsOf, "search", levels).requirements.filter(({ met }) => !met);
  return unmet.every(({ isImplied }) => isImplied) ? unmet.map(({ subject }) => subject) : [];
}

function signOf({ objectives }: TuningPlan, objective: number): number {
  return objectives[objective]?.direction === "maximize" ? -1 : 1;
}

/** By the means on the new seeds. */
function frontOf(passed: readonly TunedSettings[], plan: TuningPlan): TunedSettings[] {
  const costOf = ({ metrics }: TunedSettings, objective: number) =>
    signOf(plan, objective) * Number(metrics[objective]?.mean);
  return paretoFront(passed, (one) => [costOf(one, 0), costOf(one, 1)]);
}

function failureOf(levels: Levels, { space }: TuningPlan, runsOf: RunsOf): SkippedCandidate[] {
  const run = [...runsOf("search", levels), ...runsOf("confirmation", levels)].find((one) => "failure" in one);
  if (run === undefined) return [];
  const kind = run.isAbandoned ? "abandoned" : "failed";
  return [{ settings: space.settingsAt(levels), kind, reason: `${run.failure} (seed ${run.seed})` }];
}

/** Settings whose worth shows only when something fails, and the metrics that would show it. */
const insurances = [
  {
    settings: /probe|suspicion|indirect|tcpPings|awareness|keepalive|heartbeat|failureTimeout|lease/i,
    family: "detection",
    purpose: "failure detection",
    test: "a `powerOff` fault and a limit on `detection`",
  },
  {
    settings: /pushPull|rejoin|reconnect|toTheDead|stall|bootstrap|sentinel|linkTimeout/i,
    family: "recovery",
    purpose: "the repair of membership",
    test: "a `partition` that ends and a limit on `recovery`",
  },
] as const;

/** What a user must know before taking these settings. `usual` are the runs of the present ones. */
export function warningsOn(
  { scenario, objectives }: Pick<TuningPlan, "scenario" | "objectives">,
  settings: readonly string[],
  runs: readonly SweepRun[],
  usual: readonly SweepRun[],
): string[] {
  const judged = [...objectives.map(({ metric }) => metric.name), ...scenario.expect.map(({ metric }) => metric)];
  // A lasting split rules a candidate out, and the present settings show that this scenario can cause one.
  if (meanIn(usual, "recovery.split") && meanIn(runs, "recovery.split") === 0) judged.push("recovery.split");
  // Nothing says which options of a user's membership protocol its failure detection depends on.
  const isOpaque = scenario.cluster.descriptors && shippedIn(scenario) === undefined;
  const untested = insurances.flatMap(({ settings: names, family, purpose, test }, index) => {
    const changed = settings.filter((setting) => (isOpaque && index === 0) || names.test(setting.split("=")[0] ?? ""));
    if (changed.length === 0 || (scenario.faults.length > 0 && judged.some((name) => isOf(name, family)))) return [];
    const gap = scenario.faults.length === 0 ? "no fault tests" : "nothing in `expect` limits";
    return `${changed.join(", ")} may break ${purpose}, which ${gap}; add ${test}`;
  });
  return [
    ...lapsesOf(runs, usual).map(
      (lapse) => `compared with the present settings, the cluster ${formatDeliveryGap(gapOf(lapse))}`,
    ),
    ...uncountedBytes(runs, usual),
    ...untested,
    ...(objectives.some(({ metric }) => isUnsteady(runs, metric.name) || isUnsteady(usual, metric.name))
      ? [notSteady]
      : []),
    ...(scenario.cluster.descriptors ? lostMembers(runs, usual) : []),
  ];
}

/** Totals and rates end with the run, so mere slowness looks like a saving. */
function uncountedBytes(runs: readonly SweepRun[], usual: readonly SweepRun[]): string[] {
  const [late = 0, before = 0] = [runs, usual].map((side) => 1 - (meanIn(side, "dissemination.beforeEnd") ?? 1));
  return late > before + usualThreshold
    ? [`${formatPercent(late)} of its deliveries came after the end, and totals and rates leave out their bytes`]
    : [];
}

function lostMembers(runs: readonly SweepRun[], usual: readonly SweepRun[]): string[] {
  const incomplete = (some: readonly SweepRun[]) =>
    some.filter(({ metrics }) => metrics["membership.time"] === null || (metrics["membership.share"] ?? 1) < 1).length;
  const seeds = `${incomplete(runs)} of ${countOf(runs.length, "seed")} (${incomplete(usual)} with the present settings)`;
  return incomplete(runs) > 0 ? [`membership is incomplete at the end of ${seeds}`] : [];
}

interface TunedSide extends Pick<TunedSettings, "settings" | "values" | "meets"> {
  readonly name: string;
  readonly runs: readonly SweepRun[];
}

/** That of the 95 % intervals which `tune` prints. */
const level = 0.05;

/** Whether `runs` are clearly nearer to the objective than `usual`, by however little. */
export function isGain(
  { metric, direction }: Objective,
  runs: readonly SweepRun[],
  usual: readonly SweepRun[],
): boolean {
  const worse = direction === "minimize" ? "higher" : "lower";
  const strictness = { threshold: 0, tests: 1, level, enoughSeeds: 2, worse } as const;
  return significantChange(metric.name, usual, runs, strictness) === "better";
}

type TableOptions = Pick<TuningPlan, "scenario" | "space" | "objectives">;

/** The sides and rows of the table, and how the sides that meet the requirements rank. */
export function tuningStanding({ scenario, objectives }: TableOptions, tuned: readonly TunedSide[]) {
  const sides = tuned.map(({ name, runs, settings, meets }) => ({
    name,
    runs: runs.map((run) => ({ ...run, task: settings.filter(isTaskField).join() })),
    defects: defectsOf(runs, scenario),
    pricePerGB: scenario.network.pricePerGB,
    ...(scenario.expect.length > 0 && { meets }),
  }));
  const rows = rowsFor(
    sides.flatMap(({ runs }) => runs),
    [...objectives.map(({ metric }) => metric.name), ...(scenario.scorecard ?? [])],
  );
  const ranked = sides.filter((_, index) => tuned[index]?.meets);
  // Only the objectives were chosen in advance. At their level, one of the many other rows would often win by chance.
  const judged = rows.map((row) =>
    objectives.some(({ metric }) => metric.name === row.metric) ? { ...row, level } : row,
  );
  const standing = standingOf(ranked, judged, { threshold: usualThreshold, tests: pairsAmong(ranked.length) });
  return { sides, rows, standing };
}

/** The settings of each side above its results. */
export function tuningScorecard(plan: TableOptions, tuned: readonly TunedSide[]): Scorecard {
  const { scenario, space } = plan;
  const { sides, rows, standing } = tuningStanding(plan, tuned);
  const areAlternatives = !tuned.some(({ settings }) => settings.some(isConditionField));
  const table = scorecardOf(sides, rows, { isCompared: true, assumed: scenario.assumed });
  const card = withSentences(table, [
    formatLosses(standing.sides, (side) => lossOf(standing, side)),
    ...(areAlternatives ? formatDominance(table, sides, standing) : []),
  ]);
  const settings = space.axes.map(({ path }, axis) =>
    textRow(
      shortPath(path),
      tuned.map(({ values }) => values[axis] ?? "–"),
    ),
  );
  const health = sides.map((side) => (isWorking(side) ? "working" : "broken"));
  const heads = health.includes("broken") ? [textRow("cluster", health)] : [];
  return { ...card, rows: [...settings, ...heads, ...card.rows] };
}
