import { maxOrNull, mean, meanBy } from "../../../kernel/sum.ts";
import type { Duration } from "../../../kernel/time.ts";
import { formatBytes, formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { visibleLine } from "../../../report/safe-text.ts";
import { columns, width, wrap } from "../../../report/text-layout.ts";
import { type ObservedCluster, type ObservedNode, publishingInterval, tidied } from "../cockroach/cluster.ts";
import { formatValue } from "../cockroach/decoded-value.ts";

/** A real cluster in a few lines: its size, and what it publishes. Ends with a newline. */
export function clusterSummary(cluster: ObservedCluster): string {
  const { nodes, infos, connections, skipped, assumed } = cluster;
  const size = [
    countOf(nodes.length, "node"),
    countOf(infos.length, "info"),
    countOf(connections.length, "connection"),
  ];
  const notes = [...skipped.map((line) => `not used: ${line}`), ...assumed.map((line) => `assumed: ${line}`)];
  return textOf([
    size.join(", "),
    ...notes.flatMap((line) => wrap(visibleLine(line, 310), width - 2).map((part) => `  ${part}`)),
    ...kindLines(cluster),
  ]);
}

/** All that was observed: nodes, connections, and what each info says. Ends with a newline. */
export function clusterInFull(cluster: ObservedCluster): string {
  const { nodes, connections, infos, clusterId } = cluster;
  const edges = connections.map(({ client, server }) => `n${client} -> n${server}`);
  const longestKey = infos.reduce((most, { key }) => Math.max(most, Math.min(key.length, 30)), 0);
  return textOf([
    ...(clusterId === null ? [] : [`cluster ${clusterId}`]),
    clusterSummary(cluster).trimEnd(),
    ...(nodes.length === 0 ? [] : ["", "nodes", ...nodes.map(nodeLine)]),
    ...(edges.length === 0
      ? []
      : ["", "connections, from who dialled", ...wrap(edges.join(", "), width - 2).map((line) => `  ${line}`)]),
    ...(infos.length === 0 ? [] : ["", "values"]),
    ...infos.map((info) => `  ${visibleLine(info.key, 60).padEnd(longestKey)}  ${visibleLine(formatValue(info), 300)}`),
  ]);
}

/** All infos whose keys differ only in the number at their end. */
interface KeyKind {
  /** `store:*`, or the key itself. */
  readonly pattern: string;
  readonly count: number;
  /** Mean bytes of a value, rounded. */
  readonly size: number;
  /** How often each is published, in the mean of those of which several versions were seen; null where none was. */
  readonly interval: Duration | null;
  /** The longest; infinity for no expiry, null if unknown. */
  readonly ttl: Duration | null;
  /** The most connections that one had crossed when it was first seen. */
  readonly maxHops: number;
}

/** In the order of their patterns. */
export function keyKinds(cluster: ObservedCluster): KeyKind[] {
  const kinds = Map.groupBy(cluster.infos, ({ key }) => key.replace(/:\d+$/, ":*"));
  return [...kinds].map(([pattern, members]) => {
    const intervals = members.flatMap((info) => publishingInterval(info, cluster) ?? []);
    return {
      pattern,
      count: members.length,
      size: Math.round(meanBy(members, ({ size }) => size)),
      interval: intervals.length === 0 ? null : tidied(mean(intervals)),
      ttl: maxOrNull(members.flatMap(({ ttl }) => ttl ?? [])),
      maxHops: maxOrNull(members.map(({ hops }) => hops)) ?? 0,
    };
  });
}

function kindLines(cluster: ObservedCluster): string[] {
  const kinds = keyKinds(cluster);
  if (kinds.length === 0) return [];
  const every = cluster.isContinuous ? "published every" : "every at most";
  const orUnknown = (duration: number | null) => (duration === null ? "?" : formatDuration(duration));
  return [
    "",
    ...columns([
      ["keys", "count", "size", every, "lives", "hops"],
      ...kinds.map(({ pattern, count, size, interval, ttl, maxHops }) => [
        visibleLine(pattern, 40),
        String(count),
        formatBytes(size),
        orUnknown(interval),
        ttl === Number.POSITIVE_INFINITY ? "for ever" : orUnknown(ttl),
        String(maxHops),
      ]),
    ]),
  ];
}

function nodeLine({ id, address, buildTag, locality, stores }: ObservedNode): string {
  const tiers = locality.map(({ key, value }) => `${key}=${value}`).join();
  const storeIds = stores.length === 0 ? "" : `stores ${stores.join()}`;
  const parts = [`n${id}`.padEnd(4), address, buildTag, tiers, storeIds].filter((part) => part !== "");
  return `  ${visibleLine(parts.join("  "), 200)}`;
}

function textOf(lines: readonly string[]): string {
  return `${lines.join("\n")}\n`;
}
