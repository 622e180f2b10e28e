import type { Info } from "../../../src/gossip/info.ts";
import { announcementOf } from "../../../src/gossip/policy/announcement.ts";
import { customPolicy } from "../../../src/gossip/policy/custom.ts";
import type { LinkFacts, LinkPolicy } from "../../../src/gossip/policy/link-policy.ts";
import type { Policy } from "../../../src/gossip/policy/policy.ts";
import { releases } from "../../../src/gossip/releases/versions.ts";
import { type StampEntries, StampList } from "../../../src/gossip/wire/message-stamps.ts";
import { makeRequest } from "../../../src/gossip/wire/messages.ts";
import { addressOf, info, madeAt, TestNode } from "../support.ts";

export const ms = 1_000_000;

export const current = { ...releases["cockroach-25.4"], batchDelay: 0, dialBreaker: false };

/** Node 1 under a policy called `test`, whose errors fail the test. */
export function nodeWith(own: Partial<Policy>, options = current): TestNode {
  const policy = customPolicy({ name: "test", start: () => own }, {}, (error) => {
    throw error;
  });
  return new TestNode({ options, policy });
}

export const pacedBy = (policy: (link: LinkFacts) => LinkPolicy, own: Partial<Policy> = {}) =>
  nodeWith({ link: policy, ...own });

export const announcing = (name: string): StampEntries => [[0, announcementOf(name)]];

export function request(nodeId: number, parts: { first?: true; stamps?: StampEntries; delta?: Info[] }) {
  return makeRequest({
    kind: parts.first ? "request-first" : "request-delta",
    nodeId,
    identity: parts.first ? { address: addressOf(nodeId), clusterId: new Uint8Array(16) } : null,
    stamps: new StampList(parts.stamps ?? []),
    delta: parts.delta ?? [],
  });
}

/** A client of the node, which announces this policy, or none. */
export function clientOf(node: TestNode, nodeId: number, policy: string | null = "test") {
  const stream = node.accept(request(nodeId, { first: true, stamps: policy === null ? [] : announcing(policy) }));
  let read = stream.sent.length;
  return {
    stream,
    send(parts: { stamps?: StampEntries; delta?: Info[] }) {
      node.receive(stream, request(nodeId, parts));
    },
    /** What has come since the last call, without acknowledgements. */
    news() {
      const messages = stream.sent.slice(read).filter(({ kind }) => kind !== "response-ack");
      read = stream.sent.length;
      return messages;
    },
    keys() {
      return this.news().map(({ delta }) => delta.map(({ key }) => key).join(" "));
    },
  };
}

/** An info of that origin, with the stamp `time` + 1. */
export const infoOf = (key: string, nodeId: number, time: number) =>
  info({ key, nodeId, value: madeAt(key, "", time) });
