import { mean } from "../../kernel/sum.ts";
import { driverOf } from "../../runner/drivers.ts";
import { statusesOf } from "../../runner/output/status-archive.ts";
import { observed } from "../../runner/simulate.ts";
import type { OnProgress, SimulationJob, SimulationResult } from "../../runner/threads/simulator.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import { type GrpcThreads, inlineGrpcThreads, startGrpcThreads } from "./grpc-threads.ts";
import { runReal } from "./run-real.ts";

/** Runs one seed in real time, with the probes of a simulation. */
export async function runSeedForReal(job: SimulationJob, onProgress: OnProgress): Promise<SimulationResult> {
  // Worker threads may be unable to load the sources.
  const threads = import.meta.url.endsWith(".ts") ? inlineGrpcThreads() : startGrpcThreads();
  try {
    await warmUp(job, threads);
    const { options, result } = observed(driverOf(scenarioOfSeed(job.scenario, job.seed)), job, onProgress, {
      exporters: [],
      statuses: statusesOf(job),
    });
    const { events, lag } = await runReal(job.scenario, options, threads);
    const { run, ...rest } = result(events);
    return { ...rest, run: { ...run, real: { lag, counts: lag.mean <= tolerated(job) } } };
  } finally {
    for (const thread of threads.all) thread.end();
  }
}

/** Code that has not been compiled yet is many times slower, which would show in the first connections. */
async function warmUp({ scenario, seed }: SimulationJob, threads: GrpcThreads): Promise<void> {
  const duration = Math.min(scenario.duration, warmUpTime);
  await runReal({ ...scenario, faults: [], stop: null, duration }, { seed, probes: [] }, threads);
}

/**
 * A twentieth of the mean latency between two sites, but half a millisecond in any case: timers are no more precise.
 */
function tolerated({ scenario }: SimulationJob): number {
  const { latency, sites } = scenario.network;
  const between = latency.filter((_, index) => sites.length === 1 || index % (sites.length + 1) > 0);
  return Math.max(5e5, mean(between) / 20);
}

/** Nanoseconds. */
const warmUpTime = 1e9;
