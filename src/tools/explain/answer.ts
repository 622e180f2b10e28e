import type { Resumable } from "../../kernel/resumable.ts";
import type { Time } from "../../kernel/time.ts";
import { measure } from "../../measure/measure.ts";
import { everything } from "../../measure/metrics/part.ts";
import { DisseminationProbe } from "../../measure/spread/dissemination.ts";
import { conditionsOf } from "../../measure/world/conditions.ts";
import type { Run } from "../../report/run/report.ts";
import { driverOf } from "../../runner/drivers.ts";
import { measuredRun } from "../../runner/measured-run.ts";
import type { QuestionJob } from "../../runner/threads/simulator.ts";
import type { MetricName } from "../../scenario/metrics/catalog.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import { type RunOptions, resumableRun } from "../../simulation/run.ts";
import { type DecidingCase, decidingCaseProbe } from "./probes/cases.ts";
import { type ConnectionHistory, connectionProbe } from "./probes/connection-history.ts";
import { type FollowedKey, type FollowedVersion, type Spread, spreadProbe } from "./probes/spread.ts";
import { type ViewHistory, viewHistoryProbe } from "./probes/view-history.ts";

/** What `explain` asks about a run. */
export type Question =
  | KeyQuestion
  | { readonly about: "connection"; readonly nodes: readonly [number, number] }
  | { readonly about: "views"; readonly subject: number }
  | { readonly about: "metric"; readonly metric: MetricName };

/** Asks how a version of a key spread. */
export interface KeyQuestion extends FollowedVersion {
  readonly about: "key";
  /** When a newer version was published, which the same run is to follow too. */
  readonly newerFrom?: Time | null;
}

export type Answer<Asked extends Question = Question> = {
  readonly key: FollowedKey & { readonly newer: Spread | null };
  readonly connection: ConnectionHistory;
  readonly views: ViewHistory;
  /** If no single case decided the metric, the run's measurements have to tell why. */
  readonly metric: DecidingCase | { readonly undecided: Run };
}[Asked["about"]];

/**
 * Runs the scenario once more with a probe for the question: a run is a pure function, so this tells what happened in
 * any other run of that seed.
 */
export function* explain(
  { scenario, seed, question, given }: QuestionJob<Question>,
  options: Omit<RunOptions, "probes">,
): Resumable<Answer> {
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
    default:
      return question satisfies never;
  }
}
