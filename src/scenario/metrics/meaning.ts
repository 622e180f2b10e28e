import { ownPreset } from "../cockroach/settings.ts";
import { isCockroach, isProgram } from "../protocol/settings.ts";
import { isOf, metrics, needs } from "./catalog.ts";
import { addedShareIn } from "./timed-shares.ts";

/** What decides which metrics the runs of a scenario have. */
export interface MetricContext {
  readonly cluster: { readonly descriptors: boolean };
  /** Every protocol but CockroachDB's has its settings in `options`. */
  readonly protocol: object;
  readonly workload?: readonly object[];
  /** It has `regions` where there are zones. */
  readonly network?: object;
}

/** Why the runs of a scenario do not have a metric; null if they do. */
export function whyNotApplicable(
  name: string,
  { cluster, protocol, workload, network = {} }: MetricContext,
): string | null {
  if (needs(name, "zones") && !("regions" in network)) return "has no meaning without network.zones";
  const hasApplication = workload?.some((item) => "module" in item);
  if (needs(name, "application")) return hasApplication ? null : "has no meaning without an application";
  if (isCockroach(protocol)) {
    if (needs(name, "gauges")) return hasApplication ? null : "has no meaning without code that calls host.gauge";
    if (needs(name, "memberLists") && (hasApplication || protocol.preset === ownPreset)) return null;
    if (needs(name, "memberLists") || needs(name, "hosted")) return "has no meaning for CockroachDB's protocol";
    return cluster.descriptors || !needs(name, "membership")
      ? null
      : "has no meaning where nodes publish no descriptors (cluster.descriptors: false)";
  }
  if (needs(name, "cockroach")) return "has a meaning for CockroachDB's protocol only";
  if (isProgram(protocol) && needs(name, "contents")) return "cannot be known for a program, whose messages are opaque";
  return cluster.descriptors || !(needs(name, "membership") || needs(name, "peers"))
    ? null
    : "has no meaning where membership is not measured (protocol.membership, cluster.descriptors)";
}

export function isApplicable(name: string, scenario: MetricContext): boolean {
  return whyNotApplicable(name, scenario) === null;
}

/** The metrics that a run with these values would have, if today's gossipsim had made it. */
export function dueMetrics(values: object): readonly string[] {
  const names = Object.keys(values);
  if (names.some((name) => isOf(name, "protocol"))) return names;
  return [
    ...metrics.map(({ name }) => name),
    ...names.filter(
      (name) => needs(name, "memberLists") || needs(name, "gauges") || needs(name, "zones") || addedShareIn(name),
    ),
  ];
}
