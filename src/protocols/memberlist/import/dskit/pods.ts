import { isBridgeGroup } from "../../zones.ts";
import { type ConfigEntry, formatPlace, snakeCase } from "../entry.ts";
import type { Findings } from "../findings.ts";
import { expanded, isUnknown, wholeNumberOf } from "../values.ts";
import type { KubernetesWorkload } from "../workloads.ts";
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

export const groupName = (target: string): string => (target === "all" ? "single-binary" : target.replaceAll("_", "-"));

export const ingests = ({ rings }: Pick<Pods, "rings">): boolean =>
  rings.includes("ingester") || rings.includes("live_store");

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
    const nodes = replicaCount(replicas, findings) ?? (target === undefined ? null : 1);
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

export const autoscalingAssumption = "autoscaled components run at their minimum size";

/** Null where the count is missing or a placeholder. */
export function replicaCount(replicas: ConfigEntry | undefined, findings: Findings): number | null {
  if (replicas === undefined) return null;
  const entry = { ...replicas, value: expanded(replicas.value ?? "", new Map()) };
  if (isUnknown(entry)) {
    findings.skip(entry, "its value is filled in elsewhere");
    return null;
  }
  if (entry.name.includes("minReplica")) findings.assumed.add(autoscalingAssumption);
  return wholeNumberOf(findings.use(entry));
}
