import type { ProtocolOptions } from "../gossip/releases/options.ts";
import { assertDefined } from "../kernel/assert.ts";
import { second } from "../kernel/time.ts";
import { isCockroach } from "../scenario/protocol/settings.ts";
import { protocolTiming } from "../scenario/protocol/timing.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { endEstimate } from "./end-estimate.ts";
import { quickRun } from "./run-cost.ts";
import type { RunEstimate } from "./simulator.ts";

/** How far a run had come at some moment. */
export interface RunMoment {
  /** Milliseconds since the start. */
  readonly passed: number;
  /** Virtual time. */
  readonly time: number;
  /** Share of membership known. */
  readonly membership: number;
}

/**
 * Milliseconds of processor time for a virtual second of a settled cluster and each pair of its nodes, by how it sends
 * high-water stamps, when nodes publish what CockroachDB's do. `npm run bench -- estimates` measures them anew;
 * estimates need them to be right within a factor of two.
 */
export const settledCost: Readonly<Record<ProtocolOptions["highWaterStamps"], number>> = { full: 0.035, delta: 0.009 };

/**
 * Nodes that are refused at first dial again after a pause, and until they have done so and been taken in, there is
 * this many times as much to do as in the settled cluster.
 */
const redialling = { pauses: 1.4, cost: 12 };

/**
 * Extrapolates from samples of a run, the first at its start. A cluster first gets to know itself at the recent pace,
 * and has far less to do from then on, which a trial rarely lives to see.
 */
export function extrapolate(scenario: Scenario, samples: readonly RunMoment[]): RunEstimate {
  const { duration, stop, protocol, cluster } = scenario;
  const endOf = endEstimate(scenario);
  for (const { time, membership } of samples) endOf(time, membership);
  const last = assertDefined(samples.at(-1));
  const before = assertDefined(
    samples.findLast(({ passed, time }) => passed <= 0.75 * last.passed && time < last.time),
  );
  const pace = (last.passed - before.passed) / (last.time - before.time);
  if (!isCockroach(protocol)) {
    const costUntil = (time: number) => last.passed + Math.max(0, time - last.time) * pace;
    const [joined, end] = [joinedAt(scenario), endOf(last.time, last.membership)];
    // A mass join can be tens of times as busy as the cluster at rest, so its pace says nothing about what follows.
    return before.time < joined && joined < end && costUntil(end) >= quickRun
      ? { milliseconds: costUntil(joined), found: "least" }
      : { milliseconds: costUntil(end), found: "extrapolated" };
  }
  const usual = (settledCost[protocol.highWaterStamps] * cluster.nodes.length ** 2) / second;
  // The share of pairs that know each other grows with the square of the time.
  const known = Math.sqrt(last.membership);
  const knownAt = known === 0 ? duration : last.time / known;
  const completeAt = known === 1 ? last.time : Math.max(knownAt, redialling.pauses * protocol.bootstrapInterval);
  const end = endOf(completeAt, 1);
  // What was seen of a settled cluster counts, but programs are still getting faster in their first seconds.
  const settled = Math.max(Math.min(pace, usual), before.membership === 1 ? pace / 2 : 0);
  let { passed: milliseconds, time } = last;
  for (const phase of [
    { until: knownAt, pace },
    { until: completeAt, pace: redialling.cost * usual },
    { until: end, pace: settled },
  ]) {
    const span = Math.max(0, Math.min(phase.until, end) - time);
    milliseconds += span * phase.pace;
    time += span;
  }
  return { milliseconds, found: stop === null || known === 1 ? "extrapolated" : "least" };
}

/** 0 for a protocol without a known join phase. */
function joinedAt(scenario: Scenario): number {
  const { join } = protocolTiming(scenario);
  return join === 0 ? 0 : scenario.cluster.start.within + join;
}
