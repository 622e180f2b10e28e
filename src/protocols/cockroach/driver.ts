import { cockroachKinds } from "../../metrics/catalog.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Driver } from "../../simulation/driver.ts";
import { invariantsProbe } from "./invariants/invariants-probe.ts";
import type { TracedGossip } from "./probe.ts";
import { cockroachSettings } from "./scenario/settings.ts";
import { CockroachWorld } from "./world.ts";

export function cockroachDriver(scenario: Scenario): Driver {
  return {
    kinds: cockroachKinds,
    parts: [],
    metrics: {},
    // Nodes that started together publish their clients keys together.
    period: cockroachSettings(scenario).clientsInterval,
    hasOverlay: true,
    createWorld: (options) => new CockroachWorld(scenario, options),
    invariants: () => invariantsProbe(scenario),
    knowledgeOf,
  };
}

/** By the stamps that it would send, and its connections. */
function knowledgeOf({ outgoing, server, store }: TracedGossip, nodes: readonly number[]): string {
  // No node has the id 0.
  const none = store.highWater.get(0);
  const origins = nodes.filter((id) => store.highWater.get(id) !== none).length;
  const inWords = (connections: TracedGossip["outgoing"]) => {
    const ids = connections.ids().join(", ");
    return `${connections.size} of ${connections.maxSize}${ids === "" ? "" : ` (${ids})`}`;
  };
  const ends = `${inWords(server.incoming)} incoming and ${inWords(outgoing)} outgoing connections`;
  return `has infos of ${origins} ${origins === 1 ? "node" : "nodes"}, and ${ends}`;
}
