import type { Snapshot } from "../../kernel/state.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import { unproven } from "../../simulation/convergence.ts";
import type { DrainMoment, Probe } from "../../simulation/trace.ts";
import type { BrokenInvariant, TracedInfo } from "../../simulation/traced.ts";
import { formatDisagreement, type Held } from "./difference.ts";

/**
 * Compares what the running nodes gave to `host.state`, at the end of the run. If they differ while the last write
 * may still be under way, the run goes on until they agree or that write is overdue.
 */
export class StatesProbe implements Probe {
  broken: BrokenInvariant | null = null;
  readonly #deadline: Duration;
  /** Null: only an earlier process of that node had a state. */
  readonly #readers = new Map<number, (() => Snapshot) | null>();
  readonly #stopped = new Set<number>();
  #lastWrite: Time | null = null;
  #due: Time = 0;
  #nextLook: Time = 0;

  /** `deadline`: how long a write may take to reach every node. */
  constructor(deadline: Duration) {
    this.#deadline = deadline;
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
    if (this.isUsed) this.#compare(time);
  }

  isWaiting({ time, isIdle, obstacle }: DrainMoment): boolean {
    if (this.broken === null || this.broken.time >= this.#due) return false;
    if (isIdle || obstacle !== null) this.#due = time;
    if (time >= Math.min(this.#nextLook, this.#due)) this.#compare(time);
    return this.broken !== null && time < this.#due;
  }

  #compare(time: Time): void {
    const running = [...this.#readers].filter(([node]) => !this.#stopped.has(node)).sort(([a], [b]) => a - b);
    const states = running.map(([node, read]): Held => [node, read?.()]);
    const difference = formatDisagreement(states);
    const text =
      states.length < 2
        ? `${unproven}: fewer than two running nodes have called host.state`
        : difference && `the nodes differ at ${formatDuration(time)}: ${difference}`;
    this.broken = text === null ? null : { invariant: "convergence", time, text };
    // Reading every state is costly.
    this.#nextLook = time + this.#deadline / 50;
  }
}
