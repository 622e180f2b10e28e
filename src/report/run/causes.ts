import { formatDuration, formatPercent } from "../../kernel/units.ts";
import type { Measurements } from "../../measure/measurements.ts";
import { strandedMembers } from "../../scenario/cluster/founder.ts";
import { formatIds } from "../../scenario/cluster/node-words.ts";
import { countOf } from "../format.ts";
import type { Report } from "./report.ts";
import type { ReportedScenario } from "./reported-scenario.ts";

/** Why something never happened. */
export function causesOf(report: Report): string[] {
  return [...settledInWords(report), ...membershipInWords(report)];
}

/** Why the network never settled. */
function settledInWords({ runs, scenario }: Report): string[] {
  const restless = runs.map(({ measurements }) => measurements).filter(({ settled }) => settled.time === null);
  const [first] = restless;
  if (first === undefined) return [];
  const { connections, dissemination, endTime } = first;
  const settle = formatDuration(scenario.measure.settle);
  const changes = (["refused", "forwarded", "tightened", "culled", "failed"] as const).map((name) => ({
    name,
    count: connections[name],
  }));
  const most = changes.reduce((a, b) => (b.count > a.count ? b : a));
  const reason =
    endTime <= scenario.measure.settle
      ? "the run ended before that"
      : !dissemination.byKey.some(({ key }) => key === "sentinel")
        ? "no node publishes the sentinel, so all of them go on looking for peers"
        : `${countOf(most.count, "connection")} ${passive(most.name, most.count)}`;
  return [
    `The network never settled${ofSeeds(restless.length, runs.length)}, because connections never stayed the same for ${settle}: ${reason}.`,
  ];
}

function passive(what: string, count: number): string {
  return what === "failed" ? what : `${count === 1 ? "was" : "were"} ${what}`;
}

/** Why not every node knew every other, by what was measured; the likeliest reason first. */
function membershipInWords({ runs, scenario }: Report): string[] {
  if (!scenario.cluster.descriptors) return [];
  const lacking = runs.map(({ measurements }) => measurements).filter(({ membership }) => membership.time === null);
  const [first] = lacking;
  if (first === undefined) return [];
  return [`Membership was never complete${ofSeeds(lacking.length, runs.length)}: ${reasonFor(first, scenario)}.`];
}

function ofSeeds(count: number, all: number): string {
  return all === 1 ? "" : ` for ${count} of ${all} seeds`;
}

function reasonFor(run: Measurements, { cluster, network }: ReportedScenario): string {
  const { connections, faults, membership, dissemination } = run;
  const open = faults.find(({ to }) => to === null);
  if (open !== undefined) return `the ${open.words} lasted until the end`;
  const lists =
    cluster.join.kind === "lists"
      ? partsOf(
          cluster.join.lists.flatMap((known, index) => known.map((id) => [index + 1, id] as const)),
          run.nodes,
        )
      : 1;
  if (lists > 1) return `the join lists make ${lists} groups of nodes that do not know each other`;
  if (cluster.join.kind === "lists" && cluster.start.ids !== "at-start") {
    const members = Array.from({ length: run.nodes }, (_, index) => index + 1);
    const stranded = strandedMembers(members, cluster.join.lists);
    if (stranded.length > 0) return `the join lists of nodes ${formatIds(stranded, 3)} do not lead to the cluster`;
  }
  const latencies = network.latency.kind === "rows" ? network.latency.rows.flat() : [network.latency.values.max ?? 0];
  const roundTrip = 2 * latencies.reduce((a, b) => Math.max(a, b), 0);
  if (connections.failed > 0 && roundTrip >= network.connectTimeout)
    return `round trips of up to ${formatDuration(roundTrip)} exceed the connect timeout of ${formatDuration(network.connectTimeout)}`;
  if (!dissemination.byKey.some(({ key }) => key === "sentinel"))
    return "no node publishes the sentinel, by which nodes know that they are connected";
  const parts = partsOf(connections.overlay.edges, run.nodes);
  if (parts > 1 && network.loss >= 0.2) return `${formatPercent(network.loss)} of all packets are lost`;
  if (parts > 1)
    return `at the end the connections form ${parts} separate parts, after ${countOf(connections.failed, "failed dial")}`;
  const share = membership.series.at(-1)?.share ?? 0;
  return `${formatPercent(share)} was known when the run ended at ${formatDuration(run.endTime)}, and all nodes were connected: a longer run may complete it`;
}

/** How many parts of nodes have no edge between them. */
function partsOf(edges: readonly (readonly [number, number])[], nodes: number): number {
  const parent = Array.from({ length: nodes + 1 }, (_, node) => node);
  const rootOf = (node: number): number => {
    let root = node;
    for (let above = parent[root] ?? root; above !== root; above = parent[root] ?? root) root = above;
    parent[node] = root;
    return root;
  };
  for (const [a, b] of edges) parent[rootOf(a)] = rootOf(b);
  return parent.slice(1).filter((above, index) => above === index + 1).length;
}
