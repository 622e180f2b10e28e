import { describe, expect, test } from "vitest";
import { never } from "../../src/gossip/stamp.ts";
import { StampList } from "../../src/gossip/wire/message-stamps.ts";
import { makeResponse } from "../../src/gossip/wire/messages.ts";
import {
  connectedNode,
  deltas,
  dialledNode,
  dials,
  forwardFrom,
  hangUp,
  id,
  kinds,
  nodeInfo,
  reasons,
  requestFrom,
  responseFrom,
  types,
  zero,
} from "./conversation.ts";
import { addressOf, type Dialled, info, quiet, second, TestNode, v21 } from "./support.ts";

describe("a single node", () => {
  test("D.2 20: an added key is found, an unknown key is not", () => {
    const { gossip } = new TestNode();
    gossip.addInfo("s", Buffer.from("b"), 3600 * second);
    expect(Buffer.from(gossip.getInfo("s")!).toString()).toBe("b");
    expect(gossip.getInfo("t")).toBeUndefined();
  });

  test("S4.2: a second value added at the same moment is rejected only if its time is not newer", () => {
    const { gossip } = new TestNode();
    expect(gossip.addInfo("s", Buffer.from("a"), 0)).toBe(true);
    expect(gossip.addInfo("s", Buffer.from("b"), 0)).toBe(true);
    expect(Buffer.from(gossip.getInfo("s")!).toString()).toBe("b");
  });

  test("works without an observer", () => {
    const { node } = dialledNode({ isObserved: false });
    node.lastDialled.handler.received(responseFrom(2));
    const stream = node.accept(requestFrom(3, { delta: [info({ key: "a", nodeId: 3 })] }));
    node.accept(requestFrom(3));
    stream.handler.closed(null);
    expect(node.gossip.getInfo("a")).toBeDefined();
    expect(node.gossip.status().client.connections).toHaveLength(1);
  });

  test("K3: callbacks run for the node's own infos and for those of others", () => {
    const node = new TestNode();
    const heard: string[] = [];
    node.gossip.registerCallback(/^s/, (key) => heard.push(key));
    node.gossip.addInfo("s1", zero, 0);
    node.accept(requestFrom(2, { delta: [info({ key: "s2", nodeId: 2 }), info({ key: "t", nodeId: 2 })] }));
    expect(heard).toEqual(["s1", "s2"]);
  });
});

describe("a node that knows others", () => {
  const addresses = (node: TestNode, ids: readonly number[]) => ids.map((id) => node.gossip.addressOf(id));

  test.each([
    ["erase", "up to v2.1.3"],
    ["keep", "from 19.1 on"],
  ] as const)("D.2 22: a node moves to the address of another one; addressReuse `%s`, %s", (addressReuse, _) => {
    const node = new TestNode({ nodeId: 9, options: { ...quiet, addressReuse } });
    for (const id of [1, 2, 3]) node.describe(id, addressOf(id));
    node.describe(2, addressOf(3));
    expect(addresses(node, [1, 2])).toEqual([addressOf(1), addressOf(3)]);
    if (addressReuse === "keep") expect(node.gossip.addressOf(3)).toBe(addressOf(3));
    else expect([node.gossip.addressOf(3), node.gossip.getInfo("node:3")]).toEqual([null, new Uint8Array()]);
  });

  test("D.2 26: reading its status at any moment, even while an info is added, changes nothing", () => {
    const keysAfter = (asks: boolean): string[] => {
      const node = new TestNode();
      let asked = 0;
      const ask = () => {
        if (asks) expect(node.gossip.status()).toBeDefined();
        asked++;
      };
      node.gossip.registerCallback(".*", ask, { redundant: true });
      const stream = node.accept(requestFrom(2));
      stream.handler.received(requestFrom(2, { delta: [nodeInfo(2), info({ key: "a", nodeId: 2 })] }));
      node.gossip.addInfo("b", new Uint8Array(), second);
      node.environment.settle();
      expect(asked).toBe(3);
      return [...node.gossip.store.infos(), ...stream.sent.flatMap(({ delta }) => delta)].map(({ key }) => key);
    };
    expect(keysAfter(true)).toEqual(keysAfter(false));
  });
});

describe("V1: checks the cluster id", () => {
  test.each([
    ["none with none", zero, zero, true],
    ["none with one", zero, id(1), true],
    ["one with the same", id(1), id(1), true],
    ["one with another", id(2), id(1), false],
    ["one with none", id(2), zero, false],
  ])("%s", (_, theirs, ours, isLetIn) => {
    const node = new TestNode({ clusterId: ours });
    const stream = node.accept(requestFrom(2, { clusterId: theirs }));
    expect(stream.isClosed).toBe(!isLetIn);
    expect(node.gossip.server.incoming.size).toBe(isLetIn ? 1 : 0);
    expect(stream.sent.length).toBe(isLetIn ? 2 : 0);
  });
});

describe("the server's responses", () => {
  test("V3, V4.4: first a delta with all infos, then the acknowledgement with all stamps", () => {
    const node = new TestNode();
    node.gossip.addInfo("a", zero, 0);
    const stream = node.accept(requestFrom(2));
    expect(kinds(stream)).toEqual(["response-first", "response-ack"]);
    expect(deltas(stream)).toEqual([["a"], []]);
    const own = node.gossip.store.highWater.get(1);
    expect(stream.sent.map(({ stamps }) => stamps.length)).toEqual([14, 14]);
    expect(stream.sent[1]!.stamps.entries()).toEqual([[1, own]]);
  });

  test.each([
    ["the receiving loop may run first", { receiverFirst: true }, ["response-ack", "response-first"]],
    ["outside a simulation, the sending one does", { scheduling: undefined }, ["response-first", "response-ack"]],
  ])("V2: %s", (_, environment, sent) => {
    const node = new TestNode();
    Object.assign(node.environment, environment);
    expect(kinds(node.accept(requestFrom(2)))).toEqual(sent);
  });

  test("V4.4, L7: each Request is acknowledged once, and its infos are not sent back", () => {
    const node = new TestNode();
    const stream = node.accept(requestFrom(2));
    stream.sent.length = 0;
    const delta = [info({ key: "a", nodeId: 2 })];
    const stamps = new StampList([[2, delta[0]!.originStamp]]);
    node.receive(stream, requestFrom(2, { delta, stamps }));
    expect(kinds(stream)).toEqual(["response-ack"]);
    expect(node.gossip.store.get("a")?.hops).toBe(1);
  });

  test("V3: infos added in succession are sent together, once to each client", () => {
    const node = new TestNode();
    const streams = [2, 3].map((peer) => node.accept(requestFrom(peer)));
    for (const stream of streams) stream.sent.length = 0;
    node.gossip.addInfo("b", zero, 0);
    node.publish("a");
    for (const stream of streams) expect(deltas(stream)).toEqual([["a", "b"]]);
  });

  test("S7: the first delta carries all node infos even if the peer has them; the next one does not", () => {
    const first = (startMarkers: boolean) => {
      const node = new TestNode({ options: { ...quiet, startMarkers } });
      node.accept(requestFrom(3, { delta: [nodeInfo(3), nodeInfo(4, 1), info({ key: "a", nodeId: 3 })] }));
      const stamps = new StampList([...node.gossip.store.highWater.entries()]);
      const stream = node.accept(requestFrom(2, { stamps }));
      node.publish("b");
      return deltas(stream);
    };
    expect(first(true)).toEqual([["node:3", "node:4"], [], ["b"]]);
    expect(first(false)).toEqual([[], [], ["b"]]);
  });

  test("batchDelay: infos that arrive within the delay are sent together", () => {
    const node = new TestNode({ options: { ...quiet, batchDelay: 10 } });
    const stream = node.accept(requestFrom(2));
    stream.sent.length = 0;
    node.gossip.addInfo("a", zero, 0);
    node.environment.advance(9);
    node.gossip.addInfo("b", zero, 0);
    expect(stream.sent).toEqual([]);
    node.environment.advance(1);
    expect(deltas(stream)).toEqual([["a", "b"]]);
  });

  test("highWaterStamps `delta`: the first message has all stamps, later ones only those that changed", () => {
    const node = new TestNode({ options: { ...quiet, highWaterStamps: "delta" } });
    node.gossip.addInfo("a", zero, 0);
    const stream = node.accept(requestFrom(2));
    node.receive(stream, requestFrom(2, { delta: [info({ key: "b", nodeId: 2 })] }));
    // The last one sends the info back: the Request did not say that node 2 has it.
    expect(stream.sent.map(({ stamps }) => stamps.count)).toEqual([1, 0, 1, 0]);
  });
});

describe("V4.1: admission", () => {
  const fill = (node: TestNode) => [2, 3, 4].map((peer) => node.accept(requestFrom(peer)));

  test("V4.1c: accepts clients up to the limit, and frees their places when they leave", () => {
    const node = new TestNode();
    const [first] = fill(node);
    expect([...node.gossip.server.incoming.ids()]).toEqual([2, 3, 4]);
    first!.handler.closed(null);
    expect([...node.gossip.server.incoming.ids()]).toEqual([3, 4]);
    expect(types(node)).toEqual(["accepted", "accepted", "accepted", "left"]);
  });

  test("V4.1d, V5: a full server sends all its infos, forwards the client to a peer, and keeps serving it", () => {
    const node = new TestNode();
    node.gossip.addInfo("a", zero, 0);
    fill(node);
    node.environment.uniformNumber = 0.5;
    const refused = node.accept(requestFrom(9));
    expect(kinds(refused)).toEqual(["response-first", "response-forward", "response-ack"]);
    expect(refused.sent[1]).toMatchObject({ alternate: { nodeId: 3, address: addressOf(3) } });
    expect(refused.isClosed).toBe(false);
    node.receive(refused, requestFrom(9, { delta: [info({ key: "b", nodeId: 9 })] }));
    expect(node.gossip.store.get("b")).toBeDefined();
    expect(kinds(refused).slice(3)).toEqual(["response-ack", "response-delta"]);
    refused.handler.closed(null);
    expect(node.gossip.server.incoming.size).toBe(3);
  });

  test("incomingSlack: accepts that many more connections", () => {
    const node = new TestNode({ options: { ...quiet, incomingSlack: 2 } });
    for (const peer of [2, 3, 4, 5, 6, 7]) node.accept(requestFrom(peer));
    expect(node.gossip.server.incoming.size).toBe(5);
    expect(node.gossip.outgoing.maxSize).toBe(3);
  });

  test("V4.1b, V7: closes a second stream from the same address, and keeps the first", () => {
    const node = new TestNode();
    node.accept(requestFrom(2));
    const second = node.accept(requestFrom(2));
    expect([second.isClosed, kinds(second)]).toEqual([true, ["response-first"]]);
    expect(second.reason).toContain("duplicate connection");
    second.handler.closed(null);
    expect([...node.gossip.server.incoming.ids()]).toEqual([2]);
  });

  test("V4.1a: serves a loopback connection without counting it", () => {
    const node = new TestNode();
    const loopback = node.accept(requestFrom(1));
    expect(kinds(loopback)).toEqual(["response-first", "response-ack"]);
    expect(node.gossip.server.incoming.size).toBe(0);
  });

  test("D.3 37, V7: with a loopback and three peers, eight more clients are forwarded to one of the three, never to the node itself", () => {
    const node = new TestNode();
    node.accept(requestFrom(1));
    fill(node);
    for (let peer = 10; peer < 18; peer++) {
      node.environment.uniformNumber = (peer - 10) / 8 + 0.1;
      const refused = node.accept(requestFrom(peer));
      const forward = refused.sent.find(({ kind }) => kind === "response-forward")!;
      expect([2, 3, 4]).toContain(forward.alternate!.nodeId);
      expect([2, 3, 4].map(addressOf)).toContain(forward.alternate!.address);
    }
  });

  test("V4.1: serves a node without an id, and counts it once it has one", () => {
    const node = new TestNode();
    const stream = node.accept(requestFrom(0, { address: addressOf(7) }));
    expect(kinds(stream)).toEqual(["response-first", "response-ack"]);
    expect(node.gossip.server.incoming.size).toBe(0);
    node.receive(stream, requestFrom(7));
    expect([...node.gossip.server.incoming.ids()]).toEqual([7]);
  });
});

describe("a client", () => {
  /** A node that has one info, and whose stream to node 2 has just opened. */
  function opened(options = quiet) {
    const node = new TestNode({ options });
    node.gossip.addInfo("a", zero, 0);
    node.start([addressOf(2)]);
    node.lastDialled.handler.opened();
    return { node, stream: node.lastDialled };
  }

  test("D.3 29, L1: its first Request has its identity and stamps, and no infos", () => {
    const node = new TestNode();
    node.gossip.addInfo("a", zero, 0);
    node.start([addressOf(2)]);
    expect(node.gossip.outgoing.size).toBe(1);
    node.lastDialled.handler.opened();
    const identity = { address: addressOf(1) };
    expect(node.lastDialled.sent).toMatchObject([{ kind: "request-first", nodeId: 1, delta: [], identity }]);
    expect(node.lastDialled.sent[0]!.stamps.count).toBe(1);
  });

  test("L3: sends nothing more before the first Response", () => {
    const { node, stream } = opened();
    node.gossip.addInfo("b", zero, 0);
    node.environment.advance(second - 1);
    expect(kinds(stream)).toEqual(["request-first"]);
    node.receive(stream, responseFrom(2));
    expect(deltas(stream)).toEqual([[], ["a", "b"]]);
  });

  test("L3: or before one second has passed without one", () => {
    const { node } = opened();
    node.environment.advance(second - 1);
    expect(deltas(node.lastDialled)).toEqual([[]]);
    node.environment.advance(1);
    expect(deltas(node.lastDialled)).toEqual([[], ["a"]]);
  });

  test("L3: `at-once` sends all its infos immediately, once", () => {
    const { node } = opened({ ...quiet, firstSend: "at-once" });
    node.environment.settle();
    expect(deltas(node.lastDialled)).toEqual([[], ["a"]]);
    node.lastDialled.handler.received(responseFrom(2));
    node.environment.advance(second);
    expect(deltas(node.lastDialled)).toEqual([[], ["a"]]);
  });

  test("L4: sends new infos together and once, and nothing if there are none", () => {
    const { node, stream } = connectedNode();
    stream.sent.length = 0;
    node.gossip.addInfos([
      { key: "b", data: zero, ttl: 0 },
      { key: "a", data: zero, ttl: 0 },
    ]);
    node.environment.settle();
    expect(deltas(stream)).toEqual([["a", "b"]]);
    stream.handler.received(responseFrom(2));
    node.environment.advance(second);
    expect(stream.sent).toHaveLength(1);
  });

  test("L7: does not send back infos that it received over the stream", () => {
    const { node, stream } = connectedNode();
    stream.sent.length = 0;
    const stamps = new StampList([[3, 100]]);
    node.receive(stream, responseFrom(2, [info({ key: "a", nodeId: 3, originStamp: 100 })], stamps));
    expect(stream.sent).toEqual([]);
    expect(node.gossip.store.get("a")).toMatchObject({ hops: 1, peerId: 2 });
  });

  test("D.3 41: an unchanged value that is published again is sent again", () => {
    const { node, stream } = connectedNode();
    node.publish("a", zero, 60 * second);
    stream.sent.length = 0;
    node.publish("a", zero, 120 * second);
    expect(deltas(stream)).toEqual([["a"]]);
  });

  test("identity `first-request`: sends its identity once per stream", () => {
    const { node, stream } = connectedNode({ options: { ...quiet, identity: "first-request" } });
    node.publish("a");
    expect(stream.sent.map(({ identity }) => identity !== null)).toEqual([true, false]);
    hangUp(node, stream);
    node.environment.advance(2 * second);
    node.lastDialled.handler.opened();
    expect(node.lastDialled.sent[0]!.identity).not.toBeNull();
  });
});

describe("what a client does with a Response", () => {
  test("L2, N3: replaces the placeholder by the node", () => {
    const { node } = connectedNode();
    expect([node.gossip.outgoing.size, node.gossip.outgoing.ids(), node.gossip.clientPeers()]).toEqual([1, [2], [2]]);
  });

  test("D.3 30, L2, T4: dials its own address if it is in the join list, and closes that connection", () => {
    const node = new TestNode();
    node.start([addressOf(1)]);
    node.lastDialled.handler.opened();
    node.receive(node.lastDialled, responseFrom(1));
    expect([node.lastDialled.isClosed, node.gossip.outgoing.size, reasons(node)]).toEqual([true, 0, ["loopback"]]);
  });

  test.each([
    [1, false],
    [3, true],
  ])("D.3 31, L2: of two mutual connections with node 2, node %i closes its own: %s", (nodeId, givesUp) => {
    const { node, stream } = connectedNode({ nodeId });
    node.accept(requestFrom(2));
    node.receive(stream, responseFrom(2));
    expect([stream.isClosed, node.gossip.outgoing.size]).toEqual([givesUp, givesUp ? 0 : 1]);
  });

  test("M2: follows a forward even without free space", () => {
    const { node, stream } = connectedNode();
    node.receive(stream, forwardFrom(2, 5));
    expect(stream.isClosed).toBe(true);
    expect(dials(node)).toEqual([addressOf(2), addressOf(5)]);
    expect(node.environment.events.at(-1)).toMatchObject({ type: "dialled", cause: "forward" });
    expect(node.gossip.outgoing.size).toBe(1);
  });

  test("D.2 25: uses the forward address as given, even if it is unknown", () => {
    const { node, stream } = connectedNode();
    const alternate = { nodeId: 8, address: "localhost:2345" };
    node.receive(stream, makeResponse({ kind: "response-forward", nodeId: 2, alternate }));
    expect(dials(node).at(-1)).toBe("localhost:2345");
  });

  test("L2: does not follow a forward to a node that is already its client", () => {
    const { node, stream } = connectedNode();
    node.accept(requestFrom(5));
    node.receive(stream, forwardFrom(2, 5));
    expect([stream.isClosed, dials(node)]).toEqual([true, [addressOf(2)]]);
  });

  test("L2: does not follow a forward to an address that it is already dialling", () => {
    const { node, stream } = connectedNode();
    stream.handler.received(responseFrom(2, [nodeInfo(5)]));
    node.receive(stream, forwardFrom(2, 5));
    const second = node.lastDialled;
    expect(dials(node)).toEqual([addressOf(2), addressOf(5)]);
    second.handler.opened();
    // A forward to where that very client is dialling.
    node.receive(second, forwardFrom(5, 5));
    expect(dials(node)).toEqual([addressOf(2), addressOf(5)]);
  });

  test("L2: ignores infos after a forward", () => {
    const { node, stream } = connectedNode();
    stream.handler.received(forwardFrom(2, 5));
    node.receive(stream, responseFrom(2, [info({ key: "late", nodeId: 2 })]));
    expect(node.gossip.store.get("late")).toBeUndefined();
  });
});

describe("the end of a connection", () => {
  test("L6, M2, T1: a stalled node dials a lost connection again after the pause", () => {
    const { node, stream } = connectedNode();
    node.environment.advance(10 * second);
    const before = node.environment.dialled.length;
    hangUp(node, stream, "connection reset");
    expect(node.gossip.outgoing.size).toBe(0);
    node.environment.advance(second);
    expect(node.environment.dialled.length).toBeGreaterThan(before);
    expect(reasons(node)[0]).toBe("connection reset");
  });

  test("M2: two connections that end at the same moment are handled together", () => {
    const { node, stream } = connectedNode();
    node.receive(stream, responseFrom(2, [nodeInfo(7, 6)]));
    const far = node.lastDialled;
    expect(far.address).toBe(addressOf(7));
    far.handler.opened();
    node.receive(far, responseFrom(7));
    expect(node.gossip.outgoing.size).toBe(2);
    stream.handler.closed("connection reset");
    far.handler.closed("connection reset");
    node.environment.settle();
    expect([node.gossip.outgoing.size, node.gossip.clientPeers()]).toEqual([0, []]);
  });

  test("L1: a failed dial trips the breaker, and the next dial waits for it", () => {
    const node = new TestNode();
    node.environment.uniformNumber = 0.999;
    node.start([addressOf(2)]);
    const failAt: number[] = [];
    for (let i = 0; i < 4; i++) {
      failAt.push(node.environment.time);
      const count = node.environment.dialled.length;
      hangUp(node, node.lastDialled, "connection refused");
      for (let waited = 0; node.environment.dialled.length === count && waited < 100; waited++)
        node.environment.advance(second / 10);
    }
    const waits = failAt.slice(1).map((time, i) => Math.round((time - failAt[i]!) / (second / 10)));
    // 0.75 s and the pause of 1 s; 1.12 s and 1.5 s need a second round of the pause.
    expect(waits).toEqual([10, 20, 20]);
    expect(reasons(node).filter((reason) => reason === "breaker open")).toHaveLength(3);
  });

  test("T1, Q1: without the sentinel, a connected node dials one address a second, including connected ones (T3)", () => {
    const { node } = connectedNode();
    node.lastDialled.handler.received(responseFrom(2, [nodeInfo(2), nodeInfo(3), nodeInfo(4)]));
    node.environment.advance(10 * second);
    expect(dials(node)).toEqual([addressOf(2), addressOf(3), addressOf(4)]);
  });

  test("Q1: the sentinel stops that", () => {
    const { node, stream } = connectedNode();
    stream.handler.received(responseFrom(2, [nodeInfo(3), info({ key: "sentinel", nodeId: 2, ttlStamp: never })]));
    node.environment.advance(10 * second);
    expect(dials(node)).toEqual([addressOf(2)]);
  });

  test("D.3 39: a node that lost all peers dials them again within a stall interval and a pause", () => {
    const { node, stream } = connectedNode();
    stream.handler.received(responseFrom(2, [nodeInfo(2), info({ key: "sentinel", nodeId: 2, ttlStamp: never })]));
    node.environment.advance(10 * second);
    hangUp(node, stream);
    node.environment.advance(1);
    expect(dials(node)).toEqual([addressOf(2), addressOf(2)]);
  });

  test("Q3: reports being connected once, when it learns the cluster id from its own info or a Response, not from an incoming stream", () => {
    const own = new TestNode();
    own.gossip.addInfo("cluster-id", zero, 0);
    own.gossip.addInfo("cluster-id", zero, 0);
    expect(own.connected).toBe(1);
    const served = new TestNode();
    served.accept(requestFrom(2, { delta: [info({ key: "cluster-id", nodeId: 2 })] }));
    expect(served.connected).toBe(0);
    const { node, stream } = connectedNode();
    stream.handler.received(responseFrom(2, [info({ key: "cluster-id", nodeId: 2 })]));
    expect(node.connected).toBe(1);
  });

  test("Q3: a forward does not count as being connected", () => {
    const { node, stream } = connectedNode();
    stream.handler.received(makeResponse({ ...forwardFrom(2, 5), delta: [info({ key: "cluster-id", nodeId: 2 })] }));
    expect(node.connected).toBe(0);
  });
});

describe("tighten", () => {
  test("L2, M3: dials a node more than maxHops away, but not twice", () => {
    const { node, stream } = connectedNode();
    node.receive(stream, responseFrom(2, [nodeInfo(3, 4), nodeInfo(7, 5)]));
    expect(dials(node)).toEqual([addressOf(2), addressOf(7)]);
    node.receive(stream, responseFrom(2, [info({ key: "x", nodeId: 2 })]));
    expect(dials(node)).toHaveLength(2);
  });

  test("M3: does nothing without free space", () => {
    const { node, stream } = connectedNode();
    node.receive(stream, responseFrom(2, [nodeInfo(7, 1, 1)]));
    node.gossip.outgoing.maxSize = 1;
    node.receive(stream, responseFrom(2, [nodeInfo(7, 9, 2)]));
    expect(dials(node)).toEqual([addressOf(2)]);
  });

  test("V4.3: every Request triggers a search for distant nodes, even one without infos", () => {
    const node = new TestNode();
    const stream = node.accept(requestFrom(2, { delta: [nodeInfo(7, 1, 1)] }));
    node.environment.settle();
    node.gossip.outgoing.maxSize = 0;
    node.receive(stream, requestFrom(2, { delta: [nodeInfo(7, 6, 2)] }));
    expect(dials(node)).toEqual([]);
    node.gossip.outgoing.maxSize = 3;
    node.receive(stream, requestFrom(2));
    expect(dials(node)).toEqual([addressOf(7)]);
  });

  test("tightenInterval: a search that found nothing delays the next one", () => {
    const node = new TestNode({ options: { ...quiet, tightenInterval: second } });
    const stream = node.accept(requestFrom(2));
    node.receive(stream, requestFrom(2, { delta: [nodeInfo(7, 6)] }));
    expect(dials(node)).toEqual([]);
    node.environment.advance(second);
    node.receive(stream, requestFrom(2));
    expect(dials(node)).toEqual([addressOf(7)]);
  });
});

describe("cull", () => {
  /** A node that is connected to 2, 7 and 8, with infos of few origins through 7. */
  function full(): { node: TestNode; streams: Map<number, Dialled> } {
    const { node, stream } = connectedNode();
    const sentinel = info({ key: "sentinel", nodeId: 2, ttlStamp: never });
    node.receive(stream, responseFrom(2, [nodeInfo(2), sentinel, nodeInfo(7, 6), nodeInfo(8, 7)]));
    const streams = new Map([[2, stream]]);
    for (let count = 1; count < 3; count++) {
      const dialled = node.lastDialled;
      const peer = Number(/\d+/.exec(dialled.address)![0]);
      dialled.handler.opened();
      node.receive(dialled, responseFrom(peer, [nodeInfo(peer, 0)]));
      streams.set(peer, dialled);
    }
    node.receive(streams.get(8)!, responseFrom(8, [nodeInfo(9, 0), nodeInfo(10, 0)]));
    return { node, streams };
  }

  test("D.3 38, M4: a full node closes the connection that contributes least, and opens no other", () => {
    const { node, streams } = full();
    expect([...streams.keys()].sort()).toEqual([2, 7, 8]);
    expect(node.gossip.outgoing.size).toBe(3);
    const dialsBefore = dials(node).length;
    node.environment.advance(76 * second);
    expect(node.environment.events.filter(({ type }) => type === "culled")).toEqual([{ type: "culled", peerId: 7 }]);
    expect([streams.get(7)!.isClosed, node.gossip.outgoing.size, dials(node).length]).toEqual([true, 2, dialsBefore]);
    node.environment.advance(76 * second);
    expect(node.gossip.outgoing.size).toBe(2);
  });
});

describe("timers", () => {
  const clients = (node: TestNode) => {
    const value = node.gossip.getInfo("gossip-clients:1");
    return value && Buffer.from(value).toString();
  };

  test("M6, L5, M2: publishes gossip-clients with its descriptor, at the first peer id, every 2 s, and at a disconnect", () => {
    const node = new TestNode({ options: v21 });
    node.start([addressOf(2)]);
    expect(clients(node)).toBeUndefined();
    node.describe(1, addressOf(1));
    expect(clients(node)).toBe("");
    const { handler } = node.lastDialled;
    handler.opened();
    handler.received(responseFrom(2));
    expect(clients(node)).toBe("2");
    const times: number[] = [];
    node.gossip.registerCallback(/gossip-clients:1/, () => times.push(node.environment.time), { redundant: true });
    node.environment.settle();
    times.length = 0;
    const start = node.environment.time;
    node.environment.advance(6.5 * second);
    expect(times.map((time) => time - start)).toEqual([2 * second, 4 * second, 6 * second]);
    hangUp(node, node.environment.dialled[0]!);
    expect(clients(node)).not.toContain("2");
  });

  test("B.12: the gossip-clients info expires after 4 s", () => {
    const node = new TestNode({ options: { ...v21, clientsInterval: 100 * second } });
    node.describe(1, addressOf(1));
    node.environment.advance(4 * second - 100);
    expect(clients(node)).toBe("");
    node.environment.advance(200);
    expect(clients(node)).toBeUndefined();
  });

  test("clientsInterval `off`: no clients infos are published", () => {
    const { node, stream } = connectedNode();
    node.describe(1, addressOf(1));
    node.environment.advance(10 * second);
    hangUp(node, stream);
    expect(clients(node)).toBeUndefined();
  });
});

describe("limits", () => {
  test.each([0, 2])("N4: are three at first, and four once 28 nodes are known; %d more come in", (incomingSlack) => {
    const node = new TestNode({ nodeId: 99, options: { ...quiet, incomingSlack } });
    expect([node.gossip.outgoing.maxSize, node.gossip.server.incoming.maxSize]).toEqual([3, 3 + incomingSlack]);
    const stream = node.accept(requestFrom(2));
    const infos = Array.from({ length: 28 }, (_, i) => nodeInfo(i + 1));
    node.receive(stream, requestFrom(2, { delta: infos.slice(0, 26) }));
    expect([node.gossip.outgoing.maxSize, node.gossip.server.incoming.maxSize]).toEqual([3, 3 + incomingSlack]);
    node.receive(stream, requestFrom(2, { delta: infos }));
    expect([node.gossip.outgoing.maxSize, node.gossip.server.incoming.maxSize]).toEqual([4, 4 + incomingSlack]);
  });
});

test("stop ends all streams and loops", () => {
  const { node, stream } = connectedNode();
  const accepted = node.accept(requestFrom(3));
  node.gossip.stop();
  const sent = stream.sent.length + accepted.sent.length;
  node.gossip.addInfo("a", zero, 0);
  node.environment.advance(100 * second);
  expect(stream.isClosed).toBe(true);
  expect(stream.sent.length + accepted.sent.length).toBe(sent);
  expect(node.environment.dialled).toHaveLength(1);
});
