import type { Random } from "../../kernel/random.ts";
import type { Duration, Time } from "../../kernel/time.ts";

/** A value to publish; `ttl` 0 is for ever. */
export interface Publication {
  readonly key: string;
  readonly data: Uint8Array;
  readonly ttl: Duration;
}

/** The clock of a workload: the scheduler of a run, or the timers of a process. */
export interface Timetable {
  readonly now: Time;
  /** `nodeId` is the node whose timer it is; it orders simultaneous events. */
  schedule(delay: Duration, action: () => void, nodeId?: number): void;
  scheduleAt(time: Time, action: () => void): void;
}

/** The nodes that a workload can make publish. */
export interface Publishers {
  readonly scheduler: Timetable;
  readonly random: Random;
  /** Together, in one message where the protocol allows; nothing happens while the node is down. */
  publish(node: number, publications: readonly Publication[]): void;
  /** A text with the node's own id, site and group in it. */
  filledIn(text: string, node: number): string;
  hasStarted(node: number): boolean;
}

/** A workload as a run drives it: told of each start of a node and of its joining the cluster. */
export interface Workload {
  nodeStarted(node: number): void;
  nodeConnected(node: number): void;
  /** The node is about to stop, and goes on until then. */
  nodeStopping(node: number): void;
}
