import type { Resumable } from "../../kernel/resumable.ts";
import { measure } from "../../measure/measure.ts";
import { recorder } from "../../measure/recording/recorder.ts";
import { driverOf } from "../../runner/drivers.ts";
import type { QuestionJob } from "../../runner/threads/simulator.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import { type RunOptions, resumableRun } from "../../simulation/run.ts";
import { type EventMarks, marksProbe } from "./event-marks.ts";

/** Asks for digests of the run's events. Neither `wire` nor probes may change them. */
export interface EventsQuestion {
  readonly about: "events";
  readonly wire: NonNullable<RunOptions["wire"]>;
  /** Whether to measure everything that a report needs. */
  readonly isMeasured: boolean;
}

export function* markedRun(
  { scenario, seed, question, given }: QuestionJob<EventsQuestion>,
  options: Omit<RunOptions, "probes">,
): Resumable<EventMarks> {
  const driver = driverOf(scenarioOfSeed(scenario, seed), given);
  const probe = marksProbe();
  const others = question.isMeasured ? [...measure(driver).probes, recorder(driver, seed)] : [];
  yield* resumableRun(driver, { ...options, wire: question.wire, probes: [...others, probe] });
  return probe.marks();
}
