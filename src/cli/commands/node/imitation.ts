import { Background } from "../../../cockroach/workload/background.ts";
import type { Gossip } from "../../../gossip/gossip.ts";
import { nodeIdOfKey, nodeKey } from "../../../gossip/keys.ts";
import { parseNode } from "../../../gossip/peers/address-book.ts";
import { backgrounds, type Release, releases } from "../../../gossip/releases/versions.ts";
import { draining } from "../../../gossip/wire/readable-values.ts";
import type { Random } from "../../../kernel/random.ts";
import type { NodeTimers } from "../../../node/app/timers.ts";
import { isForeignNode } from "../../../node/process/own-descriptor.ts";
import type { RealNode } from "../../../node/process/real-node.ts";
import type { Timetable } from "../../../simulation/workload/publishers.ts";
import { OwnPublishers } from "./own-publishers.ts";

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
  const publishers = new OwnPublishers({
    gossip: platform.gossip,
    descriptor: platform.descriptor,
    protocol: releases[release],
    background: { ...backgrounds[release], use: release },
    clusterId: platform.clusterId,
    isFounder: platform.founds,
    scheduler: timetableOn(timers),
    random,
  });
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
