import type { Time } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { StateTable } from "../world/state-table.ts";

/** The state of the nodes when a run ends: the evidence for why it did not converge. */
export interface NodesAtEnd {
  readonly down: number;
  /** The number of nodes that are running, but are not yet members of the cluster. */
  readonly withoutId: number;
  readonly allStarted: boolean;
  /** The number of clusters that the nodes belong to. */
  readonly clusters: number;
  /** When the last sentinel expired under faults, or null if it did not. Without it nodes assume a partition. */
  readonly sentinelExpired: Time | null;
}

export function nodesAtEndProbe(
  { cluster: { nodes }, faults }: Scenario,
  table: StateTable,
): Probe & { measurement(): NodesAtEnd } {
  let down = nodes.length;
  let allStarted = false;
  let withoutId = 0;
  let sentinelExpiry: Time | null = null;
  const sentinel: Probe = {
    stored(_, __, info) {
      if (info.peerId === 0 && info.key === "sentinel") sentinelExpiry = Number(info.ttlStamp);
    },
  };
  return {
    // Only a fault stops the sentinel's publishers, so other runs are spared a call for each info.
    ...(faults.length > 0 ? sentinel : {}),
    startsOver() {
      allStarted = true;
    },
    ended(time) {
      const live = table.live();
      down = nodes.length - live.length;
      withoutId = live.filter((node) => table.stateOf(node).nodeId === 0).length;
      if (sentinelExpiry !== null && !(sentinelExpiry <= time)) sentinelExpiry = null;
    },
    measurement: () => ({
      down,
      withoutId,
      allStarted,
      clusters: new Set(nodes.map(({ cluster }) => cluster)).size,
      sentinelExpired: sentinelExpiry,
    }),
  };
}
