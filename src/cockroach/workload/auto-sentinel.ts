import { sentinelKey } from "../../gossip/keys.ts";
import { backgrounds, type Release } from "../../gossip/releases/versions.ts";
import { type CockroachPublishers, clusterIdOf, repeat } from "./publishers.ts";

/** For a workload that lacks the sentinel: the node publishes it whenever it holds the lease of range 1. */
export function startAutoSentinel(publishers: CockroachPublishers, node: number, release: Release): void {
  const { sentinelTtl: ttl } = backgrounds[release];
  const range = publishers.firstRange(node);
  repeat(publishers, node, { first: 0, every: ttl / 2 }, () => {
    if (range.holdsLease(node))
      publishers.publish(node, [{ key: sentinelKey, data: clusterIdOf(publishers, node), ttl }]);
  });
}
