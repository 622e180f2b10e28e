// Warnings that hold for every protocol.

import { formatDuration } from "../kernel/units.ts";
import { formatIds } from "./cluster/node-words.ts";
import { lowestRate } from "./network/rates.ts";
import type { Scenario } from "./scenario.ts";
import { show } from "./written.ts";

/** Nodes that may start after the end of the run. */
export function lateNodes({ cluster: { nodes, start }, duration }: Scenario): string[] {
  const late = nodes.flatMap(({ startDelay }, index) => (startDelay + start.within >= duration ? [index + 1] : []));
  if (late.length === 0 || late.length === nodes.length) return [];
  return [`nodes ${formatIds(late, 3)} may not start before the run ends`];
}

/** Infos that are gone before they are published again. */
export function lostInfos({ workload }: Scenario): string[] {
  return workload.flatMap((item) => {
    if (!("infos" in item) || typeof item.every !== "number") return [];
    const { every } = item;
    return item.infos
      .filter(({ ttl }) => ttl < every)
      .map(
        ({ key, ttl }) =>
          `${show(key)} expires after ${formatDuration(ttl)} and is published every ${formatDuration(every)}`,
      );
  });
}

export function idleBuffer(scenario: Scenario): string[] {
  if (scenario.network.buffer === undefined || Number.isFinite(lowestRate(scenario))) return [];
  if (scenario.faults.some((fault) => fault.kind === "degrade" && Number.isFinite(fault.rate))) return [];
  return [`network.buffer does nothing without a limited rate, such as network.host.up`];
}

export function cockroachOnlyRemarks(preset: string, fields: readonly string[]): string[] {
  return fields.length === 0 ? [] : [`only for CockroachDB, and without effect on ${preset}: ${fields.join("; ")}`];
}
