import { sentinelKey } from "../../gossip/keys.ts";
import { backgrounds, type Release } from "../../gossip/releases/versions.ts";
import { type Duration, hour } from "../../kernel/time.ts";
import type { BackgroundSettings } from "../../scenario/cockroach/settings.ts";
import { filledValue } from "../../simulation/workload/filled-value.ts";
import type { Publication, Publishers } from "../../simulation/workload/publishers.ts";

/** The nodes, as CockroachDB's background traffic needs them. */
export interface CockroachPublishers extends Publishers {
  readonly nodeCount: number;
  /** Whether nodes publish their descriptors. */
  readonly descriptors: boolean;
  publishDescriptor(node: number): void;
  /** What the node publishes by itself, in its present release. */
  background(node: number): BackgroundSettings;
  /** The value of a `store:` key, of at least `size` bytes; `changes` makes successive ones differ. */
  storeDescriptor(node: number, store: { storeId: number; size: number; changes: number }): Uint8Array;
  /** Puts an info that a removed node published before the run into the store of `node`. */
  restore(node: number, origin: number, publication: Publication): void;
  /** Whether the node has made its cluster, and so holds the first replica of its ranges. */
  isFounder(node: number): boolean;
  /** Whether the node's process stands for one that was running before the run. */
  isResumed?(node: number): boolean;
  /** A number that changes with each start of the node; null while it is down. */
  life(node: number): number | null;
  /** Whether one node can currently reach the other. */
  reaches(from: number, to: number): boolean;
  /** Range 1 of the node's cluster. */
  firstRange(node: number): RangeView;
  /** A number that nodes of the same cluster share. */
  clusterOf(node: number): number;
}

export interface RangeView {
  /** The nodes that hold the range now. */
  readonly replicas: readonly number[];
  holdsLease(node: number): boolean;
  /** The leaseholder, if it can commit a write now. */
  writer(): number | undefined;
}

/** The value of the sentinel and of `cluster-id`: a UUID. */
export function clusterIdOf(publishers: CockroachPublishers, node: number): Uint8Array {
  return filledValue(16, 1 + publishers.clusterOf(node));
}

/** Repeats for as long as this life of the node lasts. */
export function repeat(
  publishers: CockroachPublishers,
  node: number,
  { first, every }: { readonly first: Duration; readonly every: Duration },
  action: () => void,
): void {
  const { scheduler } = publishers;
  const life = publishers.life(node);
  const next = () => {
    if (publishers.life(node) !== life) return;
    action();
    scheduler.schedule(every, next, node);
  };
  scheduler.schedule(first, next, node);
}

/** It is CockroachDB's server that renews a node's descriptor, and not its gossip. */
export function renewDescriptor(publishers: CockroachPublishers, node: number): void {
  repeat(publishers, node, { first: hour, every: hour }, () => publishers.publishDescriptor(node));
}

/** For a workload that lacks the sentinel: the node publishes it whenever it holds the lease of range 1. */
export function startAutoSentinel(publishers: CockroachPublishers, node: number, release: Release): void {
  const { sentinelTtl: ttl } = backgrounds[release];
  const range = publishers.firstRange(node);
  repeat(publishers, node, { first: 0, every: ttl / 2 }, () => {
    if (range.holdsLease(node))
      publishers.publish(node, [{ key: sentinelKey, data: clusterIdOf(publishers, node), ttl }]);
  });
}
