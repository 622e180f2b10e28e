import { isBridgeGroup } from "../../zones.ts";
import { type ConfigEntry, childrenOf, formatPlace, lookUp, snakeCase, under } from "../entry.ts";
import type { Findings } from "../findings.ts";
import { defaultZones } from "../reading.ts";
import { booleanOf, expanded, isUnknown, wholeNumberOf } from "../values.ts";
import { environmentIn, flagsIn, type KubernetesWorkload, scheduledZone } from "../workloads.ts";
import { type DskitProduct, ringsOf } from "./products.ts";

/** The pods of one component. */
export interface Pods {
  readonly name: string;
  /** The rings that its target may join. */
  readonly rings: readonly string[];
  /** Null where the files do not say. */
  readonly nodes: number | null;
  readonly source: string;
  /** The zones that the files spread it over. */
  readonly zones: readonly string[];
  readonly flags: readonly ConfigEntry[];
  readonly environment: ReadonlyMap<string, string>;
}

export function podsOfManifests(
  workloads: readonly KubernetesWorkload[],
  product: DskitProduct,
  findings: Findings,
): Pods[] {
  const flagOf = ({ flags, environment }: KubernetesWorkload, pattern: RegExp) => {
    const flag = flags.findLast(({ name }) => pattern.test(name));
    const known = flag && { ...flag, value: expanded(flag.value ?? "", environment) };
    return known && !isUnknown(known) ? findings.use(known).value : undefined;
  };
  // The chart gives this name to pods that are in no particular zone.
  const statedZone = (workload: KubernetesWorkload) =>
    flagOf(workload, /availability-zone$/)?.replace(/^zone-default$/, "") || undefined;
  // Not all workloads of a zone need to be pinned to it, but they must agree on its name.
  const pinned = new Map(
    workloads.filter((one) => one.zone && statedZone(one)).map((one) => [statedZone(one), one.zone]),
  );
  return workloads.flatMap((workload) => {
    const { flags, environment, replicas, place } = workload;
    const target = flagOf(workload, /^-target$/);
    const targets = (target ?? (replicas ? "all" : "ingester")).split(",").map(snakeCase);
    const joined = targets.map((one) => ringsOf(product, one));
    if (!workload.isLabelled && joined.every((rings) => rings === undefined)) {
      findings.skip(place, "this target does not gossip");
      return [];
    }
    const zone = workload.zone ?? pinned.get(statedZone(workload)) ?? statedZone(workload);
    const role = flagOf(workload, /routing\.role$/) === "bridge" && !isBridgeGroup(targets.join()) ? "-bridge" : "";
    const nodes = countOf(replicas, findings) ?? (target === undefined ? null : 1);
    if (nodes !== null && replicas === undefined)
      findings.assumed.add(`one pod of ${place.name}, which has no replica count`);
    const rings = [...new Set(joined.flatMap((rings) => rings ?? []))];
    return {
      name: targets[0] + role,
      rings,
      nodes,
      source: formatPlace(place),
      zones: zone ? [zone] : [],
      flags,
      environment,
    };
  });
}

/** One for each component that the values mention. */
export function podsOfChart(values: readonly ConfigEntry[], product: DskitProduct, findings: Findings): Pods[] {
  const components = childrenOf(values, []);
  // The charts of single binaries count their pods at the top, and describe the container under the product's name.
  const single = lookUp(values, "replicas");
  const container = components.get(product.name.toLowerCase()) ?? [];
  const hasComponents = [...components.keys()].some((key) => ringsOf(product, snakeCase(key)) !== undefined);
  if (single !== undefined) components.set("all", [single, ...container]);
  else if (!hasComponents && under(container, ["resources"]).length > 0) components.set("all", container);
  return [...components].flatMap(([key, own]) => {
    const name = snakeCase(key);
    const rings = ringsOf(product, name);
    if (
      rings === undefined ||
      !own.some(({ path: [first = ""] }) => /^(?:replicas|resources|enabled)$|[A-Z]|scaling$/.test(first))
    )
      return [];
    const replicas = replicasOf(own);
    const count = countOf(replicas, findings);
    if (count === 0 || !isDeployed(name, own, values, product)) return [];
    const zones = zonesOf(own, isZonalByDefault(name, values, product));
    // Charts give each zone the same number of pods.
    const nodes = count === null || zones.length === 0 ? count : Math.ceil(count / zones.length) * zones.length;
    return {
      name,
      rings,
      nodes,
      source: `${replicas ? formatPlace(replicas) : ""}${nodes === count ? "" : ", rounded up to equal zones"}`,
      zones: [...new Set(zones)],
      flags: flagsIn(under(own, ["extraArgs"])),
      environment: new Map([...environmentIn(own, ["env"]), ...environmentIn(own, ["extraEnv"])]),
    };
  });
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

function countOf(replicas: ConfigEntry | undefined, findings: Findings): number | null {
  if (replicas === undefined) return null;
  const entry = { ...replicas, value: expanded(replicas.value ?? "", new Map()) };
  if (isUnknown(entry)) {
    findings.skip(entry, "its value is filled in elsewhere");
    return null;
  }
  if (entry.name.includes("minReplica")) findings.assumed.add("autoscaled components run at their minimum size");
  return wholeNumberOf(findings.use(entry));
}

function isDeployed(
  name: string,
  own: readonly ConfigEntry[],
  values: readonly ConfigEntry[],
  product: DskitProduct,
): boolean {
  if (name === "ruler_querier") return isOn(values, "ruler.remoteEvaluationDedicatedQueryPath", false);
  const mode =
    name === "single_binary"
      ? "SingleBinary"
      : /^(?:read|write|backend)$/.test(name)
        ? "SimpleScalable"
        : "Distributed";
  const isInMode = lookUp(values, "deploymentMode")?.value?.includes(mode) ?? true;
  return isInMode && isOn(own, "enabled", !product.optional?.includes(name)) && isOn(own, "joinMemberlist", true);
}

/** Loki has two charts, and only the one with `deploymentMode` has zones. */
function isZonalByDefault(name: string, values: readonly ConfigEntry[], product: DskitProduct): boolean {
  return product.zonal?.includes(name) ?? (name === "ingester" && lookUp(values, "deploymentMode") !== undefined);
}

function zonesOf(component: readonly ConfigEntry[], byDefault: boolean): string[] {
  const replication = under(component, ["zoneAwareReplication"]);
  if (!isOn(replication, "enabled", byDefault)) return [];
  // A later file replaces a list as a whole.
  const listed = under(replication, ["zones"]);
  const zones = [
    ...childrenOf(
      listed.filter(({ file }) => file === listed.at(-1)?.file),
      [],
    ).values(),
  ];
  return zones.length === 0
    ? defaultZones
    : zones.map((zone, index) => scheduledZone(zone) ?? lookUp(zone, "name")?.value ?? `zone-${index + 1}`);
}
