import { formatBytes, formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { formatIds } from "../../../scenario/cluster/node-words.ts";
import type { ReportedReplay } from "../reported-scenario.ts";

/**
 * `a recording of 214 infos under 23 keys, 3.4 MiB, from nodes 1–12, from 5 s to 42 s`, and how much of it does not fit
 * into the run.
 */
export function formatReplay({ replay, leftOut }: ReportedReplay): string {
  const { infos, keys, nodes, first, last, bytes } = replay;
  return [
    `a recording of ${countOf(infos, "info")} under ${countOf(keys, "key")}`,
    formatBytes(bytes),
    `from ${nodes.length === 1 ? "node" : "nodes"} ${formatIds(nodes)}`,
    `from ${formatDuration(first)} to ${formatDuration(last)}`,
    ...(leftOut === 0 ? [] : [`without ${countOf(leftOut, "info")} past the end of the run`]),
  ].join(", ");
}
