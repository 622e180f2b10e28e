import { Applications } from "../../cockroach/workload/applications.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { finishNow, type Resumable } from "../../kernel/resumable.ts";
import type { Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import { UserError } from "../../kernel/user-error.ts";
import { durationOfSpan } from "../../node/app/time.ts";
import type { Fault } from "../../scenario/faults/settings.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import { isProgram } from "../../scenario/protocol/settings.ts";
import { standInApp } from "../../simulation/driver.ts";
import type { HostedProcess } from "../../simulation/hosted/process.ts";
import { type BegunRun, begin } from "../../simulation/run.ts";
import { runEvents } from "../../simulation/run-events.ts";
import type { CallReply } from "../../simulation/system.ts";
import type { World } from "../../simulation/world.ts";
import { driverOf } from "../drivers.ts";
import { observed } from "../simulate.ts";
import type { SimulationJob, SimulationResult } from "../threads/simulator.ts";
import type { CallRequest, StepOutcome, Stepper, StepRequest, StepResult, StoppedRun } from "./requests.ts";

/** A request that takes virtual time. */
interface Waiting {
  readonly deadline: Time;
  expire(): void;
  /** Called after each event. */
  poll?(): void;
}

/** After so many events a step returns, so that the test's own timers get their turn. */
const eventsPerStep = 50_000;

/** A run that moves only while a test waits for something. It schedules no events of its own. */
export class SteppedRun implements Stepper {
  readonly #run: BegunRun;
  readonly #result: (events: number) => SimulationResult;
  /** The list in the scenario that the probes see. */
  readonly #faults: Fault[];
  readonly #waiting = new Map<number, Waiting>();
  #outcomes = new Map<number, StepOutcome>();
  readonly #seed: number;
  /** Rejects all pending requests at the end of this step. */
  #newError: unknown = null;
  /** By node. After the first, the run can be read and stopped, but not continued. */
  readonly #failures = new Map<number | undefined, unknown>();

  constructor(job: SimulationJob) {
    this.#faults = [...job.scenario.faults];
    const scenario = { ...scenarioOfSeed(job.scenario, job.seed), faults: this.#faults };
    this.#seed = job.seed;
    const onAppError = (error: Error) => {
      this.#newError ??= this.#forTest(error);
    };
    const onProgramError = (error: unknown) =>
      this.#fail(Object.assign(Object(error), { message: `${Object(error).message} (seed ${job.seed})` }));
    const driver = {
      ...driverOf(scenario, { ...job.given, onAppError, onProgramError }),
      isStepped: true as const,
      hasStandInApp: job.given?.app === standInApp,
    };
    const { options, result } = observed(driver, { ...job, scenario }, () => {}, { exporters: [], statuses: null });
    this.#run = begin(driver, options);
    this.#result = result;
  }

  step(requests: ReadonlyMap<number, StepRequest>): StepResult {
    return finishNow(this.resumableStep(requests));
  }

  *resumableStep(requests: ReadonlyMap<number, StepRequest>): Resumable<StepResult> {
    this.#outcomes = new Map();
    try {
      for (const [id, request] of requests) this.#begin(id, request);
      yield* this.#run.world.protocol.nativeWork?.finish() ?? [];
      for (const { poll } of this.#waiting.values()) poll?.();
      if (!this.#hasNews()) yield* this.#advance();
    } catch (error) {
      if (!(error instanceof UserError && "node" in error)) throw error;
      this.#fail(error);
      this.#newError ??= error;
    }
    if (this.#newError !== null) {
      for (const id of [...requests.keys(), ...this.#waiting.keys(), ...this.#outcomes.keys()])
        this.#outcomes.set(id, { error: this.#newError });
      this.#waiting.clear();
      this.#newError = null;
    }
    return { now: this.#run.scheduler.now, outcomes: this.#outcomes };
  }

  #forTest(error: unknown, more?: { readonly node: number }): unknown {
    return errorForTest(error, { ...more, time: this.#run.scheduler.now, seed: this.#seed });
  }

  #fail(error: unknown): void {
    if (this.#failures.size === 0) this.#newError = error;
    this.#failures.set(Object(error).node, this.#forTest(error));
  }

  #hasNews(): boolean {
    return this.#outcomes.size > 0 || this.#newError !== null;
  }

  #begin(id: number, request: StepRequest): void {
    const settle = (outcome: StepOutcome) => void (this.#waiting.delete(id) && this.#outcomes.set(id, outcome));
    const callee = request.kind === "call" ? { node: request.node } : undefined;
    const reply: CallReply = {
      resolve: (value) => settle({ value }),
      reject: (error) => settle({ error: this.#forTest(error, callee) }),
    };
    if (request.kind === "finish") {
      this.#outcomes.set(id, { value: this.#finish() });
      return;
    }
    const [error] = this.#failures.values();
    if (error !== undefined && callee === undefined) {
      this.#outcomes.set(id, { error });
      return;
    }
    const waiting = this.#waitFor(request, reply);
    this.#waiting.set(id, waiting);
    waiting.poll?.();
  }

  #waitFor(request: Exclude<StepRequest, { kind: "finish" }>, reply: CallReply): Waiting {
    const { now } = this.#run.scheduler;
    const atOnce = (value: unknown): Waiting => ({ deadline: now, expire: () => reply.resolve(value) });
    switch (request.kind) {
      case "advance":
        return { ...atOnce(undefined), deadline: now + request.span };
      case "call":
        return this.#call(request, reply);
      case "fault":
        this.#run.faults.add(request.fault);
        return atOnce(this.#faults.push(request.fault) - 1);
      case "end":
        return atOnce(this.#cutShort(request.index, this.#run.faults.end(request.index)));
      case "release":
        return atOnce(this.#release(request.nodes));
    }
  }

  *#advance(): Resumable {
    const { scheduler, world } = this.#run;
    const waiting = [...this.#waiting.values()];
    const until = waiting.reduce((first, { deadline }) => Math.min(first, deadline), world.scenario.duration);
    const lastEvent = scheduler.executed + eventsPerStep;
    const isInterrupted = () => this.#hasNews() || scheduler.executed >= lastEvent;
    yield* runEvents(world, until, () => {
      for (const { poll } of waiting) poll?.();
      return isInterrupted();
    });
    if (isInterrupted()) return;
    for (const { deadline, expire } of waiting) if (deadline === until) expire();
    if (this.#hasNews()) return;
    const error = new RangeError(`the simulation has reached its duration of ${formatDuration(until)}`);
    for (const id of this.#waiting.keys()) this.#outcomes.set(id, { error });
    this.#waiting.clear();
  }

  /** A call waits for the node's first start, and fails if the process is not running or dies. */
  #call(request: CallRequest, reply: CallReply): Waiting {
    const { scheduler, world } = this.#run;
    const machine = world.machine(request.node);
    const fail = (what: string) =>
      reply.reject(new Error(`${request.method}: node ${machine.id} ${what} at ${formatDuration(scheduler.now)}`));
    let callee: HostedProcess | null = null;
    return {
      deadline: scheduler.now + request.timeout,
      expire: () =>
        fail(
          `has not ${callee ? "answered" : "started"} within the callTimeout of ${formatDuration(request.timeout)},`,
        ),
      poll: () => {
        if (this.#failures.has(machine.id)) return reply.reject(this.#failures.get(machine.id));
        const { host, life } = machine;
        if (life === 0 || (callee !== null && host === callee)) return;
        if (callee !== null) fail("went down");
        else if (host === null) fail("is down");
        else if (host.isSuspended) fail("is suspended");
        else if (callNode(world, host, request, reply)) callee = host;
        if (this.#failures.has(machine.id)) reply.reject(this.#failures.get(machine.id));
      },
    };
  }

  #release(nodes: readonly number[]): number[] {
    const running = nodes.filter((id) => this.#run.world.machine(id).isRunning);
    for (const id of nodes) this.#run.world.machine(id).restartExited();
    for (const index of this.#run.faults.release(nodes)) {
      const fault = assertDefined(this.#faults[index]);
      if (fault.kind !== "churn" && fault.times === 1) this.#cutShort(index, true);
    }
    return running;
  }

  /** Reports describe a fault by its settings, so these must say when it really ended. */
  #cutShort(index: number, wasActive: boolean): void {
    this.#faults[index] = endedAt(assertDefined(this.#faults[index]), this.#run.scheduler.now, wasActive);
  }

  #finish(): StoppedRun {
    const { finish, scheduler, world } = this.#run;
    let [failure] = this.#failures.values();
    try {
      finish();
    } catch (error) {
      // A program's start that never settled leaves the measurements whole.
      if (!(error instanceof UserError && (failure !== undefined || isProgram(world.scenario.protocol)))) throw error;
      failure ??= error;
    }
    // After a failure, nodes can still be called, which is no longer measured.
    world.trace.beginDrain();
    const isUnreported = failure !== undefined && this.#failures.size === 0;
    return {
      ...this.#result(scheduler.executed),
      faults: this.#faults,
      failure: Object(failure).message,
      isUnreported,
    };
  }
}

function endedAt(fault: Fault, now: Time, wasActive: boolean): Fault {
  const lasted = Math.max(0, now - fault.at);
  if (fault.kind === "churn") return { ...fault, until: Math.min(fault.until, now) };
  if (fault.every !== null) return { ...fault, times: Math.min(fault.times, Math.floor(lasted / fault.every) + 1) };
  if (!wasActive || fault.kind === "heal" || ("each" in fault && fault.each > 0)) return fault;
  return "for" in fault
    ? { ...fault, for: lasted }
    : { ...fault, restart: lasted - ("drain" in fault ? fault.drain : 0) };
}

/** These do not wait for the node's processor, so that looking at a run cannot change it. */
const reads = ["getInfo", "getInfos", "members", "metrics", "status"];

/** Calls a method of a running node. Returns false, and does nothing, if the node cannot take calls yet. */
function callNode(world: World, host: HostedProcess, request: CallRequest, reply: CallReply): boolean {
  const { node: id, method, values } = request;
  if (world.protocol.call !== undefined) {
    host.perform(() => world.protocol.call?.(id, method, values, reply), host);
    return true;
  }
  const applications = world.workloads.find((workload) => workload instanceof Applications);
  const node = applications === undefined ? publisherOn(host) : applications.nodeOf(id);
  if (node === undefined) return false;
  if (reads.includes(method)) invoke(node, request, reply);
  else host.perform(() => invoke(node, request, reply));
  return true;
}

function invoke(node: object, { node: id, method, values }: CallRequest, reply: CallReply): void {
  try {
    const member: unknown = Reflect.get(node, method);
    const offered =
      "publish" in node ? "this protocol offers publish" : "it has those of a GossipNode, such as addInfo";
    if (typeof member !== "function") throw new TypeError(`node ${id} has no method ${method}; ${offered}`);
    const result = member.apply(node, values);
    // The library's thenables call back at once, in virtual time.
    if (typeof result?.then === "function") result.then(reply.resolve, reply.reject);
    else reply.resolve(result);
  } catch (error) {
    reply.reject(error);
  }
}

function publisherOn(host: HostedProcess): object {
  return {
    publish(key: unknown, value: unknown, { ttl }: { readonly ttl?: string } = {}): void {
      if (typeof key !== "string" || value === undefined) throw new TypeError("publish: expected a key and a value");
      const data =
        value instanceof Uint8Array ? value : Buffer.from(typeof value === "string" ? value : JSON.stringify(value));
      host.publish([{ key, data, ttl: ttl === undefined ? 0 : durationOfSpan("ttl", ttl) }]);
    },
  };
}

interface ErrorCircumstances {
  readonly seed: number;
  readonly time: Time;
  readonly node?: number;
}

/** Adds what a test needs to repeat an error. One that describes a node's exception also gets its stack and `code`. */
export function errorForTest(error: unknown, circumstances: ErrorCircumstances): unknown {
  if (!(error instanceof Error) || "seed" in error) return error;
  for (const [name, value] of Object.entries(circumstances)) if (!(name in error)) Reflect.set(error, name, value);
  if (!(error instanceof UserError && "cause" in error)) return error;
  const { stack, code } = Object(error.cause);
  const frames =
    String(stack)
      .match(/\n +at .*/g)
      ?.join("") ?? "";
  error.stack = `${error}${frames}`;
  return code === undefined ? error : Object.assign(error, { code });
}
