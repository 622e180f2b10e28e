import type { Environment, Observer } from "./environment.ts";
import type { ExtensionSettings } from "./extension/extension.ts";
import type { PolicyFactory } from "./policy/policy.ts";
import type { GossipOptions } from "./releases/options.ts";
import type { Records } from "./store/records/records.ts";
import type { Tier } from "./wire/descriptors.ts";

/**
 * The settings of a node.
 *
 * Rules: D6, Q3 (what they need from outside).
 */
/** The state of a node that carries on in a running cluster, rather than joining one. */
export interface Resumption {
  /** How many nodes it knows of before their descriptors arrive (N4). */
  readonly knownNodes: number;
  /** Until this elapsed time, waiting for its first sentinel is no stall. */
  readonly graceEnd: number;
}

export interface GossipSettings {
  readonly resumption?: Resumption | undefined;
  /** 0 while the cluster has not assigned one. */
  readonly nodeId: number;
  readonly address: string;
  /** The node's own tiers: which of another node's addresses it dials (D6). */
  readonly locality?: readonly Tier[];
  /** 16 bytes; all zero while unknown. */
  readonly clusterId: Uint8Array;
  readonly options: GossipOptions;
  /** Whom the node connects to and admits, and when it sends. By default, CockroachDB's own policy. */
  readonly policy?: PolicyFactory | undefined;
  /** Only a library node has it. */
  readonly extension?: ExtensionSettings | undefined;
  readonly environment: Environment;
  /** Shared by the nodes of a simulation. By default the node has its own. */
  readonly records?: Records;
  readonly observer: Observer | null;
  /** Called once, when the node first knows that it belongs to a cluster (Q3). */
  readonly onConnected?: () => void;
}
