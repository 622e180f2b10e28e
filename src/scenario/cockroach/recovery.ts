import { type Duration, second, type Time } from "../../kernel/time.ts";
import { lastEffectOf } from "../faults/fault-end.ts";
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
  const { cluster, network, faults } = scenario;
  const protocol = cockroachSettings(scenario);
  const { silence } = network.keepalive;
  const attempt = Math.max(protocol.bootstrapInterval, Math.round(1.25 * protocol.stallInterval));
  const { declared, automatic } = sentinelLifetimes(scenario);
  const search = overlayRepair(scenario) ?? declared + (cluster.nodes.length + 2) * attempt;
  const wayBack = 2 * silence + network.connectTimeout + search;
  const started = cluster.start.within + Math.max(...cluster.nodes.map(({ startDelay }) => startDelay));
  const from = Math.max(started, ...faults.map(lastEffectOf)) + wayBack + spread;
  // A duration that suffices without the automatic sentinel stays valid; such a run is judged at its end.
  return {
    from: Math.min(from + automatic, from <= scenario.duration ? scenario.duration : Infinity),
    wayBack: wayBack + automatic,
  };
}

/** How long the workload's sentinel and the automatic one can hide a split; 0 for none. */
function sentinelLifetimes(scenario: Scenario): Record<"declared" | "automatic", Duration> {
  const declared = scenario.workload.flatMap((item) => {
    if ("sentinelTtl" in item) return item.sentinelTtl;
    return "infos" in item ? item.infos.filter(({ key }) => key === "sentinel").map(({ ttl }) => ttl) : [];
  });
  return {
    declared: Math.max(0, ...declared.filter(Number.isFinite)),
    automatic: Math.max(0, ...autoSentinelTimers(scenario).map(({ sentinelTtl }) => sentinelTtl)),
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
