import { expect, test } from "vitest";
import { connectedNode, requestFrom, responseFrom } from "./conversation.ts";
import { Accepted, addressOf, info, quiet, second, TestNode } from "./support.ts";

test("a node does not hold streams that have ended", () => {
  const node = new TestNode({ options: quiet });
  const before = node.records.sizes;
  for (let peerId = 3; peerId <= 1002; peerId++) {
    node.accept(requestFrom(peerId)).handler.closed(null);
    node.environment.advance(second);
  }
  expect(node.records.sizes).toEqual(before);
});

test("a node that is disposed of holds no record", () => {
  const { node } = connectedNode();
  node.gossip.addInfo("a", new Uint8Array(), 0);
  node.accept(requestFrom(3, { delta: [info({ key: "b", nodeId: 3 })] }));
  // This Request still waits for the first pass.
  node.gossip.accept(new Accepted()).received(requestFrom(4, { delta: [info({ key: "c", nodeId: 4 })] }));
  expect(node.records.sizes).toMatchObject({ facts: 3, messages: 1 });
  node.gossip.dispose();
  expect(node.records.sizes).toEqual({ facts: 0, messages: 0, stamps: 0 });
});

test("a message that is rejected leaves no record", () => {
  const { node, stream } = connectedNode();
  const incoming = node.accept(requestFrom(3));
  const delta = [info({ key: "a", nodeId: 0 })];
  expect(() => stream.handler.received(responseFrom(2, delta))).toThrow("S4");
  expect(() => incoming.handler.received(requestFrom(3, { delta }))).toThrow("S4");
  expect(node.records.sizes).toMatchObject({ facts: 0, messages: 0 });
});

test("a stream that opens after its client was closed leaves no record", () => {
  const node = new TestNode();
  const before = node.records.sizes;
  node.gossip.connect(addressOf(2));
  node.gossip.stop();
  node.lastDialled.handler.opened();
  expect(node.records.sizes).toEqual(before);
});
