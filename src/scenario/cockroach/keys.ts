import { clusterIdKey, sentinelKey } from "../../gossip/keys.ts";
import { isProtocolKey, memberPrefix, rollCallKey, suspectPrefix } from "../../node/app/keys.ts";
import { type KeyForm, listedKeys, type Publishing, upTo } from "../workload/published-keys.ts";
import { applicationOf } from "../workload/settings.ts";
import { libraryNodesOf } from "./library-nodes.ts";
import { type BackgroundSettings, cockroachSettings } from "./settings.ts";

/** All the keys that can be published in a scenario, by the nodes themselves or as its workload says. */
export function cockroachKeys(scenario: Publishing): KeyForm[] {
  const { cluster } = scenario;
  const each = (form: string): KeyForm => ({ form, nodes: upTo(cluster.nodes.length), of: [] });
  return [
    ...(cluster.descriptors ? [each("node:{node}")] : []),
    ...(Number.isFinite(cockroachSettings(scenario).clientsInterval) ? [each("gossip-clients:{node}")] : []),
    ...(cluster.start.ids === "at-start" ? [] : [each("cluster-id")]),
    ...(cluster.autoSentinel ? [each(sentinelKey)] : []),
    ...workloadKeys(scenario),
    ...(applicationOf(scenario)?.keys ?? []).map((form): KeyForm => ({ form, nodes: [], of: [], isPattern: true })),
  ];
}

/** The keys that the workload and library nodes publish, apart from an application's own. */
export function workloadKeys(scenario: Publishing): KeyForm[] {
  const count = scenario.cluster.nodes.length;
  const ofLibrary = libraryNodesOf(scenario)
    ? [sentinelKey, rollCallKey, `${memberPrefix}{node}`, `${suspectPrefix}{node}`]
    : [];
  return [
    ...ofLibrary.map((form) => ({ form, nodes: upTo(count), of: [] })),
    ...scenario.workload.flatMap((item) => ("use" in item ? backgroundKeys(item, count) : listedKeys(item, scenario))),
  ];
}

/** The keys that a workload may name only to keep the protocol running: they are not its data. */
export function isProtocolsOwn(key: string): boolean {
  return key === sentinelKey || key === clusterIdKey;
}

/** Whether the protocol or the scenario's background traffic publishes such a key. */
export function isHousekeepingKey(key: string, { workload }: Pick<Publishing, "workload">): boolean {
  return isProtocolKey(key) || (backgroundKey.test(key) && workload.some((item) => "use" in item));
}

/** Those of any release, since an upgrade changes them. */
const backgroundKey = /^(?:first-range|system-db|(?:liveness|store|distsql-\w+|table-stat-added):\d+)$/;

function backgroundKeys(item: BackgroundSettings, count: number): KeyForm[] {
  const { storesPerNode, systemConfig, distsqlVersion, tableStatistics, tables, droppedTables, removedNodes } = item;
  const form = (text: string, ids = 1): KeyForm => ({ form: text, nodes: upTo(ids), of: [] });
  const hasStatistics = tableStatistics !== null && Number.isFinite(tableStatistics);
  return [
    ...["sentinel", "cluster-id", "first-range"].map((key) => form(key)),
    form("liveness:{node}", count),
    form("distsql-draining:{node}", count + removedNodes),
    ...(distsqlVersion ? [form("distsql-version:{node}", count)] : []),
    ...(storesPerNode > 0 ? [form("store:{node}", count * storesPerNode)] : []),
    ...(systemConfig === null || systemConfig === 0 ? [] : [form("system-db")]),
    ...(hasStatistics || droppedTables > 0 ? [form("table-stat-added:{node}", tables + droppedTables)] : []),
  ];
}
