import type { Time } from "../../kernel/time.ts";
import { addressOf } from "../../simulation/address.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { TracedNode } from "../../simulation/traced.ts";

/** A stream that a server serves. It counts as open for as long as the server holds it, even if the client is gone. */
export interface OverlayEdge {
  readonly client: number;
  readonly server: number;
  readonly since: Time;
  readonly heldBy: Readonly<Record<End, boolean>>;
}

/** A connection with the times at which it opened and closed; `until` is Infinity while it is open. */
export interface PastConnection {
  readonly client: number;
  readonly server: number;
  readonly since: Time;
  readonly until: Time;
}

export function isOpenAt({ since, until }: PastConnection, time: Time): boolean {
  return since <= time && (until > time || until === Infinity);
}

export type End = "client" | "server";

/** Why an end let go. `refused` and `duplicate` mean that the server turned away a client that it had served. */
export type ReleaseReason = "closed" | "down" | "refused" | "duplicate";

interface ConnectionHooks {
  readonly opened?: (time: Time, connection: OverlayEdge) => void;
  /** Called once for each end of a connection, when that end lets go. */
  readonly released?: (time: Time, connection: OverlayEdge, end: End, why: ReleaseReason) => void;
}

interface OpenConnections
  extends Required<Pick<Probe, "borrowsMessages" | "nodeUp" | "nodeDown" | "messageReceived" | "connection">> {
  /** A node's connections that at least one end still holds. */
  of(node: number): Iterable<OverlayEdge>;
  /** The open connections, sorted by client and then by server. */
  all(): OverlayEdge[];
}

interface Tracked extends OverlayEdge {
  readonly heldBy: Record<End, boolean>;
  isAdmitted: boolean;
}

/**
 * The one definition of an open connection, for metrics, exports and the page. A server admits a client when a request
 * names its id. A client without an id is served all the same, and may never send a second request, so its connection
 * opens with its first.
 */
export function openConnections({ opened, released }: ConnectionHooks = {}): OpenConnections {
  const ofNode = new Map<number, Set<Tracked>>();
  const states = new Map<number, TracedNode>();
  /** Each client's number of streams to each address, since it may dial a server to which it is already connected. */
  const streams = new Map<number, Map<string, number>>();

  const of = (node: number): Iterable<Tracked> => ofNode.get(node) ?? [];
  const find = (client: number, server: number) => {
    for (const one of of(client)) if (one.client === client && one.server === server && one.heldBy.server) return one;
    return undefined;
  };
  const countStreams = (client: number, address: string, change: number) => {
    const counts = streams.getOrInsertComputed(client, () => new Map());
    const count = (counts.get(address) ?? 0) + change;
    if (count > 0) counts.set(address, count);
    else counts.delete(address);
    return count;
  };
  const open = (time: Time, client: number, server: number): Tracked => {
    const isHeld = streams.get(client)?.has(addressOf(server)) === true;
    const connection = { client, server, since: time, heldBy: { client: isHeld, server: true }, isAdmitted: false };
    for (const node of [client, server]) ofNode.getOrInsertComputed(node, () => new Set()).add(connection);
    opened?.(time, connection);
    return connection;
  };
  const release = (time: Time, connection: Tracked | undefined, end: End, why: ReleaseReason) => {
    if (connection === undefined || !connection.heldBy[end]) return;
    const { heldBy, client, server } = connection;
    heldBy[end] = false;
    if (!heldBy.client && !heldBy.server) for (const node of [client, server]) ofNode.get(node)?.delete(connection);
    released?.(time, connection, end, why);
    // A server does not report the end of a stream that it never admitted.
    if (end === "client" && !connection.isAdmitted) release(time, connection, "server", why);
  };

  return {
    borrowsMessages: true,
    nodeUp(_, node, state) {
      states.set(node, state);
    },
    nodeDown(time, node) {
      states.delete(node);
      streams.delete(node);
      for (const one of [...of(node)]) release(time, one, one.client === node ? "client" : "server", "down");
    },
    messageReceived(time, node, message, from) {
      if (message.kind !== "request-first" || message.nodeId !== 0) return;
      // Two nodes without ids take each other for themselves, and hang up.
      const isServed = states.get(node)?.nodeId !== 0 && streams.get(from)?.has(addressOf(node)) === true;
      if (isServed && from !== node && find(from, node) === undefined) open(time, from, node);
    },
    connection(time, node, event) {
      if (event.type === "dialled") countStreams(node, event.address, 1);
      else if (event.type === "accepted")
        (find(event.peerId, node) ?? open(time, event.peerId, node)).isAdmitted = true;
      else if (event.type === "left") release(time, find(event.peerId, node), "server", "closed");
      else if (event.type === "refused" || event.type === "duplicate") {
        const served = find(event.peerId, node);
        if (served?.isAdmitted === false) release(time, served, "server", event.type);
      } else if (event.type === "hung-up" && countStreams(node, event.address, -1) <= 0) {
        const ended = [...of(node)].filter((one) => one.client === node && addressOf(one.server) === event.address);
        for (const one of ended) release(time, one, "client", "closed");
      }
    },
    of,
    all: () =>
      [...ofNode]
        .flatMap(([node, all]) => [...all].filter(({ client, heldBy }) => client === node && heldBy.server))
        .sort((a, b) => a.client - b.client || a.server - b.server),
  };
}
