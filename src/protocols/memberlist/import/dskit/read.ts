import { assertDefined } from "../../../../kernel/assert.ts";
import { sumBy } from "../../../../kernel/sum.ts";
import type { DeployedGroup, Deployment, ReadSetting } from "../../../configuration.ts";
import { routingDefaults } from "../../options.ts";
import { isBridgeGroup } from "../../zones.ts";
import { snakeCase, under } from "../entry.ts";
import type { Findings } from "../findings.ts";
import { chartValues } from "../helm.ts";
import { dskitProgram } from "../programs.ts";
import { assumedZones, defaultNodes, defaultSeeds, defaultZones, type Reading, type ReadProduct } from "../reading.ts";
import { readConfiguredOptions, Settings } from "../settings.ts";
import { environmentIn, flagsIn, workloadsIn } from "../workloads.ts";
import { podsOfChart } from "./chart-pods.ts";
import { chartOf, withBase } from "./charts.ts";
import { settingOf, sharedSettings } from "./keys.ts";
import { groupName, ingests, type Pods, podsOfManifests } from "./pods.ts";
import { type DskitProduct, ringsOf } from "./products.ts";
import { heartbeatOf } from "./rings.ts";

/** A pod's name such as `mimir-ingester-12`, and dskit's random suffix of 9 bytes. */
const nameBytes = 26;

type Process = Pods & { readonly nodes: number; readonly settings: Settings };

/** Mimir, Loki, Tempo or Cortex. */
export function readDskit(bare: DskitProduct, reading: Reading): ReadProduct {
  const { documents, findings } = reading;
  const workloads = workloadsIn(documents, /^-(?:target$|memberlist\.)/);
  const values = chartValues(reading, (key) => ringsOf(bare, snakeCase(key)) !== undefined);
  const isRendered = workloads.length > 0;
  const chart = isRendered ? null : chartOf(bare, values, documents);
  const pods = chart ? podsOfChart(chart, values, bare, reading) : podsOfManifests(workloads, bare, findings);
  const product = chart ? withBase(bare, chart, values) : bare;
  const shared = [
    ...sharedSettings(documents, findings),
    ...flagsIn(under(values, ["global", "extraArgs"])).flatMap(settingOf),
  ];
  const processes = sized(pods, reading).map((one): Process => {
    const environment = new Map([...environmentIn(values, ["global", "extraEnv"]), ...one.environment]);
    return { ...one, settings: new Settings([...shared, ...one.flags.flatMap(settingOf)], environment, findings) };
  });
  const settings = readConfiguredOptions(dskitProgram, processes, findings);
  const deployment = deploymentOf(processes, product, settings, findings);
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
    ],
    deployment: isUnbridged && !isRendered ? withBridges(deployment, findings) : deployment,
    related: [...shared, ...pods.flatMap(({ flags }) => flags.flatMap(settingOf))],
  };
}

function isSet(settings: readonly ReadSetting[], name: string, off: string): boolean {
  return settings.some(({ option, value }) => option === name && value !== off);
}

/** Gives every component a size, and puts the ingesters first. `--nodes` is shared among their groups. */
function sized(pods: readonly Pods[], { nodes: asked, findings }: Reading): (Pods & { readonly nodes: number })[] {
  const running = pods.filter(({ nodes }) => nodes !== 0);
  const ingesters = running.filter(ingests);
  if (ingesters.length === 0)
    ingesters.push({
      name: "ingester",
      rings: ["ingester"],
      nodes: null,
      source: "",
      zones: [],
      flags: [],
      environment: new Map(),
    });
  const all = [...ingesters, ...running.filter((one) => !ingests(one))].map((one, index) => {
    if (ingests(one) && asked !== null)
      return { ...one, nodes: Math.ceil((asked - index) / ingesters.length), source: "--nodes" };
    if (one.nodes !== null) return { ...one, nodes: one.nodes };
    // Where other components are counted, the ingesters are left at the charts' default.
    const usual = running.some(({ nodes }) => nodes !== null) ? 3 : defaultNodes;
    const nodes = ingests(one) && one.name !== "all" ? usual : Math.max(1, one.zones.length);
    findings.assumed.add(
      `${nodes} × ${groupName(one.name)}, since the files count none${ingests(one) ? "; set it with --nodes N" : ""}`,
    );
    return { ...one, nodes, source: "assumed" };
  });
  if (all.every(({ name }) => name === "ingester"))
    findings.assumed.add(
      "only the ingesters' ring, since the files count no other pods; further pods and rings, as with `target: all`, add to the bill",
    );
  return all.filter(({ nodes }) => nodes > 0);
}

function deploymentOf(
  processes: readonly Process[],
  product: DskitProduct,
  options: readonly ReadSetting[],
  findings: Findings,
): Deployment {
  const zones = zonesOf(processes, findings);
  const groups = processes.map(
    ({ name, nodes, source, rings, settings, zones: [zone = null, another] }): DeployedGroup => ({
      name: groupName(name),
      nodes,
      zone: another === undefined ? zone : null,
      source,
      heartbeats: rings.flatMap(
        (ring) => heartbeatOf(ring, assertDefined(product.rings[ring]), settings, findings) ?? [],
      ),
    }),
  );
  const rejoins = isSet(options, "rejoinInterval", "0 s");
  return { zones, groups, seeds: seedsOf(processes, rejoins, findings) };
}

/** Components may call the same zones by different names, so the first list stands for all. */
function zonesOf(processes: readonly Process[], findings: Findings): readonly string[] {
  const lists = processes.map(({ zones }) => zones);
  const spread = lists.filter(({ length }) => length > 1);
  const listed = spread.find((zones) => zones.join() !== defaultZones.join()) ?? spread[0] ?? [];
  const zones = [...new Set([...listed, ...lists.filter(({ length }) => length === 1).flat()])];
  if (zones.length === 0) return assumedZones(findings);
  findings.assumed.add("each zone is an availability zone, and pods without one are spread evenly");
  return zones;
}

/**
 * A service's name resolves to all pods. Joining them all takes time that grows with the square of their number, so it
 * is simulated only where it recurs, and so adds to the steady traffic.
 */
function seedsOf(processes: readonly Process[], rejoins: boolean, findings: Findings): Deployment["seeds"] {
  const { settings } = assertDefined(processes[0]);
  const rejoinSeeds = rejoins ? settings.all("memberlist.rejoin_seed_nodes") : [];
  const entries = rejoinSeeds.length > 0 ? rejoinSeeds : settings.all("memberlist.join_members");
  const last = entries.at(-1);
  const addresses = entries
    .filter(({ file, name }) => file === last?.file && name === last.name)
    .flatMap(({ value }) => value?.split(",") ?? []);
  const isService = (address: string) =>
    /^dns\w*\+/.test(address) || (addresses.length === 1 && !/^[\d.:]+$|-\d+\b/.test(address));
  if (addresses.length > 0 && !addresses.some(isService)) return addresses.length;
  if (rejoins && rejoinSeeds.length === 0) {
    findings.assumed.add(
      "the join address resolves to all pods, so every rejoin exchanges the state with each of them (cluster.join)",
    );
    return "all";
  }
  if (sumBy(processes, ({ nodes }) => nodes) > defaultSeeds)
    findings.assumed.add(
      `pods join ${defaultSeeds} seeds; if the join address resolves to more, each real join costs more (cluster.join)`,
    );
  return defaultSeeds;
}

function withBridges(deployment: Deployment, findings: Findings): Deployment {
  const { bridgesPerZone } = routingDefaults;
  findings.assumed.add(`${bridgesPerZone} dedicated bridges in each zone, since the files name none`);
  const bridges = {
    name: "bridge",
    nodes: bridgesPerZone * deployment.zones.length,
    zone: null,
    source: "assumed",
    heartbeats: [],
  };
  return { ...deployment, groups: [...deployment.groups, bridges] };
}
