import type { BackgroundOptions } from "../../gossip/releases/background-options.ts";
import { backgrounds } from "../../gossip/releases/versions.ts";
import { formatDuration } from "../../kernel/units.ts";
import { strandedMembers } from "../cluster/founder.ts";
import { formatIds } from "../cluster/node-words.ts";
import { overlayParts } from "../overlay/graph.ts";
import { lateNodes, lostInfos } from "../remarks.ts";
import type { Scenario } from "../scenario.ts";
import { show } from "../written.ts";
import { longestRoundTrip } from "./longest-round-trip.ts";
import { policyRemarks, withoutSentinel } from "./policy-remarks.ts";
import { needsSentinel } from "./sentinel.ts";
import type { BackgroundSettings } from "./settings.ts";
import { cockroachSettings } from "./settings.ts";

export function cockroachRemarks(scenario: Scenario): string[] {
  return [
    ...(scenario.cluster.overlay === undefined
      ? [...separateParts(scenario), ...strandedNodes(scenario)]
      : overlayRemarks(scenario)),
    ...lateNodes(scenario),
    ...slowPaths(scenario),
    ...lostInfos(scenario),
    ...lostClients(scenario),
    ...noSentinel(scenario),
    ...idleBackground(scenario),
    ...policyRemarks(scenario),
  ];
}

/** Options of what nodes gossip by themselves that do nothing, in the whole cluster or in a group. */
function idleBackground({ workload, groupReleases }: Scenario): string[] {
  const all = [...workload, ...groupReleases.map(({ background }) => background)];
  return [...new Set(all.flatMap((item) => (item !== null && "use" in item ? idleOptions(item) : [])))];
}

function noSentinel(scenario: Scenario): string[] {
  if (!needsSentinel(scenario)) return [];
  return [`nobody publishes "sentinel", so ${withoutSentinel(scenario)}; \`use\` publishes it`];
}

/** An overlay in several parts, and settings that a fixed overlay ignores or is slow with. */
function overlayRemarks({ cluster: { overlay, join, start, nodes } }: Scenario): string[] {
  const parts = overlay === undefined ? [] : overlayParts(overlay, nodes.length);
  const shown = parts.slice(0, 3).map((ids) => formatIds(ids, 3));
  const isUsualJoin = join.kind === "nodes" && join.nodes.join() === "1";
  return [
    ...(parts.length < 2
      ? []
      : [
          `the overlay has ${parts.length} parts that never hear of each other: nodes ${shown.join("; ")}${parts.length > 3 ? "; …" : ""}`,
        ]),
    ...(isUsualJoin ? [] : ["cluster.join is ignored: the overlay is fixed"]),
    ...(start.ids === "at-start"
      ? []
      : [
          "nodes without an id relay nothing, so the overlay may take a redial for each hop from node 1; `cluster.start.ids: at-start` avoids that",
        ]),
  ];
}

/** Join lists with which the nodes can never form one cluster. */
function separateParts({ cluster: { join, nodes } }: Scenario): string[] {
  if (join.kind !== "lists") return [];
  // Each node is of the part of the lowest id that it is linked to, over others too.
  const part = nodes.map((_, index) => index);
  const rootOf = (index: number): number => {
    let root = index;
    for (let above = part[root]; above !== undefined && above !== root; above = part[root]) root = above;
    return root;
  };
  for (const [index, known] of join.lists.entries()) {
    for (const id of known) {
      const [a, b] = [rootOf(index), rootOf(id - 1)];
      part[Math.max(a, b)] = Math.min(a, b);
    }
  }
  const members = new Map<number, number[]>();
  for (const [index, { cluster }] of nodes.entries()) {
    // Nodes of another cluster are to stay apart.
    if (cluster !== nodes[0]?.cluster) continue;
    const root = rootOf(index);
    members.set(root, [...(members.get(root) ?? []), index + 1]);
  }
  if (members.size < 2) return [];
  const parts = [...members.values()].slice(0, 3).map((ids) => formatIds(ids, 3));
  const shown = `${parts.join("; ")}${members.size > 3 ? "; …" : ""}`;
  return [`the join lists leave ${members.size} parts that never hear of each other: nodes ${shown}`];
}

/**
 * Nodes whose join lists do not lead to the one that makes the cluster. Parts that never hear of each other are named
 * already.
 */
function strandedNodes(scenario: Scenario): string[] {
  const { join, start, nodes } = scenario.cluster;
  if (join.kind !== "lists" || start.ids === "at-start" || separateParts(scenario).length > 0) return [];
  const clusters = [...new Set(nodes.map(({ cluster }) => cluster))];
  const stranded = clusters.flatMap((cluster) => {
    const members = nodes.flatMap((node, index) => (node.cluster === cluster ? [index + 1] : []));
    return strandedMembers(members, join.lists);
  });
  if (stranded.length === 0) return [];
  return [
    `the join lists of nodes ${formatIds(stranded, 3)} do not lead to the cluster; they join only if it dials them`,
  ];
}

/** Time limits that no packet can keep. */
function slowPaths({ network, cluster }: Scenario): string[] {
  const { sites, connectTimeout, keepalive } = network;
  const used = cluster.nodes.map(({ site }) => site);
  const { time, from, to } = longestRoundTrip(network, used);
  const path = `a round trip between ${show(sites[from])} and ${show(sites[to])} takes ${formatDuration(time)}`;
  if (time >= connectTimeout) {
    return [`${path}, longer than network.connectTimeout (${formatDuration(connectTimeout)}): no connection comes up`];
  }
  const limit = `network.keepalive.silence (${formatDuration(keepalive.silence)})`;
  return time + keepalive.heartbeat > keepalive.silence
    ? [`${path}: with the interval of heartbeats that is longer than ${limit}, so healthy connections are given up`]
    : [];
}

function lostClients(scenario: Scenario): string[] {
  const { clientsInterval, clientsTtl } = cockroachSettings(scenario);
  if (!Number.isFinite(clientsInterval) || clientsTtl >= clientsInterval) return [];
  return [
    `"gossip-clients" infos expire after ${formatDuration(clientsTtl)} and are published every ${formatDuration(clientsInterval)}`,
  ];
}

/** Options that only have an effect together with another one. */
const dependent: readonly {
  readonly options: readonly (keyof BackgroundOptions)[];
  readonly isOn: (background: BackgroundSettings) => boolean;
  readonly without: string;
}[] = [
  {
    options: ["rangesPerStore", "storeChangeRule", "storeChangeShare", "minStoreChanges", "maxStoreChanges"],
    isOn: ({ storeChangeInterval }) => Number.isFinite(storeChangeInterval),
    without: "storeChangeInterval",
  },
  { options: ["storeSpacing"], isOn: publishesEarly, without: "storeChangeInterval or storeQueries" },
  { options: ["storeQueriesSpread"], isOn: ({ storeQueries }) => storeQueries > 0, without: "storeQueries" },
  {
    options: ["tables"],
    isOn: ({ tableStatistics, droppedTables }) => Number.isFinite(tableStatistics ?? Infinity) || droppedTables > 0,
    without: "tableStatistics or droppedTables",
  },
];

/** Options of `use` that are set and do nothing; a sentence each. */
function idleOptions(background: BackgroundSettings): string[] {
  const release = backgrounds[background.use];
  const idle = dependent.flatMap(({ options, isOn, without }) =>
    isOn(background)
      ? []
      : options
          .filter((name) => background[name] !== release[name])
          .map((name) => `"${name}" of \`use\` does nothing without ${without}`),
  );
  const { storeSpacing, storeInterval } = background;
  if (!publishesEarly(background) || storeSpacing < storeInterval) return idle;
  const [spacing, interval] = [storeSpacing, storeInterval].map(formatDuration);
  return [
    ...idle,
    `stores never publish ahead of their turn: "storeSpacing" is ${spacing}, and their turn comes every ${interval}`,
  ];
}

function publishesEarly({ storeChangeInterval, storeQueries }: BackgroundSettings): boolean {
  return Number.isFinite(storeChangeInterval) || storeQueries > 0;
}
