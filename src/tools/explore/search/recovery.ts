import { type Duration, second, type Time } from "../../../kernel/time.ts";
import { type GivenCode, loadProtocol } from "../../../runner/code/user-code.ts";
import { recoveryOf, spread } from "../../../scenario/cockroach/recovery.ts";
import { lastEffectOf } from "../../../scenario/faults/fault-end.ts";
import type { Fault } from "../../../scenario/faults/settings.ts";
import { isGaugeTime } from "../../../scenario/metrics/gauge-settings.ts";
import { isCockroach, isProgram } from "../../../scenario/protocol/settings.ts";
import { protocolTiming } from "../../../scenario/protocol/timing.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { derivedDeadlines } from "../../../scenario/timeline/deadlines.ts";
import type { WorkloadItem } from "../../../scenario/workload/settings.ts";

/**
 * A derived time to recover is only an estimate: code may repair once a minute without saying so. A failure has to
 * outlast a multiple of it, as large as fits in so many events. The `test` is shrunk and handed over, so it must be
 * cheap; the `proof` runs once.
 */
const patience = {
  least: 5,
  test: { most: 25, events: 50_000 },
  proof: { most: 200, events: 2_000_000 },
};

/** How many times the time to recover a run gets, if that time takes so many `events`. */
export function patienceFor(purpose: "test" | "proof", { protocol, workload }: Scenario, events: number): number {
  const { most, events: affordable } = patience[purpose];
  // A program's events cost far more, and so do those of a store that keeps growing.
  const cost = events * (isProgram(protocol) ? 10 : 1);
  const longest = workload.some((item) => lastWriteOf(item) === Number.POSITIVE_INFINITY) ? most / 5 : most;
  return Math.max(patience.least, Math.floor(Math.min(longest, affordable / cost)));
}

/** What the protocol's periods suggest, and at least a third of the run. */
export function derivedRecovery(scenario: Scenario, given?: GivenCode): Duration {
  const timing = protocolTiming(scenario, loadProtocol(scenario, given?.protocol));
  const { join, delivery, detection } = derivedDeadlines(scenario, timing);
  const needed = isCockroach(scenario.protocol)
    ? recoveryOf(scenario).wayBack + spread
    : join + (scenario.cluster.descriptors ? detection : delivery) + (timing.repair ?? 0);
  return wholeSeconds(Math.max(needed, scenario.duration / 3));
}

export function wholeSeconds(time: Time): Time {
  return Math.ceil(time / second) * second;
}

/** By when the scenario expects the cluster to have converged. */
export function horizonOf({ duration, expect }: Scenario): Time {
  return Math.min(duration, ...expect.flatMap(({ metric, max }) => (isGaugeTime(metric) ? (max ?? []) : [])));
}

/** When the last of the faults ends, or begins if it never ends. */
export function lastChangeOf(faults: readonly Fault[]): Time {
  return Math.max(0, ...faults.map((fault) => (Number.isFinite(lastEffectOf(fault)) ? lastEffectOf(fault) : fault.at)));
}

/** Infinity for an item that goes on until the end. */
export function lastWriteOf(item: WorkloadItem): Time {
  if ("replay" in item) return item.replay.at(-1)?.at ?? 0;
  if (!("infos" in item) || item.every !== null) return Number.POSITIVE_INFINITY;
  return item.at + (item.burst === null ? 0 : (item.burst.count - 1) * item.burst.spacing);
}
