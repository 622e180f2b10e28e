import { Activity, type Loops } from "../gossip/environment.ts";
import { Alarm, type Alarmed } from "../kernel/alarm.ts";
import type { Scheduler } from "../kernel/scheduler.ts";
import type { Duration } from "../kernel/time.ts";
import type { HostSettings } from "../scenario/host/settings.ts";
import type { Job, Worker } from "../simulation/job.ts";
import type { Processor } from "../simulation/processor.ts";

/** The host of an activity. */
export interface ActivityHost extends Worker {
  readonly scheduler: Scheduler;
  readonly processor: Processor;
  readonly processing: HostSettings["processing"];
  /** How long the next loop that is woken waits for its thread. */
  wakeDelay(): Duration;
}

/** The stream that an activity sends on. */
export interface SimulatedSink {
  /** The transport takes no message now. */
  readonly isBlocked: boolean;
  /** Submits the job as soon as it does. */
  whenFree(job: Job): void;
}

/**
 * One pass of an activity. The object serves all passes, since an activity has at most one waiting. The wake-up costs,
 * and then each message it sends.
 */
export class ActivityJob extends Activity implements Job, Alarmed {
  readonly host: ActivityHost;
  readonly cost: Duration;
  /** A loop has one pass at a time as it is. */
  readonly strand = null;
  next: Job | null = null;
  readonly #outlet: SimulatedSink | null;
  #timer: Alarm | null = null;
  /** Whether its timer has triggered the current wake-up. */
  #isTimed = false;

  constructor(host: ActivityHost, owner: Loops, outlet: SimulatedSink | null) {
    super(owner);
    this.host = host;
    this.cost = host.processing.wakeUp;
    this.#outlet = outlet;
  }

  wake(): void {
    const delay = this.host.wakeDelay();
    if (delay === 0) this.submit();
    else this.host.scheduler.schedule(delay, this.submit.bind(this), this.host.id);
  }

  /** Runs as soon as the processor is free, on the thread that calls this. */
  submit(): void {
    if (this.#isTimed) this.host.processor.submitTimed(this);
    else this.host.processor.submit(this);
  }

  setTimer(delay: Duration): void {
    const { scheduler } = this.host;
    this.clearTimer();
    this.#timer ??= new Alarm(this);
    scheduler.post(scheduler.now + delay, this.#timer, this.host.id);
  }

  /** A timer that is cancelled stays in the event queue until its time: the next one is another object. */
  clearTimer(): void {
    if (!this.#timer?.isPosted) return;
    this.#timer.cancel();
    this.#timer = null;
  }

  alarm(): void {
    this.#isTimed = true;
    this.signal();
    this.#isTimed = false;
  }

  override run(): void {
    if (this.#outlet?.isBlocked) this.#outlet.whenFree(this);
    else super.run();
  }
}
