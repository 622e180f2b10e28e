import { assertDefined } from "../../kernel/assert.ts";
import { sumBy } from "../../kernel/sum.ts";
import type { Time } from "../../kernel/time.ts";
import { type Summary, summarize } from "../../measure/stats/statistics.ts";
import { type NodeSite, nodeSitesOf } from "../../scenario/cluster/node-words.ts";
import type { Cluster } from "../../scenario/cluster/settings.ts";
import type { ProtocolSettings } from "../../scenario/cockroach/settings.ts";
import type { NetworkSettings } from "../../scenario/network/settings.ts";
import { redrawsByLatency } from "../../scenario/overlay/generate.ts";
import { type CustomPolicy, type HostedSettings, isCockroach } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { ApplicationItem, WorkloadItem } from "../../scenario/workload/settings.ts";
import { fnv1a } from "../fnv.ts";

/** The scenario as a report keeps it: complete, with the big arrays in a compact form. Units as in `Scenario`. */
export interface ReportedScenario
  extends Omit<Scenario, "cluster" | "network" | "protocol" | "workload" | "customPolicy" | "writtenFields"> {
  /** The custom policy, without its code. */
  readonly customPolicy?: Omit<CustomPolicy, "module"> & Pick<ReportedApplication, "module">;
  readonly protocol: ProtocolSettings | ReportedProtocol;
  readonly cluster: Omit<Cluster, "nodes"> & {
    readonly nodes: number;
    /** One entry for each pair of group and site that has nodes, in the order of their first node. */
    readonly places: readonly NodeSite[];
  };
  readonly network: Omit<NetworkSettings, "latency" | "positions" | "latencyChanges"> & {
    readonly latency: ReportedLatency;
    readonly latencyChanges?: { readonly count: number; readonly last: Time; readonly checksum: string };
  };
  readonly workload: readonly (
    | Exclude<WorkloadItem, Recording | ApplicationItem>
    | ReportedReplay
    | ReportedApplication
  )[];
}

/** Another protocol than CockroachDB's, without its code. */
export interface ReportedProtocol extends Omit<HostedSettings, "module"> {
  readonly module?: ReportedApplication["module"];
}

/** An application without its code. */
export interface ReportedApplication extends Omit<ApplicationItem, "module"> {
  /** The name of its entry, and a checksum of all its files; null for one that the caller of `simulate` gave. */
  readonly module: { readonly name: string; readonly checksum: string } | null;
}

type Recording = Extract<WorkloadItem, { replay: unknown }>;

/** A summary of a replayed recording, which distinguishes it from others. */
export interface ReportedReplay {
  readonly replay: {
    readonly infos: number;
    /** How many different keys; their placeholders are not filled in. */
    readonly keys: number;
    /** Ids of the publishing nodes. */
    readonly nodes: readonly number[];
    readonly first: Time;
    readonly last: Time;
    /** The size of all values together. */
    readonly bytes: number;
    readonly checksum: string;
  };
  readonly leftOut: number;
}

/**
 * Mean one-way latencies in nanoseconds: one row for each site, or for many sites a summary that distinguishes
 * matrices.
 */
export type ReportedLatency =
  | { readonly kind: "rows"; readonly rows: readonly (readonly number[])[] }
  | { readonly kind: "summary"; readonly values: Summary<number>; readonly checksum: string };

/** Above this many sites the matrix would be most of the report. */
const sitesInFull = 64;

export function reportedScenario(scenario: Scenario): ReportedScenario {
  const { customPolicy, writtenFields, ...rest } = scenario;
  const { cluster, workload } = scenario;
  const { positions: _, latencyChanges, ...network } = scenario.network;
  return {
    ...rest,
    ...(customPolicy && { customPolicy: { ...customPolicy, module: reportedModule(customPolicy.module) } }),
    cluster: { ...cluster, nodes: cluster.nodes.length, places: nodeSitesOf(cluster.nodes, network.sites) },
    network: { ...network, latency: reportedLatency(scenario), ...reportedChanges(latencyChanges) },
    protocol: reportedProtocol(scenario.protocol),
    workload: workload.map(reportedItem),
  };
}

function reportedItem(item: WorkloadItem): ReportedScenario["workload"][number] {
  if (!("module" in item)) return "replay" in item ? reportedReplay(item) : item;
  return { ...item, module: reportedModule(item.module) };
}

function reportedProtocol(protocol: Scenario["protocol"]): ReportedScenario["protocol"] {
  if (isCockroach(protocol)) return protocol;
  const { module, ...rest } = protocol;
  return module === undefined ? rest : { ...rest, module: reportedModule(module) };
}

function reportedModule(module: ApplicationItem["module"]): ReportedApplication["module"] {
  const files = module?.files ?? [];
  const [entry] = files;
  return entry === undefined ? null : { name: entry.path, checksum: fnv1a(JSON.stringify(files)) };
}

function reportedLatency({ cluster, network: { sites, latency } }: Scenario): ReportedLatency {
  if (sites.length > sitesInFull && !redrawsByLatency(cluster.overlay))
    return { kind: "summary", values: summarize(latency), checksum: fnv1a(latency.join(",")) };
  const rows = sites.map((_, from) => latency.slice(from * sites.length, (from + 1) * sites.length));
  return { kind: "rows", rows };
}

function reportedChanges(changes: NetworkSettings["latencyChanges"] = []) {
  const last = changes.at(-1);
  if (last === undefined) return {};
  const checksum = fnv1a(changes.map(({ at, from, to, latency }) => `${at} ${from} ${to} ${latency}`).join());
  return { latencyChanges: { count: changes.length, last: last.at, checksum } };
}

export function reportedReplay({ replay, leftOut }: Recording): ReportedReplay {
  const rows = replay.map(({ at, node, key, size, ttl }) => JSON.stringify([at, node, key, size, ttl]));
  return {
    replay: {
      infos: replay.length,
      keys: new Set(replay.map(({ key }) => key)).size,
      nodes: [...new Set(replay.map(({ node }) => node))].sort((a, b) => a - b),
      first: assertDefined(replay[0]).at,
      last: assertDefined(replay.at(-1)).at,
      bytes: sumBy(replay, ({ size }) => size),
      checksum: fnv1a(rows.join()),
    },
    leftOut,
  };
}
