import type { Time } from "../../kernel/time.ts";
import type { ProcessorLoad } from "../../simulation/processor.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { ProcessorsMeasurement } from "../measurements.ts";
import { summarize } from "../stats/statistics.ts";
import type { StateTable } from "./state-table.ts";

/** Each node's processor utilization while it was up. A shared processor counts for each of its nodes. */
export function processorsProbe(nodes: number, table: StateTable): Probe & { measurement(): ProcessorsMeasurement } {
  // The sums are indexed by node id. Each process subtracts the readings at its start, and adds those at its end.
  const [busy, up, isOpen] = [new Float64Array(nodes + 1), new Float64Array(nodes + 1), new Uint8Array(nodes + 1)];
  const earlier = new Map<number, Set<ProcessorLoad>>();
  let measured: ProcessorsMeasurement = { busy: summarize([]), backlog: summarize([]) };
  const read = (time: Time, node: number, load: ProcessorLoad, sign: 1 | -1) => {
    busy[node] = (busy[node] ?? 0) + sign * load.busy;
    up[node] = (up[node] ?? 0) + sign * time;
    isOpen[node] = Number(sign < 0);
  };
  const longestBacklog = (node: number) => {
    let longest = table.loadOf(node).backlog;
    for (const { backlog } of earlier.get(node) ?? []) longest = Math.max(longest, backlog);
    return longest;
  };
  return {
    nodeUp: (time, node, _, load) => read(time, node, load, -1),
    nodeDown(time, node) {
      if (!isOpen[node]) return;
      read(time, node, table.loadOf(node), 1);
      earlier.set(node, (earlier.get(node) ?? new Set<ProcessorLoad>()).add(table.loadOf(node)));
    },
    // The loads are read here, since they keep changing if the run goes on after its end.
    ended(time) {
      for (const node of table.started) if (isOpen[node]) read(time, node, table.loadOf(node), 1);
      const shares = table.started.map((node) => (up[node] ? Math.min(1, (busy[node] ?? 0) / up[node]) : 0));
      measured = { busy: summarize(shares), backlog: summarize(table.started.map(longestBacklog)) };
    },
    measurement: () => measured,
  };
}
