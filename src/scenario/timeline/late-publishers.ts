import type { Scenario } from "../scenario.ts";
import type { WorkloadItem } from "../workload/settings.ts";

/**
 * A node that has not started when its first update is due waits as long again. These are the parts of the workload
 * that delayed groups publish, with the time by which they begin.
 */
export function lateItems({ workload, cluster }: Pick<Scenario, "workload" | "cluster">): WorkloadItem[] {
  const { nodes, start } = cluster;
  const delays = [...new Set(nodes.map(({ startDelay }) => startDelay))].filter((delay) => delay > 0);
  return workload.flatMap((item) => {
    if (!("infos" in item)) return [];
    return delays.flatMap((delay) => {
      const started = delay + start.within;
      const from = item.from.filter((id) => nodes[id - 1]?.startDelay === delay);
      const wait = item.drawn === undefined ? item.at : 0;
      return from.length > 0 && started >= item.at ? { ...item, from, at: started + wait } : [];
    });
  });
}
