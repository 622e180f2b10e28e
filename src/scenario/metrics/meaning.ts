import { cockroachKinds, cockroachMetrics } from "../cockroach/metrics.ts";
import { ownPreset } from "../cockroach/settings.ts";
import { isCockroach, isProgram } from "../protocol/settings.ts";
import { metrics } from "./catalog.ts";

/** What decides which metrics the runs of a scenario have. */
export interface MetricContext {
  readonly cluster: { readonly descriptors: boolean };
  /** Every protocol but CockroachDB's has its settings in `options`. */
  readonly protocol: object;
  readonly workload?: readonly object[];
}

const listedOwn = [...cockroachMetrics, ...cockroachKinds.flatMap((kind) => [`bytes.${kind}`, `messages.${kind}`])];
const isListedOwn = (name: string) => listedOwn.some((own) => name === own || name.startsWith(`${own}.`));
const ofOverlay = /^(?:connections\.|overlay\.|detection\.connections)/;
const ofOthers = /^(?:protocol\.|membership\.(?:suspicions|false)|detection\.(?:dead|first|paused))/;
const ofMemberLists = /^(?:detection\.(?:dead|first|paused)|membership\.falseDeaths)/;
const ofGauges = /^gauges?\./;
const ofMembership = /^(?:membership|coldStart)\./;
/** Without lasting connections, views are what settles, and what detects a failure. */
const ofViews = /^(?:settled\.|detection\.|recovery\.(?:membership|connections))/;
const ofContents = /^(?:infos\.|redundancy|hops\.|bytes\.(?:infos|envelope))/;

/** Why the runs of a scenario do not have a metric; null if they do. */
export function whyNotApplicable(name: string, { cluster, protocol, workload }: MetricContext): string | null {
  const hasApplication = workload?.some((item) => "module" in item);
  if (name === "app.errors") return hasApplication ? null : "has no meaning without an application";
  // Any protocol can keep to a fixed overlay, and only a run shows whether it does.
  if (name === "overlay.cutOff") return null;
  if (isCockroach(protocol)) {
    if (ofGauges.test(name)) return hasApplication ? null : "has no meaning without code that calls host.gauge";
    if (ofMemberLists.test(name) && (hasApplication || protocol.preset === ownPreset)) return null;
    if (ofOthers.test(name)) return "has no meaning for CockroachDB's protocol";
    return cluster.descriptors || !ofMembership.test(name)
      ? null
      : "has no meaning where nodes publish no descriptors (cluster.descriptors: false)";
  }
  if (isListedOwn(name) || ofOverlay.test(name)) return "has a meaning for CockroachDB's protocol only";
  if (isProgram(protocol) && ofContents.test(name)) return "cannot be known for a program, whose messages are opaque";
  return cluster.descriptors || !(ofMembership.test(name) || ofViews.test(name))
    ? null
    : "has no meaning where membership is not measured (protocol.membership, cluster.descriptors)";
}

export function isApplicable(name: string, scenario: MetricContext): boolean {
  return whyNotApplicable(name, scenario) === null;
}

/** The metrics that a run with these values would have, if today's gossipsim had made it. */
export function dueMetrics(values: object): readonly string[] {
  const names = Object.keys(values);
  if (names.some((name) => name.startsWith("protocol."))) return names;
  return [
    ...metrics.map(({ name }) => name),
    ...names.filter((name) => ofMemberLists.test(name) || ofGauges.test(name)),
  ];
}

/** Whether a metric counts traffic between sites, which cloud providers bill. */
export function isBilledMetric(name: string): boolean {
  return name.includes("crossSite");
}
