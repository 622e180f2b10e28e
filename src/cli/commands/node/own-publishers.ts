import type { CockroachPublishers, RangeView } from "../../../cockroach/workload/publishers.ts";
import type { Gossip } from "../../../gossip/gossip.ts";
import { clusterIdKey, sentinelKey, systemConfigKey } from "../../../gossip/keys.ts";
import type { GossipOptions } from "../../../gossip/releases/options.ts";
import { encodeStoreDescriptor, type NodeDescriptor } from "../../../gossip/wire/descriptors.ts";
import { readableValue, type ValueContext } from "../../../gossip/wire/readable-values.ts";
import type { Random } from "../../../kernel/random.ts";
import type { BackgroundSettings } from "../../../scenario/cockroach/settings.ts";
import type { Publication, Timetable } from "../../../simulation/workload/publishers.ts";

export interface OwnPublishersOptions {
  readonly gossip: Gossip;
  readonly descriptor: NodeDescriptor;
  readonly protocol: GossipOptions;
  readonly background: BackgroundSettings;
  readonly clusterId: Uint8Array;
  /** Whether the node made the cluster, and so holds its first range. */
  readonly isFounder: boolean;
  readonly scheduler: Timetable;
  readonly random: Random;
}

/**
 * Lets the workload of a simulation drive the one node of this process. To the workload the node is alone in its
 * cluster, and so holds the first range; what follows from that is published by the founder only.
 */
export class OwnPublishers implements CockroachPublishers {
  readonly scheduler: Timetable;
  readonly random: Random;
  readonly nodeCount: number;
  readonly descriptors = true;
  readonly #options: OwnPublishersOptions;

  constructor(options: OwnPublishersOptions) {
    this.#options = options;
    this.scheduler = options.scheduler;
    this.random = options.random;
    this.nodeCount = options.descriptor.nodeId;
  }

  readonly clusterOf = (node: number): number => (node === this.nodeCount ? 1 : 0);

  isFounder(): boolean {
    return this.#options.isFounder;
  }

  readonly publish = (_node: number, publications: readonly Publication[]): void => {
    const { gossip, clusterId, isFounder, background } = this.#options;
    const context: ValueContext = {
      clusterId,
      rangeReplicas: [this.nodeCount],
      time: BigInt(Date.now()) * 1_000_000n,
      leaseDuration: background.leaseDuration,
    };
    gossip.addInfos(
      publications
        // The node looks after the sentinel itself, so that the cluster outlives its founder.
        .filter(({ key }) => key !== sentinelKey && (isFounder || !keysOfFirstRange.includes(key)))
        .map(({ key, data, ttl }) => ({ key, data: readableValue(key, data, context), ttl })),
    );
  };

  publishDescriptor(): void {
    this.#options.gossip.setNodeDescriptor(this.#options.descriptor);
  }

  background(): BackgroundSettings {
    return this.#options.background;
  }

  storeDescriptor(
    _node: number,
    store: Omit<Parameters<typeof encodeStoreDescriptor>[0], "node" | "fields">,
  ): Uint8Array {
    const { descriptor, protocol } = this.#options;
    return encodeStoreDescriptor({ ...store, node: descriptor, fields: protocol.descriptorFields });
  }

  restore(_node: number, origin: number, { key, data }: Publication): void {
    this.#options.gossip.restoreInfo(origin, key, data);
  }

  filledIn(text: string): string {
    return text;
  }

  hasStarted(): boolean {
    return true;
  }

  life(): number {
    return 1;
  }

  reaches(): boolean {
    return true;
  }

  firstRange(node: number): RangeView {
    return { replicas: [node], holdsLease: () => true, writer: () => node };
  }
}

/** What the nodes publish that hold the first range, and the system configuration. */
const keysOfFirstRange: readonly string[] = [clusterIdKey, systemConfigKey, "first-range"];
