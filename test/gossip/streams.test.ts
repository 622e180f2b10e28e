import { describe, expect, test } from "vitest";
import { StampList } from "../../src/gossip/wire/message-stamps.ts";
import { makeResponse } from "../../src/gossip/wire/messages.ts";
import {
  connectedNode,
  deltas,
  dialledNode,
  dials,
  forwardFrom,
  id,
  nodeInfo,
  requestFrom,
  responseFrom,
  zero,
} from "./conversation.ts";
import { addressOf, info, madeAt, TestNode } from "./support.ts";

// Single steps of what the two ends of a stream do; gossip.test.ts has how they go together.

describe("a server", () => {
  test("V1: checks the cluster id only in the first Request of a stream", () => {
    const node = new TestNode({ clusterId: id(1) });
    const stream = node.accept(requestFrom(2, { clusterId: id(1) }));
    node.receive(stream, requestFrom(2, { clusterId: id(2), delta: [info({ key: "a", nodeId: 2 })] }));
    expect([stream.isClosed, node.gossip.store.get("a") !== undefined]).toEqual([false, true]);
  });

  test("V2: does not send infos covered by the stamps of the first Request", () => {
    const node = new TestNode();
    node.gossip.addInfo("a", zero, 0);
    const { originStamp } = node.gossip.store.get("a")!;
    node.gossip.addInfo("b", zero, 0);
    const stamps = new StampList([[1, originStamp]]);
    expect(deltas(node.accept(requestFrom(2, { stamps })))).toEqual([["b"], []]);
  });

  test("V3: assumes that the client has all infos older than those sent to it from the same origin", () => {
    const node = new TestNode();
    const stream = node.accept(requestFrom(2));
    for (const [key, originStamp] of Object.entries({ new: 65, old: 55 })) {
      node.gossip.store.combineList([info({ key, nodeId: 3, originStamp })], 4);
      node.environment.settle();
    }
    expect(deltas(stream)).toEqual([[], [], ["new"]]);
  });

  test("V4.2: stores the infos of a Request as received from that node", () => {
    const node = new TestNode();
    const stream = node.accept(requestFrom(2));
    stream.handler.received(requestFrom(2, { delta: [info({ key: "a", nodeId: 3, hops: 1, peerId: 3 })] }));
    expect(node.gossip.store.get("a")).toMatchObject({ nodeId: 3, hops: 2, peerId: 2 });
  });

  test("V4.6: keeps the stamps that a later Request omits", () => {
    const node = new TestNode();
    const stream = node.accept(requestFrom(2, { stamps: new StampList([[3, 60]]) }));
    stream.handler.received(requestFrom(2));
    node.gossip.store.combineList([info({ key: "old", nodeId: 3, originStamp: 55 })], 4);
    node.gossip.store.combineList([info({ key: "new", nodeId: 3, originStamp: 65 })], 4);
    node.environment.settle();
    expect(deltas(stream)).toEqual([[], [], [], ["new"]]);
  });
});

describe("a client", () => {
  test("L4, S7: its first delta carries all node infos even if the server has them; the next one does not", () => {
    const { node, stream } = dialledNode();
    node.receive(stream, responseFrom(2, [nodeInfo(3)], new StampList([[3, 100]])));
    node.publish("b");
    expect(deltas(stream)).toEqual([[], ["node:3"], ["b"]]);
  });

  test("L2, L4: does not send infos covered by the server's stamps", () => {
    const { node, stream } = connectedNode();
    node.gossip.addInfo("a", zero, 0);
    node.receive(stream, responseFrom(2, [], new StampList([[1, node.gossip.store.highWater.get(1)]])));
    expect(deltas(stream)).toEqual([[]]);
  });

  test("L2: does not follow a forward to a connected node, recognized by its id", () => {
    const { node, stream } = connectedNode();
    node.gossip.outgoing.add(5);
    node.receive(stream, forwardFrom(2, 5));
    expect([stream.isClosed, dials(node)]).toEqual([true, [addressOf(2)]]);
  });

  test("L2: stores the infos that come with a forward before following it", () => {
    const { node, stream } = connectedNode();
    const delta = [info({ key: "a", nodeId: 2, value: madeAt("a", "", 1) })];
    node.receive(stream, makeResponse({ ...forwardFrom(2, 5), delta }));
    expect([node.gossip.store.get("a") !== undefined, dials(node).at(-1)]).toEqual([true, addressOf(5)]);
  });

  test.each([
    { sendsFirst: true, sent: [[], ["a", "node:3"]] },
    { sendsFirst: false, sent: [[]] },
  ])("L4, B.15: sends its infos before it learns that it is refused, or not: $sendsFirst", ({ sendsFirst, sent }) => {
    const { node, stream } = dialledNode();
    node.gossip.addInfo("a", zero, 0);
    node.environment.sendsFirst = sendsFirst;
    stream.handler.received(responseFrom(2, [nodeInfo(3)]));
    node.receive(stream, forwardFrom(2, 5));
    expect([deltas(stream), stream.isClosed, dials(node).at(-1)]).toEqual([sent, true, addressOf(5)]);
  });

  test.each([true, false])("L4, B.15: sends its infos once it knows that it is accepted: %s", (sendsFirst) => {
    const { node, stream } = dialledNode();
    node.gossip.addInfo("a", zero, 0);
    node.environment.sendsFirst = sendsFirst;
    node.receive(stream, responseFrom(2, [nodeInfo(3)]));
    expect(deltas(stream).length).toBe(sendsFirst ? 2 : 1);
    node.receive(stream, responseFrom(2, []));
    expect(deltas(stream)).toEqual([[], ["a", "node:3"]]);
  });

  test("L4, B.15: sends its infos after an acknowledgement without waiting for more", () => {
    const { node, stream } = dialledNode();
    node.gossip.addInfo("a", zero, 0);
    node.environment.sendsFirst = false;
    node.receive(stream, responseFrom(2, []));
    expect(deltas(stream)).toEqual([[], ["a"]]);
  });
});
