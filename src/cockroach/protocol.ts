import { countOf } from "../kernel/words.ts";
import { cockroachDeclarations } from "../scenario/cockroach/registration.ts";
import { cockroachSettings } from "../scenario/cockroach/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { ProtocolCode } from "../simulation/code.ts";
import type { SystemProtocol } from "../simulation/system.ts";
import { CockroachCluster, type CockroachPlugins } from "./cluster.ts";
import { invariantsProbe } from "./invariants/invariants-probe.ts";
import type { TracedGossip } from "./probe.ts";
import { dropFreeJobs } from "./stream-adapters.ts";

export function cockroachCode(scenario: Scenario, plugins: CockroachPlugins = {}): ProtocolCode {
  return {
    protocol: cockroachDeclarations,
    options: { ...cockroachSettings(scenario) },
    load: (run) => protocolOf(new CockroachCluster(run, plugins)),
    failure: (error) => error,
    // The scenario's transport is gRPC as it is.
    transport: plugins.outside?.network ?? {},
    hasOverlay: true,
    watch: () => invariantsProbe(scenario),
    knowledgeOf,
  };
}

/**
 * The options of a node are those of its machine's release, which groups and upgrades set apart from the scenario's.
 */
function protocolOf(cluster: CockroachCluster): SystemProtocol {
  return {
    ...cockroachDeclarations,
    boot: (host) => cluster.boot(host),
    start: (host) => cluster.start(host.id),
    hasId: (node) => cluster.hasId(node),
    workload: (item, random) => cluster.workload(item, random),
    impliedWorkload: cluster.impliedWorkload,
    upgrade: (node, to, policy) => cluster.upgrade(node, to, policy),
    faultChanged: (effect, isActive) => cluster.faultChanged(effect, isActive),
    inspect: (node) => cluster.inspect(node),
    finish: dropFreeJobs,
  };
}

/** By the stamps that it would send, and its connections. */
function knowledgeOf({ outgoing, server, store }: TracedGossip, nodes: readonly number[]): string {
  // No node has the id 0.
  const none = store.highWater.get(0);
  const origins = nodes.filter((id) => store.highWater.get(id) !== none).length;
  const format = (connections: TracedGossip["outgoing"]) => {
    const ids = connections.ids().join(", ");
    return `${connections.size} of ${connections.maxSize}${ids === "" ? "" : ` (${ids})`}`;
  };
  const ends = `${format(server.incoming)} incoming and ${format(outgoing)} outgoing connections`;
  return `has infos of ${countOf(origins, "node")}, and ${ends}`;
}
