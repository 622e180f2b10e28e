import type { ProgramChange } from "../sensitivity/changes.ts";

/** Mistakes that somebody could make in the protocol: what is changed in which source file. */
export type Defect = Pick<ProgramChange, "name" | "file" | "from" | "to">;

const changes: readonly (readonly [file: string, name: string, from: string, to: string])[] = [
  // Which info replaces which.
  [
    "infostore",
    "an info replaces one that is as fresh",
    "time === old.record.time && hops < old.hops",
    "time === old.record.time",
  ],
  ["infostore", "the same info replaces itself", "return hops < old.hops;", "return hops <= old.hops;"],
  [
    "infostore",
    "an older value replaces a newer one",
    "return time > old.record.time ||",
    "return time !== old.record.time ||",
  ],
  ["infostore", "hops are compared before the last one", "replaces(record, hops + 1,", "replaces(record, hops - 1,"],
  ["infostore", "relayed infos count no hop", "this.#store(info.relayed(peerId));", "this.#store(info);"],
  ["info", "each relay counts two hops", "? this.hops + 1 :", "? this.hops + 2 :"],
  // What the store remembers and forgets.
  [
    "infostore",
    "stamps of own infos are not kept",
    "this.highWater.ratchet(info.record);",
    "if (info.peerId !== 0) this.highWater.ratchet(info.record);",
  ],
  ["infostore", "infos never expire", "this.#expiry.watch(key, ttlStamp);", ""],
  [
    "infostore",
    "renewed infos are not sent on",
    "this.arrivals.append(info);",
    "if (old === null) this.arrivals.append(info);",
  ],
  ["infostore", "the last hop is forgotten", "this.#nodes.set(key, info.hops);", "this.#nodes.set(key, 0);"],
  [
    "infostore",
    "what is in the store already is sent once more",
    "remote.lacks(info.nodeId, info.originStamp)",
    "remote.get(info.nodeId) <= info.originStamp",
  ],
  [
    "infostore",
    "the first delta has what the peer knows",
    "isNews(info, remote) ||",
    "info.originStamp >= remote.get(info.nodeId) ||",
  ],
  [
    "infostore",
    "a delta lacks its last info",
    "if (count === infos.length) return infos;",
    "if (count === infos.length) return infos.slice(0, -1);",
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
  [
    "peer-view",
    "markers are left out",
    "store.delta(this.#remote, this.#options.startMarkers)",
    "store.delta(this.#remote)",
  ],
  ["peer-view", "what was sent is forgotten", "this.#remote.ratchet(info.nodeId, info.originStamp);", ";"],
  [
    "peer-view",
    "too much counts as sent",
    "this.#remote.ratchet(info.nodeId, info.originStamp);",
    "this.#remote.ratchet(info.nodeId, info.originStamp + 1e9);",
  ],
  [
    "peer-view",
    "stamps of a peer are ignored",
    "stamps.mergeInto(this.#remote);",
    "if (!this.#infoReader.isOpen) stamps.mergeInto(this.#remote);",
  ],
  // The server.
  ["server", "infos of clients are ignored", "if (request.delta.length > 0)", "if (request.delta.length > 1)"],
  [
    "server",
    "Requests without infos are not answered",
    'this.#send("response-ack", noInfos);',
    'if (request.delta.length > 0) this.#send("response-ack", noInfos);',
  ],
  [
    "server",
    "Requests with many infos are answered twice",
    'this.#send("response-ack", noInfos);',
    'this.#send("response-ack", noInfos); if (request.delta.length > 3) this.#send("response-ack", noInfos);',
  ],
  ["server", "a full server accepts clients", "if (incoming.hasSpace) {", "if (true) {"],
  [
    "server",
    "a server refuses clients too early",
    "if (incoming.hasSpace) {",
    "if (incoming.size + 1 < incoming.maxSize) {",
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
    "long answers lack their first info",
    "const stamps = this.#view.stampsToSend();",
    "const stamps = this.#view.stampsToSend(); if (delta.length > 4) delta = delta.slice(1);",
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
  ["client", "a forward to a peer is followed", "if (this.#node.isPeer(nodeId)) {", "if (false) {"],
  ["client", "forwards are forgotten", "this.forwardAddress = address;", ""],
  [
    "client",
    "infos are stored as if they came from oneself",
    "store.combine(response.delta, response.nodeId);",
    "store.combine(response.delta, this.#node.nodeId);",
  ],
  ["client", "stamps of the server are ignored", "this.#view.learn(response.stamps);", ""],
  [
    "client",
    "infos are sent before the server has answered",
    'if (options.firstSend === "at-once")',
    'if (options.firstSend !== "at-once")',
  ],
  [
    "client",
    "the address is missing in the first Request",
    "const named = !this.#identified ||",
    "const named = this.#identified &&",
  ],
  ["client", "news is not sent at once", "{ redundant: true }", "{ redundant: false }"],
  // The manage loop.
  [
    "manage-loop",
    "a full node dials distant ones",
    "if (!outgoing.hasSpace || store.mostHops <= maxHops)",
    "if (store.mostHops <= maxHops)",
  ],
  [
    "manage-loop",
    "nodes count as distant too early",
    "const { maxHops, tightenInterval } = options;",
    "const { tightenInterval } = options; const maxHops = options.maxHops - 1;",
  ],
  ["manage-loop", "a node with room culls", "if (outgoing.hasSpace) return;", ""],
  ["manage-loop", "the loop stops after a cull", "this.#awaitsDisconnect = false;", ""],
  [
    "manage-loop",
    "clients that ended are kept",
    "this.#node.ended(client);",
    "if (client.forwardAddress === null) this.#node.ended(client);",
  ],
  ["manage-loop", "forwards are not followed", 'this.#node.dial(client.forwardAddress, "forward");', ""],
  // Connections and ids.
  [
    "node-services",
    "a connected node goes on looking for peers",
    "return this.outgoing.size === 0 || this.store.get(sentinelKey) === undefined;",
    "return true;",
  ],
  [
    "node-services",
    "a node without a connection does not look for one",
    "return this.outgoing.size === 0 || this.store.get(sentinelKey) === undefined;",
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
    "this.changes.append(stamped);",
    "if (old !== unset) this.changes.append(stamped);",
  ],
  ["clock", "two infos have one stamp", "if (time > this.#last)", "if (time >= this.#last)"],
];

export const defects: readonly Defect[] = changes.map(([file, name, from, to]) => ({
  name,
  file: `gossip/${file}.ts`,
  from,
  to,
}));
