// One node of the gossipsub module against the specification. By default its peers are 2 to 21, and its mesh 2 to 5.
import protobuf from "protobufjs";
import { describe, expect, test } from "vitest";
import { message, range, rig } from "./rig.ts";

describe("the mesh", () => {
  test.each([
    [0, 6, 0],
    [3, 3, 0],
    [4, 0, 0],
    [12, 0, 0],
    [13, 0, 7],
  ])("of %i peers gets %i GRAFTs and %i PRUNEs at the heartbeat", (degree, grafts, prunes) => {
    const mesh = range(2, degree + 1);
    const { advance, receivers, hear } = rig({}, { inbound: [30], outbound: range(2, 21), mesh });
    hear(30, { kind: "prune", backoff: 60e9 });
    advance(1);
    const [grafted, pruned] = [receivers("graft"), receivers("prune")];
    expect([grafted.length, pruned.length]).toEqual([grafts, prunes]);
    hear(30, message(1));
    expect(receivers("publish")).toEqual([...mesh, ...grafted].filter((peer) => !pruned.includes(peer)));
  });

  test("refuses a GRAFT at D_high, unless the node has dialled that peer", () => {
    const { receivers } = rig({}, { outbound: [30], mesh: [...range(2, 14), 30] });
    expect(receivers("prune")).toEqual([14]);
  });

  test("stays without a peer for the back-off that it has named, and a heartbeat more", () => {
    const { hear, advance, receivers } = rig({}, { inbound: [2], mesh: [2] });
    hear(2, { kind: "prune", backoff: 10e9 });
    advance(11);
    expect(receivers("graft")).toEqual([]);
    advance(2);
    expect(receivers("graft")).toEqual([2]);
  });

  test("takes a peer back in time if its back-off ends exactly at a heartbeat", () => {
    const { hear, advance, receivers } = rig({}, { inbound: [2], mesh: [2] });
    advance(0.5);
    hear(2, { kind: "prune", backoff: 10e9 });
    advance(12);
    expect(receivers("graft")).toEqual([2]);
  });

  test("answers an early GRAFT with a PRUNE, which renews the back-off", () => {
    const { hear, advance, receivers } = rig();
    hear(9, { kind: "prune", backoff: 60e9 });
    const answers = [59, 59, 60].map((wait) => {
      advance(wait);
      hear(9, { kind: "graft" });
      return receivers("prune");
    });
    expect(answers).toEqual([[9], [9], []]);
  });

  test("replaces a peer that has gone", () => {
    const { hangUp, advance, receivers } = rig({}, { inbound: range(2, 7) });
    hangUp(2);
    advance(1);
    expect(receivers("graft")).toEqual([6, 7]);
  });
});

describe("a message", () => {
  test.each([
    [true, range(2, 21)],
    [false, range(2, 5)],
  ])("is published after publish_delay, with FloodPublish: %s", (FloodPublish, peers) => {
    const { node, advance, receivers } = rig({ FloodPublish, publish_delay: "250 ms" });
    node.publish(message(1, 100, 1).item);
    expect(receivers("publish")).toEqual([]);
    advance(0.25);
    expect(receivers("publish")).toEqual(peers);
  });

  test("goes to the mesh but its sender and author, once in seen_ttl", () => {
    const { hear, advance, receivers } = rig();
    const forwards = [0, 119, 2].map((wait) => {
      advance(wait);
      hear(2, message(1, 100, 3));
      return receivers("publish");
    });
    expect(forwards).toEqual([[4, 5], [], [4, 5]]);
  });

  test("is forgotten by the heartbeat at which seen_ttl ends", () => {
    const { hear, advance, delivered } = rig();
    for (const wait of [0.5, 119, 1]) {
      advance(wait);
      hear(2, message(1));
    }
    expect(delivered.map(({ at }) => at)).toEqual([0.5, 120.5]);
  });

  test("of the node's former life is neither forwarded nor asked for again", () => {
    const { hear, receivers } = rig();
    hear(2, message(1, 100, 1));
    hear(9, { kind: "ihave", ids: [1] });
    expect(["publish", "iwant"].flatMap(receivers)).toEqual([]);
  });

  test("is held back during validation, and then skips those who have sent it meanwhile", () => {
    const { hear, advance, receivers, delivered } = rig({ validation_delay: "2 s" });
    hear(2, message(1));
    advance(1);
    hear(3, message(1));
    hear(9, { kind: "iwant", ids: [1] });
    hear(9, { kind: "ihave", ids: [1] });
    expect(["publish", "ihave", "iwant"].flatMap(receivers)).toEqual([]);
    advance(5);
    expect(delivered).toEqual([{ version: 1, from: 2, at: 2 }]);
    expect(receivers("publish")).toEqual([4, 5]);
  });
});

describe("gossip", () => {
  test.each([
    [{}, 3, 3],
    [{}, 16, 6],
    [{}, 40, 10],
    [{}, 43, 10],
    [{ D_lazy: 0 }, 7, 1],
    [{ D: 8 }, 16, 8],
    [{ D_lazy: 5 }, 16, 5],
    [{ D_lazy: 0, GossipFactor: 0 }, 16, 0],
  ])("with %j and %i peers outside the mesh goes to %i of them", (options, others, count) => {
    const { hear, advance, receivers } = rig(options, { inbound: range(2, 5 + others) });
    hear(2, message(1));
    advance(1);
    const told = receivers("ihave");
    expect([told.length, new Set(told.filter((peer) => peer > 5)).size]).toEqual([count, count]);
  });

  test("announces a message in three heartbeats, and serves it until the fifth", () => {
    const { hear, advance, receivers } = rig();
    hear(2, message(1));
    const beats = range(1, 5).map(() => {
      advance(1);
      hear(9, { kind: "iwant", ids: [1, 2] });
      return `${receivers("ihave").length} ${receivers("publish").includes(9)}`;
    });
    expect(beats).toEqual(["6 true", "6 true", "6 true", "0 true", "0 false"]);
  });

  test("asks only for unseen messages", () => {
    const { hear, take } = rig();
    hear(2, message(1));
    hear(9, { kind: "ihave", ids: [1, 2, 3] });
    expect(take("iwant")).toMatchObject([{ to: 9, rpc: { ids: [2, 3] } }]);
  });
});

describe("IDONTWANT", () => {
  test.each([
    [true, 1024, [3, 4, 5]],
    [true, 1023, []],
    [false, 1024, []],
  ])("(%s) for %i bytes goes to %j, once and before validation", (idontwant, bytes, peers) => {
    const { hear, receivers } = rig({ idontwant, validation_delay: "1 s" });
    for (const peer of [2, 3]) hear(peer, message(1, bytes));
    expect(receivers("idontwant")).toEqual(peers);
  });

  test("saves a copy of that message if it comes before the end of validation", () => {
    const { hear, advance, receivers, counted } = rig({ validation_delay: "1 s" });
    hear(3, { kind: "idontwant", ids: [1] });
    hear(2, message(1));
    hear(4, { kind: "idontwant", ids: [1] });
    hear(5, { kind: "idontwant", ids: [2] });
    advance(1);
    expect([receivers("publish"), counted.suppressed]).toEqual([[5], 2]);
  });
});

test("as js-libp2p, it ignores IDONTWANT, and writes what the library does for 200 B, an RPC and a ping", () => {
  const { hear, advance, take } = rig({ emulate: "js-libp2p" }, { inbound: [2, 3], mesh: [2, 3] });
  const written = (kind: string) => take(kind).map(({ to, size }) => `${size.bytes} B to ${to}`);
  hear(3, { kind: "idontwant", ids: [1] });
  take("upkeep");
  hear(2, message(1, 200));
  expect(["publish", "upkeep"].flatMap(written)).toEqual(["398 B to 3", "30 B to 2"]);
  advance(20);
  const pings = take("upkeep");
  expect(pings.map(({ to }) => to)).toEqual([2, 2, 3, 3]);
  hear(2, pings[0]!.rpc);
  const pong = take("upkeep")[0]!;
  expect(pings[0]!.size.bytes + pong.size.bytes).toBe(302);
  hear(2, pong.rpc);
  expect(take("upkeep")).toEqual([]);
});

test("the wait between failed dials doubles up to 16 s, and starts anew after a connection", () => {
  const { hangUp, hear, advance, dialledAt } = rig({}, { outbound: [30] });
  for (const attempt of range(1, 9)) {
    if (attempt === 9) hear(30, { kind: "subscribe" });
    hangUp(30);
    advance(100);
  }
  expect(dialledAt.map((time) => time % 100)).toEqual([0, 0.25, 0.5, 1, 2, 4, 8, 16, 16, 0.25]);
});

describe("sizes", () => {
  const { root } = protobuf.parse(`syntax = "proto2";
    message Rpc { optional Subscription subscribe = 1; optional Data publish = 2; optional Control control = 3; }
    message Subscription { optional bool on = 1; optional string topic = 2; }
    message Data { optional bytes from = 1; optional bytes data = 2; optional bytes seqno = 3;
      optional string topic = 4; optional bytes signature = 5; }
    message Control { optional Topic ihave = 1; optional Ids iwant = 2; optional Topic graft = 3;
      optional Topic prune = 4; optional Ids idontwant = 5; }
    message Topic { optional string topic = 1; repeated bytes ids = 2; optional uint64 backoff = 3; }
    message Ids { repeated bytes ids = 1; }`);
  const type = root.lookupType("Rpc");

  test.each([
    [0, 1, 1],
    [127, 2, 1],
    [128, 3, 1],
    [16_384, 400, 1],
    [65_374, 1, 1],
    [65_375, 1, 2],
    [200_000, 1, 4],
  ])("are protobufjs's for values of %i bytes and %i ids", (bytes, count, frames) => {
    const { hear, advance, take } = rig({ idontwant_threshold: "0 B", PruneBackoff: "200 s" }, { mesh: [2, 3] });
    hear(9, { kind: "ihave", ids: range(1, count) });
    for (const id of range(1, count)) hear(2, message(id, bytes));
    hear(9, { kind: "prune", backoff: 1e9 });
    hear(9, { kind: "graft" });
    advance(1);
    const [from, seqno, signature, data, id] = [38, 8, 64, bytes, 38 + 8].map((length) => Buffer.alloc(length));
    const [topic, ids] = ["news", Array(count).fill(id)];
    const rpcs = {
      subscribe: { subscribe: { on: true, topic } },
      publish: { publish: { from, data, seqno, topic, signature } },
      graft: { control: { graft: { topic } } },
      prune: { control: { prune: { topic, backoff: 200 } } },
      ihave: { control: { ihave: { topic, ids } } },
      iwant: { control: { iwant: { ids } } },
      idontwant: { control: { idontwant: { ids: [id] } } },
    };
    for (const [kind, rpc] of Object.entries(rpcs)) {
      const { size } = take(kind)[0]!;
      expect(size.bytes - size.parts!.framing!, kind).toBe(type.encode(rpc).finish().length);
      expect(size.bytes, kind).toBe(type.encodeDelimited(rpc).finish().length + 30 * (kind === "publish" ? frames : 1));
    }
  });
});

test.each([
  [{ D: 3 }, "expected D_low <= D <= D_high, found 4, 3 and 12"],
  [{ D: 13 }, "found 4, 13 and 12"],
  [{ D: 6.5 }, "D: expected a whole number"],
  [{ Dlow: 3 }, 'did you mean "D_low"'],
  [{ mcache_gossip: 6 }, "mcache_gossip: expected at most mcache_len"],
  [{ seen_ttl: "4 s" }, "seen_ttl: expected at least"],
  [{ heartbeat_interval: "0 s" }, "heartbeat_interval: expected at least 1 ms"],
  [{ GossipFactor: 25 }, "GossipFactor: expected at most 1"],
])("%j is refused", (options, text) => expect(() => rig(options)).toThrow(text));

test.each([{ D: 4 }, { D: 12 }, { mcache_gossip: 5 }, { seen_ttl: "5 s" }])("%j is just allowed", (options) => {
  expect(() => rig(options)).not.toThrow();
});
