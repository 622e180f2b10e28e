import type { FixedConnection } from "../overlay/settings.ts";
import type { Problems } from "../problems.ts";
import { asName } from "./join.ts";
import type { NodeNames } from "./node-names.ts";
import type { DeclaredCluster } from "./schema.ts";
import type { NodePlace } from "./settings.ts";

const path = ["cluster", "start", "connections"];

/** The pairs of `cluster.start.connections`, without those of groups that start late. */
export function resolveInitialConnections(
  { connections, ids = "at-start", listen = "early" }: DeclaredCluster["start"],
  nodes: readonly NodePlace[],
  names: NodeNames,
  problems: Problems,
): FixedConnection[] {
  if (connections === undefined) return [];
  if (ids !== "at-start" || listen !== "early")
    problems.add(path, 'goes with "ids: at-start" and "listen: early": connected nodes are already members');
  const pairs = new Map<string, FixedConnection>();
  for (const [key, written] of Object.entries(connections)) {
    const at = [...path, key];
    const [clients, servers] = [names.find(asName(key), at), names.findAll(written, at)];
    if (clients.length === 1 && written.some((name) => name === clients[0]))
      problems.add(at, `node ${clients[0]} cannot be connected to itself`);
    for (const client of clients)
      for (const server of servers) if (client !== server) pairs.set(`${client} ${server}`, [client, server]);
  }
  return [...pairs.values()].filter((pair) => pair.every((id) => nodes[id - 1]?.startDelay === 0));
}
