import { sentinelKey } from "../../gossip/keys.ts";
import type { BackgroundOptions } from "../../gossip/releases/background-options.ts";
import { backgrounds } from "../../gossip/releases/versions.ts";
import type { Scenario } from "../scenario.ts";
import { fitsAny } from "../workload/published-keys.ts";
import { workloadKeys } from "./keys.ts";
import { baseRelease, startingSettings } from "./settings.ts";

/** Nodes without the sentinel are stalled for good (protocol rule Q1), except in a fixed overlay. */
export function needsSentinel(scenario: Scenario): boolean {
  const { overlay, autoSentinel } = scenario.cluster;
  return overlay === undefined && !autoSentinel && !fitsAny(sentinelKey, workloadKeys(scenario));
}

export function withAutoSentinel(scenario: Scenario): Scenario {
  return needsSentinel(scenario) ? { ...scenario, cluster: { ...scenario.cluster, autoSentinel: true } } : scenario;
}

/** The timers of the automatic sentinel, for each release that a node runs at some time. */
export function autoSentinelTimers(scenario: Scenario): Pick<BackgroundOptions, "sentinelTtl" | "leaseDuration">[] {
  if (!scenario.cluster.autoSentinel) return [];
  const presets = startingSettings(scenario).map(({ preset }) => preset);
  const upgrades = scenario.faults.flatMap((fault) => (fault.kind === "upgrade" ? fault.to : []));
  return [...presets, ...upgrades].map((release) => backgrounds[baseRelease(release)]);
}
