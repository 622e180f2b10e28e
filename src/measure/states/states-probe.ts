import type { Snapshot } from "../../kernel/state.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import type { AccountDeadlines } from "../../scenario/timeline/deadlines.ts";
import { unproven } from "../../simulation/convergence.ts";
import type { DrainMoment, Probe } from "../../simulation/trace.ts";
import type { BrokenInvariant, TracedInfo } from "../../simulation/traced.ts";
import type { Paths } from "../paths.ts";
import { maxMessagesInVain } from "../spread/active-holders.ts";
import { formatDisagreement, type Held } from "./difference.ts";

/**
 * Compares what the running nodes gave to `host.state`, at the end of the run. If they differ while the last write
 * may still be under way, the run goes on until they agree or that write is overdue. An estimated deadline
 * decides nothing, so after it the run still waits while there are signs that they may come to agree.
 */
export class StatesProbe implements Probe {
  /** Apart from this probe, which needs the writes before the end too. */
  readonly messages: Probe = {
    borrowsMessages: true,
    watchesDrain: true,
    messageReceived: (time, node, _, from) => {
      this.#lastMessage = time;
      if (this.#seen.get(node) !== this.#seen.get(from)) this.#inVain++;
    },
    isWaiting: () => false,
  };
  broken: BrokenInvariant | null = null;
  /** Whether the states came to agree only after the deadline. */
  agreedLate = false;
  readonly #deadline: Duration;
  readonly #isStrict: boolean;
  readonly #paths: Paths;
  readonly #isSpreading: () => boolean;
  /** Null: only an earlier process of that node had a state. */
  readonly #readers = new Map<number, (() => Snapshot) | null>();
  readonly #stopped = new Set<number>();
  #lastWrite: Time | null = null;
  #due: Time = 0;
  #nextLook: Time = 0;
  #isDecided = false;
  /** By running node: its state at the last look. */
  #seen = new Map<number, string | undefined>();
  #changedAt: Time = 0;
  #lastMessage: Time = 0;
  /** The messages between nodes that differ, since a state last changed. */
  #inVain = 0;

  /** `isSpreading`: whether an update may still reach a node that lacks it. */
  constructor({ delivery, isStrict }: AccountDeadlines, paths: Paths, isSpreading: () => boolean) {
    this.#deadline = delivery;
    this.#isStrict = isStrict;
    this.#paths = paths;
    this.#isSpreading = isSpreading;
  }

  get isUsed(): boolean {
    return this.#readers.size > 0;
  }

  stateOffered(node: number, read: () => Snapshot): void {
    this.#readers.set(node, read);
  }

  nodeUp(_: Time, node: number): void {
    this.#stopped.delete(node);
  }

  nodeDown(_: Time, node: number): void {
    this.#stopped.add(node);
    if (this.#readers.has(node)) this.#readers.set(node, null);
  }

  paused(_: Time, node: number): void {
    this.#stopped.add(node);
  }

  resumed(_: Time, node: number): void {
    this.#stopped.delete(node);
  }

  stored(time: Time, _: number, { peerId }: TracedInfo): void {
    if (peerId === 0) this.#lastWrite = time;
  }

  ended(time: Time): void {
    // Code without a workload writes by itself, at times that are unknown here.
    this.#due = (this.#lastWrite ?? time) + this.#deadline;
    if (this.isUsed) this.#compare(time, true);
  }

  isWaiting({ time, isIdle, obstacle, budget }: DrainMoment): boolean {
    if (this.broken === null || this.#isDecided) return false;
    const isOver = isIdle || obstacle !== null;
    const wasDue = this.broken.time >= this.#due;
    if (wasDue && this.#isStrict) return false;
    if (isOver || time >= this.#nextLook || (!wasDue && time >= this.#due)) this.#compare(time, !wasDue);
    this.agreedLate = wasDue && this.broken === null;
    if (this.broken === null) return false;
    if (time < this.#due && !isOver) return true;
    const mayWait = !this.#isStrict && !isIdle && this.#seen.size > 1;
    const isSlow = mayWait && (this.#isSpreading() || this.#awaitsExchange(time));
    if (!isOver && (isSlow || (mayWait && time < this.#changedAt + this.#deadline))) return true;
    if (isSlow && budget !== undefined) {
      const text = `${unproven}: still spreading ${budget} after the end of the run; try a longer \`duration\``;
      this.broken = { invariant: "convergence", time, text };
    }
    this.#isDecided = true;
    return false;
  }

  /** Across a bottleneck, neighbours that differ can be busy for a long time without hearing from each other. */
  #awaitsExchange(time: Time): boolean {
    if (this.#inVain >= maxMessagesInVain || time > this.#lastMessage + this.#deadline) return false;
    const paths = this.#paths;
    return [...this.#seen].some(([node, state]) =>
      paths.neighboursOf(node)?.some((peer) => this.#seen.get(peer) !== state && paths.passes(node, peer)),
    );
  }

  /** Unless `isAnew`, a difference that has not changed keeps the time at which it was last reported. */
  #compare(time: Time, isAnew: boolean): void {
    const running = [...this.#readers].filter(([node]) => !this.#stopped.has(node)).sort(([a], [b]) => a - b);
    const states = running.map(([node, read]): Held => [node, read?.()]);
    // Reading every state is costly.
    this.#nextLook = time + this.#deadline / 50;
    if (states.length !== this.#seen.size || states.some(([node, state]) => this.#seen.get(node) !== state?.text)) {
      this.#seen = new Map(states.map(([node, state]) => [node, state?.text]));
      [this.#changedAt, this.#inVain] = [time, 0];
    } else if (!isAnew) return;
    const difference = formatDisagreement(states);
    const text =
      states.length < 2
        ? `${unproven}: fewer than two running nodes have called host.state`
        : difference && `the nodes differ at ${formatDuration(time)}: ${difference}`;
    this.broken = text === null ? null : { invariant: "convergence", time, text };
  }
}
