import type { Resumable } from "../../kernel/resumable.ts";
import type { Time } from "../../kernel/time.ts";
import { measure } from "../../measure/measure.ts";
import { everything } from "../../measure/metrics/part.ts";
import { recorder } from "../../measure/recording/recorder.ts";
import { DisseminationProbe } from "../../measure/spread/dissemination.ts";
import { conditionsOf } from "../../measure/world/conditions.ts";
import type { Run } from "../../report/run/report.ts";
import type { GivenCode } from "../../runner/code/user-code.ts";
import { driverOf } from "../../runner/drivers.ts";
import { withinEventLimit } from "../../runner/event-limit.ts";
import { measuredRun } from "../../runner/measured-run.ts";
import { withinHeapLimit } from "../../runner/memory/out-of-memory.ts";
import type { Expectation } from "../../scenario/expect/settings.ts";
import type { MetricName } from "../../scenario/metrics/catalog.ts";
import { traitsOf } from "../../scenario/metrics/catalog.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type RunOptions, resumableRun } from "../../simulation/run.ts";
import { resumableTrial, type Trial } from "../explore/trial.ts";
import { type EventMarks, marksProbe } from "../verify/event-marks.ts";
import { type DecidingCase, decidingCaseProbe } from "./probes/cases.ts";
import { type ConnectionHistory, connectionProbe } from "./probes/connection-history.ts";
import { type FollowedKey, type FollowedVersion, type Spread, spreadProbe } from "./probes/spread.ts";
import { type ViewHistory, viewHistoryProbe } from "./probes/view-history.ts";

/** Questions about a run, and their answers: plain data that threads can exchange. */
export type Question =
  | KeyQuestion
  | { readonly about: "connection"; readonly nodes: readonly [number, number] }
  | { readonly about: "views"; readonly subject: number }
  | { readonly about: "metric"; readonly metric: MetricName }
  | TrialQuestion
  | EventsQuestion;

/** Asks how a version of a key spread. */
export interface KeyQuestion extends FollowedVersion {
  readonly about: "key";
  /** When a newer version was published, which the same run is to follow too. */
  readonly newerFrom?: Time | null;
}

/** Asks for the result of a trial, for `explore`. */
export interface TrialQuestion {
  readonly about: "trial";
  /** The search looks for a failure, and not for the worst value of a metric. */
  readonly seeksFailure?: boolean;
}

/** Asks for digests of the run's events. Neither `wire` nor probes may change them. */
export interface EventsQuestion {
  readonly about: "events";
  readonly wire: NonNullable<RunOptions["wire"]>;
  /** Whether to measure everything that a report needs. */
  readonly isMeasured: boolean;
}

export type Answer<Asked extends Question = Question> = {
  readonly key: FollowedKey & { readonly newer: Spread | null };
  readonly connection: ConnectionHistory;
  readonly views: ViewHistory;
  /** If no single case decided the metric, the run's measurements have to tell why. */
  readonly metric: DecidingCase | { readonly undecided: Run };
  readonly events: EventMarks;
  readonly trial: Trial;
}[Asked["about"]];

export interface ExplainJob<Asked extends Question = Question> {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly question: Asked;
  /** Only for a job that stays in this thread. */
  readonly given?: GivenCode;
}

type OnProgress = (time: number, membership: number) => void;

/**
 * Runs the scenario once more with a probe for the question: a run is a pure function, so this tells what happened in
 * any other run of that seed.
 */
export function explain<Asked extends Question>(
  job: ExplainJob<Asked>,
  onProgress: OnProgress,
): Resumable<Answer<Asked>>;
export function* explain({ scenario, seed, question, given }: ExplainJob, onProgress: OnProgress): Resumable<Answer> {
  const options = {
    seed,
    onProgress: withinEventLimit(scenario, (time, membership) => onProgress(time, membership)),
    onGrowth: withinHeapLimit(scenario),
  };
  if (question.about === "trial") {
    // Most faults lose some update, and waiting for it is of no use unless a limit depends on it.
    const isImpatient = question.seeksFailure === true && scenario.expect.every(isDecidedAtDuration);
    return yield* resumableTrial(scenario, { ...options, isImpatient }, given);
  }
  const driver = driverOf(scenarioOfSeed(scenario, seed), given);
  switch (question.about) {
    case "key": {
      // These keep the run going until the key's last deliveries are decided.
      const conditions = conditionsOf(driver);
      const part = { ...everything, hasKey: (key: string) => key === question.key };
      const spread = new DisseminationProbe({ ...conditions, part });
      const follow = (at: Time | null) => spreadProbe(driver.scenario, { ...question, at }, () => spread.isClosed);
      const { at, newerFrom = null } = question;
      const [probe, newer] = [follow(at), newerFrom === null ? null : follow(newerFrom)];
      const probes = [spread, probe, ...(newer === null ? [] : [newer]), ...conditions.probes];
      yield* resumableRun(driver, { ...options, probes });
      return { ...probe.followed(), newer: newer?.followed().spread ?? null };
    }
    case "connection": {
      const probe = connectionProbe(question.nodes);
      yield* resumableRun(driver, { ...options, probes: [probe] });
      return probe.history();
    }
    case "views": {
      const probe = viewHistoryProbe(question.subject);
      yield* resumableRun(driver, { ...options, probes: [probe] });
      return probe.history();
    }
    case "metric": {
      const measured = measure(driver);
      const { probes, decidingCase } = decidingCaseProbe(driver, question.metric, measured);
      yield* resumableRun(driver, { ...options, probes });
      return decidingCase() ?? { undecided: measuredRun(seed, measured) };
    }
    case "events": {
      const probe = marksProbe();
      const others = question.isMeasured ? [...measure(driver).probes, recorder(driver, seed)] : [];
      yield* resumableRun(driver, { ...options, wire: question.wire, probes: [...others, probe] });
      return probe.marks();
    }
    default:
      return question satisfies never;
  }
}

function isDecidedAtDuration({ metric }: Expectation): boolean {
  const { family = "", instrument } = traitsOf(metric);
  return ["traffic", "gauge", "protocol", "application"].includes(family) && instrument !== "costs";
}
