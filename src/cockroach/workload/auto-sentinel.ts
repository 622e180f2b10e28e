import { sentinelKey } from "../../gossip/keys.ts";
import { backgrounds, type Release } from "../../gossip/releases/versions.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { clusterIdOf, holdsLease, nodesByCluster } from "./first-range.ts";
import { type CockroachPublishers, repeat } from "./publishers.ts";

/**
 * Publishes the sentinel for a workload that lacks it, as the lease holder of range 1 would. Any node may inherit the
 * lease: such a scenario says nothing about ranges, so no choice of crashed nodes should leave the rest stalled.
 */
export class AutoSentinel {
  readonly #publishers: CockroachPublishers;
  /** By cluster. Filled at the first start, when the machines exist. */
  #nodes: ReturnType<typeof nodesByCluster> | undefined;

  constructor(publishers: CockroachPublishers) {
    this.#publishers = publishers;
  }

  nodeStarted(node: number, release: Release): void {
    const publishers = this.#publishers;
    const { sentinelTtl: ttl, leaseDuration } = backgrounds[release];
    this.#nodes ??= nodesByCluster(publishers);
    const lease = { replicas: assertDefined(this.#nodes.get(publishers.clusterOf(node))), leaseDuration };
    repeat(publishers, node, { first: 0, every: ttl / 2 }, () => {
      if (holdsLease(publishers, node, lease))
        publishers.publish(node, [{ key: sentinelKey, data: clusterIdOf(publishers, node), ttl }]);
    });
  }
}
