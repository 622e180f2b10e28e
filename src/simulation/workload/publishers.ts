import type { Random } from "../../kernel/random.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { BackgroundSettings } from "../../scenario/workload/settings.ts";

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
  readonly nodeCount: number;
  /** A number that nodes of the same cluster share. */
  clusterOf(node: number): number;
  /** Together, in one message where the protocol allows; nothing happens while the node is down. */
  publish(node: number, publications: readonly Publication[]): void;
  /** Whether nodes publish their descriptors. */
  readonly descriptors: boolean;
  publishDescriptor(node: number): void;
  /** What the node publishes by itself, in its present release. */
  background(node: number): BackgroundSettings;
  /** The value of a `store:` key, of at least `size` bytes; `changes` makes successive ones differ. */
  storeDescriptor(node: number, store: { storeId: number; size: number; changes: number }): Uint8Array;
  /** Puts an info that a removed node published before the run into the store of `node`. */
  restore(node: number, origin: number, publication: Publication): void;
  /** A text with the node's own id, site and group in it. */
  filledIn(text: string, node: number): string;
  hasStarted(node: number): boolean;
  /** Whether the node has made its cluster, and so holds the first replica of its ranges. */
  isFounder(node: number): boolean;
  /** A number that changes with each start of the node; null while it is down. */
  life(node: number): number | null;
  /** Whether one node can currently reach the other. */
  reaches(from: number, to: number): boolean;
  /** Since when the node has been down or paused; null while it runs. */
  silentSince(node: number): number | null;
}

/** A workload as a run drives it: told of each start of a node and of its joining the cluster. */
export interface Workload {
  nodeStarted(node: number): void;
  nodeConnected(node: number): void;
  /** The node is about to stop, and goes on until then. */
  nodeStopping(node: number): void;
}
