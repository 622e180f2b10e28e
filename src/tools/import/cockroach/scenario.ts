import { formatCount } from "../../../kernel/units.ts";
import { maxNodes } from "../../../scenario/cluster/node-fields.ts";
import { ObservationError, type ObservedCluster } from "./cluster.ts";
import { clusterLines } from "./cluster-lines.ts";
import { siteLines } from "./latencies.ts";
import { type MeasuredSites, measuredPlacesOf, placesOf } from "./places.ts";
import { protocolLines, softwareOf } from "./software.ts";
import { workloadLines } from "./workload.ts";
import { comment, indented, scalar } from "./yaml-text.ts";

export interface ScenarioTextOptions {
  /** Lower-case letters, digits and hyphens. */
  readonly name: string;
  /** Where the observation comes from, for the reader. */
  readonly source: string;
  /** Round-trip times between the sites; null where they are to be assumed. */
  readonly rtt: MeasuredSites | null;
}

/**
 * The text of a scenario that runs as it is and behaves like the cluster that was observed: its nodes, sites, releases,
 * stores and connections, and what they publish. What the observation does not say is assumed, and named in a comment
 * that begins with "assumed". Throws `ObservationError`.
 */
export function scenarioText(cluster: ObservedCluster, { name, source, rtt }: ScenarioTextOptions): string {
  const { nodes, skipped, assumed } = cluster;
  if (nodes.length === 0) throw new ObservationError("no node is known: nothing of what was read names one");
  if (nodes.length > maxNodes) {
    throw new ObservationError(
      `a scenario has at most ${formatCount(maxNodes)} nodes, found ${formatCount(nodes.length)}`,
    );
  }
  const places = rtt === null ? placesOf(nodes) : measuredPlacesOf(nodes, rtt);
  if ("homeless" in places) {
    const example = nodes.find(({ id }) => id === places.homeless[0]);
    const locality = (example?.locality ?? []).map(({ key, value }) => `${key}=${value}`).join();
    throw new ObservationError(
      `${rtt?.file}: no site is called like the locality of node ${example?.id}, ${locality === "" ? "which has none" : JSON.stringify(locality)}; it has ${rtt?.names.slice(0, 10).join(", ")}`,
    );
  }
  const software = softwareOf(cluster);
  const idOf = new Map(nodes.map(({ id }, index) => [id, index + 1]));
  const { release, background } = software.usual;
  const duration = durationFor(nodes.length);
  return [
    comment(`A cluster of ${nodes.length} ${nodes.length === 1 ? "node" : "nodes"}, made from ${source}.`),
    "# What the source does not say is assumed; the comments name it.",
    ...skipped.map((line) => comment(`not used: ${line}`)),
    ...assumed.map((line) => comment(`assumed: ${line}`)),
    "",
    `name: ${scalar(name)}`,
    `duration: ${duration}`,
    "",
    "cluster:",
    ...indented(clusterLines(cluster, places, software, idOf), 2),
    "",
    "network:",
    "  sites:",
    ...indented(rtt === null ? siteLines(places, cluster) : [`rtt: ${JSON.stringify(rtt.file)}`], 4),
    "",
    "protocol:",
    ...indented(protocolLines(cluster, software), 2),
    "",
    "workload:",
    ...indented(workloadLines({ cluster, release, patched: background, idOf }), 2),
    "",
  ].join("\n");
}

/** A run should take seconds: its cost grows with the square of the nodes. */
function durationFor(nodes: number): string {
  if (nodes <= 30) return "60 s";
  if (nodes <= 100) return "30 s";
  return nodes <= 300 ? "10 s" : "5 s";
}
