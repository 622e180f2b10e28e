import { connectionTimers, releases } from "../../gossip/releases/versions.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { libraryPreset, nodeProtocolDefaults } from "../../node/app/defaults.ts";
import { type Timing, timingOf } from "../../node/app/platform.ts";
import type { Scenario } from "../scenario.ts";
import { type FieldPath, type WrittenMapping, writtenAt } from "../written.ts";
import { isLibraryCluster, libraryNodesOf } from "./library-nodes.ts";
import { baseRelease, type ProtocolSettings } from "./settings.ts";

/** The mappings in which a library cluster has defaults of its own. */
const mappings = [
  ["protocol"],
  ["network"],
  ["network", "keepalive"],
  ["network", "transport"],
  ["cluster", "start"],
  ["host"],
];

/** `Scenario.writtenFields`. */
export function writtenFieldsOf(tree: WrittenMapping, groups: readonly { readonly name: string }[]): string[] {
  const fieldsAt = (path: FieldPath, prefix: FieldPath) => {
    const mapping = writtenAt(tree, path);
    return mapping?.kind === "mapping" ? [...mapping.entries.keys()].map((key) => [...prefix, key].join(".")) : [];
  };
  return [
    ...mappings.flatMap((path) => fieldsAt(path, path)),
    ...groups.flatMap(({ name }, index) => fieldsAt(groupProtocolPath(index), groupProtocolPath(name))),
  ].sort();
}

const groupProtocolPath = (group: string | number): FieldPath => ["cluster", "groups", group, "protocol"];

/** Gives a library cluster the defaults of `Gossip.start`, wherever its author has written nothing. */
export function withLibraryDefaults(scenario: Scenario): Scenario {
  const { cluster, network, writtenFields } = scenario;
  if (writtenFields === undefined || "options" in scenario.protocol || !isLibraryCluster(scenario)) return scenario;
  const timing = timingOf(assertDefined(libraryNodesOf(scenario)).failureTimeout);
  const unwritten: Unwritten = (defaults, ...paths) => {
    const isFree = ([name]: [string, unknown]) =>
      paths.every((path) => !writtenFields.includes([...path, name].join(".")));
    return Object.fromEntries(Object.entries(defaults).filter(isFree)) as typeof defaults;
  };
  const protocol = protocolOf(scenario.protocol, timing, (defaults) => unwritten(defaults, ["protocol"]));
  const groupReleases = scenario.groupReleases.map((own) => {
    const path = groupProtocolPath(own.group);
    return {
      ...own,
      protocol: protocolOf(own.protocol, timing, (defaults) => unwritten(defaults, ["protocol"], path)),
    };
  });
  const { connectTimeout } = connectionTimers[baseRelease(protocol.preset)];
  const at = ["network", "keepalive"];
  const { heartbeat } = { ...network.keepalive, ...unwritten({ heartbeat: timing.ping }, at) };
  const { silence } = { ...network.keepalive, ...unwritten({ silence: Math.max(timing.silence, 2 * heartbeat) }, at) };
  const keepalive = { heartbeat: Math.min(heartbeat, silence), silence };
  const compression = network.transport.kind === "none" ? "none" : "snappy";
  const transport = { ...network.transport, ...unwritten({ compression } as const, ["network", "transport"]) };
  const start = { ...cluster.start, ...unwritten({ ids: "at-start" as const }, ["cluster", "start"]) };
  // A real node has no `addressFile` by default. A cluster that starts as a restart needs one.
  const disk = unwritten({ persistAddresses: start.as !== "new" }, ["host"]);
  return {
    ...scenario,
    host: { ...scenario.host, ...disk },
    cluster: { ...cluster, start },
    network: { ...network, keepalive, transport, ...unwritten({ connectTimeout }, ["network"]) },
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
    host: { persistAddresses: scenario.host.persistAddresses },
    "network.keepalive": network.keepalive,
    "network.transport": { compression: network.transport.compression },
    "cluster.start": as === "new" ? { ids, listen } : { listen },
  };
  const options = byPath[path];
  return options !== undefined && isLibraryCluster(scenario) ? { preset: "Gossip.start", options } : null;
}

/** Leaves out the defaults that are written under any of the paths. The result is meant to be spread. */
type Unwritten = <Defaults extends object>(defaults: Defaults, ...paths: FieldPath[]) => Defaults;

function protocolOf(given: ProtocolSettings, timing: Timing, unwritten: Unwritten): ProtocolSettings {
  const { preset } = { ...given, ...unwritten<Pick<ProtocolSettings, "preset">>({ preset: libraryPreset }) };
  const release = baseRelease(preset);
  const settings = {
    ...given,
    preset,
    ...unwritten({ ...releases[release], ...nodeProtocolDefaults(release, timing) }),
  };
  // Changed stamps alone say nothing to a peer that replaces what it knew.
  return settings.resend === "replace" ? { ...settings, highWaterStamps: "full" } : settings;
}
