import type { Scheduler, Timer } from "../../kernel/scheduler.ts";
import type { Time } from "../../kernel/time.ts";
import { HostQueue, type LimitedQueue } from "../fabric/host-queue.ts";

/** The queues of a rule that limits the rate. It keeps their packets, which go on at once when the limit is lifted. */
export class Throttle {
  readonly #scheduler: Scheduler;
  readonly #rate: number;
  readonly #queues = new Map<string, LimitedQueue & { readonly queue: HostQueue }>();
  /** In the order in which they came. */
  readonly #departures = new Map<() => void, Timer>();

  constructor(scheduler: Scheduler, rate: number) {
    this.#scheduler = scheduler;
    this.#rate = rate;
  }

  get isEmpty(): boolean {
    return this.#departures.size === 0;
  }

  get queues(): LimitedQueue[] {
    return [...this.#queues.values()];
  }

  queue(key: string, ends: () => readonly number[]): HostQueue {
    const used = this.#queues.get(key) ?? { kind: "degraded", ends: ends(), queue: new HostQueue(this.#rate) };
    this.#queues.set(key, used);
    return used.queue;
  }

  /** Calls `leave` at `time`, or when the limit is lifted. */
  hold(time: Time, senderId: number, leave: (now: Time) => void): void {
    const depart = () => {
      this.#departures.delete(depart);
      leave(this.#scheduler.now);
    };
    this.#departures.set(depart, this.#scheduler.scheduleAt(time, depart, senderId));
  }

  lift(): void {
    for (const { queue } of this.#queues.values()) {
      queue.clear(this.#scheduler.now);
      queue.liftedAt = this.#scheduler.now;
    }
    for (const [depart, timer] of this.#departures) {
      timer.cancel();
      this.#departures.set(depart, this.#scheduler.schedule(0, depart, timer.nodeId));
    }
  }
}
