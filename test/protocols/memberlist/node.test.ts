import { describe, expect, test } from "vitest";
import { memberlistInvariants } from "../../../src/protocols/memberlist/invariants.ts";
import type { MemberlistNode } from "../../../src/protocols/memberlist/node.ts";
import { standing } from "../../../src/protocols/memberlist/wire/messages.ts";
import { item, ms, quiet, scripted, words } from "./scripted-node.ts";

describe("a probe", () => {
  test("visits each member once in a round, at the ticks", () => {
    const { codec, hear, until, sentOf } = scripted(5);
    for (let second = 1; second <= 4; second++) {
      until(1000 * second + 10);
      hear(2, codec.ack(second, null));
    }
    expect(sentOf("ping").map(({ ms }) => ms)).toEqual([1000, 2000, 3000, 4000]);
    expect(new Set(sentOf("ping").map(({ to }) => to))).toEqual(new Set([2, 3, 4, 5]));
  });

  test.each([
    [3, 0, [1000, 2000, 3000, 4000]],
    [1, 2, [1000, 2000]],
  ])("that fails with %i nacks leaves the score at %i", (nacks, score, pings) => {
    const { node, codec, hear, until, sentOf, dials, seen } = scripted(20);
    until(1900);
    const target = sentOf("ping")[0]!.to;
    expect(sentOf("indirectPing").map(({ ms, to }) => [ms, to === target])).toEqual(Array(3).fill([1500, false]));
    expect(dials).toMatchObject([{ ms: 1500, to: target }]);
    for (let count = 0; count < nacks; count++) hear(2, codec.nack(1));
    until(2900);
    expect([node.context.score, seen]).toEqual([score, [`2000: ${target} suspect`]]);
    // The score stretches the next deadline, but not the wait for the direct ack.
    expect(sentOf("indirectPing").at(-1)!.ms).toBe(2500);
    for (let count = 0; count < 3; count++) hear(2, codec.nack(2));
    until(4500);
    expect(sentOf("ping").map(({ ms }) => ms)).toEqual(pings);
  });

  test("succeeds by a TCP ack, which is looked at only at the deadline", () => {
    const { node, codec, until, dials, seen } = scripted(5);
    node.context.score = 1;
    until(1600);
    dials[0]!.listener.receive(codec.ack(1, null));
    until(2999);
    expect(node.context.score).toBe(1);
    until(3000);
    expect([node.context.score, seen]).toEqual([0, []]);
  });

  test("tells a suspect so, and piggybacks nothing else", () => {
    const { node, codec, hear, until, sent } = scripted(2, { gossipInterval: 0 });
    hear(2, codec.accusation("suspect", 2, 1, 9));
    node.publish(item("a", 10));
    until(1000);
    expect(sent.map(({ parts }) => parts.map(words))).toEqual([["ping 1", "suspect 2@1"]]);
  });

  test("for another node ends with an ack under that node's number, or a nack at the timeout", () => {
    const { codec, hear, until, sent } = scripted(5, quiet);
    hear(2, codec.indirectPing(2, 3, 77));
    hear(2, codec.indirectPing(2, 4, 78));
    hear(3, codec.ack(1, null));
    until(600);
    hear(4, codec.ack(2, null));
    expect(sent.map(({ ms, to, parts }) => `${ms}: ${words(parts[0]!)} to ${to}`)).toEqual([
      "0: ping 1 to 3",
      "0: ping 2 to 4",
      "0: ack 77 to 2",
      "500: nack 78 to 2",
    ]);
  });
});

describe("news", () => {
  test("confirmations by new accusers shorten a suspicion, and only they are passed on", () => {
    const { codec, hear, until, queued, seen } = scripted(32, { gossipInterval: 0 });
    const passedOn = [3, 3, 4, 5, 6].map((accuser) => {
      hear(accuser, codec.accusation("suspect", 2, 1, accuser));
      return queued().length;
    });
    until(7000);
    expect(passedOn).toEqual([1, 0, 1, 1, 0]);
    expect(seen.filter((line) => line.includes(": 2 "))).toEqual(["0: 2 suspect", "6020: 2 dead"]);
  });

  test("only a higher incarnation revives a member; strangers and old claims are ignored", () => {
    const { codec, hear, seen } = scripted(3, quiet);
    hear(3, codec.accusation("dead", 2, 1, 3), codec.accusation("suspect", 9, 1, 3));
    hear(3, codec.alive(2, 1));
    hear(3, codec.alive(2, 2));
    hear(3, codec.accusation("dead", 2, 1, 3));
    hear(3, codec.accusation("dead", 2, 2, 2));
    expect(seen).toEqual(["0: 2 dead", "0: 2 alive", "0: 2 left"]);
  });

  test("a claim about the node itself is refuted, after the ack of its packet has left", () => {
    const { node, codec, hear, queued, sent, counted } = scripted(3, quiet);
    hear(2, codec.ping(2, 1, 5), codec.accusation("suspect", 1, 7, 2));
    expect(sent[0]!.parts.map(words)).toEqual(["ack 5"]);
    expect([queued(), node.context.score, counted]).toEqual([["alive 1@8"], 1, ["refutations"]]);
  });

  test("a member that another list holds dead is only suspected", () => {
    const { node, seen } = scripted(3, quiet);
    node.view.merge(
      Uint32Array.of(2, standing.dead, 1, 3, standing.left, 1, 4, standing.alive, 1, 5, standing.dead, 1),
    );
    expect(seen).toEqual(["0: 2 suspect", "0: 3 left", "0: 4 alive"]);
  });

  test.each([
    ["v0.2.2", 2],
    ["v0.6.0", 1],
  ] as const)("%s purges the dead after 30 s, and then lists %i", (release, length) => {
    const { codec, members, hear, until } = scripted(3, { release });
    hear(3, codec.accusation("dead", 2, 1, 3), codec.accusation("dead", 3, 1, 3));
    until(30_000);
    expect([members.length, members.getsGossip(2), members.getsGossip(3)]).toEqual([3, true, false]);
    until(33_000);
    expect(members.length).toBe(length);
  });
});

describe("gossip", () => {
  const gossiping = { ...quiet, gossipInterval: 200 * ms };

  test("keeps its phase, and stops after the last transmission", () => {
    const { node, until, sent } = scripted(12, gossiping);
    until(1050);
    node.publish(item("a", 100));
    until(9000);
    expect(sent.map(({ ms }) => ms)).toEqual([1200, 1200, 1200, 1400, 1400, 1400, 1600, 1600]);
  });

  test("gives items the room that news leaves, and never sends one that is too large", () => {
    const { node, codec, hear, until, sent, counted } = scripted(2, gossiping);
    node.publish(item("fits", 1395));
    node.publish(item("too large", 1396));
    hear(2, codec.alive(2, 2));
    until(9000);
    const packets = sent.map(({ parts }) => parts.map(words).join());
    expect(packets).toEqual([...Array(4).fill("alive 2@2"), ...Array(4).fill("user fits")]);
    expect(counted).toEqual(["oversized"]);
  });

  test("over TCP has three writers, and drops what waits for 250 ms", () => {
    const { node, until, dials, counted } = scripted(12, { ...gossiping, packetTransport: "tcp" });
    node.publish(item("a", 100));
    until(410);
    dials[0]!.listener.opened!();
    until(1900);
    expect([dials.map(({ ms }) => ms), counted]).toEqual([[200, 200, 200, 410], Array(4).fill("droppedPackets")]);
  });

  test("a node that leaves exits once that is sent", () => {
    const { node, until, sent, seen } = scripted(5, { gossipInterval: 100 * ms });
    node.leave();
    until(900);
    expect(seen).toEqual(["200: exit"]);
    expect(sent.map(({ parts }) => parts.map(words).join())).toEqual(Array(4).fill("dead 1@1"));
  });
});

test.each<[keyof typeof memberlistInvariants, (node: MemberlistNode) => unknown]>([
  ["a node lists each member once", ({ context }) => context.members.length++],
  ["a node never holds itself suspect or dead", ({ context }) => context.members.set(1, standing.dead, 1)],
  ["exactly the suspects have a timer", ({ context }) => context.members.set(2, standing.suspect, 1)],
  ["the health score is within its bounds", ({ context }) => context.score--],
  ["the queue is in order", ({ disseminator }) => disseminator.news.size++],
])("the invariant that %s notices damage", (name, damage) => {
  const { node } = scripted(3, quiet);
  expect(memberlistInvariants[name](node)).toBeNull();
  damage(node);
  expect(memberlistInvariants[name](node)).toBeTypeOf("string");
});
