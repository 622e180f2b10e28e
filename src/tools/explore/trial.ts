import { blocking, type Resumable } from "../../kernel/resumable.ts";
import { UserError } from "../../kernel/user-error.ts";
import { measure } from "../../measure/measure.ts";
import { type MetricValues, runMetrics } from "../../measure/metrics/metric-values.ts";
import { allVerdicts } from "../../report/run/report.ts";
import type { BoundVerdict } from "../../report/run/verdicts.ts";
import type { GivenCode } from "../../runner/code/user-code.ts";
import { driverOf } from "../../runner/drivers.ts";
import type { QuestionJob } from "../../runner/threads/simulator.ts";
import type { Expectation } from "../../scenario/expect/settings.ts";
import { traitsOf } from "../../scenario/metrics/catalog.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { unproven } from "../../simulation/convergence.ts";
import { type RunOptions, resumableRun } from "../../simulation/run.ts";
import { coverageProbe } from "./search/coverage.ts";

/** What a search needs to know about a run. */
export interface Trial {
  /** What went wrong; empty when every expectation was met. */
  readonly failures: readonly Failure[];
  /**
   * How near the run came to violating an expectation: more than 1 beyond the bound. Infinity for values that are
   * missing or censored, and after a crash.
   */
  readonly strain: number;
  /** Null when the run crashed. */
  readonly metrics: MetricValues | null;
  /** The metrics that are only lower bounds; absent: none. */
  readonly censored?: readonly string[];
  /** Absent when the run crashed. */
  readonly events?: number;
  /** The nodes reported their states, and these were compared. */
  readonly comparesStates?: true;
  /** They agreed only after the estimated deadline. */
  readonly agreedLate?: true;
  /** What happened in it; see coverage.ts. */
  readonly situations: readonly string[];
}

export interface Failure {
  /** Identifies the defect, whatever the scenario. */
  readonly name: string;
  readonly text: string;
}

/** Asks for the result of a trial. */
export interface TrialQuestion {
  readonly about: "trial";
  /** The search looks for a failure, and not for the worst value of a metric. */
  readonly seeksFailure?: boolean;
}

export function answerTrial(
  { scenario, question, given }: QuestionJob<TrialQuestion>,
  options: Omit<RunOptions, "probes">,
): Resumable<Trial> {
  // Most faults lose some update, and waiting for it is of no use unless a limit depends on it.
  const isImpatient = question.seeksFailure === true && scenario.expect.every(isDecidedAtDuration);
  return resumableTrial(scenario, { ...options, isImpatient }, given);
}

function isDecidedAtDuration({ metric }: Expectation): boolean {
  const { family = "", instrument } = traitsOf(metric);
  return ["traffic", "gauge", "protocol", "application"].includes(family) && instrument !== "costs";
}

/** Runs a scenario with one seed. A crash of the simulation is a failure like any other. */
function* resumableTrial(scenario: Scenario, options: Omit<RunOptions, "probes">, given?: GivenCode): Resumable<Trial> {
  const coverage = coverageProbe();
  const driver = driverOf(scenarioOfSeed(scenario, options.seed), given);
  const measured = measure(driver);
  let events: number;
  try {
    ({ events } = yield* resumableRun(driver, { ...options, probes: [...measured.probes, coverage] }));
  } catch (error) {
    const { name, message, stack } = error as Error;
    // An error in the user's code has its line in the message; its stack is the simulator's.
    const text = error instanceof UserError ? message : (stack ?? message);
    const failure = { name: `${name}: ${message.replace(/ at [\d.]+ \S+:/, ":").replace(/\d+/g, "#")}`, text };
    return { failures: [failure], strain: Number.POSITIVE_INFINITY, metrics: null, situations: coverage.situations() };
  }
  const measurements = measured.measurements();
  const runs = [{ seed: options.seed, measurements }];
  const broken = measurements.invariants ?? null;
  const verdicts = allVerdicts(scenario, runs);
  return {
    failures: verdicts
      .filter(({ met }) => !met)
      .map(({ metric, subject, finding, bounds }) => ({
        name: metric === "invariants" && broken !== null ? broken.invariant : nameOf(metric, bounds),
        text: `${subject}: ${finding}`,
      })),
    strain: Math.max(0, ...verdicts.flatMap(({ bounds }) => bounds.map(strainOf))),
    ...runMetrics(measurements),
    events,
    ...(measurements.comparesStates && { comparesStates: true }),
    ...(measured.agreedLate() && { agreedLate: true }),
    situations: coverage.situations(),
  };
}

export const tryScenario = blocking(resumableTrial);

/** Part of a failure's identity, which journals store. */
const missingSuffix = " is missing";

export function isMissingEvent({ name }: Failure): boolean {
  return name.endsWith(missingSuffix);
}

/** The metric whose limit was violated; for any other failure, a name that no metric has. */
export function metricOfFailure(failure: Failure): string {
  return isMissingEvent(failure) ? failure.name.slice(0, -missingSuffix.length) : failure.name;
}

/** Whether the run had nothing to judge, as when the only publisher was down. */
export function isUnproven({ text }: Failure): boolean {
  return text.includes(unproven) || /: no (?:update was due|info was published)/.test(text);
}

/** An event that never happens is a different failure from a late one. */
function nameOf(metric: string, bounds: readonly BoundVerdict[]): string {
  return bounds.some(({ value, censored, met }) => value === null || (censored && !met))
    ? metric + missingSuffix
    : metric;
}

function strainOf({ bound, limit, value, censored, met }: BoundVerdict): number {
  if (value === null || (censored && bound === "max")) return Number.POSITIVE_INFINITY;
  if (limit === 0 || value === 0) return met ? 0 : Number.POSITIVE_INFINITY;
  return bound === "max" ? value / limit : limit / value;
}
