import type { ProtocolOptions } from "../gossip/options.ts";
import { present } from "../kernel/assert.ts";
import { second } from "../kernel/time.ts";
import { measure } from "../measure/measure.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { run } from "../simulation/run.ts";
import { endEstimate } from "./end-estimate.ts";
import { withinHeapLimit } from "./out-of-memory.ts";
import type { OnProgress, RunEstimate, SimulationJob } from "./simulator.ts";

/** Milliseconds since some moment. */
export type StopWatch = () => number;

/**
 * Estimates the duration of a run in this thread, in milliseconds of `clock`. Short runs are repeated, since the first ones of a thread are slow; a
 * run that takes longer than `patience` is ended and extrapolated.
 */
export function estimate(
  job: SimulationJob,
  patience: number,
  clock: StopWatch = () => performance.now(),
): RunEstimate {
  const deadline = clock() + patience;
  let best = trial(job, deadline, clock);
  for (let runs = 1; runs < enoughRuns && clock() < deadline; runs++) {
    const next = trial(job, deadline, clock);
    // A finished trial beats one that the deadline ended.
    if (next.found === "measured" && next.milliseconds < best.milliseconds) best = next;
  }
  return best;
}

const enoughRuns = 4;

/** Runs until the end or `deadline`. */
function trial({ scenario, seed, wire }: SimulationJob, deadline: number, clock: StopWatch): RunEstimate {
  const startedAt = clock();
  const samples: Sample[] = [{ passed: 0, time: 0, membership: 0 }];
  const { probes } = measure(scenario);
  const onProgress: OnProgress = (time, membership) => {
    const now = clock();
    samples.push({ passed: now - startedAt, time, membership });
    if (now >= deadline && time > 0) throw new DeadlineReached();
  };
  try {
    run(scenario, { seed, wire, probes, onProgress, onGrowth: withinHeapLimit(scenario) });
  } catch (error) {
    if (error instanceof DeadlineReached) return extrapolate(scenario, samples);
    throw error;
  }
  return { milliseconds: clock() - startedAt, found: "measured" };
}

/** Ends a trial at its deadline. */
class DeadlineReached extends Error {}

/** A moment of a trial. */
interface Sample {
  /** Milliseconds since the start. */
  readonly passed: number;
  /** Virtual time. */
  readonly time: number;
  /** Share of membership known. */
  readonly membership: number;
}

/**
 * Milliseconds of processor time for a virtual second of a settled cluster and each pair of its nodes, by how it sends high-water stamps, when nodes
 * publish what CockroachDB's do. `npm run bench:estimates` measures them anew; estimates need them to be right within a factor of two.
 */
export const settledCost: Readonly<Record<ProtocolOptions["highWaterStamps"], number>> = { full: 0.035, delta: 0.009 };

/**
 * Nodes that are refused at first dial again after a pause, and until they have done so and been taken in, there is this many times as much to do as in
 * the settled cluster.
 */
const redialling = { pauses: 1.4, cost: 12 };

/**
 * Extrapolates from samples of a run, the first at its start. A cluster first gets to know itself at the recent pace, and has far less to do from then
 * on, which a trial rarely lives to see.
 */
export function extrapolate(scenario: Scenario, samples: readonly Sample[]): RunEstimate {
  const { duration, stop, protocol, cluster } = scenario;
  const endOf = endEstimate(scenario);
  for (const { time, membership } of samples) endOf(time, membership);
  const last = present(samples.at(-1));
  const before = present(samples.findLast(({ passed, time }) => passed <= 0.75 * last.passed && time < last.time));
  const pace = (last.passed - before.passed) / (last.time - before.time);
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
