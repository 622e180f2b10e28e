import { sentinelKey } from "../../../gossip/keys.ts";
import { assertDefined } from "../../../kernel/assert.ts";
import type { ObservedCluster } from "./cluster.ts";
import { formatNodes } from "./live-nodes.ts";

/** The `join` and `start` of an imported cluster. `idOf` has the ids in the scenario by those in the cluster. */
export function startLines(cluster: ObservedCluster, idOf: ReadonlyMap<number, number>): string[] {
  const { connections } = cluster;
  const seeds = idOf.size > 3 ? "the first three" : "each other";
  const join = [
    `# assumed: nodes know ${seeds}; the source has no ${connections.length === 0 ? "connections" : "join lists"}`,
    `join: { first: ${Math.min(3, idOf.size)} }`,
  ];
  return [
    ...(idOf.size === 1 ? [] : join),
    "# The nodes of a running cluster have their ids, and can be reached.",
    "start:",
    "  ids: at-start",
    "  listen: early",
    ...replicaLines(cluster, idOf),
    ...(connections.length === 0 ? [] : connectionLines(connections, idOf)),
  ];
}

function replicaLines({ infos, rangeReplicas }: ObservedCluster, idOf: ReadonlyMap<number, number>): string[] {
  const holder = infos.find(({ key }) => key === sentinelKey)?.nodeId ?? 0;
  const replicas = [...new Set([holder, ...rangeReplicas])].flatMap((id) => idOf.get(id) ?? []);
  // Those are preferred anyway.
  if (replicas.every((id, index) => id === index + 1)) return [];
  return ["  # The first range; the first of its replicas holds the lease.", `  replicas: [${replicas.join(", ")}]`];
}

interface Peer {
  /** In the scenario. */
  readonly id: number;
  readonly servers: Peer[];
  readonly clients: Peer[];
}

function connectionLines(connections: ObservedCluster["connections"], idOf: ReadonlyMap<number, number>): string[] {
  const peers = new Map([...idOf].map(([real, id]): [number, Peer] => [real, { id, servers: [], clients: [] }]));
  for (const { client, server } of connections)
    connect(assertDefined(peers.get(client)), assertDefined(peers.get(server)));
  // Node 1 is the first that the others ask to join, so it must lead to the cluster.
  const isKnown = ({ id, servers, clients }: Peer) => id === 1 || servers.length + clients.length > 0;
  const stray = connectParts([...peers.values()].filter(isKnown));
  const joining = [...peers.values()].filter((peer) => !isKnown(peer)).map(({ id }) => id);
  return [
    "  # Each client and its servers. From there on, nodes manage their connections as usual.",
    ...(stray.length > 0
      ? [`  # assumed: the last server of ${formatNodes(stray)}; the source shows no path to the other nodes`]
      : []),
    ...(joining.length > 0
      ? [`  # assumed: a fresh join of ${formatNodes(joining)}, for which the source has no connections`]
      : []),
    "  connections:",
    ...[...peers.values()]
      .filter(({ servers }) => servers.length > 0)
      .map(({ id, servers }) => `    ${id}: [${servers.map((server) => server.id).join(", ")}]`),
  ];
}

function connect(client: Peer, server: Peer): void {
  client.servers.push(server);
  server.clients.push(client);
}

/** Every release admits this many clients. */
const minSlots = 3;

/**
 * Connects each smaller part to the largest, where it displaces no observed client. Returns the ids of the nodes that
 * dial.
 */
function connectParts(peers: readonly Peer[]): number[] {
  const [whole = [], ...others] = partsOf(peers).sort((a, b) => b.length - a.length);
  const dialling = others.map((part) => {
    const client = part.reduce((best, peer) => (peer.servers.length < best.servers.length ? peer : best));
    connect(client, assertDefined(whole.find(({ clients }) => clients.length < minSlots) ?? whole[0]));
    whole.push(...part);
    return client.id;
  });
  return dialling.sort((a, b) => a - b);
}

/** Connected components, each in breadth-first order. */
function partsOf(peers: readonly Peer[]): Peer[][] {
  const left = new Set(peers);
  const parts: Peer[][] = [];
  for (const first of peers) {
    if (!left.delete(first)) continue;
    const part = [first];
    for (const { servers, clients } of part) part.push(...[...servers, ...clients].filter((peer) => left.delete(peer)));
    parts.push(part);
  }
  return parts;
}
