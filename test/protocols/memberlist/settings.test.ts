// What each preset and setting does to one node whose peers say only what the test makes them say.
import { describe, expect, test } from "vitest";
import { memberlistPresets } from "../../../src/protocols/memberlist/presets.ts";
import { item, ms, quiet, ringEntry, scripted, words } from "./scripted-node.ts";

// Times in milliseconds, as the library and the programs document them.
describe.each([
  // preset, probe, timeout, helpers, suspicionMult, retransmitMult, round, fanout, exchange, tcp
  ["memberlist-lan", 1000, 500, 3, 4, 4, 200, 3, 30_000, 10_000],
  ["memberlist-wan", 5000, 3000, 3, 6, 4, 500, 4, 60_000, 30_000],
  ["memberlist-local", 1000, 200, 1, 3, 2, 100, 3, 15_000, 1000],
  ["consul-lan", 1000, 500, 3, 4, 4, 200, 3, 30_000, 10_000],
  ["dskit", 5000, 2000, 3, 4, 4, 200, 3, 30_000, 2000],
] as const)("%s", (name, probe, timeout, helpers, suspicionMult, retransmitMult, round, fanout, exchange, tcp) => {
  const preset = { ...memberlistPresets[name].options, packetTransport: "udp" } as const;
  const { probeInterval, gossipInterval, pushPullInterval } = preset;

  test("probes, asks helpers and suspects at its own times", () => {
    const { until, sentOf, dials, seen } = scripted(20, { ...preset, ...quiet, probeInterval });
    until(2 * probe);
    expect(sentOf("ping").map(({ ms }) => ms)).toEqual([probe, 2 * probe]);
    expect(sentOf("indirectPing").map(({ ms }) => ms)).toEqual(Array(helpers).fill(probe + timeout));
    expect(dials.map(({ ms }) => ms)).toEqual(name === "dskit" ? [] : [probe + timeout]);
    expect(seen).toEqual([`${2 * probe}: ${sentOf("ping")[0]!.to} suspect`]);
  });

  test.each([
    ["unconfirmed", 0, 6],
    ["confirmed", suspicionMult - 2, 1],
  ])("lets a suspicion among 20 nodes expire, %s", (_, confirmations, factor) => {
    const { codec, hear, until, seen } = scripted(20, { ...preset, ...quiet, probeInterval });
    for (let accuser = 3; accuser <= 3 + confirmations; accuser++) hear(3, codec.accusation("suspect", 2, 1, accuser));
    until(300_000);
    expect(seen).toContain(`${(factor * suspicionMult * 1301 * probe) / 1000}: 2 dead`);
  });

  test("gossips a broadcast in rounds, as often as its limit for 20 nodes allows", () => {
    const { node, until, sent } = scripted(20, { ...preset, ...quiet, gossipInterval });
    node.publish(item("a", 100));
    until(9000);
    const times = Array.from({ length: 2 * retransmitMult }, (_, copy) => round * (1 + Math.floor(copy / fanout)));
    expect(sent.map(({ ms }) => ms)).toEqual(times);
  });

  test.each([
    [32, 1],
    [33, 2],
  ])("among %i nodes waits %i push/pull intervals after a dial has timed out", (count, factor) => {
    const { until, dials } = scripted(count, { ...preset, ...quiet, pushPullInterval });
    until(400_000);
    expect(Math.floor(dials[0]!.ms / exchange)).toBe(factor);
    expect(dials[1]!.ms - dials[0]!.ms).toBeCloseTo(factor * exchange + tcp, 3);
  });

  test("gossips to the dead for one push/pull interval", () => {
    const { codec, members, hear, until } = scripted(3, { ...preset, ...quiet });
    hear(3, codec.accusation("dead", 2, 1, 3));
    until(exchange);
    expect(members.getsGossip(2)).toBe(true);
    until(exchange + 1);
    expect(members.getsGossip(2)).toBe(false);
  });
});

test.each([
  [{}, [1, 2, 6, 13, 21]],
  [{ indirectChecks: 0 }, [1, 2, 4, 7, 11, 16, 22]],
  [{ awarenessMaxMultiplier: 1 }, [1, 2, 3, 4, 5, 6, 7]],
])("with %j, failed probes begin after %j seconds", (changes, seconds) => {
  const { until, sentOf } = scripted(40, { gossipInterval: 0, ...changes });
  until(23_000);
  const starts = sentOf("ping").map(({ ms }) => ms / 1000);
  expect(starts.slice(0, seconds.length)).toEqual(seconds);
});

test("a probe whose timeout exceeds its interval fails at the interval", () => {
  const { until, seen, dials } = scripted(5, { probeTimeout: 3000 * ms });
  until(2000);
  expect([seen.length, dials]).toEqual([1, []]);
});

test.each([
  [20, { suspicionMaxTimeoutMult: 2 }, 10_408],
  [20, { suspicionMult: 2 }, 2602],
  [3, {}, 4000],
])("among %i nodes with %j, an unconfirmed suspicion lasts %i ms", (count, changes, time) => {
  const { codec, hear, until, seen } = scripted(count, { gossipInterval: 0, ...changes });
  hear(3, codec.accusation("suspect", 2, 1, 1));
  until(20_000);
  expect(seen).toContain(`${time}: 2 dead`);
});

test.each([
  [{}, 13],
  [{ udpBufferSize: 517 }, 5],
  [{ udpBufferSize: 516 }, 4],
  [{ udpBufferSize: 517, encryption: true }, 4],
])("with %j, a packet holds %i broadcasts of 100 B", (changes, count) => {
  const { node, until, sent } = scripted(5, { ...quiet, gossipInterval: 200 * ms, ...changes });
  for (let key = 0; key < 20; key++) node.publish(item(`${key}`, 100));
  until(200);
  expect(sent[0]!.parts.length).toBe(count);
});

test("without gossip rounds, a broadcast travels on probes alone", () => {
  const { node, until, sent } = scripted(5, { gossipNodes: 0 });
  node.publish(item("a", 100));
  until(1400);
  expect(sent.map(({ parts }) => parts.map(words))).toEqual([["ping 1", "user a"]]);
});

test("dskit splits a packet at 255 messages, and sends its own updates first", () => {
  const { options } = memberlistPresets.dskit;
  const changes = { ...options, ...quiet, gossipInterval: 200 * ms, gossipNodes: 1, packetTransport: "udp" } as const;
  const { node, hear, until, sent } = scripted(5, changes);
  hear(2, ringEntry("forwarded", 300, 500));
  for (let key = 0; key < 300; key++) node.publish(item(`${key}`, 100));
  until(200);
  expect(sent.map(({ parts }) => parts.length)).toEqual([255, 46]);
  expect(words(sent[1]!.parts.at(-1)!)).toBe("user forwarded:300");
});

test("Consul puts a coordinate into direct acks only, and lingers for 3 s after its leave is sent", () => {
  const { node, codec, hear, until, sent, seen } = scripted(5, memberlistPresets["consul-lan"].options);
  hear(2, codec.ping(2, 1, 7));
  hear(2, codec.indirectPing(2, 3, 8));
  hear(3, codec.ack(1, null));
  expect(sent.filter(({ to }) => to === 2).map(({ parts }) => parts[0]!.bytes.length)).toEqual([150, 18]);
  node.leave();
  until(4000);
  expect(seen).toContain("3600: exit");
});
