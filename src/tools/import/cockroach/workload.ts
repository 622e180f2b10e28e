import { mean } from "../../../kernel/sum.ts";
import { exactDuration, exactSize } from "../../../kernel/units.ts";
import { keyProblems } from "../../../scenario/workload/key-problems.ts";
import { show } from "../../../scenario/written.ts";
import { observedBackground, type WorkloadContext } from "./background.ts";
import { type ObservedInfo, publishingInterval, tidied } from "./cluster.ts";
import { comment, inline, scalar } from "./yaml-text.ts";

/**
 * The lines below `workload:`. Every info that was seen is either published by `use`, has an item of its own, or is
 * named in a comment.
 */
export function workloadLines(context: WorkloadContext): string[] {
  const { cluster, release } = context;
  const background = observedBackground(context);
  const { assumptions, leftOver } = background;
  // What was seen counts more than what the build suggests.
  const hasSentinel = cluster.infos.some(({ key, ttl }) => key === "sentinel" && ttl !== null);
  const patched = Object.entries(context.patched).filter(([name]) => name !== "sentinelTtl" || !hasSentinel);
  const options = { ...Object.fromEntries(patched), ...background.options };
  // A mapping even without options, so that `--set workload.0.use.storeInterval=1min` keeps the release.
  const use = inline({ version: release, ...options });
  const notes = assumptions.map((line) => comment(`assumed: ${line}`));
  return [...notes, `- use: ${use}`, ...customItems(leftOver, context)];
}

function customItems(infos: readonly ObservedInfo[], context: WorkloadContext): string[] {
  /** Infos that differ in nothing but their publisher, by a key in which `{node}` stands for it. */
  const families = new Map<string, ObservedInfo[]>();
  const lines: string[] = [];
  for (const info of infos) {
    const [problem] = keyProblems(info.key, []);
    if (problem !== undefined) {
      lines.push(comment(`left out: ${show(info.key)}, ${exactSize(info.size)}: ${problem}`));
      continue;
    }
    const suffix = `:${info.nodeId}`;
    const isOwn = info.key.endsWith(suffix) && context.idOf.has(info.nodeId);
    const key = isOwn ? `${info.key.slice(0, -suffix.length)}:{node}` : info.key;
    families.getOrInsert(key, []).push(info);
  }
  return [...lines, ...[...families].flatMap(([key, family]) => customItem(key, family, context))];
}

function customItem(key: string, infos: readonly ObservedInfo[], { cluster, idOf }: WorkloadContext): string[] {
  const from = [...new Set(infos.map(({ nodeId }) => idOf.get(nodeId) ?? 1))].sort((a, b) => a - b);
  const isEveryone = from.length === idOf.size && from.length > 1;
  const ttl = infos.reduce((most, info) => Math.max(most, info.ttl ?? Number.POSITIVE_INFINITY), 0);
  const seen = infos.flatMap((info) => publishingInterval(info, cluster) ?? []);
  const isGuessed = seen.length === 0 && Number.isFinite(ttl);
  const every = isGuessed ? ttl / 2 : seen.length === 0 ? null : mean(seen);
  const item = inline({
    key: scalar(key),
    from: isEveryone ? "all" : from.length === 1 ? from[0] : `[${from.join(", ")}]`,
    every: every === null ? undefined : exactDuration(Math.max(1, tidied(every))),
    phase: every === null ? undefined : "random",
    size: exactSize(Math.round(mean(infos.map(({ size }) => size)))),
    ttl: Number.isFinite(ttl) && ttl > 0 ? exactDuration(ttl) : undefined,
  });
  const interval = isGuessed ? ["published again after half of its time to live; one version of it was seen"] : [];
  return [...[...assumptionsOn(infos, idOf), ...interval].map((line) => comment(`assumed: ${line}`)), `- ${item}`];
}

function assumptionsOn(infos: readonly ObservedInfo[], idOf: WorkloadContext["idOf"]): string[] {
  const strangers = infos.map(({ nodeId }) => nodeId).filter((id) => !idOf.has(id));
  const gone = strangers.filter((id) => id > 0);
  const sizes = infos.map(({ size }) => size).sort((a, b) => a - b);
  const [min = 0, max = 0] = [sizes[0], sizes.at(-1)];
  return [
    ...(gone.length > 0 ? [`node 1 publishes what node ${gone.join()} did, which has left the cluster`] : []),
    ...(strangers.length > gone.length ? ["node 1 publishes this; the source does not name the publisher"] : []),
    ...(min === max ? [] : [`all values are of the mean size; they have ${min} B to ${max} B`]),
  ];
}
