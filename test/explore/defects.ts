import type { ProgramChange } from "../sensitivity/changes.ts";

/** Mistakes that somebody could make in the protocol: what is changed in which source file. */
export type Defect = Pick<ProgramChange, "name" | "file" | "from" | "to">;

const changes: readonly (readonly [file: string, name: string, from: string, to: string])[] = [
  // Which info replaces which.
  [
    "infostore",
    "an info replaces one that is as fresh",
    "time === oldTime && hops < this.#infos.hopsOf(old)",
    "time === oldTime",
  ],
  ["infostore", "the same info replaces itself", "return info + 1 < old;", "return info + 1 <= old;"],
  ["infostore", "an older value replaces a newer one", "return time > oldTime ||", "return time !== oldTime ||"],
  ["infostore", "hops are compared before the last one", "return info + 1 < old;", "return info - 1 < old;"],
  ["records/infos", "relayed infos count no hop", "(info + 1) as InfoId", "info"],
  ["records/infos", "each relay counts two hops", "(info + 1) as InfoId", "(info + 2) as InfoId"],
  // Records that are freed too early.
  ["peer-view", "a message does not hold its infos", "infos.retain(info);", ""],
  ["records/records", "a stream does not hold its messages", "this.messages.retain(view.id);", ""],
  ["records/infos", "a store does not hold what it has accepted", "this.retain(info);", ""],
  // What the store remembers and forgets.
  [
    "infostore",
    "stamps of own infos are not kept",
    "this.highWater.ratchet(",
    "if (info.peerId !== 0) this.highWater.ratchet(",
  ],
  ["infostore", "infos never expire", "if (index < 0) return;", "return;"],
  [
    "infostore",
    "renewed infos are not sent on",
    "this.arrivals.append(key.index);",
    "if (old === noInfo) this.arrivals.append(key.index);",
  ],
  ["infostore", "the last hop is forgotten", "this.#nodes.set(key, info.hops);", "this.#nodes.set(key, 0);"],
  [
    "infostore",
    "what is in the store already is sent once more",
    "stampMaps.lacks(remote, infos.originOf(info), infos.originStampOf(info))",
    "stampMaps.get(remote, infos.originOf(info)) <= infos.originStampOf(info)",
  ],
  [
    "infostore",
    "the first delta has what the peer knows",
    "this.#isNews(this.#held.infoAt(key), remote)",
    "this.#read(key).originStamp >= this.#records.stampMaps.get(remote, this.#read(key).nodeId)",
  ],
  [
    "infostore",
    "a delta lacks its last info",
    "lacked.length = count;",
    "lacked.length = count > 0 && count === delta.length ? count - 1 : count;",
  ],
  [
    "infostore",
    "any peer may be the least useful one",
    "origins.get(peerId)?.add(nodeId);",
    "origins.get(peerId)?.add(peerId);",
  ],
  [
    "infostore",
    "a node is distant though it is a peer",
    "(nodeId !== own || ownMayBeDistant) && !skip(nodeId)",
    "(nodeId !== own || ownMayBeDistant)",
  ],
  ["expiry", "infos expire too late", "this.#heapEnds[0]! <= now", "Number(this.#heapEnds[0]) + 1e9 <= now"],
  // What is known of a peer.
  ["peer-view", "markers are left out", "store.delta(view, this.#options.startMarkers)", "store.delta(view)"],
  [
    "peer-view",
    "what was sent is forgotten",
    "stampMaps.ratchet(view, infos.originOf(info), infos.originStampOf(info));",
    ";",
  ],
  [
    "peer-view",
    "too much counts as sent",
    "stampMaps.ratchet(view, infos.originOf(info), infos.originStampOf(info));",
    "stampMaps.ratchet(view, infos.originOf(info), infos.originStampOf(info) + 1e9);",
  ],
  [
    "peer-view",
    "stamps of a peer are ignored",
    "const count = messages.changeCountOf(message);",
    "const count = stampMaps.infoPositionOf(view) === beforeAll ? messages.changeCountOf(message) : 0;",
  ],
  // The server.
  [
    "server",
    "infos of clients are ignored",
    "if (messages.infoCountOf(request) > 0)",
    "if (messages.infoCountOf(request) > 1)",
  ],
  [
    "server",
    "Requests without infos are not answered",
    'this.#send("response-ack", emptyDelta);',
    'if (messages.infoCountOf(request) > 0) this.#send("response-ack", emptyDelta);',
  ],
  [
    "server",
    "Requests with many infos are answered twice",
    'this.#send("response-ack", emptyDelta);',
    'this.#send("response-ack", emptyDelta); if (messages.infoCountOf(request) > 3) this.#send("response-ack", emptyDelta);',
  ],
  ["server", "a full server accepts clients", "if (incoming.hasSpace) {", "if (true) {"],
  [
    "policy/facts",
    "a server refuses clients too early",
    "return this.#node.server.incoming.hasSpace;",
    "return this.#node.server.incoming.size + 1 < this.#node.server.incoming.maxSize;",
  ],
  ["server", "the place of a client that left stays taken", "this.#server.release(this.#admitted);", ""],
  ["server", "a second connection of a node is accepted", "if (this.#server.isConnected(address)) {", "if (false) {"],
  [
    "server",
    "one stream is not told of news",
    "for (const stream of this.#streams) stream.wakeSender();",
    "for (const stream of this.#streams.slice(1)) stream.wakeSender();",
  ],
  [
    "server",
    "clients are sent back to themselves",
    "alternate: { address: alternate.address, nodeId: alternate.peerId }",
    "alternate: { address, nodeId: peerId }",
  ],
  ["server", "a connection of a node with itself takes a place", "if (peerId === node.nodeId)", "if (false)"],
  [
    "server",
    "deltas without infos are sent",
    "if (delta.length === 0 && !(isFirst && this.#options.emptyFirstReply))",
    "if (delta.length === 0 && !isFirst && false)",
  ],
  [
    "server",
    "long answers lack their last info",
    "const response =",
    "if (delta.length > 4) delta.length--; const response =",
  ],
  // The client.
  ["client", "Requests without infos are sent", "if (delta.length > 0) this.#send", "this.#send"],
  [
    "client",
    "of two mutual connections the wrong one ends",
    "this.#node.nodeId > this.peerId && this.#node.isIncoming(this.peerId)",
    "this.#node.nodeId < this.peerId && this.#node.isIncoming(this.peerId)",
  ],
  ["client", "a connection of a node with itself stays", "if (this.peerId === this.#node.nodeId)", "if (false)"],
  ["client", "a forward to a peer is followed", "if (this.#node.isPeer(nodeId))", "if (false)"],
  ["client", "forwards are forgotten", "this.forwardAddress = address;", ""],
  ["infostore", "infos are stored as if they came from oneself", "messages.nodeIdOf(message)", "this.nodeId"],
  ["client", "stamps of the server are ignored", "views.learn(this.#view, response);", ""],
  [
    "client",
    "infos are sent before the server has answered",
    'if (options.firstSend === "at-once")',
    'if (options.firstSend !== "at-once")',
  ],
  [
    "peer-view",
    "the address is missing in the first Request",
    'kind === "request-first" ? this.#identityLength',
    'kind === "request-first" ? 0',
  ],
  ["callbacks", "news is not sent at once", "redundant: true", "redundant: false"],
  // The manage loop.
  ["policy/shipped", "a full node dials distant ones", "!node.hasOutgoingSpace() || ", ""],
  [
    "policy/shipped",
    "nodes count as distant too early",
    "const { maxHops, tightenInterval } = node.options;",
    "const { tightenInterval } = node.options; const maxHops = node.options.maxHops - 1;",
  ],
  ["policy/shipped", "a node with room culls", "this.#node.hasOutgoingSpace() ? null : ", ""],
  ["manage-loop", "the loop stops after a cull", "this.#awaitsDisconnect = false;", ""],
  [
    "manage-loop",
    "clients that ended are kept",
    "this.#node.ended(client);",
    "if (client.forwardAddress === null) this.#node.ended(client);",
  ],
  ["manage-loop", "forwards are not followed", 'this.#node.dial(forwardAddress, "forward");', ""],
  // Connections and ids.
  ["node-services", "a connected node goes on looking for peers", "return this.policy.bootstraps();", "return true;"],
  [
    "node-services",
    "a node without a connection does not look for one",
    "return this.policy.bootstraps();",
    "return false;",
  ],
  [
    "node-set",
    "one connection more than the maximum",
    "return this.size < this.maxSize;",
    "return this.size <= this.maxSize;",
  ],
  [
    "node-set",
    "the maximum grows too early",
    "while (power(k, peersRoot) < nodes)",
    "while (power(k, peersRoot) <= nodes)",
  ],
  [
    "high-water",
    "changes of stamps are lost",
    "this.#changes.append(nodeId);",
    "if (old !== unset) this.#changes.append(nodeId);",
  ],
  ["clock", "two infos have one stamp", "if (time > this.#last)", "if (time >= this.#last)"],
];

export const defects: readonly Defect[] = changes.map(([file, name, from, to]) => ({
  name,
  file: `gossip/${file}.ts`,
  from,
  to,
}));
