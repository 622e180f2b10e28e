import { hasSeveralSites } from "../../scenario/cluster/settings.ts";
import { isOf, metricByName } from "../../scenario/metrics/catalog.ts";
import { isApplicable } from "../../scenario/metrics/meaning.ts";
import { crossSiteMetric, withParts } from "../cross-site.ts";
import { absentMetric, describeMetric } from "../format.ts";
import { isPending, type Report } from "./report.ts";
import type { ReportedScenario } from "./reported-scenario.ts";

/** The metrics whose statistics over the seeds are listed in `--verbose`, `summary.md` and a sweep's files. */
export const keyMetrics: ReadonlySet<string> = new Set([
  "membership.time",
  "membership.share",
  "membership.suspicions",
  "membership.falseDeaths",
  "settled.time",
  "coldStart.bytes",
  "coldStart.bytesPerNode",
  "steady.bytesPerSecond",
  "steady.bytesPerSecondPerNode",
  ...withParts(crossSiteMetric),
  "bytes.total",
  "bytes.wire",
  "bytes.perNode.p99",
  "dissemination.t50.p50",
  "dissemination.t99.p50",
  "dissemination.t99.p99",
  "dissemination.t100.p50",
  "dissemination.incomplete",
  "redundancy",
  "hops.max",
  "connections.opened",
  "connections.refused",
  "processor.busy.max",
  "detection.connections.max",
  "detection.liveness.max",
  "detection.dead.max",
  "recovery.membership",
  "recovery.connections",
  "recovery.dissemination",
  "recovery.bytes",
  "bound.stretch.p50",
  "bound.overhead",
]);

/** Without faults there is nothing to detect, and nothing to recover from. */
export function isKeyMetric(name: string, scenario: ReportedScenario): boolean {
  if (name === crossSiteMetric) return hasSeveralSites(scenario.cluster.places);
  const isOfFaults = isOf(name, "detection", "recovery");
  return keyMetrics.has(name) && isApplicable(name, scenario) && (scenario.faults.length > 0 || !isOfFaults);
}

/** A metric's value in the only run, or its median over the seeds. A censored value is only a lower bound. */
export function typicalOf({ runs, replications }: Report, name: string): { value: number | null; censored: boolean } {
  if (runs.length === 1)
    return { value: runs[0]?.metrics[name] ?? null, censored: runs[0]?.censored?.includes(name) ?? false };
  const over = replications.find((candidate) => candidate.name === name)?.over;
  return { value: over?.median ?? null, censored: over?.censored?.includes("median") ?? false };
}

/** Formats a metric's value in the only run, or its median over the seeds. */
export function formatTypical(report: Report, name: string): string {
  if (isPending(name, report)) return absentMetric("");
  const { value, censored } = typicalOf(report, name);
  return describeMetric({ name, unit: metricByName.get(name)?.unit ?? "count" }, value, censored);
}
