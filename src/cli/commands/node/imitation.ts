import { Background } from "../../../cockroach/workload/background.ts";
import type { CockroachPublishers, RangeView } from "../../../cockroach/workload/publishers.ts";
import type { Gossip } from "../../../gossip/gossip.ts";
import { clusterIdKey, nodeIdOfKey, nodeKey, sentinelKey, systemConfigKey } from "../../../gossip/keys.ts";
import { parseNode } from "../../../gossip/peers/address-book.ts";
import { backgrounds, type Release, releases } from "../../../gossip/releases/versions.ts";
import { encodeStoreDescriptor, type NodeDescriptor } from "../../../gossip/wire/descriptors.ts";
import { draining, readableValue, type ValueContext } from "../../../gossip/wire/readable-values.ts";
import type { Random } from "../../../kernel/random.ts";
import type { NodeTimers } from "../../../node/app/timers.ts";
import { isForeignNode } from "../../../node/process/own-descriptor.ts";
import type { ProcessPlatform } from "../../../node/process/process-platform.ts";
import type { RealNode } from "../../../node/process/real-node.ts";
import type { BackgroundSettings } from "../../../scenario/cockroach/settings.ts";
import type { Publication, Timetable } from "../../../simulation/workload/publishers.ts";

/**
 * Whether the cluster is known to be an imitation: a `gossipsim node` holds the first range, and no node of another
 * program has described itself. Only there is it harmless to publish made-up stores and liveness records, and to take
 * the next free id.
 */
export function isImitationCluster({ store }: Gossip): boolean {
  const holder = store.get("first-range")?.nodeId;
  if (holder === undefined || store.get(nodeKey(holder)) === undefined) return false;
  return !store.infos().some(({ key, value }) => {
    const descriptor = nodeIdOfKey(key) === null ? null : parseNode(value.bytes);
    return descriptor !== null && isForeignNode(descriptor);
  });
}

/** One more than the highest id in use, apart from hashed ones. */
export function nextFreeId({ store }: Gossip): number {
  const known = store.infos().flatMap(({ key, nodeId }) => [nodeId, nodeIdOfKey(key) ?? 0]);
  return 1 + known.reduce((most, id) => (id <= maxImitatedId ? Math.max(most, id) : most), 0);
}

export const maxImitatedId = 99_999;

/** Has a node that is ready publish what the nodes of a release publish by themselves, until it stops. */
export function imitate(node: RealNode, { release, random }: { release: Release; random: Random }): void {
  const { id, platform, timers } = node;
  const publishers = new OwnPublishers(platform, release, timetableOn(timers), random);
  const background = new Background(random.fork("background"), publishers);
  background.nodeStarted(id);
  background.nodeConnected(id);
  node.beforeLeaving(() => void platform.gossip.addInfo(`distsql-draining:${id}`, draining(true), 0));
}

/** Lets the workloads of a simulation run on the timers of a real node. Times are nanoseconds since it was made. */
function timetableOn(timers: NodeTimers): Timetable {
  const start = performance.now();
  const now = () => Math.round((performance.now() - start) * 1e6);
  return {
    get now() {
      return now();
    },
    schedule: (delay, action) => timers.after(delay, action),
    scheduleAt: (time, action) => timers.after(Math.max(0, time - now()), action),
  };
}

/**
 * Lets the workload of a simulation drive the one node of this process. To the workload the node is alone in its
 * cluster, and so holds the first range; what follows from that is published by the founder only.
 */
class OwnPublishers implements CockroachPublishers {
  readonly scheduler: Timetable;
  readonly random: Random;
  readonly nodeCount: number;
  readonly descriptors = true;
  readonly #platform: ProcessPlatform;
  readonly #release: Release;
  readonly #descriptor: NodeDescriptor;

  constructor(platform: ProcessPlatform, release: Release, scheduler: Timetable, random: Random) {
    this.#platform = platform;
    this.#release = release;
    this.#descriptor = platform.descriptor;
    this.scheduler = scheduler;
    this.random = random;
    this.nodeCount = platform.id;
  }

  readonly clusterOf = (node: number): number => (node === this.nodeCount ? 1 : 0);

  isFounder(): boolean {
    return this.#platform.founds;
  }

  readonly publish = (_node: number, publications: readonly Publication[]): void => {
    const { gossip, clusterId, founds } = this.#platform;
    const context: ValueContext = {
      clusterId,
      rangeReplicas: [this.nodeCount],
      time: BigInt(Date.now()) * 1_000_000n,
      leaseDuration: backgrounds[this.#release].leaseDuration,
    };
    gossip.addInfos(
      publications
        // The node looks after the sentinel itself, so that the cluster outlives its founder.
        .filter(({ key }) => key !== sentinelKey && (founds || !keysOfFirstRange.includes(key)))
        .map(({ key, data, ttl }) => ({ key, data: readableValue(key, data, context), ttl })),
    );
  };

  publishDescriptor(): void {
    this.#platform.gossip.setNodeDescriptor(this.#descriptor);
  }

  background(): BackgroundSettings {
    return { ...backgrounds[this.#release], use: this.#release };
  }

  storeDescriptor(
    _node: number,
    store: Omit<Parameters<typeof encodeStoreDescriptor>[0], "node" | "fields">,
  ): Uint8Array {
    return encodeStoreDescriptor({
      ...store,
      node: this.#descriptor,
      fields: releases[this.#release].descriptorFields,
    });
  }

  restore(_node: number, origin: number, { key, data }: Publication): void {
    this.#platform.gossip.restoreInfo(origin, key, data);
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
