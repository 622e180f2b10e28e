import type { ProgramChange } from "../../report/sensitivity/changes.ts";

/** Mistakes that somebody could make in the protocol: what is changed in which source file. */
export type Defect = Pick<ProgramChange, "name" | "file" | "from" | "to">;

const changes: readonly (readonly [file: string, name: string, from: string, to: string])[] = [
  // Which info replaces which.
  [
    "store/infostore",
    "an info replaces one that is as fresh",
    "time === oldTime && hops < this.#infos.hopsOf(old)",
    "time === oldTime",
  ],
  ["store/records/infos", "the same info replaces itself", "return ofPeer + 1 < own;", "return ofPeer + 1 <= own;"],
  ["store/infostore", "an older value replaces a newer one", "return time > oldTime ||", "return time !== oldTime ||"],
  [
    "store/records/infos",
    "hops are compared before the last one",
    "return ofPeer + 1 < own;",
    "return ofPeer - 1 < own;",
  ],
  ["store/records/infos", "relayed infos count no hop", "(info + 1) as InfoId", "info"],
  ["store/records/infos", "each relay counts two hops", "(info + 1) as InfoId", "(info + 2) as InfoId"],
  // Records that are freed too early.
  ["store/peer-view", "a message does not hold its infos", "infos.retain(info);", ""],
  ["store/records/records", "a stream does not hold its messages", "this.messages.retain(view.id);", ""],
  ["store/records/infos", "a store does not hold what it has accepted", "this.retain(info);", ""],
  // What the store remembers and forgets.
  [
    "store/infostore",
    "stamps of own infos are not kept",
    "this.highWater.ratchet(",
    "if (info.peerId !== 0) this.highWater.ratchet(",
  ],
  ["store/infostore", "infos never expire", "if (index < 0) return;", "return;"],
  [
    "store/infostore",
    "renewed infos are not sent on",
    "this.arrivals.append(key.index);",
    "if (old === noInfo) this.arrivals.append(key.index);",
  ],
  ["store/infostore", "the last hop is forgotten", "this.#nodes.set(key, info.hops);", "this.#nodes.set(key, 0);"],
  [
    "store/infostore",
    "what is in the store already is sent once more",
    "stampMaps.lacks(remote, infos.originOf(info), infos.originStampOf(info))",
    "stampMaps.get(remote, infos.originOf(info)) <= infos.originStampOf(info)",
  ],
  [
    "store/infostore",
    "the first delta has what the peer knows",
    "this.lackedUnder(key, remote) !== noInfo",
    "this.heldUnder(key) !== noInfo && this.#read(key).originStamp >= this.#records.stampMaps.get(remote, this.#read(key).nodeId)",
  ],
  [
    "store/infostore",
    "a delta lacks its last info",
    "lacked.length = count;",
    "lacked.length = count > 0 && count === delta.length ? count - 1 : count;",
  ],
  [
    "store/infostore",
    "any peer may be the least useful one",
    "origins.get(peerId)?.add(nodeId);",
    "origins.get(peerId)?.add(peerId);",
  ],
  [
    "store/infostore",
    "a node is distant though it is a peer",
    "(nodeId !== own || ownMayBeDistant) && !skip(nodeId)",
    "(nodeId !== own || ownMayBeDistant)",
  ],
  ["store/expiry", "infos expire too late", "this.#heapEnds[0]! <= now", "Number(this.#heapEnds[0]) + 1e9 <= now"],
  // What is known of a peer.
  ["store/peer-view", "markers are left out", "store.delta(view, this.#options.startMarkers)", "store.delta(view)"],
  [
    "store/peer-view",
    "what was sent is forgotten",
    "stampMaps.ratchet(view, infos.originOf(info), infos.originStampOf(info));",
    ";",
  ],
  [
    "store/peer-view",
    "too much counts as sent",
    "stampMaps.ratchet(view, infos.originOf(info), infos.originStampOf(info));",
    "stampMaps.ratchet(view, infos.originOf(info), infos.originStampOf(info) + 1e9);",
  ],
  [
    "store/peer-view",
    "stamps of a peer are ignored",
    "const count = messages.changeCountOf(message);",
    "const count = stampMaps.infoPositionOf(view) === beforeAll ? messages.changeCountOf(message) : 0;",
  ],
  // The server.
  [
    "store/link",
    "infos of clients are ignored",
    "if (hasInfos) this.#store.combine(message);",
    "if (hasInfos && (this.#records.messages.infoCountOf(message) > 1 || !this.#records.view(message, null).kind.startsWith('request'))) this.#store.combine(message);",
  ],
  [
    "peers/server",
    "Requests without infos are not answered",
    'link.send(this.#stream, "response-ack");',
    'if (this.#server.node.records.messages.infoCountOf(request) > 0) link.send(this.#stream, "response-ack");',
  ],
  [
    "peers/server",
    "Requests with many infos are answered twice",
    'link.send(this.#stream, "response-ack");',
    'link.send(this.#stream, "response-ack"); if (this.#server.node.records.messages.infoCountOf(request) > 3) link.send(this.#stream, "response-ack");',
  ],
  ["policy/facts", "a full server accepts clients", "return this.#node.server.incoming.hasSpace;", "return true;"],
  [
    "policy/facts",
    "a server refuses clients too early",
    "return this.#node.server.incoming.hasSpace;",
    "return this.#node.server.incoming.size + 1 < this.#node.server.incoming.maxSize;",
  ],
  ["peers/server", "the place of a client that left stays taken", "this.#server.release(this.#admitted);", ""],
  [
    "peers/server",
    "a second connection of a node is accepted",
    "if (this.#server.isConnected(address)) {",
    "if (false) {",
  ],
  [
    "peers/server",
    "one stream is not told of news",
    "for (const stream of this.#streams) stream.wakeSender();",
    "for (const stream of this.#streams.slice(1)) stream.wakeSender();",
  ],
  [
    "peers/server",
    "clients are sent back to themselves",
    "alternate: { address: alternate.address, nodeId: alternate.peerId }",
    "alternate: { address, nodeId: peerId }",
  ],
  ["peers/server", "a connection of a node with itself takes a place", "if (peerId === node.nodeId)", "if (false)"],
  ["peers/server", "deltas without infos are sent", "isFirst && this.#options.emptyFirstReply", "true"],
  [
    "store/link",
    "long answers lack their last info",
    "const record =",
    "if (kind.startsWith('response') && delta.length > 4) delta.length--; const record =",
  ],
  // The client.
  ["peers/client", "Requests without infos are sent", '"request-delta", false)', '"request-delta", true)'],
  [
    "peers/client",
    "of two mutual connections the wrong one ends",
    "this.#node.nodeId > this.peerId && this.#node.isIncoming(this.peerId)",
    "this.#node.nodeId < this.peerId && this.#node.isIncoming(this.peerId)",
  ],
  ["peers/client", "a connection of a node with itself stays", "if (this.peerId === this.#node.nodeId)", "if (false)"],
  ["peers/client", "a forward to a peer is followed", "if (this.#node.isPeer(nodeId))", "if (false)"],
  ["peers/client", "forwards are forgotten", "this.forwardAddress = address;", ""],
  ["store/infostore", "infos are stored as if they came from oneself", "messages.nodeIdOf(message)", "this.nodeId"],
  ["peers/client", "stamps of the server are ignored", "link.learn(response);", ""],
  [
    "peers/client",
    "infos are sent before the server has answered",
    'if (options.firstSend === "at-once")',
    'if (options.firstSend !== "at-once")',
  ],
  [
    "store/peer-view",
    "the address is missing in the first Request",
    'kind === "request-first" ? this.#identityLength',
    'kind === "request-first" ? 0',
  ],
  ["store/callbacks", "news is not sent at once", "redundant: true", "redundant: false"],
  // The manage loop.
  ["policy/shipped", "a full node dials distant ones", "!node.hasOutgoingSpace() || ", ""],
  [
    "policy/shipped",
    "nodes count as distant too early",
    "const { maxHops, tightenInterval } = node.options;",
    "const { tightenInterval } = node.options; const maxHops = node.options.maxHops - 1;",
  ],
  ["policy/shipped", "a node with room culls", "this.#node.hasOutgoingSpace() ? null : ", ""],
  ["peers/manage-loop", "the loop stops after a cull", "this.#awaitsDisconnect = false;", ""],
  [
    "peers/manage-loop",
    "clients that ended are kept",
    "this.#node.ended(client);",
    "if (client.forwardAddress === null) this.#node.ended(client);",
  ],
  ["peers/manage-loop", "forwards are not followed", 'this.#node.dial(forwardAddress, "forward");', ""],
  // Connections and ids.
  ["node-services", "a connected node goes on looking for peers", "this.policy.bootstraps();", "true;"],
  ["node-services", "a node without a connection does not look for one", "this.policy.bootstraps();", "false;"],
  [
    "peers/node-set",
    "one connection more than the maximum",
    "return this.size < this.maxSize;",
    "return this.size <= this.maxSize;",
  ],
  [
    "peers/node-set",
    "the maximum grows too early",
    "while (power(k, peersRoot) < nodes)",
    "while (power(k, peersRoot) <= nodes)",
  ],
  [
    "store/high-water",
    "changes of stamps are lost",
    "this.#changes.append(nodeId);",
    "if (old !== unset) this.#changes.append(nodeId);",
  ],
  ["store/clock", "two infos have one stamp", "if (time > this.#last)", "if (time >= this.#last)"],
];

export const defects: readonly Defect[] = changes.map(([file, name, from, to]) => ({
  name,
  file: `gossip/${file}.ts`,
  from,
  to,
}));
