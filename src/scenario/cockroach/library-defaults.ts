import { sentinelKey } from "../../gossip/keys.ts";
import { connectionTimers, releases } from "../../gossip/releases/versions.ts";
import { libraryPreset, nodeProtocolDefaults } from "../../node/app/defaults.ts";
import { type Timing, timingOf } from "../../node/app/platform.ts";
import type { Context } from "../context.ts";
import type { Scenario } from "../scenario.ts";
import { fitsAny } from "../workload/published-keys.ts";
import { applicationOf } from "../workload/settings.ts";
import type { FieldPath } from "../written.ts";
import { workloadKeys } from "./keys.ts";
import type { ProtocolSettings } from "./settings.ts";

/** Whether an application runs on library nodes of its own, and not as a guest among CockroachDB's. */
export function isLibraryCluster(scenario: Scenario): boolean {
  const item = applicationOf(scenario);
  if (item === undefined) return false;
  const workload = scenario.workload.filter((other) => other !== item);
  return !fitsAny(sentinelKey, workloadKeys({ ...scenario, workload }));
}

interface Source {
  readonly written: Context["written"];
  /** The names of `cluster.groups`, in order. */
  readonly groups: readonly string[];
}

/**
 * What each scenario's author wrote, by its nodes. Code can add an application to a finished scenario, which is plain
 * data with a digest, and cannot tell a default from a choice.
 */
const sources = new WeakMap<Scenario["cluster"]["nodes"], Source>();

/** Gives a library cluster the defaults of `Gossip.start`, wherever its author has written nothing. */
export function withLibraryDefaults(scenario: Scenario, source = sources.get(scenario.cluster.nodes)): Scenario {
  const { cluster, network } = scenario;
  const item = applicationOf(scenario);
  if (source === undefined) return scenario;
  sources.set(cluster.nodes, source);
  if (item === undefined || "options" in scenario.protocol || !isLibraryCluster(scenario)) return scenario;
  const timing = timingOf(item.failureTimeout);
  const unwritten: Unwritten = (defaults, ...paths) => {
    const isFree = ([name]: [string, unknown]) => paths.every((path) => source.written([...path, name]) === "nothing");
    return Object.fromEntries(Object.entries(defaults).filter(isFree)) as typeof defaults;
  };
  const protocol = protocolOf(scenario.protocol, timing, (defaults) => unwritten(defaults, ["protocol"]));
  const groupReleases = scenario.groupReleases.map((own) => {
    const path = ["cluster", "groups", source.groups.indexOf(own.group), "protocol"];
    return {
      ...own,
      protocol: protocolOf(own.protocol, timing, (defaults) => unwritten(defaults, ["protocol"], path)),
    };
  });
  const { connectTimeout } = connectionTimers[protocol.preset];
  const at = ["network", "keepalive"];
  const { heartbeat } = { ...network.keepalive, ...unwritten({ heartbeat: timing.ping }, at) };
  const { silence } = { ...network.keepalive, ...unwritten({ silence: Math.max(timing.silence, 2 * heartbeat) }, at) };
  const keepalive = { heartbeat: Math.min(heartbeat, silence), silence };
  const start = { ...cluster.start, ...unwritten({ ids: "at-start" as const }, ["cluster", "start"]) };
  return {
    ...scenario,
    cluster: { ...cluster, start },
    network: { ...network, keepalive, ...unwritten({ connectTimeout }, ["network"]) },
    protocol,
    groupReleases,
  };
}

/** What a library cluster has in the mapping at a path, for printing it with its defaults; null elsewhere. */
export function libraryDefaultsAt(path: string, scenario: Scenario): { preset: string; options: object } | null {
  const { protocol, network, cluster } = scenario;
  const { ids, listen, as } = cluster.start;
  const byPath: Record<string, object> = {
    protocol,
    "network.keepalive": network.keepalive,
    "cluster.start": as === "new" ? { ids, listen } : { listen },
  };
  const options = byPath[path];
  return options !== undefined && isLibraryCluster(scenario) ? { preset: "Gossip.start", options } : null;
}

/** Leaves out the defaults that are written under any of the paths. The result is meant to be spread. */
type Unwritten = <Defaults extends object>(defaults: Defaults, ...paths: FieldPath[]) => Defaults;

function protocolOf(given: ProtocolSettings, timing: Timing, unwritten: Unwritten): ProtocolSettings {
  const { preset } = { ...given, ...unwritten({ preset: libraryPreset }) };
  const settings = { ...given, preset, ...unwritten({ ...releases[preset], ...nodeProtocolDefaults(preset, timing) }) };
  // Changed stamps alone say nothing to a peer that replaces what it knew.
  return settings.resend === "replace" ? { ...settings, highWaterStamps: "full" } : settings;
}
