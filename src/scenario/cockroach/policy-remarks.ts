import { maxRegions, regionsOf } from "../../gossip/policy/regional/overlay.ts";
import { regionalDefaults } from "../../gossip/policy/regional/settings.ts";
import { millisecond } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import { filledIn, tiersOfGroups } from "../cluster/placeholders.ts";
import type { Scenario } from "../scenario.ts";
import { show } from "../written.ts";
import { longestRoundTrip } from "./longest-round-trip.ts";
import { policiesOf } from "./policy.ts";
import { cockroachSettings } from "./settings.ts";

/** Settings without their policy, and clusters that the regional policy does not suit. */
export function policyRemarks(scenario: Scenario): string[] {
  const settings = [cockroachSettings(scenario), ...scenario.groupReleases.map(({ protocol }) => protocol)];
  if (!policiesOf(scenario).has("regional")) {
    const idle = Object.keys(regionalDefaults).filter((name) => settings.some((own) => name in own));
    return idle.map((name) => `"${name}" does nothing without \`policy: regional\``);
  }
  const regions = sitesOfRegions(scenario);
  const timeout = Math.min(...settings.map(({ linkTimeout = regionalDefaults.linkTimeout }) => linkTimeout));
  return [...wideRegion(scenario, regions), ...smallRegions(scenario, regions), ...shortTimeout(scenario, timeout)];
}

/** What the lack of a sentinel does under the scenario's policies. */
export function withoutSentinel(scenario: Scenario): string {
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
