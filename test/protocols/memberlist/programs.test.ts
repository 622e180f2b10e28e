import { describe, expect, test } from "vitest";
import { memberlistPresets } from "../../../src/protocols/memberlist/presets.ts";
import { TcpPackets } from "../../../src/protocols/memberlist/tcp-packets.ts";
import { item, ms, quiet, ringEntry, scripted, words } from "./scripted-node.ts";

const dskit = { ...memberlistPresets.dskit.options, ...quiet, gossipInterval: 200 * ms };
/** Datagrams show what a packet holds. */
const visible = { ...dskit, packetTransport: "udp" } as const;

describe("dskit", () => {
  test("a gossip round waits for a writer, so it drops one packet in each timeout", () => {
    const { node, until, dials, counted } = scripted(20, { ...dskit, retransmitMult: 50 });
    node.publish(item("a", 100));
    until(1450);
    // Three writers hang from 200 ms on. The next round begins at 400 ms, and waits 250 ms for each packet.
    expect([dials.length, counted.length]).toEqual([3, 4]);
  });

  test("an ack that waits for a writer holds up the packets behind it", () => {
    const { node, codec, hear, until, seen } = scripted(20, dskit);
    node.publish(item("a", 100));
    until(300);
    hear(2, codec.ping(2, 1, 1));
    hear(3, codec.alive(30, 1));
    until(1000);
    expect(seen).toEqual(["550: 30 alive"]);
  });

  test.each([
    [2000, 3000],
    [500, 1500],
  ])("the %i ms before a nack start when a blocked ping has left", (timeout, expected) => {
    const options = { ...quiet, maxConcurrentWrites: 0, probeTimeout: timeout * ms, packetDialTimeout: 1000 * ms };
    const { codec, hear, until, dials } = scripted(5, { ...dskit, ...options });
    hear(2, codec.indirectPing(2, 3, 7));
    until(9000);
    expect(dials.map((dial) => `${dial.ms}: ${dial.to}`)).toEqual(["0: 3", `${expected}: 2`]);
  });

  test("without a pool of writers, each dial blocks the round", () => {
    const { node, until, dials } = scripted(20, { ...dskit, maxConcurrentWrites: 0 });
    node.publish(item("a", 100));
    until(7000);
    expect(dials.map((dial) => dial.ms)).toEqual([200, 2200, 4200, 6200]);
  });

  test("a merge is forwarded as one message for each ring, which replaces what it covers and may travel alone", () => {
    const { node, hear, until, sent } = scripted(5, { ...visible, gossipNodes: 1 });
    hear(2, ringEntry("a", 0, 100), ringEntry("a", 3, 90));
    const messages = [ringEntry("a", 0, 40_000, 2), ringEntry("a", 1, 40_000), ringEntry("b", 2, 100)];
    node.accept({ peer: 2, send() {}, close() {} }).receive({ type: "pushPull", members: [], user: { messages } });
    until(200);
    const packets = sent.map(({ parts }) => parts.map((part) => part.batch?.entries.length ?? words(part)));
    expect(packets).toEqual([[2], ["user b:2", "user a:3"]]);
  });

  test("a node gives up after a fast join and ten attempts, at growing intervals of at most a minute", () => {
    const { until, dials } = scripted(1, dskit, { seeds: [2] });
    until(3_600_000);
    const waits = dials.slice(2).map((dial, index) => (dial.ms - dials[index + 1].ms) / 1000 - 2);
    expect(waits.map((wait) => Math.floor(Math.log2(wait)))).toEqual([0, 1, 2, 3, 4, 5, 5, 5, 5]);
    expect(Math.max(...waits)).toBeLessThanOrEqual(60);
  });

  test("a dial times out even if another of the same round has connected", () => {
    const [dials, timers, aborted] = [[], new Set<() => void>(), []];
    const packets = new TcpPackets({
      codec: { addressOf: () => "a" },
      options: { maxConcurrentWrites: 3 },
      host: { now: () => 0, after: (_, fire) => timers.add(fire) && { cancel: () => timers.delete(fire) } },
      peers: {
        connect: (to, listener) => dials.push(listener) && { send() {}, close() {}, abort: () => aborted.push(to) },
      },
    });
    for (const to of [2, 3]) packets.send(to, {}, { bytes: 1, compressed: 1 });
    dials[0].opened();
    expect(aborted).not.toContain(3);
    for (const fire of timers) fire();
    expect(aborted).toContain(3);
  });

  const zoned = (...bridges: number[]) => {
    const placeOf = (id: number) => ({
      site: id <= 4 ? "a" : "b",
      group: bridges.includes(id) ? "bridge" : "cambridge",
    });
    const one = scripted(8, { ...visible, probeInterval: 5000 * ms, zoneAwareRouting: true }, { placeOf });
    const picks = (count: number) =>
      [...new Set(Array.from({ length: 100 }, () => one.node.context.route(count, () => true)).flat())].sort();
    return { ...one, picks };
  };

  test("a member stays in its zone until some zone has no living bridge", () => {
    const { picks, hear, codec } = zoned(2, 8);
    expect(picks(3)).toEqual([2, 3, 4]);
    hear(2, codec.accusation("suspect", 8, 1, 2));
    expect(picks(3)).toEqual([2, 3, 4, 5, 6, 7, 8]);
  });

  test("a bridge picks a foreign bridge first, and never a foreign member", () => {
    const { picks } = zoned(1, 7, 8);
    expect(picks(1)).toEqual([7, 8]);
    expect(picks(3)).toEqual([2, 3, 4, 7, 8]);
  });
});

describe("Consul", () => {
  const consul = { ...memberlistPresets["consul-lan"].options, ...quiet, gossipInterval: 200 * ms };

  test("members that left still count for an event's retransmissions", () => {
    const { node, codec, hear, until, sent } = scripted(10, consul);
    hear(2, codec.accusation("dead", 10, 1, 10));
    node.publish(item("a", 100));
    until(5000);
    expect(sent.flatMap(({ parts }) => parts).filter(({ type }) => type === "user").length).toBe(8);
  });

  test("a leaving agent sends all copies of its intent before it declares itself dead", () => {
    const { node, until, sent } = scripted(5, consul);
    node.leave();
    until(5000);
    expect(sent.flatMap(({ parts }) => parts.map(({ type }) => type)).join(" ")).toBe(
      "user user user user dead dead dead dead",
    );
  });
});
