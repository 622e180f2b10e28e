import type { Outside } from "../../cockroach/cluster.ts";
import { mean } from "../../kernel/sum.ts";
import { second, type Time } from "../../kernel/time.ts";
import type { MessageParts, NetworkObserver, TransportComponent } from "../../network/observer.ts";
import { bareTcp } from "../../network/tcp/overhead.ts";
import type { RealTime } from "../../report/run/report.ts";
import { driverOf } from "../../runner/drivers.ts";
import { statusesOf } from "../../runner/output/status-archive.ts";
import { observed } from "../../runner/simulate.ts";
import type { OnProgress, SimulationJob, SimulationResult } from "../../runner/threads/simulator.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { begin, type RunOptions, type RunResult } from "../../simulation/run.ts";
import { fanOut, type Probe, type Trace } from "../../simulation/trace.ts";
import { type GrpcThreads, inlineGrpcThreads, startGrpcThreads } from "./grpc-threads.ts";
import { RealClock } from "./real-clock.ts";
import { RealHost } from "./real-host.ts";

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

/**
 * Runs a scenario's cluster in real time: each node is a gRPC server on a port of its own. Connections lead through the
 * scenario's network, which delays, drops and limits what passes; workload, faults and probes are those of a
 * simulation. The servers run in `threads`, the rest in this one.
 */
export async function runReal(
  scenario: Scenario,
  options: RunOptions,
  threads: GrpcThreads,
): Promise<RunResult & { readonly lag: RealTime["lag"] }> {
  const hosts = new Set<RealHost>();
  // The clock needs the scheduler, which the run makes.
  let enter: (action: () => void) => void = (action) => action();
  const bytes = new WireBytes(options.probes);
  const { network } = scenario;
  const shared = {
    enter: (action: () => void) => enter(action),
    sent: (host: number, count: number) => bytes.sent(host, count),
    compresses: network.transport.compression === "snappy",
    pingInterval: network.keepalive.heartbeat,
    threads: threads.all,
  };
  const outside: Outside = {
    createNode(host, nodeOptions) {
      const node = new RealHost(host, nodeOptions, shared);
      hosts.add(node);
      return node;
    },
    // gRPC notices by itself that a peer is silent.
    network: { overhead: bareTcp, silence: 3600 * second, observer: bytes },
  };
  const free = withFreeProcessors(scenarioOfSeed(scenario, options.seed));
  const run = begin(driverOf(free, {}, outside), options);
  const clock = new RealClock(run.scheduler, scenario.duration, threads.waker);
  enter = clock.enter;
  try {
    await clock.run(run.isOver);
    const { lateness } = clock;
    return {
      ...run.finish(),
      lag: { mean: Math.round(lateness.mean), max: Math.round(lateness.max) },
    };
  } finally {
    enter = () => {};
    for (const host of hosts) host.disconnect();
  }
}

/** Real processors take the time that they take. */
function withFreeProcessors(scenario: Scenario): Scenario {
  const processing = { message: 0, info: 0, wakeUp: 0, wakeDelay: 0, stream: 0, streamSpread: 0 };
  const groupHosts = (scenario.groupHosts ?? []).map((own) => ({ ...own, processing }));
  return { ...scenario, groupHosts, host: { ...scenario.host, processing } };
}

/**
 * Reports what the hosts' sockets carry, and what TCP/IP adds to it. Whatever is not a protobuf message counts as
 * framing: that of gRPC and HTTP/2, with all that opens streams and keeps connections alive. What compression saves is
 * missing from the messages.
 */
class WireBytes implements NetworkObserver {
  readonly messageReached = null;
  readonly packets = null;
  readonly #trace: Trace;
  /** Payload bytes of messages that have not left yet, by host. */
  readonly #unsent = new Map<number, number>();

  constructor(probes: readonly Probe[]) {
    this.#trace = fanOut(probes);
  }

  /** A host's node has sent a message of so many payload bytes. */
  sent(host: number, bytes: number): void {
    this.#unsent.set(host, (this.#unsent.get(host) ?? 0) + bytes);
  }

  messageSent(time: Time, from: number, { messageBytes, headers }: MessageParts, to: number): void {
    const unsent = this.#unsent.get(from) ?? 0;
    const protobuf = Math.min(unsent, messageBytes);
    this.#unsent.set(from, unsent - protobuf);
    const framing = messageBytes - protobuf;
    this.#trace.wireMessage(time, from, { messageBytes: protobuf, compression: 0, framing, tls: 0, headers }, to);
  }

  transportSent(time: Time, from: number, component: TransportComponent, bytes: number, to: number): void {
    this.#trace.wireControl(time, from, component, bytes, to);
  }
}
