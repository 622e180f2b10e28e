import { columns } from "../../../report/text-layout.ts";
import type { ConnectionHistory, ConnectionSlots, PairEvent } from "../probes/connection-history.ts";
import type { NodeLabel } from "./node-label.ts";
import { exactTime } from "./spread-text.ts";

/** Why two nodes are connected, or are not. Names the rules of src/gossip/PROTOCOL.md. */
export function connectionText(
  [a, b]: readonly [number, number],
  { events, places }: ConnectionHistory,
  label: NodeLabel,
): string {
  const state = connectedSince([a, b], events);
  const isUp = places[0] !== null && places[1] !== null;
  const end = !isUp
    ? `Not connected at the end: node ${label(places[0] === null ? a : b)} is down.`
    : state !== null
      ? `Connected since ${exactTime(state.time)}: node ${label(state.client)} is the client, node ${label(state.server)} the server.`
      : `Not connected at the end. ${reasonFor([a, b], events, label)}`;
  const full = [formatPlaces(a, places[0], label), formatPlaces(b, places[1], label)].join(". ");
  const rows = events.map(({ time, node, event, places: then }) => [
    exactTime(time),
    `node ${label(node)}`,
    formatEvent(event, node === a ? b : a, label),
    event.type === "up" || event.type === "down" ? "" : shortPlaces(then),
  ]);
  const table = rows.length === 0 ? [] : [...columns([["time", "", "", "in, out"], ...rows], "l"), "", ...legend, ""];
  return `${[`Nodes ${label(a)} and ${label(b)}`, "", ...table, end, `${full}.`].join("\n")}\n`;
}

const legend = [
  "  in, out: the node's connections and their limits. A node that looks for the cluster may dial more.",
  "  T1, V4.1 and the like are rules in src/gossip/PROTOCOL.md.",
];

interface Connected {
  readonly time: number;
  readonly client: number;
  readonly server: number;
}

/** The connection that there is at the end. */
function connectedSince([a, b]: readonly [number, number], events: readonly PairEvent[]): Connected | null {
  let current: Connected | null = null;
  for (const { time, node, event } of events) {
    if (node !== a && node !== b) continue;
    const peer = node === a ? b : a;
    if (event.type === "accepted" && event.peerId === peer) current = { time, client: peer, server: node };
    else if (event.type === "down") current = null;
    else if (event.type === "left" && current?.server === node) current = null;
  }
  return current;
}

function reasonFor([a, b]: readonly [number, number], events: readonly PairEvent[], label: NodeLabel): string {
  const last = events.findLast(
    ({ event }) => event.type === "refused" || event.type === "culled" || event.type === "hung-up",
  );
  if (last === undefined) {
    return (
      "Neither dialled the other: a node dials its join addresses (T1), a node that a full one names (M2), and the " +
      `node farthest from it, if that is beyond maxHops (M3). What nodes ${label(a)} and ${label(b)} publish reaches them over others.`
    );
  }
  const { event, node } = last;
  if (event.type === "refused")
    return `Node ${label(node)} had no space for node ${label(event.peerId)} and named node ${label(event.alternateId)} instead (V4.1).`;
  if (event.type === "culled")
    return `Node ${label(node)} closed the connection: fewest infos came over it (M4), or its policy had no use for it.`;
  return event.type === "hung-up" ? `The last connection ended: ${event.reason}.` : "";
}

const dialCauses = {
  bootstrap: "an address it was given or has learnt (T1)",
  forward: "named by a node that had no space (M2)",
  tighten: "the most distant node (M3)",
  call: "an initial connection, or a call of the program",
  policy: "its neighbour in the fixed topology, or a peer that its policy chose",
} as const;

function formatEvent(event: PairEvent["event"], other: number, label: NodeLabel): string {
  switch (event.type) {
    case "up":
      return "is up";
    case "down":
      return "is down";
    case "dialled":
      return `dials node ${label(other)}: ${dialCauses[event.cause]}`;
    case "accepted":
      return `accepts node ${label(event.peerId)} (V4.1)`;
    case "refused":
      return `has no space for node ${label(event.peerId)}, names node ${label(event.alternateId)} (V4.1)`;
    case "duplicate":
      return `refuses a second connection of node ${label(event.peerId)} (V4.1)`;
    case "left":
      return `node ${label(event.peerId)} has left`;
    case "culled":
      return `closes its connection to node ${label(event.peerId)}, the least useful one (M4)`;
    case "hung-up":
      return `its connection to node ${label(other)} has ended: ${event.reason}`;
    default:
      return event satisfies never;
  }
}

function formatPlaces(node: number, places: ConnectionSlots | null, label: NodeLabel): string {
  if (places === null) return `Node ${label(node)} is down`;
  const { incoming, maxIncoming, outgoing, maxOutgoing } = places;
  return `Node ${label(node)} has ${incoming} of ${maxIncoming} incoming and ${outgoing} of ${maxOutgoing} outgoing connections`;
}

function shortPlaces(places: ConnectionSlots | null): string {
  if (places === null) return "";
  return `${places.incoming}/${places.maxIncoming}, ${places.outgoing}/${places.maxOutgoing}`;
}
