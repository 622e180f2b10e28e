import { formatBytes, formatDuration, formatPercent, formatRate } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { namesOf } from "../../../measure/faults/fault-words.ts";
import { formatIds } from "../../../scenario/cluster/node-words.ts";
import type { Join } from "../../../scenario/cluster/settings.ts";
import { faultSeries } from "../../../scenario/faults/series.ts";
import { linkEndNames } from "../../../scenario/network/regions.ts";
import type { JitterSettings, LinkLimit, TransportSettings } from "../../../scenario/network/settings.ts";
import { shippedWith } from "../../../scenario/protocol/registry.ts";
import { isCockroach } from "../../../scenario/protocol/settings.ts";
import type { Link } from "../../../scenario/sites/settings.ts";
import type { PublishedInfo } from "../../../scenario/workload/settings.ts";
import { formatQuantity } from "../../format.ts";
import { formatSeries } from "../faults/format-fault.ts";
import type { ReportedProtocol, ReportedScenario } from "../reported-scenario.ts";
import { formatReplay } from "./format-replay.ts";
import { formatOverlayFacts } from "./overlay-facts.ts";

/** The scenario's settings in a few lines for people; all of them, exactly, are in report.json. */
export function formatSettings(scenario: ReportedScenario): { readonly topic: string; readonly text: string }[] {
  const { faults, workload } = scenario;
  const lines = [
    { topic: "Cluster", text: cluster(scenario) },
    { topic: "Network", text: network(scenario) },
    { topic: "Protocol", text: protocol(scenario) },
    { topic: "Workload", text: listed(workload.map(workloadItem)) },
  ];
  if (faults.length > 0) lines.push({ topic: "Faults", text: listed(formatFaults(scenario)) });
  if (scenario.remarks.length > 0) lines.push({ topic: "Remark", text: scenario.remarks.join("; ") });
  return lines;
}

function formatFaults(scenario: ReportedScenario): string[] {
  const names = namesOf(scenario);
  return faultSeries(scenario.faults).map((series) => formatSeries(series, scenario.faults, names));
}

function cluster(scenario: ReportedScenario): string {
  const { cluster, network, protocol, duration, stop } = scenario;
  const used = new Set(cluster.places.map(({ site }) => site)).size;
  const sites = countOf(used, network.regions ? "zone" : "site");
  const regions = network.regions ? ` in ${countOf(network.regions.length, "region")}` : "";
  const of = used < network.sites.length ? ` of ${network.sites.length}` : "";
  const until = stop === null ? "" : `, or until ${formatDuration(stop.settle)} after membership is complete`;
  return [
    `${countOf(cluster.nodes, "node")} at ${sites}${of}${regions}`,
    formatOverlayFacts(scenario) ?? formatJoin(cluster.join, !isCockroach(protocol)),
    ...(cluster.initialConnections ? [countOf(cluster.initialConnections.length, "initial connection")] : []),
    ...(cluster.descriptors || !isCockroach(protocol) ? [] : ["nodes publish no descriptors"]),
    `started within ${formatDuration(cluster.start.within)}`,
    `run for ${formatDuration(duration)}${until}`,
  ].join("; ");
}

function formatJoin(join: Join, hasDns: boolean): string {
  switch (join.kind) {
    case "nodes":
      if (hasDns && join.dns !== undefined) return `each looks up at most ${countOf(join.dns, "running node")} in DNS`;
      return `everybody knows ${nodes(join.nodes)}`;
    case "ring":
      return "joined in a ring";
    case "line":
      return "joined in a line";
    case "random":
      return `each knows ${join.count} others, drawn by seed`;
    case "lists":
      return formatLists(join.lists);
  }
}

/** Nodes that know the same stand together; where almost all differ, the list of each is in report.json. */
function formatLists(lists: readonly (readonly number[])[]): string {
  const known = lists.map((list) => (list.length === 0 ? "nobody" : nodes(list)));
  const ids = lists.map((_, index) => index + 1);
  const same = Map.groupBy(ids, (id) => known[id - 1]);
  if (same.size > 8) return "each knows a list of its own";
  return [...same].map(([whom, who]) => `${nodes(who)} ${who.length === 1 ? "knows" : "know"} ${whom}`).join(", ");
}

function network(scenario: ReportedScenario): string {
  const { network, host } = scenario;
  const { latency, jitter } = network;
  const values = latency.kind === "rows" ? latency.rows.flat() : [latency.values.min ?? 0, latency.values.max ?? 0];
  const low = formatDuration(values.reduce((a, b) => Math.min(a, b), values[0] ?? 0));
  const high = formatDuration(values.reduce((a, b) => Math.max(a, b), 0));
  return [
    `one-way latency ${low === high ? low : `${low} to ${high}`}`,
    ...(network.links === null ? [] : [formatLinks(network.links)]),
    ...network.remarks,
    formatJitter(jitter),
    ...lossAndLimits(network),
    ...formatChanges(network),
    `per host ${formatRate(network.host.up)} up and ${formatRate(network.host.down)} down`,
    ...otherHosts(scenario),
    !isCockroach(scenario.protocol) && network.transport.kind !== "none"
      ? "UDP and plain TCP"
      : transport(network.transport),
    processing(host),
  ].join("; ");
}

function formatChanges({ latencyChanges, reroute }: ReportedScenario["network"]): string[] {
  return [
    ...(latencyChanges === undefined
      ? []
      : [`${countOf(latencyChanges.count, "change")} of latencies until ${formatDuration(latencyChanges.last)}`]),
    ...(reroute === undefined ? [] : [`paths lead around a failed link after ${formatDuration(reroute)}`]),
  ];
}

function otherHosts({ network: { siteHosts = [], sites }, groupHosts = [], host }: ReportedScenario): string[] {
  const rates = ({ up, down }: { up?: number; down?: number }) => [
    ...(up === undefined ? [] : [`${formatRate(up)} up`]),
    ...(down === undefined ? [] : [`${formatRate(down)} down`]),
  ];
  const ofGroups = groupHosts.map(({ group, rates: own, processing: spent }) => {
    const differs = Object.entries(spent).some(([name, cost]) => cost !== host.processing[name as keyof typeof spent]);
    return `those of ${group}: ${[...rates(own), ...(differs ? [processing({ ...host, processing: spent })] : [])].join(", ")}`;
  });
  const shown = siteHosts.length > 3 ? [`those of ${countOf(siteHosts.length, "site")} as their file says`] : [];
  const ofSites = siteHosts.map((own) => `those at ${sites[own.site]}: ${rates(own).join(", ")}`);
  return [...(shown.length > 0 ? shown : ofSites), ...ofGroups];
}

function formatLinks(links: readonly Link[]): string {
  if (links.length === 0) return "no links";
  const latencies = links.map(({ latency }) => latency);
  const rates = links.map(({ rate }) => rate);
  const between = (values: readonly number[], format: (value: number) => string) => {
    const [low, high] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
    return low === high ? format(low) : `${format(low)} to ${format(high)}`;
  };
  const of = `of ${between(latencies, formatDuration)} and ${between(rates, formatRate)}`;
  return `along the shortest path over ${countOf(links.length, "link")} (each direction counted) ${of}`;
}

function lossAndLimits(network: ReportedScenario["network"]): string[] {
  const [{ loss, limits, buffer }, sites] = [network, linkEndNames(network)];
  const isBack = (link: LinkLimit, other: LinkLimit) =>
    link.from === other.to &&
    link.to === other.from &&
    link.rate === other.rate &&
    link.loss === other.loss &&
    JSON.stringify(link.jitter) === JSON.stringify(other.jitter);
  const hasBack = (link: LinkLimit) => link.from !== link.to && limits.some((other) => isBack(link, other));
  const links = limits
    .filter((link) => link.from <= link.to || !hasBack(link))
    .map((link) => {
      const { from, to, rate, loss, jitter } = link;
      const what = [
        ...(rate === null ? [] : [formatRate(rate)]),
        ...(loss === null ? [] : [`${formatPercent(loss)} lost`]),
        ...(jitter === undefined ? [] : [formatJitter(jitter)]),
      ].join(", ");
      const where = hasBack(link) ? `between ${sites[from]} and ${sites[to]}` : `from ${sites[from]} to ${sites[to]}`;
      return `${where} ${what}`;
    });
  const buffers = buffer
    ? [`buffers of ${"bytes" in buffer ? formatBytes(buffer.bytes) : formatDuration(buffer.time)}`]
    : [];
  return [...(loss === 0 ? [] : [`${formatPercent(loss)} of segments lost`]), ...links, ...buffers];
}

function formatJitter(jitter: JitterSettings): string {
  switch (jitter.kind) {
    case "none":
      return "no jitter";
    case "uniform":
      return `uniform jitter of ± ${formatPercent(jitter.spread)}`;
    case "normal":
      return `normal jitter with deviation ${formatPercent(jitter.deviation)}, no factor below ${formatPercent(jitter.least)}`;
    case "lognormal":
      return `log-normal jitter with sigma ${jitter.sigma}`;
    case "exponential":
      return `${formatPercent(jitter.share)} of the latency exponential`;
    case "pareto":
      return `Pareto jitter with shape ${jitter.shape}`;
    case "empirical":
      return "jitter as measured";
  }
}

function processing({ processing, processor, cores = 1, order }: ReportedScenario["host"]): string {
  const { message, info, wakeUp, wakeDelay, stream } = processing;
  const costs = { "a message": message, "an info": info, "a wake-up": wakeUp, "a stream": stream };
  const spent = Object.entries(costs).flatMap(([what, cost]) => (cost > 0 ? `${formatDuration(cost)} ${what}` : []));
  const delay = wakeDelay > 0 ? `, loops waiting ${formatDuration(wakeDelay)} for a thread` : "";
  return `processing ${spent.length === 0 ? "takes no time" : spent.join(", ")}${delay}${formatProcessors(processor, cores)}${order === "go" ? ", in Go's order" : ""}`;
}

/** Nothing where each node has a processor with one core. */
function formatProcessors(processor: "own" | "shared", cores: number): string {
  const withCores = cores > 1 ? ` with ${cores} cores` : "";
  if (processor === "shared") return `, on one processor${withCores} for all nodes`;
  return cores > 1 ? `, on processors${withCores}` : "";
}

function transport({ kind, compression, ...counted }: TransportSettings): string {
  const left = Object.entries(counted).filter(([, isCounted]) => !isCounted);
  const without = left.length === 0 || kind === "none" ? "" : `, not counting ${left.map(([name]) => name).join(", ")}`;
  return `transport ${kind}${compression === "none" ? "" : ` with ${compression}`}${without}`;
}

function protocol({ protocol, customPolicy }: ReportedScenario): string {
  if (!isCockroach(protocol)) {
    // A module's options are as written already.
    const options = protocol.module === undefined ? formatShipped(protocol) : Object.entries(protocol.options);
    const groups = (protocol.groups ?? []).map(({ group, entry, options }) =>
      [`group ${group}: ${entry}`, ...Object.entries(options).map((option) => option.join(" "))].join(", "),
    );
    return [protocol.preset, ...options.map(([name, value]) => `${name} ${value}`), ...groups].join("; ");
  }
  return [
    protocol.preset,
    protocol.policy === undefined
      ? `at most ${countOf(protocol.maxHops, "hop")}`
      : `policy ${(protocol.policy === "custom" && customPolicy?.module?.name) || protocol.policy}`,
    `high-water stamps ${protocol.highWaterStamps}`,
    `identity in ${protocol.identity.replace("-", " ")}`,
    `resend ${protocol.resend}`,
    `client infos ${protocol.clientsInterval === Number.POSITIVE_INFINITY ? "off" : `every ${formatDuration(protocol.clientsInterval)}`}`,
  ].join("; ");
}

/** The options that differ from the preset's. */
function formatShipped({ preset, options }: ReportedProtocol): [string, unknown][] {
  const usual = shippedWith(preset)?.presets[preset]?.options ?? {};
  const changed = Object.entries(options).filter(([name, value]) => value !== usual[name]);
  const specs = shippedWith(preset)?.protocol.options;
  const formats = { duration: formatDuration, size: formatBytes, share: formatPercent };
  return changed.map(([name, value]) => {
    const format = formats[specs?.[name]?.type as keyof typeof formats];
    return [name, format === undefined ? value : format(Number(value))];
  });
}

function workloadItem(item: ReportedScenario["workload"][number]): string {
  if ("replay" in item) return formatReplay(item);
  if ("module" in item)
    return `an application on every node${item.module === null ? "" : ` (\`${item.module.name}\`)`}`;
  if ("use" in item)
    return `what a real ${item.use} node publishes by itself, ${countOf(item.storesPerNode, "store")} each`;
  const every = item.every === null ? "once" : `every ${formatQuantity(item.every, formatDuration)}`;
  const burst = item.burst === null ? "" : ` ${item.burst.count} times ${formatDuration(item.burst.spacing)} apart`;
  const jitter = item.every === null || item.jitter === 0 ? "" : ` ± ${formatPercent(item.jitter)}`;
  const from =
    item.drawn === undefined ? nodes(item.from) : `${countOf(item.drawn, "random node")} of ${formatIds(item.from)}`;
  const of = item.of === null ? "" : ` for each of ${nodes(item.of)}`;
  const phase = item.phase === "random" ? " at random phases" : "";
  const infos = item.infos.map(publishedInfo).join(" and ");
  return `${infos} from ${from}${of}${burst} ${every}${jitter} from ${formatDuration(item.at)}${phase}`;
}

function publishedInfo({ key, size, ttl }: PublishedInfo): string {
  const life = ttl === Number.POSITIVE_INFINITY ? "no expiry" : `expiring after ${formatDuration(ttl)}`;
  return `\`${key}\` of ${formatQuantity(size, formatBytes)} with ${life}`;
}

function nodes(ids: readonly number[]): string {
  return `${ids.length === 1 ? "node" : "nodes"} ${formatIds(ids)}`;
}

function listed(items: readonly string[]): string {
  return items.length === 0 ? "none" : items.join("; ");
}
