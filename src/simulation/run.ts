import { assert, assertDefined } from "../kernel/assert.ts";
import { blocking, type Resumable } from "../kernel/resumable.ts";
import type { Scheduler } from "../kernel/scheduler.ts";
import type { Time } from "../kernel/time.ts";
import { formatDuration } from "../kernel/units.ts";
import { UserError } from "../kernel/user-error.ts";
import { hasMemberLists } from "../scenario/cockroach/library-nodes.ts";
import { keepsMemory } from "../scenario/faults/settings.ts";
import { scenarioOfSeed } from "../scenario/overlay/of-seed.ts";
import { isCockroach } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { usualWindowStart } from "../scenario/timeline/warm-up.ts";
import { applicationOf } from "../scenario/workload/settings.ts";
import { drain } from "./drain.ts";
import type { Driver } from "./driver.ts";
import { RunFaults } from "./faults/faults.ts";
import type { FaultTimeline } from "./faults/timeline.ts";
import { type Inspection, scheduleInspection } from "./inspection.ts";
import { scheduleInvariants } from "./invariants.ts";
import type { Machine } from "./machine.ts";
import { Membership } from "./membership.ts";
import { runEvents } from "./run-events.ts";
import { fanOut, type Probe } from "./trace.ts";
import { World } from "./world.ts";

export interface RunOptions {
  readonly seed: number;
  readonly probes: readonly Probe[];
  /**
   * `counted`: messages travel as records that know their encoded length. `encoded`: as bytes, encoded and decoded each
   * time.
   */
  readonly wire?: "counted" | "encoded";
  /**
   * Called every few thousand events with the virtual time, the share of membership known and the events so far; it
   * cannot change the run. The time passes `duration` while the run waits for its last deliveries.
   */
  readonly onProgress?: (time: Time, membership: number, events: number) => void;
  /** Asked every few hundred events of a run with `onProgress`: whether to end it at once. */
  readonly isHalted?: () => boolean;
  /**
   * Called before the typed arrays for messages, infos and stamps grow, with the bytes that they will take. It may
   * throw to end the run.
   */
  readonly onGrowth?: (bytes: number) => void;
  readonly inspection?: Inspection;
  /**
   * For a search that repeats each failed run with more time: the run gets extra time only if its nodes' states are
   * compared, and waits in vain for no more events than it had itself.
   */
  readonly isImpatient?: boolean;
}

export interface RunResult {
  readonly endTime: Time;
  /** Events executed until then. */
  readonly events: number;
}

/** Runs a scenario once; a pure function of scenario and seed. */
export function* resumableRun(driver: Driver, options: RunOptions): Resumable<RunResult> {
  const { world, isOver, resumableFinish } = begin(driver, options);
  yield* runEvents(world, driver.scenario.duration, isOver);
  return yield* resumableFinish({ drains: !options.isImpatient || world.comparesStates });
}

export const run = blocking(resumableRun);

/** Like `resumableRun`, but a `UserError` only ends the run, so that the probes can show what led to it. */
export function* runUntilError(driver: Driver, options: RunOptions): Resumable<RunResult> {
  const { world, scheduler, isOver, resumableFinish } = begin(driver, options);
  let drains = true;
  try {
    yield* runEvents(world, driver.scenario.duration, isOver);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    drains = false;
  }
  const result = { endTime: scheduler.now, events: scheduler.executed };
  try {
    yield* resumableFinish({ drains });
  } catch (error) {
    // Code that has failed may fail again when it is asked for its state, after the other probes have ended.
    if (!(error instanceof UserError && world.hasEnded)) throw error;
  }
  return result;
}

/** A run before its first event. */
export interface BegunRun {
  readonly scheduler: Scheduler;
  readonly world: World;
  readonly faults: RunFaults;
  /** To be called after each event: whether the run is over before its time. */
  readonly isOver: () => boolean;
  /** Ends the run and returns its result. With `drains`, it goes on unmeasured while probes wait for something. */
  readonly finish: (options?: { readonly drains: boolean }) => RunResult;
  readonly resumableFinish: (options?: { readonly drains: boolean }) => Resumable<RunResult>;
}

/** Prepares a run, for a caller that runs its scheduler. */
export function begin({ scenario, code }: Driver, options: RunOptions): BegunRun {
  const { seed, probes, wire = "counted", onProgress, onGrowth, isHalted = () => false } = options;
  assert(scenarioOfSeed(scenario, seed) === scenario, "the driver has the overlay of another seed");
  // Unlike the metrics, `stop` also waits for a node that is down with its memory kept. Fingerprints depend on that.
  const canShare = scenario.stop === null || !scenario.faults.some(keepsMemory);
  const tracked = probes.find((probe) => canShare && probe.membership !== undefined)?.membership;
  const membership = tracked ?? new Membership(scenario.cluster.nodes.length, hasMemberLists(scenario));
  const isNeeded = scenario.stop !== null || (onProgress !== undefined && scenario.cluster.descriptors);
  const trace = fanOut(isNeeded && tracked === undefined ? [...probes, membership] : probes);
  const world = new World(scenario, { seed, trace, encodes: wire === "encoded", onGrowth }, code);
  const { scheduler, network } = world;

  blameLoopsOnUsers(world);
  const finishInvariants = scheduleInvariants(world);
  const finishInspection = scheduleInspection(world, options.inspection);
  const warm = Math.min(scenario.measure.from ?? 0, usualWindowStart(scenario));
  if (warm > 0) scheduler.scheduleAt(warm, () => trace.warmedUp(warm, network.limitedQueues()));
  scheduleStarts(world, scenario);
  const faults = new RunFaults(world);
  const isOver =
    scenario.stop === null ? () => false : stopCondition(world, membership, faults.timeline, scenario.stop);
  function* resumableFinish({ drains } = { drains: false }): Resumable<RunResult> {
    finishInspection();
    finishInvariants();
    const { now: endTime, executed: events } = scheduler;
    network.messages.check();
    network.settle();
    trace.queues(endTime, network.limitedQueues());
    world.hasEnded = true;
    trace.ended(endTime);
    const onStep = () => onProgress?.(scheduler.now, membership.share, scheduler.executed);
    if (drains) yield* drain(world, faults, { onStep, isHalted, isImpatient: options.isImpatient ?? false });
    world.protocol.finish?.(endTime);
    return { endTime, events };
  }
  return {
    scheduler,
    world,
    faults,
    isOver: onProgress === undefined ? isOver : reporting({ onProgress, isHalted }, world, membership, isOver),
    resumableFinish,
    finish: blocking(resumableFinish),
  };
}

/**
 * The simulator's own work takes time, so with a user's code in the run an endless loop at one moment is that code's.
 */
function blameLoopsOnUsers({ scenario, scheduler }: World): void {
  const { protocol, customPolicy } = scenario;
  const names = [isCockroach(protocol) ? undefined : protocol, applicationOf(scenario), customPolicy].flatMap(
    (code) => {
      if (code?.module === undefined) return [];
      return code.module === null ? "the code given to the run" : `${code.module.folder}${code.module.files[0]?.path}`;
    },
  );
  if (names.length === 0) return;
  scheduler.standstillError = (node) =>
    new UserError(
      `${names.join(" or ")}: node ${node} at ${formatDuration(scheduler.now)}: time stands still, in an endless loop of timers or callbacks without a delay`,
    );
}

function scheduleStarts({ machines, scheduler, trace }: World, { cluster }: Scenario): void {
  const { within, order, listen } = cluster.start;
  const draws = machines.map((machine) => within && Math.floor(machine.random.fork("start").uniform() * within));
  if (order === "ids") draws.sort((a, b) => a - b);
  const timeOf = ({ id, place }: Machine) => place.startDelay + assertDefined(draws[id - 1]);
  // In the order in which their timers fire, so that all can share one function.
  const waiting = machines.toSorted((a, b) => timeOf(a) - timeOf(b)).reverse();
  const startNext = () => {
    assertDefined(waiting.pop()).release("down");
    if (waiting.length === 0) trace.startsOver(scheduler.now);
  };
  for (const machine of machines) {
    if (listen === "early" && machine.place.startDelay === 0) machine.listen();
    scheduler.scheduleAt(timeOf(machine), startNext);
  }
}

/**
 * Whether the run may end: membership has been complete for the settle span, and all faults are over. The result is to
 * be called after each event.
 */
function stopCondition(
  { scheduler, scenario }: World,
  membership: Membership,
  faults: FaultTimeline,
  { settle }: NonNullable<Scenario["stop"]>,
): () => boolean {
  let completeSince: Time | null = null;
  let isOver = false;
  const check = () => {
    const { overSince } = faults;
    if (completeSince === null || overSince === null) return;
    const end = Math.max(completeSince, overSince, scenario.warmup ?? 0) + settle;
    if (scheduler.now >= end) isOver = true;
    else scheduler.scheduleAt(end, check);
  };
  faults.onOver = check;
  membership.onChange((time) => {
    const { isComplete } = membership;
    if (isComplete && completeSince === null) {
      completeSince = time;
      scheduler.schedule(settle, check);
    } else if (!isComplete) {
      completeSince = null;
    }
  });
  return () => isOver;
}

/** Reports progress now and then, and ends a halted run; otherwise the same as `isOver`. */
function reporting(
  { onProgress, isHalted }: Required<Pick<RunOptions, "onProgress" | "isHalted">>,
  { scheduler }: World,
  membership: Membership,
  isOver: () => boolean,
): () => boolean {
  let events = 0;
  return () => {
    if (++events % 256 !== 0) return isOver();
    if (events % 4096 === 0) onProgress(scheduler.now, membership.share, events);
    return isOver() || (scheduler.now > 0 && isHalted());
  };
}
