import { expect, test } from "vitest";
import type { LinkPolicy, StampChoice, WaitingInfo } from "../../../src/gossip/policy/link-policy.ts";
import { PeerViews } from "../../../src/gossip/store/peer-view.ts";
import { emptyDelta } from "../../../src/gossip/store/records/info-table.ts";
import { StampList } from "../../../src/gossip/wire/message-stamps.ts";
import type { Request } from "../../../src/gossip/wire/messages.ts";
import fc, { cases, endless } from "../../property.ts";
import { dials, responseFrom } from "../conversation.ts";
import { addressOf, second, TestNode } from "../support.ts";
import { announcing, clientOf, current, infoOf, ms, nodeWith, pacedBy } from "./support.ts";

const waits = (delay: number): LinkPolicy => ({ dueAt: ({ since }) => since + delay });

/** Node 3 supplies the infos, and node 2 gets them under this policy. */
function relay(policy: LinkPolicy, announced: string | null = "test") {
  const node = pacedBy(({ peerId }) => (peerId === 2 ? policy : waits(0)));
  return { node, peer: clientOf(node, 2, announced), source: clientOf(node, 3), clock: node.environment };
}

test("P2: whatever a policy answers, no info overtakes an older one of its origin, and all arrive", async () => {
  const time = fc.oneof(
    fc.integer({ min: -second, max: 3 * second }),
    fc.constantFrom(0, 0.5, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, 1e300),
  );
  const step = fc.record({
    key: fc.constantFrom("a", "b", "c", "d", "e", "f"),
    origin: fc.constantFrom(4, 5, 6),
    pause: fc.constantFrom(0, 0, ms, 300 * ms, 2 * second),
    // The peer gets all that the node has of this origin from elsewhere, and says so.
    hasElsewhere: fc.constantFrom(false, false, false, true),
  });
  const answers = fc.record({
    times: endless(time),
    yes: endless(fc.boolean()),
    stamps: endless(fc.constantFrom<StampChoice>("changed", "unimplied", "none")),
  });
  const property = fc.property(fc.array(step, { maxLength: 25 }), answers, fc.boolean(), (steps, drawn, isShared) => {
    const adversary: LinkPolicy = {
      dueAt: ({ since }) => since + drawn.times.next().value,
      goesAlong: () => drawn.yes.next().value,
      stamps: () => drawn.stamps.next().value,
      heartbeatAt: () => clock.time + drawn.times.next().value,
    };
    let clock = { time: 0 };
    const { node, peer, source } = relay(adversary, isShared ? "test" : null);
    clock = node.environment;
    const has = new Set<unknown>();
    const stamps = new Map<number, number>();
    const take = (infos: readonly ReturnType<typeof infoOf>[]) => {
      for (const { nodeId, originStamp } of infos) {
        has.add(originStamp);
        stamps.set(nodeId, Math.max(stamps.get(nodeId) ?? 0, Number(originStamp)));
      }
      const hidden = node.gossip.store.held().filter((held) => held.originStamp <= (stamps.get(held.nodeId) ?? 0));
      expect(hidden.filter(({ originStamp }) => !has.has(originStamp))).toEqual([]);
    };
    const pass = (duration: number) => {
      node.environment.advance(duration);
      for (const { delta } of peer.news()) take(delta);
    };
    for (const [index, { key, origin, pause, hasElsewhere }] of steps.entries()) {
      source.send({ delta: [infoOf(key, origin, 10 * (index + 1))] });
      pass(pause);
      if (!hasElsewhere) continue;
      take(node.gossip.store.held().filter(({ nodeId }) => nodeId === origin));
      peer.send({ stamps: [[origin, stamps.get(origin) ?? 0]] });
    }
    pass(10 * second);
    expect(node.gossip.store.held().filter(({ originStamp }) => !has.has(originStamp))).toEqual([]);
    node.gossip.dispose();
    expect(node.records.sizes).toEqual({ facts: 0, messages: 0, stamps: 0 });
  });
  await fc.assert(property, { numRuns: cases(1000, 40) });
});

test("P2: an urgent info takes along what waits of its origin, and nothing else", () => {
  const { peer, source, clock } = relay({ dueAt: ({ key, since }) => since + (key === "urgent" ? 0 : second) });
  source.send({ delta: [infoOf("old", 4, 10), infoOf("other", 5, 10)] });
  source.send({ delta: [infoOf("urgent", 4, 20)] });
  expect(peer.keys()).toEqual(["old urgent"]);
  clock.advance(second - 1);
  expect(peer.keys()).toEqual([]);
  clock.advance(1);
  expect(peer.keys()).toEqual(["other"]);
});

test("P3: what may go along does, with infos but not by itself", () => {
  const { peer, source, clock } = relay({ ...waits(second), goesAlong: ({ key }) => key === "willing" });
  source.send({ delta: [infoOf("covered", 7, 10)] });
  clock.advance(100 * ms);
  source.send({ delta: [infoOf("due", 4, 10)] });
  clock.advance(100 * ms);
  source.send({ delta: [infoOf("unwilling", 5, 10), infoOf("willing", 6, 10)] });
  peer.send({ stamps: [[7, 11]] });
  clock.advance(899 * ms);
  expect(peer.keys()).toEqual([]);
  clock.advance(ms);
  expect(peer.keys()).toEqual(["due willing"]);
});

test("P3: only what the peer still lacks is overdue, with its origin and its way", () => {
  const overdue: WaitingInfo[] = [];
  const { peer, source, clock } = relay({ ...waits(second), overdue: (info) => void overdue.push(info) });
  const since = clock.time;
  source.send({ delta: [infoOf("covered", 4, 10), infoOf("lacked", 5, 10), infoOf("replaced", 6, 10)] });
  source.send({ delta: [infoOf("replaced", 4, 20)] });
  peer.send({ stamps: [[4, 21]] });
  clock.advance(2 * second);
  expect(peer.keys()).toEqual(["lacked"]);
  expect(overdue).toEqual([{ key: "lacked", origin: 5, from: 3, since }]);
});

test.each([
  [false, ["busy", "busy"]],
  [true, []],
])(
  "P3: a key that keeps changing is due with its oldest version that the peer lacks (announced: %s)",
  (tells, sent) => {
    const { peer, source, clock } = relay(waits(second));
    for (let version = 1; version <= 8; version++) {
      source.send({ delta: [infoOf("busy", 4, 10 * version)] });
      if (tells) peer.send({ stamps: [[4, 10 * version - 9]] });
      clock.advance(300 * ms);
    }
    expect(peer.keys()).toEqual(sent);
  },
);

test.each([
  [undefined, 10 * second],
  [60 * second, 10 * second],
  [second, second],
])("P3: with a longest wait of %s, an info that is never due leaves after %s", (longestWait, wait) => {
  const node = pacedBy(() => waits(Number.POSITIVE_INFINITY), longestWait ? { longestWait } : {});
  const peer = clientOf(node, 2);
  node.gossip.addInfo("late", new Uint8Array(), 0);
  node.environment.advance(wait - 1);
  expect(peer.keys()).toEqual([]);
  node.environment.advance(1);
  expect(peer.keys()).toEqual(["late"]);
});

test.each([
  ["test", "changed", [4, 5]],
  ["test", "unimplied", [5]],
  ["test", "none", []],
  ["another", "none", [4, 5]],
  [null, "none", [4, 5]],
] as const)("P1, P4: a peer that announces %s, under `%s`, gets the stamps of %j", (announced, choice, ids) => {
  const policy = {
    dueAt: ({ origin, since }: WaitingInfo) => since + (origin === 4 ? 0 : second),
    stamps: () => choice,
  };
  const { peer, source } = relay(policy, announced);
  source.send({ delta: [infoOf("now", 4, 10), infoOf("later", 5, 10)] });
  expect(peer.news().map(({ stamps }) => stamps.entries().map(([id]) => id))).toEqual([ids]);
});

test("P4: on a shared link an info implies its stamp, so it is neither echoed nor announced", () => {
  const { peer, clock } = relay({ ...waits(0), stamps: () => "unimplied" });
  peer.send({ delta: [infoOf("own", 2, 10)] });
  clock.advance(second);
  expect(peer.stream.sent.at(-1)).toMatchObject({ kind: "response-ack", stampCount: 0 });
  expect(peer.keys()).toEqual([]);
});

test.each([
  ["test", 100],
  [null, 0],
])("P4: heartbeats go to a peer that announces %s %i times a second at most", (announced, count) => {
  const { peer, clock } = relay({ ...waits(0), heartbeatAt: () => 0 }, announced);
  clock.advance(second);
  expect(peer.keys()).toEqual(Array(count).fill(""));
});

test("P4: a heartbeat goes at the time that the policy names", () => {
  const node = pacedBy((link) => ({ ...waits(0), heartbeatAt: () => link.sentAt + 300 * ms }));
  const peer = clientOf(node, 2);
  node.environment.advance(299 * ms);
  expect(peer.keys()).toEqual([]);
  node.environment.advance(ms);
  expect(peer.keys()).toEqual([""]);
});

test("P1: only the first request keeps the identity, which can be read without its sender", () => {
  const { records, gossip } = new TestNode({ options: current });
  const identity = { address: addressOf(1), clusterId: new Uint8Array(16) };
  const views = new PeerViews({ store: gossip.store, records, identity, options: current });
  const message = views.composeWith(announcing("test"), "request-first", emptyDelta);
  expect(records.view<Request>(message, null).identity).toEqual(identity);
  const later = views.composeWith([], "request-delta", emptyDelta);
  expect(records.messages.addressesOf(later).identity).toBeNull();
});

test("P1, P4: a client announces its policy once, and states its identity once on a shared link", () => {
  const node = nodeWith({ link: () => waits(50 * ms) }, { ...current, resend: "replace", highWaterStamps: "full" });
  node.gossip.addInfo("first", new Uint8Array(), 0);
  node.gossip.connect(addressOf(2));
  const { handler, sent } = node.lastDialled;
  handler.opened();
  handler.received(responseFrom(2, [], new StampList(announcing("test"))));
  node.environment.settle();
  node.gossip.addInfo("second", new Uint8Array(), 0);
  node.environment.advance(49 * ms);
  expect(sent).toHaveLength(2);
  node.environment.advance(ms);
  const seen = sent.map(({ stamps, identity, delta }) => [stamps.entries()[0]?.[0], identity !== null, delta.length]);
  expect(seen).toEqual([
    [0, true, 0],
    [undefined, false, 1],
    [1, false, 1],
  ]);
});

test("P1: the shipped policy announces nothing, and treats a peer that does as any other", () => {
  const [plain, announced] = [null, "test"].map((name) => {
    const node = new TestNode({ options: current });
    const peer = clientOf(node, 2, name);
    node.publish("key", new Uint8Array());
    return peer.stream.sent.map(({ kind, stamps, length }) => [kind, stamps.entries(), length]);
  });
  expect(announced).toEqual(plain);
  expect(plain?.[0]).toEqual(["response-first", [], 8]);
});

test("P5: a new peer is dialled at the next review, a failed one in the next round, and an unwanted one is dropped", () => {
  let peers: string[] = [];
  const ended: string[] = [];
  const node = nodeWith({
    reviewInterval: 200 * ms,
    bootstraps: () => false,
    peers: () => peers,
    keeps: ({ address }) => peers.includes(address),
    hungUp: (address, reason) => void ended.push(`${address} ${reason}`),
  });
  const { environment } = node;
  const after = (time: number) => {
    environment.advance(time * ms);
    return environment.dialled.map(({ address }) => Number(/\d+/.exec(address)?.[0]));
  };
  node.gossip.start([]);
  peers = [addressOf(2), addressOf(2)];
  expect([after(199), after(1)]).toEqual([[], [2]]);
  node.lastDialled.handler.closed("refused");
  peers = [addressOf(2), addressOf(3)];
  expect(after(0)).toEqual([2, 3]);
  expect(after(999)).toEqual([2, 3]);
  expect(after(1)).toEqual([2, 3, 2]);
  node.lastDialled.handler.opened();
  node.lastDialled.handler.received(responseFrom(2));
  after(200);
  expect(node.lastDialled.isClosed).toBe(false);
  peers = [];
  after(200);
  expect(ended).toEqual([`${addressOf(2)} refused`, `${addressOf(2)} culled`]);
  node.gossip.stop();
  expect(environment.timers.size).toBe(0);
});

test("P5: a policy that names a peer anew after each failure dials it at most ten times a second", () => {
  let asked = 0;
  const peers = () => (asked++ % 2 === 0 ? [addressOf(2)] : []);
  const node = nodeWith({ reviewInterval: 0, bootstraps: () => false, peers });
  node.gossip.start([]);
  for (let time = 0; time < 990; time++) {
    node.lastDialled.handler.closed("refused");
    node.environment.advance(ms);
  }
  expect(node.environment.dialled.length).toBeGreaterThanOrEqual(8);
  expect(node.environment.dialled.length).toBeLessThanOrEqual(10);
});

test("P5: a node dials neither itself nor a peer that has dialled it, until that link ends", () => {
  let peers: string[] = [];
  const node = nodeWith({ bootstraps: () => false, peers: () => peers });
  node.gossip.start([]);
  const caller = clientOf(node, 2);
  peers = [1, 2, 3].map(addressOf);
  node.environment.advance(1000 * ms);
  expect(dials(node)).toEqual([addressOf(3)]);
  caller.stream.handler.closed(null);
  node.environment.advance(1000 * ms);
  expect(dials(node)).toEqual([addressOf(3), addressOf(2)]);
});
