import { sentinelKey, systemConfigKey } from "../../../gossip/keys.ts";
import type { BackgroundOptions } from "../../../gossip/releases/background-options.ts";
import { backgrounds, type Release } from "../../../gossip/releases/versions.ts";
import { Random } from "../../../kernel/random.ts";
import { meanBy, sum, sumBy } from "../../../kernel/sum.ts";
import type { Duration } from "../../../kernel/time.ts";
import { exactDuration, exactSize } from "../../../kernel/units.ts";
import { changesUntilPublished } from "../../../scenario/cockroach/store-changes.ts";
import { type ObservedCluster, type ObservedInfo, tidied } from "./cluster.ts";
import type { WrittenOptions } from "./patches.ts";

/** What nodes publish by themselves, as far as it differs from their release. */
export interface ObservedBackground {
  /** The background workload's options, in scenario notation. */
  readonly options: Options;
  readonly assumptions: readonly string[];
  /** Infos that the release does not publish by itself. */
  readonly leftOver: readonly ObservedInfo[];
}

type Options = { readonly [Name in keyof BackgroundOptions]?: string | number | boolean };

/** The nodes for which a workload is made. */
export interface WorkloadContext {
  readonly cluster: ObservedCluster;
  readonly release: Release;
  /** Options of `use` in which the nodes' build differs from its release. */
  readonly patched: WrittenOptions;
  /** Ids in the scenario by those in the cluster. */
  readonly idOf: ReadonlyMap<number, number>;
}

/** Keys that nodes publish in every release, and that need no options beside those below. */
const usualKeys =
  /^(?:node|store|liveness|gossip-clients|distsql-draining|table-stat-added):\d+$|^(?:first-range|cluster-id|sentinel)$/;

export function observedBackground(context: WorkloadContext): ObservedBackground {
  const { cluster, release, idOf } = context;
  if (cluster.infos.length === 0) {
    const assumption = "no infos were seen; nodes publish what those of their release do";
    return { options: {}, assumptions: [assumption], leftOver: [] };
  }
  const stores = storeOptions(context);
  const isLeftOver = ({ key }: ObservedInfo) => {
    if (key === systemConfigKey) return backgrounds[release].systemConfig === null;
    const version = idWith("distsql-version:", key);
    return version === null ? !usualKeys.test(key) : !idOf.has(version);
  };
  return {
    options: { ...rangeOptions(context), ...stores.options, ...otherOptions(context) },
    assumptions: stores.assumptions,
    leftOver: cluster.infos.filter(isLeftOver),
  };
}

function rangeOptions({ cluster, release }: WorkloadContext): Options {
  const usual = backgrounds[release];
  const { infos, nodes, rangeReplicas, leaseDuration } = cluster;
  const sentinelTtl = infos.find(({ key }) => key === sentinelKey)?.ttl ?? null;
  const usualReplicas =
    nodes.length < usual.rangeReplicas ? Math.min(3, usual.rangeReplicas, nodes.length) : usual.rangeReplicas;
  const replicas = Math.min(99, rangeReplicas.length);
  return {
    ...(sentinelTtl === null || !Number.isFinite(sentinelTtl)
      ? {}
      : unless(usual.sentinelTtl, "sentinelTtl", sentinelTtl, exactDuration)),
    ...(replicas === 0 ? {} : unless(usualReplicas, "rangeReplicas", replicas, String)),
    ...(leaseDuration === null ? {} : unless(usual.leaseDuration, "leaseDuration", leaseDuration, exactDuration)),
  };
}

/** The option, unless it has the usual value. */
function unless<Value>(usual: Value, name: keyof Options, value: Value, write: (value: Value) => string): Options {
  return value === usual ? {} : { [name]: write(value) };
}

function storeOptions({ cluster, release }: WorkloadContext): Pick<ObservedBackground, "options" | "assumptions"> {
  const usual = backgrounds[release];
  const { infos, nodes } = cluster;
  const stores = infos.filter(({ key }) => idWith("store:", key) !== null);
  if (stores.length === 0) return { options: {}, assumptions: [] };
  const count = sumBy(nodes, (node) => node.stores.length);
  const each = Math.min(1000, Math.round(count / nodes.length));
  const isEven = nodes.every((node) => node.stores.length === each);
  const ttl = stores.map((info) => info.ttl).find((known) => known !== null && Number.isFinite(known));
  const interval = ttl === undefined || ttl === null ? usual.storeInterval : tidied(ttl / 2);
  const changes = storeChangeInterval(publicationInterval(stores, infos), interval, release);
  return {
    options: {
      ...unless(usual.storesPerNode, "storesPerNode", each, String),
      ...unless(usual.storeSize, "storeSize", meanSize(stores), exactSize),
      ...unless(usual.storeInterval, "storeInterval", interval, exactDuration),
      ...(changes === null ? {} : { storeChangeInterval: exactDuration(changes) }),
    },
    assumptions: isEven ? [] : [`the ${count} stores are spread evenly, ${each} on each node`],
  };
}

/**
 * The mean time from one version of a store's descriptor to the next, infinity where none had a second one. Intervals
 * that had not ended when the observation did count too, or only the short ones would. Nodes publish their stores when
 * they start, whatever their turn is: such a version does not count.
 */
function publicationInterval(stores: readonly ObservedInfo[], infos: readonly ObservedInfo[]): Duration {
  const lastStamps = infos.map(({ originStamps }) => originStamps.at(-1) ?? 0n);
  const end = lastStamps.reduce((latest, stamp) => (stamp > latest ? stamp : latest), 0n);
  const startOf = new Map(infos.map(({ key, originStamps }) => [key, originStamps[0] ?? 0n]));
  let [publications, time] = [0, 0];
  for (const { nodeId, originStamps } of stores) {
    const startedAt = startOf.get(`node:${nodeId}`) ?? 0n;
    const [first, ...later] = originStamps.filter((stamp) => stamp < startedAt || stamp > startedAt + startTime);
    if (first === undefined) continue;
    publications += later.length;
    time += Number(end - first);
  }
  return time / publications;
}

/** Nanoseconds from the first version of a node's own descriptor until it has published its stores. */
const startTime = 5_000_000_000n;

/**
 * The mean time between two changes of a store whose descriptor comes ahead of its turn so often that it is published
 * every `mean`; null where none does.
 */
function storeChangeInterval(mean: Duration, interval: Duration, release: Release): Duration | null {
  if (!(mean < 0.9 * interval)) return null;
  const random = new Random("store changes");
  const trials = Array.from({ length: 200 }, () => changesUntilPublished(backgrounds[release], random));
  const needed = sum(trials) / trials.length;
  return Math.max(1, tidied(1 / (1 / mean - 1 / interval) / needed));
}

function otherOptions({ cluster: { infos }, release, idOf }: WorkloadContext): Options {
  const usual = backgrounds[release];
  const idsWith = (prefix: string) => infos.flatMap(({ key }) => idWith(prefix, key) ?? []);
  const systemConfig = infos.find(({ key }) => key === systemConfigKey)?.size ?? 0;
  const removed = idsWith("distsql-draining:").filter((id) => !idOf.has(id)).length;
  const hasVersions = idsWith("distsql-version:").some((id) => idOf.has(id));
  const statistics = idsWith("table-stat-added:").length;
  const descriptors = infos.filter(({ key, size }) => idWith("node:", key) !== null && size > 0);
  return {
    ...(descriptors.length === 0 ? {} : unless(usual.nodeSize, "nodeSize", meanSize(descriptors), exactSize)),
    ...(usual.systemConfig === null ? {} : unless(usual.systemConfig, "systemConfig", systemConfig, exactSize)),
    ...unless(usual.distsqlVersion, "distsqlVersion", hasVersions, String),
    ...(removed === 0 ? {} : { removedNodes: removed }),
    ...(statistics === 0 ? {} : { droppedTables: statistics }),
  };
}

function meanSize(infos: readonly ObservedInfo[]): number {
  return Math.round(meanBy(infos, ({ size }) => size));
}

function idWith(prefix: string, key: string): number | null {
  const digits = key.slice(prefix.length);
  return key.startsWith(prefix) && /^\d{1,9}$/.test(digits) ? Number(digits) : null;
}
