import { maxRegions, regionsOf } from "../../gossip/policy/regional/overlay.ts";
import { regionalDefaults } from "../../gossip/policy/regional/settings.ts";
import type { BackgroundOptions } from "../../gossip/releases/background-options.ts";
import { backgrounds } from "../../gossip/releases/versions.ts";
import { millisecond } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import { strandedMembers } from "../cluster/founder.ts";
import { formatIds } from "../cluster/node-words.ts";
import { filledIn, tiersOfGroups } from "../cluster/placeholders.ts";
import { overlayParts } from "../overlay/graph.ts";
import { lateNodes, lostInfos } from "../remarks.ts";
import type { Scenario } from "../scenario.ts";
import { show } from "../written.ts";
import { longestRoundTrip } from "./longest-round-trip.ts";
import { policiesOf } from "./policy.ts";
import { hasFirstRange } from "./range-layout.ts";
import { needsSentinel } from "./sentinel.ts";
import { type BackgroundSettings, cockroachSettings, startingSettings } from "./settings.ts";

export function cockroachRemarks(scenario: Scenario): string[] {
  return [
    ...(scenario.cluster.overlay === undefined
      ? [...separateParts(scenario), ...strandedNodes(scenario)]
      : overlayRemarks(scenario)),
    ...lateNodes(scenario),
    ...slowPaths(scenario),
    ...lostInfos(scenario),
    ...lostClients(scenario),
    ...(needsSentinel(scenario) ? [withoutSentinel(scenario)] : []),
    ...(scenario.cluster.initialReplicas && !hasFirstRange(scenario)
      ? [`cluster.start.replicas is ignored: no leaseholder publishes the sentinel`]
      : []),
    ...idleBackground(scenario),
    ...policyRemarks(scenario),
  ];
}

/** Options of what nodes gossip by themselves that do nothing, in the whole cluster or in a group. */
function idleBackground({ workload, groupReleases }: Scenario): string[] {
  const all = [...workload, ...groupReleases.map(({ background }) => background)];
  const found = all.flatMap((item) => (item !== null && "use" in item ? idleOptions(item) : []));
  return [...new Set(found)];
}

/** An overlay in several parts, and settings that a fixed overlay ignores or is slow with. */
function overlayRemarks({ cluster: { overlay, join, start, nodes } }: Scenario): string[] {
  const parts = overlay === undefined ? [] : overlayParts(overlay, nodes.length);
  const isUsualJoin = join.kind === "nodes" && join.nodes.join() === "1";
  return [
    ...(parts.length < 2 ? [] : [`the overlay has ${formatParts(parts)}`]),
    ...(isUsualJoin ? [] : [`cluster.join is ignored: the overlay is fixed`]),
    ...(start.ids === "at-start"
      ? []
      : [
          `nodes without an id relay nothing, so the overlay may take a redial for each hop from node 1; \`cluster.start.ids: at-start\` avoids that`,
        ]),
  ];
}

/** Join lists with which the nodes can never form one cluster. */
function separateParts({ cluster: { join, nodes, initialConnections } }: Scenario): string[] {
  if (join.kind !== "lists" || initialConnections !== undefined) return [];
  const connections = join.lists.flatMap((known, index) => known.map((id) => [index + 1, id] as const));
  // Nodes of another cluster are to stay apart.
  const isOfFirst = (id: number) => nodes[id - 1]?.cluster === nodes[0]?.cluster;
  const all = overlayParts({ connections }, nodes.length).map((ids) => ids.filter(isOfFirst));
  const parts = all.filter(({ length }) => length > 0);
  return parts.length < 2 ? [] : [`the join lists leave ${formatParts(parts)}`];
}

function formatParts(parts: readonly (readonly number[])[]): string {
  const shown = parts.slice(0, 3).map((ids) => formatIds(ids, 3));
  return `${parts.length} parts that cannot reach each other: nodes ${shown.join("; ")}${parts.length > 3 ? "; …" : ""}`;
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
  const [a, b, trip] = [show(sites[from]), show(sites[to]), formatDuration(time)];
  if (time >= connectTimeout)
    return [
      `a round trip between ${a} and ${b} takes ${trip}, longer than network.connectTimeout (${formatDuration(connectTimeout)}): no connection comes up`,
    ];
  if (time + keepalive.heartbeat <= keepalive.silence) return [];
  return [
    `a round trip between ${a} and ${b} takes ${trip}: together with the heartbeat interval, that is longer than network.keepalive.silence (${formatDuration(keepalive.silence)}), so healthy connections time out`,
  ];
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
    `stores never publish early: "storeSpacing" is ${spacing}, and they publish every ${interval} anyway`,
  ];
}

function publishesEarly({ storeChangeInterval, storeQueries }: BackgroundSettings): boolean {
  return Number.isFinite(storeChangeInterval) || storeQueries > 0;
}

/** Settings without their policy, and clusters that the regional policy does not suit. */
function policyRemarks(scenario: Scenario): string[] {
  const settings = startingSettings(scenario);
  if (!policiesOf(scenario).has("regional")) {
    const idle = Object.keys(regionalDefaults).filter((name) => settings.some((own) => name in own));
    return idle.map((name) => `"${name}" does nothing without \`policy: regional\``);
  }
  const regions = sitesOfRegions(scenario);
  const timeout = Math.min(...settings.map(({ linkTimeout = regionalDefaults.linkTimeout }) => linkTimeout));
  return [...wideRegion(scenario, regions), ...smallRegions(scenario, regions), ...shortTimeout(scenario, timeout)];
}

/** What the lack of a sentinel does under the scenario's policies. */
function withoutSentinel(scenario: Scenario): string {
  const policies = policiesOf(scenario);
  const isMixed = policies.size > 1;
  const saying = (effect: string): string =>
    `nobody publishes "sentinel", so ${effect}; \`cluster.autoSentinel: true\` publishes it`;
  const stall = "assume that they are cut off and never stop dialling";
  const mayStall = `${stall}, unless the policy's \`bootstraps\` decides otherwise`;
  if (policies.has("shipped"))
    return isMixed ? saying(`nodes with the shipped policy ${stall}`) : saying(`nodes ${stall}`);
  if (policies.has("custom"))
    return isMixed ? saying(`nodes with your policy ${mayStall}`) : saying(`nodes ${mayStall}`);
  return saying("the regional policy cannot fall back on searching for it when its overlay fails");
}

/** For each region that the policy would see, the sites of its nodes. */
function sitesOfRegions({ cluster, network }: Scenario): number[][] {
  const tiersOf = tiersOfGroups(cluster);
  const members = cluster.nodes.map((place, index) => ({
    site: place.site,
    locality: tiersOf(place.group).map(({ key, value }) => ({
      key,
      value: filledIn(value, index + 1, place, network.sites),
    })),
  }));
  return regionsOf(members).map((region) => region.map(({ site }) => site));
}

/** Zones of one region are a few milliseconds apart. */
const farApart = 20 * millisecond;

function wideRegion({ cluster, network }: Scenario, regions: readonly (readonly number[])[]): string[] {
  if (cluster.locality.length === 0 && cluster.groupLocalities === undefined) {
    return new Set(regions.flat()).size < 2
      ? []
      : [
          `nodes have no locality, so the regional policy treats all sites as one region; try \`cluster.locality: "region={site}"\``,
        ];
  }
  const wide = regions.map((sites) => longestRoundTrip(network, sites)).find(({ time }) => time >= farApart);
  if (wide === undefined) return [];
  const [from, to] = [wide.from, wide.to].map((site) => show(network.sites[site]));
  return [
    `the regional policy treats ${from} and ${to} as one region, though a round trip between them takes ${formatDuration(wide.time)}; it reads the locality's tier "region", or else the first, and distinguishes up to ${maxRegions} regions`,
  ];
}

/** The heartbeats of the mesh grow with the square of the regions, and all other traffic with that of the nodes. */
function smallRegions({ cluster: { nodes } }: Scenario, { length }: readonly unknown[]): string[] {
  if (length < 4 || nodes.length > 3 * length) return [];
  return [
    `with ${nodes.length} nodes in ${length} regions, the regional policy's mesh of roots can cost more bytes than it saves`,
  ];
}

function shortTimeout({ cluster, network }: Scenario, timeout: number): string[] {
  const sites = cluster.nodes.map(({ site }) => site);
  const { time } = longestRoundTrip(network, sites);
  if (timeout >= 1.5 * time) return [];
  return [
    `"linkTimeout" (${formatDuration(timeout)}) is less than 1.5 times the longest round trip (${formatDuration(time)}), so roots may relay infos that are already on their way`,
  ];
}
