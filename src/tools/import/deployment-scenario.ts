import { assertDefined } from "../../kernel/assert.ts";
import { sumBy } from "../../kernel/sum.ts";
import { type Duration, millisecond, minute, second } from "../../kernel/time.ts";
import { exactDuration } from "../../kernel/units.ts";
import { andMore, countOf } from "../../kernel/words.ts";
import { parseScenario } from "../../library/scenarios.ts";
import { steadyDuration } from "../../scenario/timeline/duration.ts";
import { textOf, unusedLines } from "./configuration-summary.ts";
import type { Deployment, ReadConfiguration } from "./memberlist/configuration.ts";

export const networkAssumption = "0.5 ms between zones and 0.1 ms within, without loss; processing takes no time";

/** All nodes have joined by then. */
const firstHeartbeat = 10 * second;
/** Lets a small cluster be resized to a few hundred nodes, whose push/pulls are further apart. */
const minDuration = 4 * minute;
/** A minute for the rolling restart, and time for push/pulls to repair what its gossip missed. */
const faultSpan = 150 * second;
const minFaultSpan = 90 * second;
/** The terminal lists them all. */
const maxUnused = 100;

/** The text of a scenario that runs a deployment at rest, for long enough to give a steady rate. */
export function deploymentScenario(read: ReadConfiguration, name: string, source: string): string {
  const deployment = withPlainNames(read.deployment);
  const lasting = (duration: Duration, faultAt: Duration) =>
    textOf([
      `# The gossip of ${read.program}, from ${source}.`,
      ...read.assumed.map((assumption) => `# assumed: ${assumption}`),
      `name: ${JSON.stringify(name)}`,
      ...(read.guessed.length === 0
        ? []
        : [`assumed: [${read.guessed.join(", ")}]   # every bill repeats this; delete what you have checked`]),
      `duration: ${exactDuration(duration)}`,
      ...[
        protocolLines(read),
        clusterLines(deployment),
        networkLines(deployment),
        workloadLines(deployment),
        faultLines(deployment, faultAt),
      ].flatMap((lines) => ["", ...lines]),
    ]);
  const atRest = parseScenario(lasting(minDuration, 0));
  const steady = steadyDuration(atRest);
  // The fault follows at least one whole period, so that there is a steady rate to recover to.
  const faultAt = Math.max(minDuration - faultSpan, steady - minFaultSpan, steadyDuration(atRest, undefined, 1));
  return lasting(Math.max(minDuration, faultAt + minFaultSpan), faultAt);
}

/** Names that need no quotes, and that no two groups or zones share. */
function withPlainNames({ zones, groups, ...joining }: Deployment): Deployment {
  const taken = new Set(["all", "even", "round-robin", "spread", "true", "false", "null"]);
  const unique = (wanted: string, kind: string) => {
    const word = wanted
      .toLowerCase()
      .replace(/[^a-z\d]+/g, "-")
      .slice(0, 60);
    const base = /^[a-z]/.test(word) ? word : `${kind}-${word}`;
    let name = base;
    for (let count = 2; taken.has(name); count++) name = `${base}-${count}`;
    taken.add(name);
    return name;
  };
  const sites = new Map<string | null, string>(zones.map((zone) => [zone, unique(zone, "zone")]));
  const named = groups.map((group) => {
    const zone = sites.get(group.zone) ?? null;
    return { ...group, zone, name: unique(zone === null ? group.name : `${group.name}-${zone}`, "group") };
  });
  return { zones: [...sites.values()], groups: named, ...joining };
}

function protocolLines({ preset, settings, defaults, unused }: ReadConfiguration): string[] {
  return [
    "protocol:",
    `  preset: ${preset}`,
    ...settings.map(({ option, value, from }) => `  ${option}: ${value}   # ${from.name}`),
    ...defaults.map(({ option, value, reason }) => `  ${option}: ${value}   # ${reason}`),
    ...(unused.length > 0 ? ["  # not used:"] : []),
    ...unusedLines(unused.slice(0, maxUnused)).map((line) => `  #   ${line}`),
    ...andMore(unused, maxUnused).map((line) => `  #   ${line}`),
  ];
}

function clusterLines(deployment: Deployment): string[] {
  const { groups, seeds, joinsByDns } = deployment;
  const total = sumBy(groups, ({ nodes }) => nodes);
  return [
    "cluster:",
    ...(groups.length === 1
      ? [`  nodes: ${total}   # resize with --set cluster.nodes=N`, "  placement: round-robin"]
      : groupLines(deployment)),
    joinsByDns || seeds === "all"
      ? `  join: { dns: ${seeds} }   # ${seeds === "all" ? "all" : "at most so many"} of the running nodes`
      : `  join: { ${hasLaterSeeds(groups) ? `nodes: [${seedIds(groups).join(", ")}]` : `first: ${Math.min(seeds, total)}`} }`,
    "  start: { within: 5 s, order: ids }",
  ];
}

const hasLaterSeeds = (groups: Deployment["groups"]) => groups.slice(1).some(({ seeds }) => seeds);

function seedIds(groups: Deployment["groups"]): number[] {
  return groups.flatMap(({ seeds = 0 }, index) => {
    const before = sumBy(groups.slice(0, index), ({ nodes }) => nodes);
    return Array.from({ length: seeds }, (_, offset) => before + offset + 1);
  });
}

function groupLines({ groups }: Deployment): string[] {
  return [
    "  groups:   # grow all with --set cluster.nodes=N, or resize one with --set cluster.groups.0.nodes=N",
    ...groups.map(({ name, nodes, zone }) => `    - { name: ${name}, nodes: ${nodes}, site: ${zone ?? "spread"} }`),
  ];
}

function networkLines({ zones }: Deployment): string[] {
  const latencies = zones.length === 1 ? "latency: 0.1 ms" : "latency: 0.5 ms, within: 0.1 ms";
  return [
    "network:",
    `  sites: { names: [${zones.join(", ")}], ${latencies} }`,
    "  # pricePerGB: 0.02   # what your provider charges between zones, both ends together",
    "host: { processing: { message: 0 us, info: 0 us } }",
  ];
}

function workloadLines({ groups }: Deployment): string[] {
  const items = groups.flatMap(({ name, heartbeats }) =>
    heartbeats.map(({ ring, tokens, bytes, period }) => {
      const what = `key: "${ring}:{node}", size: ${bytes} B, from: ${groups.length === 1 ? "all" : name}`;
      const again = period === 0 ? "" : `, every: ${exactDuration(period)}, phase: random`;
      return `  - { ${what}, at: ${exactDuration(firstHeartbeat)}${again} }   # ${countOf(tokens, "token")}`;
    }),
  );
  return items.length === 0 ? ["workload: []"] : ["workload:", ...items];
}

function faultLines(deployment: Deployment, faultAt: Duration): string[] {
  const { zones, groups } = deployment;
  if (sumBy(groups, ({ nodes }) => nodes) === 1) return [];
  const at = exactDuration(faultAt);
  const [home, ...others] = occupiedZones(deployment);
  const lost = zones.findLast((zone) => zone !== home && others.includes(zone));
  return [
    `# A rolling restart within a minute${lost ? ", and a lost zone. Uncomment one" : ". Uncomment it"}; double the duration for a steady rate after it.`,
    "# faults:",
    `#   - { at: ${at}, ${rollingRestart(deployment)}`,
    ...(lost ? [`#   - { at: ${at}, powerOff: ${lost} }`] : []),
  ];
}

/** Restarts the first group. Of fixed seeds, one has to stay up for the others to rejoin. */
function rollingRestart({ groups, seeds, joinsByDns }: Deployment): string {
  const { name, nodes } = assertDefined(groups[0]);
  const each = Math.max(1, Math.floor(60_000 / nodes)) * millisecond;
  const pace = `each: ${exactDuration(each)}, drain: 5 s, restart: 5 s }`;
  if (joinsByDns || seeds === "all" || seeds > nodes || hasLaterSeeds(groups) || (seeds - 1) * each >= 15 * second)
    return `stop: ${groups.length === 1 ? "all" : name}, ${pace}`;
  return `stop: ${nodes > 2 ? `2-${nodes}` : 2}, ${pace}   # not node 1: with all seeds down, the cluster would split`;
}

function occupiedZones({ groups, zones }: Deployment): string[] {
  const spread = sumBy(groups, ({ zone, nodes }) => (zone === null ? nodes : 0));
  return groups.flatMap(({ zone }) => zone ?? zones.slice(0, spread));
}
