import type { Time } from "../../../kernel/time.ts";
import { addressOf } from "../../../simulation/address.ts";
import type { Probe } from "../../../simulation/trace.ts";
import type { OverlayEvent, OverlayNode, TracedNode } from "../../../simulation/traced.ts";

/** What happened between two nodes, as far as it decides whether they are connected. Plain data. */
export interface ConnectionHistory {
  /** The events that concern the pair, in order of time. */
  readonly events: readonly PairEvent[];
  /** The connection slots of the two nodes at the end of the run, or null for a node that was down. */
  readonly places: readonly [ConnectionSlots | null, ConnectionSlots | null];
}

export interface PairEvent {
  readonly time: Time;
  /** The node at which the event happened: one of the pair, or a third that forwarded one of them to the other. */
  readonly node: number;
  readonly event: OverlayEvent | { readonly type: "up" | "down" };
  /** The node's connection slots after the event; null when it is down. */
  readonly places: ConnectionSlots | null;
}

/** How many connections a node has each way, and the maximum that it keeps to. */
export interface ConnectionSlots {
  readonly incoming: number;
  readonly maxIncoming: number;
  readonly outgoing: number;
  readonly maxOutgoing: number;
}

function hasSlots(node: TracedNode): node is OverlayNode {
  return "outgoing" in node;
}

export function connectionProbe(pair: readonly [number, number]): Probe & { history(): ConnectionHistory } {
  const [a, b] = pair;
  const events: PairEvent[] = [];
  const states = new Map<number, OverlayNode>();
  const placesOf = (node: number): ConnectionSlots | null => {
    const state = states.get(node);
    if (state === undefined) return null;
    const { outgoing, server } = state;
    return {
      incoming: server.incoming.size,
      maxIncoming: server.incoming.maxSize,
      outgoing: outgoing.size,
      maxOutgoing: outgoing.maxSize,
    };
  };
  const add = (time: Time, node: number, event: PairEvent["event"]) =>
    events.push({ time, node, event, places: placesOf(node) });
  const peerOf = (node: number) => (node === a ? b : node === b ? a : null);
  const isApplicable = (node: number, event: OverlayEvent): boolean => {
    const peer = peerOf(node);
    if (event.type === "dialled") return peer !== null && event.address === addressOf(peer);
    if (event.type === "hung-up") return peer !== null && (event.peerId === peer || event.address === addressOf(peer));
    if (event.peerId === peer) return true;
    // A refusal also concerns the pair if it forwards one of them to the other.
    return event.type === "refused" && peerOf(event.peerId) === event.alternateId;
  };
  return {
    nodeUp(time, node, state) {
      if (hasSlots(state)) states.set(node, state);
      if (peerOf(node) !== null) add(time, node, { type: "up" });
    },
    nodeDown(time, node) {
      states.delete(node);
      if (peerOf(node) !== null) add(time, node, { type: "down" });
    },
    connection(time, node, event) {
      if (isApplicable(node, event)) add(time, node, event);
    },
    history: () => ({ events, places: [placesOf(a), placesOf(b)] }),
  };
}
