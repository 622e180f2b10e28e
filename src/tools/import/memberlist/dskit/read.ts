import { assertDefined } from "../../../../kernel/assert.ts";
import { sum, sumBy } from "../../../../kernel/sum.ts";
import { routingDefaults } from "../../../../protocols/memberlist/options.ts";
import { dskitProgram } from "../../../../protocols/memberlist/programs.ts";
import { isBridgeGroup } from "../../../../protocols/memberlist/zones.ts";
import { addressesIn, areFixed, namesPodOf } from "../addresses.ts";
import type { DeployedGroup, Deployment, ReadSetting } from "../configuration.ts";
import { refuse, snakeCase, under } from "../entry.ts";
import type { Findings } from "../findings.ts";
import { chartValues } from "../helm.ts";
import {
  addressDefaults,
  assumedZones,
  defaultNodes,
  defaultSeeds,
  defaultZones,
  type Reading,
  type ReadProduct,
} from "../reading.ts";
import { readConfiguredOptions, Settings } from "../settings.ts";
import { environmentIn, flagsIn } from "../workloads.ts";
import { podsOfChart } from "./chart-pods.ts";
import { chartOf, withBase } from "./charts.ts";
import { settingOf, sharedSettings } from "./keys.ts";
import { groupName, ingests, type Pods, podsOfConfiguration, podsOfManifests, uncountedPods } from "./pods.ts";
import { type DskitProduct, ringsOf } from "./products.ts";
import { heartbeatOf, refuseWithoutGossip } from "./rings.ts";

/** A pod's name such as `mimir-ingester-12`, and dskit's random suffix of 9 bytes. */
const nameBytes = 26;

const maxJoined = 50;

type Process = Pods & { readonly nodes: number; readonly settings: Settings };

/** Mimir, Loki, Tempo or Cortex. */
export function readDskit(bare: DskitProduct, reading: Reading): ReadProduct {
  const { workloads, findings } = reading;
  const isRendered = workloads.length > 0;
  const { product, isChart, processes, related } = processesOf(bare, reading);
  const settings = readConfiguredOptions(dskitProgram, processes, findings);
  const deployment = deploymentOf(processes, product, settings, reading);
  checkGossip(processes, deployment, { isChart, isMimir: bare.name === "Mimir" }, findings);
  const isUnbridged =
    isSet(settings, "zoneAwareRouting", "false") && !deployment.groups.some(({ name }) => isBridgeGroup(name));
  if (isUnbridged && isRendered)
    findings.assumed.add("zone-aware routing has no effect, since no workload has the role of a bridge");
  if (processes.some((one) => one.settings.all("memberlist.tls_enabled").at(-1)?.value === "true"))
    findings.assumed.add("no TLS, although it is enabled: the real traffic is higher by a handshake for every packet");
  findings.assumed.add(
    `node names of ${nameBytes} B; only ring heartbeats are gossiped, not the HA tracker or partition rings`,
  );
  return {
    program: bare.name,
    settings,
    defaults: [
      ...Object.entries(product.options).map(([option, value]) => ({
        option,
        value,
        reason: `default of ${product.name}`,
      })),
      ...(isUnbridged && isRendered
        ? [{ option: "bridgesPerZone", value: "0", reason: "the manifests have none" }]
        : []),
      { option: "nameSize", value: `${nameBytes} B`, reason: "assumed" },
      ...addressDefaults(isChart, reading),
    ],
    deployment: isUnbridged && !isRendered ? withBridges(deployment, findings) : deployment,
    related,
  };
}

/** Each kind of pod with its size and the settings that it ends up with. */
function processesOf(bare: DskitProduct, reading: Reading) {
  const { documents, workloads, findings } = reading;
  const mounted = new Set(workloads.flatMap(({ mounts, objects }) => [...mounts, ...objects].flat()));
  const common = documents.map((document) => document.filter((entry) => !mounted.has(entry)));
  const values = chartValues(reading, (key) => ringsOf(bare, snakeCase(key)) !== undefined);
  const chart = workloads.length > 0 ? null : chartOf(bare, values, documents);
  const shared = [
    ...sharedSettings(common, findings),
    ...flagsIn(under(values, ["global", "extraArgs"])).flatMap(settingOf),
  ];
  const pods = chart
    ? podsOfChart(chart, values, bare, reading)
    : workloads.length > 0
      ? podsOfManifests(workloads, ({ configs }) => [...sharedSettings(configs, findings), ...shared], bare, findings)
      : podsOfConfiguration(shared, bare, findings);
  if (workloads[0] && reading.nodes === null && pods.every(({ nodes }) => nodes === 0))
    refuse(
      workloads[0].place,
      `${pods.length > 0 ? "0 replicas" : `its target${targetOf(workloads[0])} joins no known ring`}, so this deployment does not gossip`,
    );
  const runs = (target: string) => pods.some(({ name }) => name === target);
  if (bare.name === "Loki" && runs("read") && !runs("backend"))
    findings.guess(
      "rings",
      "read pods join no ring, although without a backend they may run the compactor and the ruler",
    );
  const layersOf = ({ configured = shared, flags }: Pods) => [...configured, ...flags.flatMap(settingOf)];
  const processes = sized(pods, "ingester" in bare.rings ? "ingester" : "live_store", reading).map((one): Process => {
    const environment = new Map([...environmentIn(values, ["global", "extraEnv"]), ...one.environment]);
    return { ...one, environment, settings: new Settings(layersOf(one), environment, findings) };
  });
  const related = [...shared, ...pods.flatMap(layersOf)].filter(({ name }) => name !== "-target");
  return { product: chart ? withBase(bare, chart, values) : bare, isChart: chart !== null, processes, related };
}

function targetOf({ flags }: Pick<Pods, "flags">): string {
  const target = flags.findLast(({ name }) => name === "-target");
  return target === undefined ? "" : ` "${target.value}"`;
}

function checkGossip(
  processes: readonly Process[],
  { groups }: Deployment,
  { isChart, isMimir }: { isChart: boolean; isMimir: boolean },
  findings: Findings,
): void {
  const joins = isChart || processes.some(({ settings }) => settings.hasAny("memberlist.join_members"));
  // Only Mimir's other rings stay in memberlist when the ingesters' moves.
  refuseWithoutGossip(processes, isMimir && joins && groups.some(({ heartbeats }) => heartbeats.length > 0));
  if (!joins && sumBy(groups, ({ nodes }) => nodes) > 1)
    findings.guess(
      "gossip",
      "the nodes gossip at all: the files have no memberlist.join_members, without which each stays alone",
    );
}

function isSet(settings: readonly ReadSetting[], name: string, off: string): boolean {
  return settings.some(({ option, value }) => option === name && value !== off);
}

/** Gives every component a size, and puts the ingesters first. `--nodes` is shared among their groups in proportion. */
function sized(
  pods: readonly Pods[],
  ingestingTarget: string,
  { nodes: asked, workloads, findings }: Reading,
): (Pods & { readonly nodes: number })[] {
  const running = pods.filter(({ nodes }) => nodes !== 0);
  const stopped = running.some(ingests) ? [] : pods.filter(ingests);
  const ingesters = [...running.filter(ingests), ...stopped];
  if (stopped.length > 0 && asked === null)
    findings.guess("size", "no ingesters, since their replicas are 0; if something else scales them, use --nodes N");
  if (ingesters.length === 0) ingesters.push(uncountedPods(ingestingTarget, [ingestingTarget]));
  const weights = ingesters.map(({ nodes }) => nodes || 1);
  const share = (total: number, groups: number) => (total * sum(weights.slice(0, groups))) / sum(weights);
  const all = [...ingesters, ...running.filter((one) => !ingests(one))].map((one, index) => {
    if (ingests(one) && asked !== null)
      return { ...one, nodes: Math.ceil(share(asked, index + 1)) - Math.ceil(share(asked, index)), source: "--nodes" };
    if (one.nodes !== null) return { ...one, nodes: one.nodes };
    // Where other components are counted, the ingesters are left at the charts' default.
    const usual = running.some(({ nodes }) => nodes !== null) ? 3 : defaultNodes;
    const nodes = ingests(one) ? usual : Math.max(1, one.zones.length);
    findings.guess(
      "size",
      `${nodes} × ${groupName(one.name)}, since the files count none${ingests(one) ? "; set it with --nodes N" : ""}`,
    );
    return { ...one, nodes, source: "assumed" };
  });
  if (workloads.length === 0 && all.length === 1 && !/^(?:all|\w*single_binary)$/.test(all[0]?.name ?? ""))
    findings.guess(
      "rings",
      `only the rings of the target ${all[0]?.name}, since the files count no other pods; further pods and rings, as with \`target: all\`, add to the bill`,
    );
  return all.filter(({ nodes }) => nodes > 0);
}

function deploymentOf(
  processes: readonly Process[],
  product: DskitProduct,
  options: readonly ReadSetting[],
  reading: Reading,
): Deployment {
  const { findings } = reading;
  const zones = zonesOf(processes, findings);
  const { fixed = [], ...joining } = joiningOf(processes, isSet(options, "rejoinInterval", "0 s"), reading);
  const groups = processes.map(
    ({ name, nodes, source, rings, settings, hostNames = [], zones: [zone = null, another] }): DeployedGroup => ({
      name: groupName(name),
      nodes,
      zone: another === undefined ? zone : null,
      source,
      seeds: Math.min(nodes, fixed.filter((address) => namesPodOf(address, hostNames)).length),
      heartbeats: rings.flatMap(
        (ring) => heartbeatOf(ring, assertDefined(product.rings[ring]), settings, findings) ?? [],
      ),
    }),
  );
  return { zones, groups: merged(groups), ...joining };
}

/** Services or pods that differ only in their names are one group, which can then be resized and restarted. */
function merged(groups: readonly DeployedGroup[]): DeployedGroup[] {
  const alike = new Map<string, DeployedGroup>();
  for (const group of groups) {
    const key = JSON.stringify([group.name, group.zone, group.heartbeats]);
    const first = alike.get(key);
    const source =
      first?.source === group.source ? group.source : first?.source.replace(/(?:, and others)?$/, ", and others");
    alike.set(key, {
      ...group,
      nodes: group.nodes + (first?.nodes ?? 0),
      seeds: (group.seeds ?? 0) + (first?.seeds ?? 0),
      source: source ?? group.source,
    });
  }
  return [...alike.values()];
}

/** Components may call the same zones by different names, so the first list stands for all. */
function zonesOf(processes: readonly Process[], findings: Findings): readonly string[] {
  const lists = processes.map(({ zones }) => zones);
  const spread = lists.filter(({ length }) => length > 1);
  const listed = spread.find((zones) => zones.join() !== defaultZones.join()) ?? spread[0] ?? [];
  const zones = [...new Set([...listed, ...lists.filter(({ length }) => length === 1).flat()])];
  if (zones.length === 0) return assumedZones(findings);
  if (zones.length === 1 && lists[0]?.length === 0) {
    findings.guess("zones", `two more zones beside ${zones[0]}, to which only some pods are pinned`);
    return [...new Set([...zones, ...defaultZones])].slice(0, defaultZones.length);
  }
  findings.assumed.add("each zone is an availability zone, and a group without one fills them in turn");
  return zones;
}

/**
 * A service's name resolves to all running pods. Simulating that they all join each other takes time that grows with the
 * cube of their number, so it is limited unless it recurs, and so adds to the steady traffic.
 */
function joiningOf(
  processes: readonly Process[],
  rejoins: boolean,
  { workloads, findings }: Reading,
): Pick<Deployment, "seeds" | "joinsByDns"> & { fixed?: readonly string[] } {
  const listOf = (key: string) => [
    ...new Set(processes.flatMap(({ settings, environment }) => addressesIn(settings.all(key), environment))),
  ];
  const rejoinSeeds = rejoins ? listOf("memberlist.rejoin_seed_nodes") : [];
  const addresses = rejoinSeeds.length > 0 ? rejoinSeeds : listOf("memberlist.join_members");
  if (areFixed(addresses, workloads)) return { seeds: addresses.length, joinsByDns: false, fixed: addresses };
  if (rejoinSeeds.length > 0) {
    findings.assumed.add(`rejoin_seed_nodes resolves to ${defaultSeeds} pods (cluster.join)`);
    return { seeds: defaultSeeds, joinsByDns: true };
  }
  if (rejoins)
    findings.assumed.add(
      "the join address resolves to all pods, so every rejoin exchanges the state with each of them (cluster.join)",
    );
  else if (sumBy(processes, ({ nodes }) => nodes) > maxJoined + 1)
    findings.assumed.add(
      `a starting pod joins ${maxJoined} others; a real one joins all, which costs more (cluster.join)`,
    );
  return { seeds: rejoins ? "all" : maxJoined, joinsByDns: true };
}

function withBridges(deployment: Deployment, findings: Findings): Deployment {
  const { bridgesPerZone } = routingDefaults;
  findings.guess("size", `${bridgesPerZone} dedicated bridges in each zone, since the files name none`);
  const nodes = bridgesPerZone * deployment.zones.length;
  const bridges = { name: "bridge", nodes, zone: null, source: "assumed", heartbeats: [] };
  return { ...deployment, groups: [...deployment.groups, bridges] };
}
