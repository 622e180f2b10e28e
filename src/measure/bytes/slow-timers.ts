import { type Duration, roundUp, second, type Time } from "../../kernel/time.ts";
import { isProgram } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOwnCode, isUsersItem } from "../../scenario/timeline/warm-up.ts";
import { volumesOf } from "../../scenario/workload/volume.ts";
import type { Probe, TimerChange, TracedTimer } from "../../simulation/trace.ts";
import { faultsUntilEnd } from "./phases.ts";

/** `duration: auto` waits for no longer timer, and never makes a run longer than `longestRun`. */
const longestTimer = 600 * second;
const longestRun = 3600 * second;
const firings = 3;
/** A run grows by at most this factor for a timeout that has not fired, since it may yet be cancelled. */
const maxGrowth = 4;

/** Delays that differ by no more than jitter does. */
const areAlike = (a: Duration, b: Duration) => Math.max(a, b) <= 1.5 * Math.min(a, b);

/** What has become of the timers of one delay. */
interface History {
  readonly first: Time;
  isCancelled: boolean;
  /** By node: when it first set an interval, and when a timer last fired. */
  readonly intervalAt: Map<number, Time>;
  readonly firedAt: Map<number, Time>;
}

/** Follows the slow timers of the user's code, to tell whether the run was long enough to show their traffic. */
export class SlowTimers implements Probe {
  readonly slowTimer: Duration;
  // These are known once the run has ended, and 0 for none.
  /** The longest delay of a timer that has stood for half of the run, and never fired. */
  unfired: Duration = 0;
  /** The longest interval that is longer than the run. */
  unfiredInterval: Duration = 0;
  /** The longest period of the timers that recur, up to `longestTimer`. */
  period: Duration = 0;
  /** The duration to try next, if the run was too short. */
  needed: Duration = 0;
  readonly #scenario: Scenario;
  /** When each pending timer was set. */
  readonly #pending = new Map<TracedTimer, Time>();
  /** By delay, in whole seconds. */
  readonly #histories = new Map<Duration, History>();

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    this.slowTimer = hasOwnCode(scenario) ? Math.max(second, scenario.duration / 10) : Number.POSITIVE_INFINITY;
  }

  timerChanged(time: Time, timer: TracedTimer, change: TimerChange): void {
    // No run can last until a timer that stands for "never".
    if (timer.delay >= Number.MAX_SAFE_INTEGER / 4) return;
    const delay = roundUp(timer.delay, second);
    const history = this.#histories.getOrInsertComputed(delay, () => ({
      first: time,
      isCancelled: false,
      intervalAt: new Map(),
      firedAt: new Map(),
    }));
    if (timer.repeats && !history.intervalAt.has(timer.node)) history.intervalAt.set(timer.node, time);
    // Setting a pending timer anew cancels it as well.
    if (change === "fired") history.firedAt.set(timer.node, time);
    else history.isCancelled ||= this.#pending.has(timer);
    if (change === "set") this.#pending.set(timer, time);
    else if (change === "cancelled" || !timer.repeats) this.#pending.delete(timer);
  }

  ended(end: Time): void {
    const { cluster, protocol, warmup, duration, workload } = this.#scenario;
    const pending = [...this.#pending].filter(([timer]) => timer.isAlive());
    const keyOf = ({ node, delay }: TracedTimer) => `${node} ${delay}`;
    const byNodeAndDelay = Map.groupBy(pending, ([timer]) => keyOf(timer));
    let needed = 0;
    for (const [timer, setAt] of pending) {
      const { node, delay, repeats } = timer;
      const hasStood = setAt <= end / 2;
      // Libraries bring idle timers into every program. A scenario without a warm-up keeps the results of its version.
      if (delay >= end && !isProgram(protocol) && warmup !== undefined) {
        if (hasStood) this.unfired = Math.max(this.unfired, delay);
        if (repeats) this.unfiredInterval = Math.max(this.unfiredInterval, delay);
      }
      // A node may have a timer for each peer. More timeouts than that are the deadlines of requests.
      const count = byNodeAndDelay.get(keyOf(timer))?.length ?? 0;
      if (delay > longestTimer || (!repeats && count > cluster.nodes.length)) continue;
      const alike = [...this.#histories]
        .filter(([other]) => areAlike(other, roundUp(delay, second)))
        .map(([, one]) => one);
      const first = Math.min(...alike.map((one) => (repeats ? (one.intervalAt.get(node) ?? setAt) : one.first)));
      const isOpen = hasStood || !alike.some(({ isCancelled }) => isCancelled);
      const firedAt = Math.max(...alike.map(({ firedAt }) => firedAt.get(node) ?? Number.NEGATIVE_INFINITY));
      if (firedAt >= setAt - delay / 2 || (repeats && isOpen)) {
        this.period = Math.max(this.period, delay);
        // The extra half period lets the last firing's traffic end, and leaves room for a slightly longer period.
        if (first + firings * delay > end) needed = Math.max(needed, first + (firings + 0.5) * delay);
      } else if (hasStood) needed = Math.max(needed, Math.min(maxGrowth * end, setAt + 1.1 * delay));
      // A backoff always has a new, longer timeout pending.
      else if (isOpen && first <= 0.75 * end && first + delay > end)
        needed = Math.max(needed, Math.min(maxGrowth * end, first + 1.1 * delay));
    }
    // A run that `stop` ends is as long as it should be.
    if (end < duration || Math.min(needed, longestRun) <= end) return;
    const cycles = [...faultsUntilEnd(this.#scenario, end), ...volumesOf(workload.filter(isUsersItem))];
    const step = Math.max(second, ...cycles.map(({ every }) => every ?? 0));
    this.needed = roundUp(end + roundUp(Math.min(needed, longestRun) - end, step), second);
  }
}
