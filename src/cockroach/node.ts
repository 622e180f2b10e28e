import type {
  Activity,
  ClientStream,
  ClientStreamHandler,
  ConnectionEvent,
  Environment,
  Loops,
  Observer,
  Scheduling,
  ServerStream,
} from "../gossip/environment.ts";
import type { ExtensionSettings } from "../gossip/extension/extension.ts";
import { Gossip } from "../gossip/gossip.ts";
import type { Info } from "../gossip/info.ts";
import type { BootstrapStorage } from "../gossip/peers/bootstrap-addresses.ts";
import { routineReasons } from "../gossip/peers/close-reason.ts";
import type { PolicyFactory } from "../gossip/policy/policy.ts";
import type { GossipOptions } from "../gossip/releases/options.ts";
import type { Resumption } from "../gossip/settings.ts";
import { later, type Stamp } from "../gossip/stamp.ts";
import type { Records } from "../gossip/store/records/records.ts";
import type { Codec } from "../gossip/wire/wire.ts";
import { exponential, jitterFactor } from "../kernel/distributions.ts";
import type { Random } from "../kernel/random.ts";
import type { Scheduler } from "../kernel/scheduler.ts";
import { type Duration, microsecond } from "../kernel/time.ts";
import type { Endpoint } from "../network/endpoint.ts";
import type { CallbackSettings, HostSettings } from "../scenario/host/settings.ts";
import { CallbackJob, type Job } from "../simulation/job.ts";
import { type Processor, slowed } from "../simulation/processor.ts";
import type { SystemAccess, SystemNode } from "../simulation/system.ts";
import type { Trace } from "../simulation/trace.ts";
import type { Publication } from "../simulation/workload/publishers.ts";
import { ActivityJob, type SimulatedSink } from "./activity-job.ts";
import { ClientStreamAdapter, ServerStreamAdapter, type StreamHost } from "./stream-adapters.ts";

export interface CockroachNodeOptions extends Pick<StreamHost, "codec" | "compressedLength" | "records"> {
  /** Its id as a node of the cluster; 0 while it has none. */
  readonly nodeId: number;
  readonly address: string;
  readonly clusterId: Uint8Array;
  /** The host with this address; null when there is none. */
  readonly resolve: (address: string) => Endpoint | null;
  readonly gossip: GossipOptions;
  readonly policy: PolicyFactory;
  /** Only where an application runs. */
  readonly extension?: ExtensionSettings | undefined;
  /** Takes the workload's values in place of the core. */
  readonly write?: ((node: CockroachNode, publications: readonly Publication[]) => void) | undefined;
  /** What outlives the node's process; null: nothing does. */
  readonly storage: BootstrapStorage | null;
  /** Only in the first life of a node with initial connections. */
  readonly resumption?: Resumption | undefined;
  readonly onConnected: () => void;
  /** Called when the node, which has no id yet, has hung up on another one that has none either (L2). */
  readonly onOutsider?: (address: string) => void;
}

/**
 * One life of one node: a gossip core on a simulated host. It is the core's environment (virtual clock and
 * timers, seeded random numbers, streams) and reports what the core does to the trace.
 */
export class CockroachNode implements SystemNode, Environment, Scheduling, Observer, StreamHost {
  readonly host: SystemAccess;
  // The host's, at hand for each message.
  readonly id: number;
  readonly scheduler: Scheduler;
  readonly trace: Trace;
  readonly processor: Processor;
  readonly processing: HostSettings["processing"];
  readonly gossip: Gossip;
  readonly options: CockroachNodeOptions;
  readonly records: Records;
  readonly codec: Codec | null;
  readonly compressedLength: ((payload: unknown) => number) | null;
  /** What it was given at its start. */
  joinAddresses: readonly string[] = [];
  // Streams of random numbers, made when first drawn from: what they give depends on their labels alone.
  #rng: Random | null = null;
  #race: Random | null = null;
  #setUp: Random | null = null;
  #wake: Random | null = null;
  #refusal: Random | null = null;

  constructor(host: SystemAccess, options: CockroachNodeOptions) {
    this.host = host;
    this.id = host.id;
    this.scheduler = host.scheduler;
    this.trace = host.trace;
    this.processor = host.processor;
    this.processing = host.settings.processing;
    this.options = options;
    this.records = options.records;
    this.codec = options.codec;
    this.compressedLength = options.compressedLength;
    this.gossip = new Gossip({
      nodeId: options.nodeId,
      address: options.address,
      clusterId: options.clusterId,
      options: options.gossip,
      policy: options.policy,
      extension: options.extension,
      resumption: options.resumption,
      environment: this,
      records: options.records,
      observer: this,
      onConnected: options.onConnected,
    });
    for (const callback of host.settings.callbacks) this.#register(callback);
  }

  #register({ keys, duration, late }: CallbackSettings): void {
    const durationOf = ({ originStamp }: Info) =>
      late !== null && this.wallTime() > later(originStamp, late.after) ? late.duration : duration;
    this.gossip.registerCallback(keyPattern(keys), () => {}, {
      duration: (info) => slowed(durationOf(info), this.slowness),
    });
  }

  // For the simulator

  get traced(): Gossip {
    return this.gossip;
  }

  publish(publications: readonly Publication[]): void {
    const { write } = this.options;
    this.wakeUp(() => (write === undefined ? this.gossip.addInfos(publications) : write(this, publications)));
  }

  dispose(): void {
    this.gossip.dispose();
  }

  /** Accepts streams from now on. */
  listen(): void {
    this.host.endpoint.listen((stream) => new ServerStreamAdapter(this, stream));
  }

  /** Joins the network by these addresses. */
  join(addresses: readonly string[]): void {
    const { storage } = this.options;
    this.joinAddresses = addresses;
    this.gossip.start(addresses);
    if (storage !== null) this.gossip.setStorage(storage);
  }

  // Its work

  get isSuspended(): boolean {
    return this.host.isSuspended;
  }

  get slowness(): number {
    return this.host.slowness;
  }

  defer(job: Job): void {
    this.host.defer(job);
  }

  /** Runs `task` as soon as the processor is free; `strand` as in `Job`. */
  perform(task: () => void, strand: object | null = null): void {
    this.#work(0, task, strand);
  }

  /** Like `perform`, for a loop of the node's program whose timer has gone off: it waits for its thread first. */
  wakeUp(task: () => void): void {
    const delay = this.wakeDelay();
    if (delay === 0) this.perform(task);
    else this.scheduler.schedule(delay, () => this.perform(task), this.id);
  }

  /** Runs `task` as soon as the processor is free and has spent `cost` on it. */
  #work(cost: Duration, task: () => void, strand: object | null = null): void {
    this.processor.submit(new CallbackJob(this, cost, task, strand));
  }

  setUp(task: () => void): void {
    const { stream, streamSpread } = this.processing;
    this.#setUp ??= this.host.randomStream.fork("set-up");
    const factor = streamSpread === 0 ? 1 : jitterFactor(this.#setUp, streamSpread);
    const duration = Math.round(stream * factor);
    // A machine of its own has another core for it; the node's lock is free meanwhile.
    if (duration === 0 || this.host.settings.processor === "shared") this.#setUpStep(duration, task);
    else this.scheduler.schedule(slowed(duration, this.slowness), () => this.perform(task), this.id);
  }

  #setUpStep(rest: Duration, task: () => void): void {
    if (rest <= setUpStep) this.#work(rest, task);
    else this.#work(setUpStep, () => this.#setUpStep(rest - setUpStep, task));
  }

  wakeDelay(): Duration {
    const { wakeDelay } = this.processing;
    if (wakeDelay === 0) return 0;
    this.#wake ??= this.host.randomStream.fork("wake");
    return Math.round(wakeDelay * exponential(this.#wake));
  }

  // The core's environment

  wallTime(): Stamp {
    const { now } = this.scheduler;
    const { clock } = this.host;
    return clock === null ? now : later(now, clock.errorAt(now));
  }

  elapsed(): number {
    return this.scheduler.now;
  }

  uniform(): number {
    this.#rng ??= this.host.randomStream.fork("dice");
    return this.#rng.uniform();
  }

  activity(owner: Loops, stream: ClientStream | ServerStream | null): Activity {
    // All streams of the core are adapters, made by `dial` and `listen`.
    return new ActivityJob(this, owner, stream as (ClientStream & SimulatedSink) | null);
  }

  get scheduling(): Scheduling {
    return this;
  }

  race(sender: Activity, receiver: Activity): void {
    this.#race ??= this.host.randomStream.fork("race");
    const receiverFirst = this.#race.uniform() < this.host.settings.receiverFirst;
    const [first, second] = receiverFirst ? [receiver, sender] : [sender, receiver];
    // The first needs no other thread. Activities come from `activity`.
    (first as ActivityJob).submit();
    second.wake();
  }

  sendsAhead(): boolean | null {
    const { refusedSends } = this.host.settings;
    if (refusedSends === undefined) return null;
    this.#refusal ??= this.host.randomStream.fork("refusal");
    return this.#refusal.uniform() < refusedSends;
  }

  resolves(address: string): boolean {
    return this.options.resolve(address) !== null;
  }

  dial(address: string, handler: ClientStreamHandler): ClientStream {
    return new ClientStreamAdapter(this, handler, { from: this.host.endpoint, target: this.options.resolve(address) });
  }

  // The core's observer

  stored(info: Info): void {
    this.trace.stored(this.scheduler.now, this.id, info);
  }

  refused(key: string): void {
    this.trace.refused(this.scheduler.now, this.id, key);
  }

  calledBack(count: number): void {
    this.trace.calledBack(this.scheduler.now, this.id, count);
  }

  callbacksWait(count: number): void {
    this.trace.callbacksWait(this.scheduler.now, this.id, count);
  }

  callbackStarted(waited: Duration): void {
    this.trace.callbackStarted(this.scheduler.now, this.id, waited);
  }

  combined(received: number, fresh: number): void {
    this.trace.combined(this.scheduler.now, this.id, received, fresh);
  }

  connection(event: ConnectionEvent): void {
    this.trace.connection(this.scheduler.now, this.id, event);
    if (event.type === "hung-up" && event.reason === routineReasons.loopback && this.gossip.nodeId === 0) {
      this.options.onOutsider?.(event.address);
    }
  }
}

/** The keys that fit a pattern in which `*` stands for anything. */
function keyPattern(keys: string): RegExp {
  return new RegExp(`^${keys.split("*").map(RegExp.escape).join(".*")}$`, "s");
}

/**
 * A set-up consists of many small steps (accept, preface, settings, a heartbeat each way), between which other work has
 * its turn.
 */
const setUpStep: Duration = 25 * microsecond;
