import { type Duration, second, type Time } from "../../kernel/time.ts";
import type { Distribution } from "../distribution.ts";
import type { Fault } from "../faults/settings.ts";
import { overlayDepth } from "../overlay/graph.ts";
import type { Scenario } from "../scenario.ts";
import { autoSentinelTimers } from "./sentinel.ts";
import { cockroachSettings } from "./settings.ts";

/** When a cluster must be whole again after its start and its faults. */
export interface RecoveryDeadline {
  /** Infinity for faults that never end. */
  readonly from: Time;
  /** How long separated parts of a cluster may take to reconnect. */
  readonly wayBack: Duration;
}

/**
 * How long a value may take to reach everybody in a connected network without faults, if no connection is overloaded.
 */
export const spread: Duration = 6 * second;

/**
 * By the timers of the protocol: both sides notice that a connection is dead, the sentinel runs out, and then each
 * address is tried in turn.
 */
export function recoveryOf(scenario: Scenario): RecoveryDeadline {
  const { cluster, network, workload, faults } = scenario;
  const protocol = cockroachSettings(scenario);
  const { silence } = network.keepalive;
  const attempt = Math.max(protocol.bootstrapInterval, Math.round(1.25 * protocol.stallInterval));
  const sentinels = workload.flatMap((item) => {
    if ("sentinelTtl" in item) return item.sentinelTtl;
    return "infos" in item ? item.infos.filter(({ key }) => key === "sentinel").map(({ ttl }) => ttl) : [];
  });
  const sentinel = Math.max(0, ...sentinels.filter(Number.isFinite));
  const search = overlayRepair(scenario) ?? sentinel + (cluster.nodes.length + 2) * attempt;
  const wayBack = 2 * silence + network.connectTimeout + search;
  const started = cluster.start.within + Math.max(...cluster.nodes.map(({ startDelay }) => startDelay));
  const from = Math.max(started, ...faults.map(endOf)) + wayBack + spread;
  const automatic = Math.max(0, ...autoSentinelTimers(scenario).map(({ sentinelTtl }) => sentinelTtl));
  // A duration that suffices without the automatic sentinel stays valid; such a run is judged at its end.
  return {
    from: Math.min(from + automatic, from <= scenario.duration ? scenario.duration : Infinity),
    wayBack: wayBack + automatic,
  };
}

/** Nodes of a fixed overlay search for nobody: they redial, and infos then cross its diameter. Null without one. */
function overlayRepair(scenario: Scenario): Duration | null {
  const { cluster, network } = scenario;
  const protocol = cockroachSettings(scenario);
  const { overlay, nodes, start } = cluster;
  if (overlay === undefined) return null;
  const depth = overlayDepth(overlay, nodes.length);
  const hop = network.latency.reduce((a, b) => Math.max(a, b), 0) + protocol.batchDelay;
  // A breaker may fail some dials, and nodes without an id join one hop at a time.
  const redials = 3 + (start.ids === "at-start" ? 0 : 2 * depth);
  return redials * Math.max(second, protocol.bootstrapInterval) + 2 * depth * hop;
}

/** When the last consequence of a fault is over. A node that is gone for good is none: the others are the cluster. */
function endOf(fault: Fault): Time {
  if (fault.kind === "churn") return fault.until + longestOutage(fault.down);
  const begins = fault.at + fault.within + (fault.every ?? 0) * (fault.times - 1);
  if (fault.kind === "heal") return begins;
  if ("for" in fault) return begins + fault.for + spanOf(fault);
  return begins + spanOf(fault) + ("drain" in fault ? fault.drain : 0) + (fault.restart ?? 0);
}

/** From the first node to the last, one after the other. */
function spanOf(fault: Fault): Duration {
  if (!("each" in fault)) return 0;
  const { nodes, each } = fault;
  return each * (("random" in nodes ? nodes.random : nodes.length) - 1);
}

function longestOutage(down: Duration | Distribution): Duration {
  if (typeof down === "number") return down;
  return "max" in down ? down.max : Number.POSITIVE_INFINITY;
}
