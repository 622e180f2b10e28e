import { type ConfigEntry, childrenOf, formatPlace, listUnder, lookUp, refuse, snakeCase, under } from "../entry.ts";
import type { Findings } from "../findings.ts";
import { defaultZones, type Reading } from "../reading.ts";
import { autoscalingAssumption, booleanOf, isUnknown, replicaCount } from "../values.ts";
import { environmentIn, flagsIn, scheduledZone } from "../workloads.ts";
import type { HelmChart } from "./charts.ts";
import { groupName, ingests, type Pods } from "./pods.ts";
import { type DskitProduct, ringsOf } from "./products.ts";

type Components = ReadonlyMap<string, readonly ConfigEntry[]>;

const chartDefault = "the chart's default";

/** The gossiping pods that Helm would deploy with these values. */
export function podsOfChart(
  chart: HelmChart,
  values: readonly ConfigEntry[],
  product: DskitProduct,
  { nodes: asked, findings }: Reading,
): Pods[] {
  const components = componentsOf(chart, values, product);
  const enabled = lookUp(values, "enabled") ?? lookUp(components.get("all") ?? [], "enabled");
  if (enabled?.value === "false") refuse(enabled, "false, so this deployment does not gossip");
  if (values[0] && components.has("all") && ringsOf(product, "all") === undefined)
    refuse(values[0], "the single binary keeps its rings in memory, so this deployment does not gossip");
  // Without any replicas, `--nodes` is the size of the whole cluster.
  const isOneRing = asked !== null && !components.values().some(replicasOf);
  const pods = [...components].flatMap(([name, own]): Pods | [] => {
    const rings = ringsOf(product, name) ?? [];
    if (isOneRing && (own.length === 0 || !ingests({ rings }))) return [];
    const { count, source } = sizeOf(name, own, chart, values, findings);
    const isWanted = replicasOf(own) || ingests({ rings }) || isOn(own, "enabled", false);
    if (count === 0 || (count === null && !isWanted)) return [];
    const zones = zonesOf(own, chart.zonal?.includes(name) ?? false);
    // Charts give each zone the same number of pods.
    const nodes = count === null || zones.length === 0 ? count : Math.ceil(count / zones.length) * zones.length;
    return {
      name,
      rings,
      nodes,
      source: nodes === count || source === chartDefault ? source : `${source}, rounded up to equal zones`,
      zones: [...new Set(zones)],
      flags: flagsIn(under(own, ["extraArgs"])),
      environment: new Map([...environmentIn(own, ["env"]), ...environmentIn(own, ["extraEnv"])]),
    };
  });
  const added = pods
    .filter((one) => one.nodes !== null && one.source === chartDefault && (asked === null || !ingests(one)))
    .map(({ nodes, name }) => `${nodes} × ${groupName(name)}`);
  if (added.length > 0)
    findings.guess(
      "chart defaults",
      `${added.join(", ")}, as the ${chart.name} chart deploys by default; import the output of \`helm template\` to be exact`,
    );
  return pods;
}

/** The values of each component that gossips: first those in the files, then the chart's others. */
function componentsOf(chart: HelmChart, values: readonly ConfigEntry[], product: DskitProduct): Components {
  // The charts of single binaries count their pods at the top, and describe the container under the product's name.
  if ("all" in chart.replicas) return new Map([["all", [...under(values, [product.name.toLowerCase()]), ...values]]]);
  const written = childrenOf(
    values.map((entry) => ({ ...entry, path: entry.path.map((step, at) => (at === 0 ? snakeCase(step) : step)) })),
    [],
  );
  const names = [...[...written.keys()].filter((name) => ringsOf(product, name)), ...Object.keys(chart.replicas)];
  return new Map(names.map((name) => [name, written.get(name) ?? []]));
}

/** The count is null if neither the files nor the chart have one. */
function sizeOf(
  name: string,
  own: readonly ConfigEntry[],
  chart: HelmChart,
  values: readonly ConfigEntry[],
  findings: Findings,
): { count: number | null; source: string } {
  const replicas = replicasOf(own);
  const foreign = lookUp(own, "replicaCount");
  if (foreign) findings.skip(foreign, "the official chart calls it `replicas`");
  if (!isDeployed(name, own, chart, values)) {
    if (replicas && replicas.value !== "0")
      findings.skip(replicas, "this component is switched off, or does not gossip");
    return { count: 0, source: "" };
  }
  const count = replicaCount(replicas, findings);
  if (replicas && count !== null) return { count, source: formatPlace(replicas) };
  if (!isOn(own, "autoscaling.enabled", false)) return { count: chart.replicas[name] ?? null, source: chartDefault };
  findings.guess("size", autoscalingAssumption);
  return { count: chart.autoscaled?.[name] ?? 1, source: chartDefault };
}

function isOn(entries: readonly ConfigEntry[], dotted: string, byDefault: boolean): boolean {
  const entry = lookUp(entries, dotted);
  return entry === undefined || isUnknown(entry) ? byDefault : booleanOf(entry);
}

function replicasOf(component: readonly ConfigEntry[]): ConfigEntry | undefined {
  const minimum = (scaler: string, key: string) =>
    isOn(component, `${scaler}.enabled`, false) ? lookUp(component, `${scaler}.${key}`) : undefined;
  return (
    minimum("autoscaling", "minReplicas") ??
    minimum("kedaAutoscaling", "minReplicaCount") ??
    lookUp(component, "replicas")
  );
}

function isDeployed(
  name: string,
  own: readonly ConfigEntry[],
  chart: HelmChart,
  values: readonly ConfigEntry[],
): boolean {
  if (name === "ruler_querier") return isOn(values, "ruler.remoteEvaluationDedicatedQueryPath", false);
  if (name === "backend_worker" && !isOn(values, "backendScheduler.enabled", true)) return false;
  if (chart.name === "loki" && !isInLokiMode(name, values)) return false;
  return isOn(own, "enabled", !chart.optional?.includes(name)) && isOn(own, "joinMemberlist", true);
}

/** Older charts have no `deploymentMode`, and an overlay may leave it to another file: then the replicas show it. */
function isInLokiMode(name: string, values: readonly ConfigEntry[]): boolean {
  const runs = (component: string) => (replicasOf(under(values, [component]))?.value ?? "0") !== "0";
  const implied = runs("singleBinary") ? "SingleBinary" : runs("ingester") ? "Distributed" : "SimpleScalable";
  const stated = lookUp(values, "deploymentMode");
  const mode = (stated && !isUnknown(stated) && stated.value) || implied;
  if (name === "single_binary") return /SingleBinary|Monolithic/.test(mode);
  return mode.includes(/^(?:read|write|backend)$/.test(name) ? "SimpleScalable" : "Distributed");
}

function zonesOf(component: readonly ConfigEntry[], byDefault: boolean): string[] {
  const replication = under(component, ["zoneAwareReplication"]);
  if (!isOn(replication, "enabled", byDefault)) return [];
  const zones = [...childrenOf(listUnder(replication, "zones"), []).values()];
  return zones.length === 0
    ? defaultZones
    : zones.map((zone, index) => scheduledZone(zone) ?? lookUp(zone, "name")?.value ?? `zone-${index + 1}`);
}
