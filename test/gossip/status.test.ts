import { describe, expect, test } from "vitest";
import { infoStatus } from "../../src/gossip/info-status.ts";
import { makeResponse } from "../../src/gossip/wire/messages.ts";
import { requestFrom } from "./conversation.ts";
import { addressOf, quiet, second, TestNode, v21 } from "./support.ts";

const response = (nodeId: number) => makeResponse({ kind: "response-first", nodeId });

describe("B.13: the counters of a node", () => {
  test("D.3 28: a server's streams count for the node and the server, a client's for the client and the server", () => {
    const node = new TestNode({ nodeId: 1, options: quiet });
    node.start([addressOf(2)]);
    node.gossip.addInfo("a", new Uint8Array(3), 0);
    node.lastDialled.handler.opened();
    const incoming = node.accept(requestFrom(3));
    node.receive(node.lastDialled, response(2));
    const { server } = node.gossip;
    const sum = (messages: readonly { length: number }[]) => messages.reduce((total, { length }) => total + length, 0);
    const outgoing = node.lastDialled.sent;
    expect(server.metrics).toMatchObject({ bytesSent: sum(incoming.sent), infosSent: 1, infosReceived: 0 });
    expect(server.metrics.bytesReceived).toBe(requestFrom(3).length);
    expect(node.gossip.status().client.connections[0]!.metrics).toMatchObject({
      bytesSent: sum(outgoing),
      bytesReceived: response(2).length,
      infosSent: 1,
    });
    expect(node.gossip.status().server.metrics).toMatchObject({
      bytesSent: sum(incoming.sent) + sum(outgoing),
      bytesReceived: requestFrom(3).length + response(2).length,
      infosSent: 2,
    });
  });

  test("refusals count for the node and the server", () => {
    const node = new TestNode({ options: { ...quiet, minPeers: 1 } });
    node.accept(requestFrom(2));
    node.accept(requestFrom(3));
    expect(node.gossip.server.metrics.connectionsRefused).toBe(1);
    expect(node.gossip.status().server.metrics.connectionsRefused).toBe(1);
  });
});

test("the status has peers, ages, limits, and the connections known from gossip-clients keys", () => {
  const node = new TestNode({ nodeId: 1, options: v21 });
  node.environment.advance(5 * second);
  node.describe(1, addressOf(1));
  node.start([addressOf(2)]);
  node.lastDialled.handler.opened();
  node.lastDialled.handler.received(response(2));
  node.accept(requestFrom(3));
  node.gossip.addInfo("sentinel", new Uint8Array(), 0);
  node.describe(3, addressOf(3));
  node.gossip.addInfo("gossip-clients:3", new Uint8Array(), 0);
  node.environment.advance(second);
  const { client, server, connectivity } = node.gossip.status();
  expect(client.connections.map(({ nodeId, age }) => [nodeId, Math.round(age / second)])).toEqual([[2, 1]]);
  const incoming = server.connections.map(({ nodeId, address, age }) => [nodeId, address, Math.round(age / second)]);
  expect(incoming).toEqual([[3, addressOf(3), 1]]);
  expect([client.maxConnections, server.maxConnections]).toEqual([3, 3]);
  expect(connectivity).toEqual({ sentinelNodeId: 1, clients: [[1, 2]] });
  expect(infoStatus(node.gossip)).toMatchObject({
    connectivity: { sentinelNodeId: 1, clientConns: [{ sourceId: 1, targetId: 2 }] },
  });
});
