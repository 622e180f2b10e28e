import { isBridgeGroup } from "../../../../protocols/memberlist/zones.ts";
import { type ConfigEntry, formatPlace, refuse, snakeCase } from "../entry.ts";
import type { Findings } from "../findings.ts";
import { type Setting, Settings } from "../settings.ts";
import { expanded, isUnknown, replicaCount } from "../values.ts";
import type { DeployedWorkload } from "../workloads.ts";
import { settingOf } from "./keys.ts";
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
  /** What it reads from files, where that differs between components. */
  readonly configured?: readonly Setting[];
  readonly hostNames?: readonly string[];
}

export const groupName = (target: string): string => (target === "all" ? "single-binary" : target.replaceAll("_", "-"));

export const ingests = ({ rings }: Pick<Pods, "rings">): boolean =>
  rings.includes("ingester") || rings.includes("live_store");

const ringlessTargets =
  /^(?:query_(?:frontend|scheduler)|overrides_exporter|table_manager|backend_scheduler|continuous_test|purger|flusher|configs|gateway)$/;

export function podsOfManifests(
  workloads: readonly DeployedWorkload[],
  configurationOf: (workload: DeployedWorkload) => Setting[],
  product: DskitProduct,
  findings: Findings,
): Pods[] {
  const flagOf = ({ flags, environment }: DeployedWorkload, pattern: RegExp) => {
    const flag = flags.findLast(({ name }) => pattern.test(name));
    const known = flag && { ...flag, value: expanded(flag.value ?? "", environment) };
    return known && !isUnknown(known) ? findings.use(known).value : undefined;
  };
  // The chart gives this name to pods that are in no particular zone.
  const statedZone = (workload: DeployedWorkload) =>
    flagOf(workload, /availability-zone$/)?.replace(/^zone-default$/, "") || undefined;
  // Not all workloads of a zone need to be pinned to it, but they must agree on its name.
  const pinned = new Map(
    workloads.filter((one) => one.zone && statedZone(one)).map((one) => [statedZone(one), one.zone]),
  );
  return workloads.flatMap((workload) => {
    const { flags, environment, replicas, place } = workload;
    const configured = configurationOf(workload);
    const settings = new Settings([...configured, ...flags.flatMap(settingOf)], environment, findings);
    const target = settings.take("target");
    if (target === undefined && settings.hasAny("target")) findings.guess("rings", `${place.name} runs the target all`);
    const { name, rings } = roleOf(target?.value ?? "all", product);
    if (target && rings === undefined && !ringlessTargets.test(name))
      findings.guess(
        "rings",
        `"${target.value}", which is no known target of ${product.name}, joins no ring (${formatPlace(target)})`,
      );
    if (!workload.isLabelled && rings === undefined) {
      const reason = ringlessTargets.test(name) ? "this target does not gossip" : `unknown target "${target?.value}"`;
      findings.skip(place, reason);
      return [];
    }
    const zone = workload.zone ?? pinned.get(statedZone(workload)) ?? statedZone(workload);
    const role = flagOf(workload, /routing\.role$/) === "bridge" && !isBridgeGroup(name) ? "-bridge" : "";
    const nodes = replicas || workload.isDaemonSet ? replicaCount(replicas, findings) : 1;
    if (nodes !== null && replicas === undefined && !workload.isCompose && place.value !== "Pod")
      findings.guess("size", `one pod of ${place.name}, which has no replica count`);
    const file = flags.findLast((flag) => flag.name === "-config.file");
    if (file && workload.configs.length === 0 && configured.length === 0)
      findings.guess("rings", `${file.value} changes nothing about gossip; import that file too`);
    return {
      name: name + role,
      rings: rings ?? [],
      configured,
      hostNames: workload.hostNames,
      nodes,
      source: formatPlace(place),
      zones: zone ? [zone] : workload.allowedZones,
      flags,
      environment,
    };
  });
}

/** The processes that share a bare configuration, if it names their target. */
export function podsOfConfiguration(settings: readonly Setting[], product: DskitProduct, findings: Findings): Pods[] {
  const target = new Settings(settings, new Map(), findings).take("target");
  if (target === undefined) return [];
  const { name, rings } = roleOf(target.value ?? "", product);
  if (rings === undefined) refuse(target, `${target.value} is no target of ${product.name} that gossips`);
  return [uncountedPods(name, rings)];
}

/** Pods of which the files say nothing but what they run. */
export function uncountedPods(name: string, rings: readonly string[]): Pods {
  return { name, rings, nodes: null, source: "", zones: [], flags: [], environment: new Map() };
}

/** What a list of targets runs. The rings are undefined if none of them gossips. */
function roleOf(list: string, product: DskitProduct): { name: string; rings: string[] | undefined } {
  const targets = list.split(",").map((target) => snakeCase(target.trim()));
  const joined = targets.map((target) => ringsOf(product, target));
  return {
    name: targets[0] ?? "",
    rings: joined.some(Boolean) ? [...new Set(joined.flatMap((rings) => rings ?? []))] : undefined,
  };
}
