import type { Duration } from "../../kernel/time.ts";
import { filledValue } from "../../simulation/workload/filled-value.ts";
import type { CockroachPublishers } from "./publishers.ts";

interface Lease {
  /** In the order in which they take over. */
  readonly replicas: readonly number[];
  readonly leaseDuration: Duration;
}

/** A replica holds the lease once all replicas before it have been silent for the lease's duration. */
export function holdsLease(publishers: CockroachPublishers, node: number, { replicas, leaseDuration }: Lease): boolean {
  const mayHold = (replica: number) => {
    const since = publishers.silentSince(replica);
    return replica === node || since === null || publishers.scheduler.now - since < leaseDuration;
  };
  return replicas.find(mayHold) === node;
}

/** The value of the sentinel and of `cluster-id`: a UUID. */
export function clusterIdOf(publishers: CockroachPublishers, node: number): Uint8Array {
  return filledValue(16, 1 + publishers.clusterOf(node));
}

/** The founder first, then by id. */
export function nodesByCluster(publishers: CockroachPublishers): ReadonlyMap<number, readonly number[]> {
  const { nodeCount, clusterOf } = publishers;
  const found = new Map<number, number[]>();
  for (let node = 1; node <= nodeCount; node++) {
    const nodes = found.get(clusterOf(node));
    if (nodes === undefined) found.set(clusterOf(node), [node]);
    else if (publishers.isFounder(node)) nodes.unshift(node);
    else nodes.push(node);
  }
  return found;
}
