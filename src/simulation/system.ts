import type { FaultEffect } from "./faults/fault-effect.ts";
// What a shipped protocol may use and declare beyond the public interface. Every node gets the same host; users'
// modules only see less of it.

import type { Release } from "../gossip/releases/versions.ts";
import type { Random } from "../kernel/random.ts";
import type { Resumable } from "../kernel/resumable.ts";
import type { Time } from "../kernel/time.ts";
import type { RestartRule } from "../protocols/cluster-host.ts";
import type { Host, Node, Protocol } from "../protocols/protocol.ts";
import type { PolicyName } from "../scenario/cockroach/settings.ts";
import type { OwnWorkloadItem } from "../scenario/workload/settings.ts";
import type { Process } from "./process.ts";
import type { TracedNode } from "./traced.ts";
import type { Publication, Workload } from "./workload/publishers.ts";

/**
 * The host with its machine in the open: the processor's run queue, raw TCP with flow control, the wall clock, and the
 * trace.
 */
export type SystemHost = Host & SystemAccess;

export type SystemAccess = Pick<
  Process,
  | "id"
  | "scheduler"
  | "processor"
  | "endpoint"
  | "trace"
  | "settings"
  | "clock"
  | "slowness"
  | "isSuspended"
  | "defer"
  | "onExit"
> & {
  /** The random stream of this life, to be forked by purpose. */
  readonly randomStream: Random;
};

/**
 * A node that manages its own sockets, jobs and records. The simulator calls it at once, not in a job of the processor,
 * and hands it the values that are published together in place of items.
 */
export interface SystemNode extends Node<unknown, readonly Publication[]> {
  /** What probes see of it. */
  readonly traced: TracedNode;
  /** Opens its sockets: when it comes up, and after a fault has closed them. */
  listen(): void;
  /** Frees what the garbage collector does not, once probes have seen it end. */
  dispose(): void;
}

/** A protocol in one run. Every `Protocol` is one. */
export interface SystemProtocol
  extends Protocol<Record<string, unknown>, unknown, Node<unknown, never>>,
    RestartRule<Record<string, unknown>> {
  /** Makes the node when its process comes up, which may be before `start` (`cluster.start.listen`). */
  boot?(host: SystemHost): SystemNode;
  /** False for a node that has to ask its cluster for an id, and publishes nothing until then. */
  hasId?(node: number): boolean;
  /** What nodes publish by themselves, and applications. */
  workload?(item: OwnWorkloadItem, random: Random): Workload;
  /** What runs besides the scenario's workload. */
  readonly impliedWorkload?: readonly OwnWorkloadItem[];
  /** Gives a machine another release, for its next process. */
  upgrade?(node: number, to: Release, policy?: PolicyName): void;
  /** A fault has just begun or ended. */
  faultChanged?(effect: FaultEffect, isActive: boolean): void;
  /** What an inspection sees of a running node. */
  inspect?(node: number): { readonly id: number };
  /** Calls a method of a running node for a test. Without it, nodes offer `publish`. */
  call?(node: number, method: string, values: readonly unknown[], reply: CallReply): void;
  /** Called right before a `stop` without a drain ends the process. */
  stopAtOnce?(node: number): void;
  readonly nativeWork?: NativeWork;
  /** Called after the last event. */
  finish?(endTime: Time): void;
}

/** What an event has left to the real event loop. It takes no virtual time, and is finished before the next event. */
export interface NativeWork {
  isPending(): boolean;
  finish(): Resumable;
}

/** Takes the result of a test's call. */
export interface CallReply {
  resolve(value: unknown): void;
  reject(error: unknown): void;
}
