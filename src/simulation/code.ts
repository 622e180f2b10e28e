import type { Scheduler } from "../kernel/scheduler.ts";
import type { Network, NetworkOptions } from "../network/network.ts";
import type { ProtocolDeclarations } from "../protocols/protocol.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { HostedCode } from "./hosted/code.ts";
import type { Machine } from "./machine.ts";
import type { SystemProtocol } from "./system.ts";
import type { Probe } from "./trace.ts";
import type { BrokenInvariant, TracedNode } from "./traced.ts";
import type { Publishers, Workload } from "./workload/publishers.ts";

/** The protocol of one scenario, ready to run. The optional members are for shipped protocols. */
export interface ProtocolCode extends HostedCode {
  readonly protocol: ProtocolDeclarations;
  /**
   * The protocol for one more run, with fresh shared state. The run has no machines and workloads until this returns.
   */
  load(run: SystemRun): SystemProtocol;
  /** Its changes to the transport that the scenario describes; by default those for plain sockets. */
  readonly transport?: Partial<NetworkOptions>;
  /**
   * Whether infos travel over lasting connections, which it reports with `connection`. Otherwise any node may send to
   * any other.
   */
  readonly hasOverlay?: boolean;
  /** Checks `expect.invariants` on the trace, in place of `Protocol.invariants` and the usual test of convergence. */
  watch?(): InvariantWatch;
  /** What a node knows, for a reader who compares two runs; `nodes` are all that have started. */
  knowledgeOf?(node: TracedNode, nodes: readonly number[]): string;
}

export interface InvariantWatch {
  readonly probes: readonly Probe[];
  /** The first that did not hold. */
  broken(): BrokenInvariant | null;
}

export interface SystemRunOptions {
  /** Whether messages are really encoded and decoded on their way. */
  readonly encodes: boolean;
  /** Called before memory outside the heap grows, with the bytes that it will take. */
  readonly onGrowth?: ((bytes: number) => void) | undefined;
}

/** The whole run, for a shipped protocol that models what its nodes share outside gossip. */
export interface SystemRun extends Publishers {
  readonly scenario: Scenario;
  readonly options: SystemRunOptions;
  readonly scheduler: Scheduler;
  readonly network: Network;
  /** By node id - 1. */
  readonly machines: readonly Machine[];
  readonly workloads: readonly Workload[];
  machine(id: number): Machine;
  /** The nodes whose addresses `cluster.join` gives to a node. */
  joinList(id: number): readonly number[];
  /** The node has started as a member of its cluster. */
  nodeStarted(id: number): void;
}
