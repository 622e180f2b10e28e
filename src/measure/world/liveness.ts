import type { Time } from "../../kernel/time.ts";
import type { Probe } from "../../simulation/trace.ts";

/** The trace events from which liveness follows. Whatever wraps a probe must pass them all on. */
export const lifeEvents = ["nodeUp", "nodeDown", "suspended", "resumed"] as const;

export type LifeEvents = Required<Pick<Probe, (typeof lifeEvents)[number]>>;

/**
 * The one definition of a live node: its process is running or paused. A node that has crashed or stopped is down,
 * even if it keeps its memory. A probe extends this class, or spreads `followLiveness` into itself.
 */
export abstract class LivenessProbe implements Probe {
  #isLive = new Uint8Array(64);

  /** Is called whenever a node becomes live or goes down, after `isLive` has changed. */
  protected abstract liveChanged(time: Time, node: number, isLive: boolean): void;

  /** Is called when a node's process is gone, and its memory with it. The node is no longer live by then. */
  protected memoryLost(_time: Time, _node: number): void {}

  isLive(node: number): boolean {
    return this.#isLive[node] === 1;
  }

  nodeUp(time: Time, node: number): void {
    this.#set(time, node, true);
  }

  nodeDown(time: Time, node: number): void {
    this.#set(time, node, false);
    this.memoryLost(time, node);
  }

  suspended(time: Time, node: number, isSuspended: boolean): void {
    this.#set(time, node, !isSuspended);
  }

  /** Marks the node as live, since a process runs and may publish before the trace reports its suspension over. */
  resumed(time: Time, node: number): void {
    this.#set(time, node, true);
  }

  #set(time: Time, node: number, isLive: boolean): void {
    if (this.isLive(node) === isLive) return;
    if (node >= this.#isLive.length) {
      const grown = new Uint8Array(2 * node);
      grown.set(this.#isLive);
      this.#isLive = grown;
    }
    this.#isLive[node] = Number(isLive);
    this.liveChanged(time, node, isLive);
  }
}

/** Returns the methods of a `LivenessProbe`, for a probe that is a plain object to spread into itself. */
export function followLiveness(
  liveChanged: (time: Time, node: number, isLive: boolean) => void,
  memoryLost: (time: Time, node: number) => void = () => {},
): Pick<LivenessProbe, keyof LifeEvents | "isLive"> {
  const probe = new (class extends LivenessProbe {
    protected liveChanged = liveChanged;
    protected override memoryLost = memoryLost;
  })();
  return {
    isLive: (node) => probe.isLive(node),
    nodeUp: (time, node) => probe.nodeUp(time, node),
    nodeDown: (time, node) => probe.nodeDown(time, node),
    suspended: (time, node, isSuspended) => probe.suspended(time, node, isSuspended),
    resumed: (time, node) => probe.resumed(time, node),
  };
}
