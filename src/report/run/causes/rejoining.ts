// The two causes that come with a remedy: memberlist's defaults heal neither, and no metric points to the setting.

import { formatDuration } from "../../../kernel/units.ts";
import { isCockroachRun, type Measurements } from "../../../measure/measurements.ts";
import { formatIds } from "../../../scenario/cluster/node-words.ts";
import { fixedJoinList } from "../../../scenario/cluster/settings.ts";
import { actionOf } from "../../../scenario/faults/kinds.ts";
import { keepsMemory } from "../../../scenario/faults/settings.ts";
import type { ReportedScenario } from "../reported-scenario.ts";

/** Why membership did not return after a fault had ended; null if it did, or for another reason. */
export function whyNotRejoined(run: Measurements, scenario: ReportedScenario): string | null {
  if (isCockroachRun(run) || !scenario.cluster.descriptors || run.membership.complete) return null;
  return lostSeeds(run, scenario) ?? purgedMembers(run, scenario);
}

/** A node that returns while none of its seeds is up has nobody to join, and founds a second cluster. */
function lostSeeds(run: Measurements, { cluster: { join, overlay }, faults }: ReportedScenario): string | null {
  if (overlay !== undefined || join.kind === "random" || "dns" in join) return null;
  const outages = run.faults.flatMap(({ from, to, recovery, impact }) => {
    const fault = faults[impact?.source ?? -1];
    if (!impact || !fault || actionOf(fault) !== "stops" || keepsMemory(fault)) return [];
    const drain = fault.kind === "stop" ? fault.drain : 0;
    return impact.nodes.map((node) => ({ node, from: from - drain, to, recovery }));
  });
  const isDown = (id: number, time: number) =>
    outages.some(({ node, from, to }) => node === id && from <= time && time <= (to ?? time));
  for (const { node, to, recovery } of outages) {
    const seeds = fixedJoinList(join, node, run.nodes);
    if (to === null || recovery?.membership !== null || !seeds.every((seed) => isDown(seed, to))) continue;
    const others = seeds.filter((seed) => seed !== node);
    const why = others.length === 0 ? "it has no seed but itself" : `all its seeds (${formatIds(seeds, 3)}) were down`;
    return `node ${node} returned at ${formatDuration(to)} with nobody to join, since ${why}; name more seeds in \`cluster.join\`, or use \`{ dns: all }\``;
  }
  return null;
}

/** The sides of a long partition have purged each other by the time that it ends. */
function purgedMembers({ faults, membership }: Measurements, { protocol }: ReportedScenario): string | null {
  const lost = membership.changes.at(-1)?.time;
  if (!("options" in protocol) || lost === undefined) return null;
  const { rejoinInterval, reconnectInterval, gossipToTheDeadTime, delegate } = protocol.options;
  const cut = faults.findLast(({ from, to, impact }) => {
    const isLong = to !== null && to - Math.max(from, lost) > Number(gossipToTheDeadTime);
    return isLong && impact?.detection.severs && impact.nodes.length === 0;
  });
  if (cut === undefined || rejoinInterval !== 0 || reconnectInterval !== 0) return null;
  const remedy = delegate === "serf" ? "use the preset `serf-lan`, which reconnects" : "set `protocol.rejoinInterval`";
  return `the ${cut.words} outlasted \`protocol.gossipToTheDeadTime\`, after which nobody contacts a dead member; ${remedy}`;
}
