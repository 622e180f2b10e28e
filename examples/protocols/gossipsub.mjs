// @ts-check
// libp2p's gossipsub 1.2, written from its specification (github.com/libp2p/specs, pubsub/gossipsub).
//
// All nodes subscribe to one topic. A node forwards each message to a few of its peers, its mesh, which a heartbeat
// keeps between D_low and D_high with GRAFT and PRUNE. It tells some other peers what it has (IHAVE), so that they can
// ask for what they missed (IWANT), and tells its mesh which large messages it no longer needs (IDONTWANT).
//
// There is NO PEER SCORING: every node is honest, and every message valid. The other defences (D_out, opportunistic
// grafting, spam limits), peer exchange and libp2p's handshakes are left out too.
//
// A node's peers are its neighbours in `cluster.overlay`. Without one, it dials `dials` random nodes.

/** @typedef {import("gossipsim").Item} Item */
/** @typedef {import("gossipsim").ProtocolHost<Rpc>} Host */
/** @typedef {ReturnType<Host["connect"]>} Stream */
/** @typedef {Parameters<Host["connect"]>[1]} Listener */

/**
 * What peers send each other. An item's version stands for its message id.
 *
 * @typedef {{ kind: "subscribe" | "graft" }
 *   | { kind: "prune", backoff: number }
 *   | { kind: "publish", item: Item }
 *   | { kind: "ihave" | "iwant" | "idontwant", ids: number[] }} Rpc
 */

/** @typedef {{ [Name in keyof typeof options]: typeof options[Name]["type"] extends "boolean" ? boolean : number }} Options */

const second = 1e9;

const options = /** @type {const} */ ({
  // The specification's names and defaults.
  D: { type: "integer", default: 6, min: 0, description: "The mesh degree that a heartbeat restores." },
  D_low: { type: "integer", default: 4, min: 0, description: "A smaller mesh grows to D." },
  D_high: { type: "integer", default: 12, min: 0, description: "A larger mesh shrinks to D." },
  D_lazy: { type: "integer", default: -1, min: -1, description: "The fewest peers that get an IHAVE; -1 for D." },
  GossipFactor: { type: "number", default: 0.25, min: 0, max: 1, description: "The share of peers that get one." },
  heartbeat_interval: { type: "duration", default: "1 s", min: 1e6 },
  mcache_len: { type: "integer", default: 5, min: 1, description: "For how many heartbeats a message is kept." },
  mcache_gossip: { type: "integer", default: 3, min: 0, description: "In how many heartbeats it is announced." },
  seen_ttl: { type: "duration", default: "2 min", description: "How long a duplicate is recognized." },
  PruneBackoff: { type: "duration", default: "1 min", description: "How long a pruned link stays out of the mesh." },
  FloodPublish: { type: "boolean", default: true, description: "Whether a publisher sends to all its peers." },
  // What the specification leaves to implementations and applications.
  idontwant: { type: "boolean", default: true, description: "Whether nodes send IDONTWANT." },
  idontwant_threshold: { type: "size", default: "1 KiB", description: "The smallest value for which they do." },
  validation_delay: { type: "duration", default: "0 s", description: "From receiving to delivering and forwarding." },
  publish_delay: { type: "duration", default: "0 s", description: "The publisher's time to sign or prove." },
  dials: { type: "integer", default: 10, min: 1, description: "The random peers to dial, without an overlay." },
});

/** @type {import("gossipsim").Protocol<Options, Rpc, Router>} */
export default {
  name: "gossipsub",
  options,
  tunable: { D: [4, 6, 8, 12], GossipFactor: [0, 0.25, 0.5], FloodPublish: [true, false], idontwant: [true, false] },
  kinds: ["publish", "subscribe", "graft", "prune", "ihave", "iwant", "idontwant"],
  parts: ["framing"],
  metrics: { suppressed: { label: "copies saved by IDONTWANT" } },
  invariants: { mesh: (router) => router.meshProblem() },
  period: ({ heartbeat_interval }) => heartbeat_interval,
  start(host, given) {
    checkOptions(given);
    return new Router(host, given);
  },
};

/** @param {Options} given */
function checkOptions({ D, D_low, D_high, mcache_gossip, mcache_len, seen_ttl, heartbeat_interval }) {
  if (D < D_low || D > D_high)
    throw new RangeError(`protocol.options: expected D_low <= D <= D_high, found ${D_low}, ${D} and ${D_high}`);
  if (mcache_gossip > mcache_len)
    throw new RangeError(`protocol.options.mcache_gossip: expected at most mcache_len, which is ${mcache_len}`);
  // Nodes would otherwise fetch what they have just forgotten, and pass it round forever.
  if (seen_ttl < mcache_len * heartbeat_interval)
    throw new RangeError("protocol.options.seen_ttl: expected at least mcache_len times heartbeat_interval");
}

/** The protocol at one node. */
class Router {
  /** The connected peers that have subscribed. @type {Set<number>} */
  peers = new Set();
  /** @type {Set<number>} */
  mesh = new Set();
  /** Until when each pruned peer stays out of the mesh. @type {Map<number, number>} */
  backoff = new Map();
  /** When each message id is forgotten, earliest first. @type {Map<number, number>} */
  seen = new Map();
  /** The messages under validation, each with the peers that have sent it. @type {Map<number, Set<number>>} */
  senders = new Map();

  /** @param {Host} host @param {Options} given */
  constructor(host, given) {
    this.host = host;
    this.options = given;
    /** @type {History<Item>} */
    this.mcache = new History(given.mcache_len);
    /** The peers that do not want each message. @type {History<Set<number>>} */
    this.unwanted = new History(given.mcache_len);
    this.connections = new Connections(host, given.dials, this);
    // Real nodes start at unrelated times, so their heartbeats are not in step.
    host.after(host.random() * given.heartbeat_interval, () => this.heartbeat());
  }

  // For the simulator

  /** @param {Item} item */
  publish(item) {
    this.delay(this.options.publish_delay, () => {
      this.markSeen(item);
      this.mcache.put(item.version, item);
      this.connections.send(this.options.FloodPublish ? this.peers : this.mesh, { kind: "publish", item });
    });
  }

  /** @param {Stream} stream */
  accept(stream) {
    return this.connections.accept(stream);
  }

  meshProblem() {
    for (const peer of this.mesh) {
      if (!this.peers.has(peer)) return `node ${peer} is in the mesh without a connection`;
      if (this.isBackedOff(peer)) return `node ${peer} is in the mesh during its back-off`;
    }
    return null;
  }

  // For the connections

  /** @param {number} peer @param {Rpc} rpc */
  handle(peer, rpc) {
    switch (rpc.kind) {
      case "subscribe":
        return void this.peers.add(peer);
      case "publish":
        return this.onMessage(peer, rpc.item);
      case "graft":
        return this.onGraft(peer);
      case "prune":
        return this.backOff(peer, rpc.backoff);
      case "ihave":
        return this.onIHave(peer, rpc.ids);
      case "iwant":
        return this.onIWant(peer, rpc.ids);
      case "idontwant":
        return this.onIDontWant(peer, rpc.ids);
    }
  }

  /** @param {number} peer */
  disconnected(peer) {
    this.peers.delete(peer);
    this.mesh.delete(peer);
  }

  // Messages

  /** @param {number} from @param {Item} item */
  onMessage(from, item) {
    const id = item.version;
    this.senders.get(id)?.add(from);
    if (this.seen.has(id) || item.origin === this.host.id) return;
    this.markSeen(item);
    const senders = new Set([from, item.origin]);
    this.senders.set(id, senders);
    // Before validation, so that it reaches peers which are still validating too.
    if (this.options.idontwant && item.bytes >= this.options.idontwant_threshold)
      this.connections.send(without(this.mesh, senders), { kind: "idontwant", ids: [id] });
    this.delay(this.options.validation_delay, () => {
      this.senders.delete(id);
      this.mcache.put(id, item);
      this.host.deliver(item, from);
      this.forward(item, without(this.mesh, senders));
    });
  }

  /** @param {Item} item @param {number[]} peers */
  forward(item, peers) {
    const wanting = without(peers, this.unwanted.get(item.version) ?? new Set());
    if (wanting.length < peers.length) this.host.count("suppressed", peers.length - wanting.length);
    this.connections.send(wanting, { kind: "publish", item });
  }

  /** @param {Item} item */
  markSeen(item) {
    this.seen.set(item.version, this.host.now() + this.options.seen_ttl);
  }

  /** @param {number} duration @param {() => void} action */
  delay(duration, action) {
    if (duration === 0) action();
    else this.host.after(duration, action);
  }

  // Gossip

  /** @param {number} peer @param {number[]} offered */
  onIHave(peer, offered) {
    const ids = without(offered, this.seen);
    if (ids.length > 0) this.connections.send([peer], { kind: "iwant", ids });
  }

  /** @param {number} peer @param {number[]} ids */
  onIWant(peer, ids) {
    for (const id of ids) {
      const item = this.mcache.get(id);
      if (item !== undefined) this.connections.send([peer], { kind: "publish", item });
    }
  }

  /** @param {number} peer @param {number[]} ids */
  onIDontWant(peer, ids) {
    for (const id of ids) this.unwanted.put(id, (this.unwanted.get(id) ?? new Set()).add(peer));
  }

  emitGossip() {
    const { D, D_lazy, GossipFactor, mcache_gossip } = this.options;
    const ids = this.mcache.idsOfLast(mcache_gossip);
    if (ids.length === 0) return;
    const others = without(this.peers, this.mesh);
    const count = Math.max(D_lazy < 0 ? D : D_lazy, Math.floor(GossipFactor * others.length));
    this.connections.send(sample(this.host, others, count), { kind: "ihave", ids });
  }

  // The mesh

  heartbeat() {
    const { D, D_low, D_high, heartbeat_interval } = this.options;
    if (this.mesh.size < D_low) this.graft(D - this.mesh.size);
    if (this.mesh.size > D_high) this.prune(sample(this.host, [...this.mesh], this.mesh.size - D));
    this.emitGossip();
    this.expire();
    this.host.after(heartbeat_interval, () => this.heartbeat());
  }

  expire() {
    const now = this.host.now();
    this.mcache.shift();
    this.unwanted.shift();
    for (const [id, until] of this.seen) {
      if (until > now) break;
      this.seen.delete(id);
    }
    // A heartbeat late, since the peer's back-off may have begun after ours, and an early GRAFT would renew it.
    for (const [peer, until] of this.backoff)
      if (until + this.options.heartbeat_interval <= now) this.backoff.delete(peer);
  }

  /** @param {number} count */
  graft(count) {
    const chosen = sample(this.host, without(without(this.peers, this.mesh), this.backoff), count);
    for (const peer of chosen) this.mesh.add(peer);
    this.connections.send(chosen, { kind: "graft" });
  }

  /** @param {number} peer */
  onGraft(peer) {
    if (this.mesh.has(peer)) return;
    // A full mesh still admits the peers that this node has dialled.
    const isFull = this.mesh.size >= this.options.D_high && !this.connections.isOutbound(peer);
    if (isFull || this.isBackedOff(peer)) this.prune([peer]);
    else this.mesh.add(peer);
  }

  /** @param {number[]} peers */
  prune(peers) {
    const backoff = this.options.PruneBackoff;
    for (const peer of peers) this.backOff(peer, backoff);
    this.connections.send(peers, { kind: "prune", backoff });
  }

  /** @param {number} peer @param {number} duration */
  backOff(peer, duration) {
    this.mesh.delete(peer);
    this.backoff.set(peer, this.host.now() + duration);
  }

  /** @param {number} peer */
  isBackedOff(peer) {
    return (this.backoff.get(peer) ?? 0) > this.host.now();
  }
}

/**
 * Values by message id, each kept for a number of heartbeats.
 *
 * @template Value
 */
class History {
  /** Oldest first. @type {Map<number, { value: Value, beat: number }>} */
  entries = new Map();
  beat = 0;

  /** @param {number} length */
  constructor(length) {
    this.length = length;
  }

  /** Leaves an id that it already has as it is. @param {number} id @param {Value} value */
  put(id, value) {
    if (!this.entries.has(id)) this.entries.set(id, { value, beat: this.beat });
  }

  /** @param {number} id */
  get(id) {
    return this.entries.get(id)?.value;
  }

  /** @param {number} beats */
  idsOfLast(beats) {
    return [...this.entries].filter(([, { beat }]) => this.beat - beat < beats).map(([id]) => id);
  }

  shift() {
    this.beat++;
    for (const [id, { beat }] of this.entries) {
      if (this.beat - beat < this.length) break;
      this.entries.delete(id);
    }
  }
}

/** The wait before dialling again doubles from the first to the last. */
const [firstRedial, lastRedial] = [0.25 * second, 16 * second];

/** In place of libp2p and its peer discovery: one TCP connection to each peer, dialled again when it breaks. */
class Connections {
  /** @type {Map<number, { stream: Stream, isOutbound: boolean }>} */
  links = new Map();
  /** The peers that this node dials, each with the wait after its next failure. @type {Map<number, number>} */
  targets = new Map();

  /** @param {Host} host @param {number} dials @param {Router} router */
  constructor(host, dials, router) {
    this.host = host;
    this.router = router;
    for (const peer of host.neighbours ?? randomNodes(host, dials)) {
      this.targets.set(peer, firstRedial);
      // One end of an overlay's edge goes first, chosen so that each node dials about half of its neighbours.
      const goesFirst = (host.id + peer) % 2 === 0 ? host.id < peer : host.id > peer;
      if (goesFirst || host.neighbours === undefined || host.life > 1) this.dial(peer);
      else host.after(second, () => this.dial(peer));
    }
  }

  /** @param {Iterable<number>} peers @param {Rpc} rpc */
  send(peers, rpc) {
    const size = sizeOf(rpc);
    for (const peer of peers) this.links.get(peer)?.stream.send(rpc, size);
  }

  /** @param {number} peer */
  isOutbound(peer) {
    return this.links.get(peer)?.isOutbound === true;
  }

  /** @param {number} peer */
  dial(peer) {
    if (!this.links.has(peer)) this.add(this.host.connect(peer, this.listenerFor(peer)), true);
  }

  /** @param {Stream} stream */
  accept(stream) {
    const { peer } = stream;
    // If two nodes dial each other at once, the lower id wins. Otherwise the peer has lost the older connection.
    const areBothDialling = this.isOutbound(peer) && !this.router.peers.has(peer);
    if (areBothDialling && this.host.id < peer) stream.close();
    else {
      this.remove(peer);
      this.add(stream, false);
    }
    return this.listenerFor(peer);
  }

  /** @param {Stream} stream @param {boolean} isOutbound */
  add(stream, isOutbound) {
    this.links.set(stream.peer, { stream, isOutbound });
    this.send([stream.peer], { kind: "subscribe" });
  }

  /** @param {number} peer */
  remove(peer) {
    this.links.get(peer)?.stream.abort();
    this.links.delete(peer);
    this.router.disconnected(peer);
  }

  /** @param {number} peer @returns {Listener} */
  listenerFor(peer) {
    return { receive: (rpc) => this.router.handle(peer, rpc), closed: () => this.closed(peer) };
  }

  /** @param {number} peer */
  closed(peer) {
    const wait = this.router.peers.has(peer) ? firstRedial : (this.targets.get(peer) ?? 0);
    this.remove(peer);
    if (!this.targets.has(peer)) return;
    this.targets.set(peer, Math.min(2 * wait, lastRedial));
    this.host.after(wait, () => this.dial(peer));
  }
}

// Sizes

/** In bytes, for signed messages and Ed25519 keys. A message id is its author and sequence number. */
const lengths = { topic: 4, author: 38, seqno: 8, signature: 64, id: 46 };

/** Yamux's header, and Noise's length and tag, for each frame of up to 64 KiB. */
const frame = { overhead: 12 + 2 + 16, capacity: 65_507 };

/** @param {Rpc} rpc */
function sizeOf(rpc) {
  const encoded = protobufLength(rpc);
  const prefix = varint(encoded);
  const framing = prefix + frame.overhead * Math.ceil((prefix + encoded) / frame.capacity);
  const items = rpc.kind === "publish" ? [rpc.item] : [];
  return { kind: rpc.kind, bytes: encoded + framing, items, parts: { framing } };
}

/** The length of the specification's `RPC` with this one entry. @param {Rpc} rpc */
function protobufLength(rpc) {
  const topic = field(lengths.topic);
  const control = (/** @type {number} */ content) => field(field(content));
  switch (rpc.kind) {
    case "subscribe":
      return field(2 + topic);
    case "publish":
      return field(
        field(lengths.author) + field(rpc.item.bytes) + field(lengths.seqno) + topic + field(lengths.signature),
      );
    case "graft":
      return control(topic);
    case "prune":
      return control(topic + 1 + varint(Math.ceil(rpc.backoff / second)));
    case "ihave":
      return control(topic + rpc.ids.length * field(lengths.id));
    case "iwant":
    case "idontwant":
      return control(rpc.ids.length * field(lengths.id));
  }
}

/** A field's tag, length and content. @param {number} content */
function field(content) {
  return 1 + varint(content) + content;
}

/** @param {number} value @returns {number} */
function varint(value) {
  return value < 128 ? 1 : 1 + varint(Math.floor(value / 128));
}

// Choosing peers

/** @param {Iterable<number>} all @param {{ has(one: number): boolean }} excluded */
function without(all, excluded) {
  return [...all].filter((one) => !excluded.has(one));
}

/** Takes up to `count` random peers out of `pool`. @param {Host} host @param {number[]} pool @param {number} count */
function sample(host, pool, count) {
  const chosen = [];
  while (chosen.length < count && pool.length > 0)
    chosen.push(...pool.splice(Math.floor(host.random() * pool.length), 1));
  return chosen;
}

/** Up to `count` other nodes, without listing them all. @param {Host} host @param {number} count */
function randomNodes(host, count) {
  /** @type {Set<number>} */
  const chosen = new Set();
  while (chosen.size < Math.min(count, host.nodes - 1))
    chosen.add(1 + ((host.id + Math.floor(host.random() * (host.nodes - 1))) % host.nodes));
  return chosen;
}
