import type { Info } from "../../src/gossip/info.ts";
import { encodeNodeDescriptor } from "../../src/gossip/wire/descriptors.ts";
import { noStamps, StampList } from "../../src/gossip/wire/message-stamps.ts";
import { makeRequest, makeResponse, type Request, type Response } from "../../src/gossip/wire/messages.ts";
import { type Accepted, addressOf, type Dialled, descriptor, info, TestNode } from "./support.ts";

// What a test says to a node in the place of its peers, and what it asks of it.

export const zero = new Uint8Array(16);
export const id = (byte: number) => new Uint8Array(16).fill(byte);

export function requestFrom(
  nodeId: number,
  parts: { delta?: Info[]; clusterId?: Uint8Array; address?: string; stamps?: StampList } = {},
): Request {
  const { delta = [], clusterId = zero, address = addressOf(nodeId), stamps = new StampList([]) } = parts;
  const kind = delta.length === 0 ? "request-first" : "request-delta";
  return makeRequest({ kind, nodeId, identity: { address, clusterId }, stamps, delta });
}

export const responseFrom = (nodeId: number, delta: Info[] = [], stamps = noStamps): Response =>
  makeResponse({ kind: "response-delta", nodeId, delta, stamps });
export const forwardFrom = (nodeId: number, to: number): Response =>
  makeResponse({ kind: "response-forward", nodeId, alternate: { nodeId: to, address: addressOf(to) } });

/** The `node:` info of a node, made at `time`. */
export function nodeInfo(nodeId: number, hops = 0, time = 1): Info {
  const key = `node:${nodeId}`;
  const bytes = encodeNodeDescriptor(descriptor(nodeId, addressOf(nodeId)), "2.1");
  return info({ key, nodeId, hops, value: { bytes: Uint8Array.from([0, 0, 0, 0, 3, ...bytes]), time } });
}

/** A node, and its stream to node 2. */
interface Conversation {
  readonly node: TestNode;
  readonly stream: Dialled;
}

/** A node that has an open stream to node 2, which has answered. */
export function connectedNode(options: ConstructorParameters<typeof TestNode>[0] = {}): Conversation {
  const { node, stream } = dialledNode(options);
  node.receive(stream, responseFrom(2));
  return { node, stream };
}

/** One whose stream has opened, and that has heard nothing yet. */
export function dialledNode(options: ConstructorParameters<typeof TestNode>[0] = {}): Conversation {
  const node = new TestNode(options);
  node.start([addressOf(2)]);
  const stream = node.lastDialled;
  stream.handler.opened();
  return { node, stream };
}

/** Ends the stream from the far side and lets the node take notice. */
export function hangUp(node: TestNode, stream: Dialled, reason: string | null = null): void {
  stream.handler.closed(reason);
  node.environment.settle();
}

export const types = (node: TestNode) => node.environment.events.map(({ type }) => type);
export const reasons = (node: TestNode) =>
  node.environment.events.flatMap((event) => (event.type === "hung-up" ? [event.reason] : []));
export const dials = (node: TestNode) => node.environment.dialled.map(({ address }) => address);
export const kinds = (stream: Accepted | Dialled) => stream.sent.map(({ kind }) => kind);
export const deltas = (stream: Accepted | Dialled) => stream.sent.map(({ delta }) => delta.map(({ key }) => key));
