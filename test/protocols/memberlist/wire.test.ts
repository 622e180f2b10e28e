import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { Identities } from "../../../src/protocols/memberlist/identities.ts";
import { memberlistPresets } from "../../../src/protocols/memberlist/presets.ts";
import { MemberlistCodec } from "../../../src/protocols/memberlist/wire/codec.ts";
import { Envelopes } from "../../../src/protocols/memberlist/wire/envelopes.ts";
import { fillerBytes } from "../../../src/protocols/memberlist/wire/filler.ts";
import { KnownPackets } from "../../../src/protocols/memberlist/wire/known-packets.ts";
import { LzwLength } from "../../../src/protocols/memberlist/wire/lzw.ts";
import { standing } from "../../../src/protocols/memberlist/wire/messages.ts";

/** Taken from the traffic of memberlist 0.2.2, in which node 1 is `node-000`. */
const recorded: Record<string, string> = JSON.parse(
  readFileSync(new URL("recorded-messages.json", import.meta.url), "utf8"),
);
const lan = memberlistPresets["memberlist-lan"].options;
const identities = new Identities(1000, lan);
const codec = new MemberlistCodec(lan, identities);
const [plain, lzw] = [new Envelopes(codec, { ...lan, compression: false }), new Envelopes(codec, lan)];
const hex = (...parts: Uint8Array[]) => Buffer.concat(parts).toString("hex");
const joinOf = (...ids: number[]) =>
  ({
    type: "pushPull",
    isJoin: true,
    members: Uint32Array.from(ids.flatMap((id) => [id, standing.alive, 1])),
    user: null,
  }) as const;

describe("recorded messages", () => {
  test.each([
    ["ping", codec.ping(4, 8, 1)],
    ["ack", codec.ack(1, null)],
    ["indirect ping", codec.indirectPing(3, 8, 214)],
    ["nack", codec.nack(214)],
    ["suspect (CRC wrapper removed)", codec.accusation("suspect", 8, 1, 3)],
    ["alive (CRC wrapper removed)", codec.alive(2, 1)],
    ["dead (CRC wrapper removed)", codec.accusation("dead", 8, 1, 3)],
  ])("%s is the same, byte for byte", (name, { bytes }) => expect(hex(bytes)).toBe(recorded[name]));

  test("so is a push/pull", () => {
    expect(hex(codec.pushPullHeader(joinOf(4)), codec.pushPullEntry(4, standing.alive, 1))).toBe(
      recorded["stream: push/pull of a joiner, header and one member"],
    );
  });

  const suspected = [codec.ping(7, 8, 217), codec.accusation("suspect", 8, 1, 7)];
  const threeAlive = [8, 7, 1].map((id) => codec.alive(id, 1));
  test.each([
    ["ping", lzw.packet([codec.ping(4, 8, 1)], false)],
    ["CRC wrapper around dead", plain.packet([codec.accusation("dead", 8, 1, 3)], true)],
    ["compound: ack with a piggy-backed alive", plain.packet([codec.ack(1, null), codec.alive(6, 1)], false)],
    ["CRC, compound: ping of a suspected node", plain.packet(suspected, true)],
    ["CRC, LZW, compound: three alive", lzw.packet(threeAlive, true)],
    ["stream: push/pull of a joiner, header and one member", plain.pushPull(joinOf(4), true)],
    ["stream: push/pull, LZW", lzw.pushPull(joinOf(7), true)],
    ["stream: TCP ping, LZW (longer than plain)", lzw.tcpProbe(codec.ping(4, 24, 1))],
  ])("%s is as long", (name, size) => expect(size.compressed).toBe(recorded[name]!.length / 2));

  test.each([
    [8, 589],
    [32, 2269],
    [128, 8990],
  ])("a push/pull of %i members has %i bytes", (count, bytes) => {
    const ids = Array.from({ length: count }, (_, index) => index + 1);
    expect(plain.pushPull(joinOf(...ids), true).bytes).toBe(bytes);
  });
});

test("encryption and a label add to each message, and come out of the room", () => {
  const sealed = new Envelopes(codec, { ...lan, compression: false, encryption: true, labelSize: 10 });
  expect([plain.room, sealed.room]).toEqual([1398, 1398 - 29 - 12]);
  expect(sealed.packet([codec.nack(1)], false).bytes).toBe(9 + 29 + 12);
  expect([true, false].map((isRequest) => sealed.pushPull(joinOf(4), isRequest).bytes)).toEqual([145, 133]);
});

test("what a ring saves by packing its entries counts as compression, in a push/pull and in a packet", () => {
  const entries = [{ item: { bytes: 100 } }, { item: { bytes: 100 } }];
  const user = { messages: entries, clock: 0, bytes: fillerBytes("ring", 170), saved: 30 };
  const stream = plain.pushPull({ ...joinOf(4), user }, true);
  // The recorded push/pull of one member, whose header now needs a second byte for the length of the state.
  const around = recorded["stream: push/pull of a joiner, header and one member"]!.length / 2 + 1;
  expect(stream).toMatchObject({ bytes: around + 200, compressed: around + 170, parts: { delegate: 0 } });
  const batch = { type: "user", item: null, bytes: fillerBytes("ring", 171), batch: { entries, saved: 30 } };
  expect(plain.packet([batch], false)).toMatchObject({ bytes: 201, compressed: 171, parts: { delegate: 1 } });
});

test("names and metadata of 32 bytes take a longer header", () => {
  const lengthWith = (nameSize: number, metaSize: number) =>
    new MemberlistCodec({ nameSize, metaSize }, identities).alive(1, 1).bytes.length;
  expect([lengthWith(31, 0), lengthWith(32, 0), lengthWith(8, 31), lengthWith(8, 32)]).toEqual([87, 90, 95, 98]);
});

test("LZW's length is that of a plain implementation, also when the dictionary fills up", () => {
  const expected = (bytes: Uint8Array) => {
    let [known, phrase, bits] = [new Set<string>(), "", 9];
    const width = () => (257 + known.size).toString(2).length;
    const emit = (entry: string) => {
      bits += width();
      known.add(entry);
      if (257 + known.size === 4095) [known, bits] = [new Set(), bits + 12];
    };
    for (const char of Array.from(bytes, (byte) => String.fromCharCode(byte))) {
      const isKnown = phrase === "" || known.has(phrase + char);
      if (!isKnown) emit(phrase + char);
      phrase = isKnown ? phrase + char : char;
    }
    emit("");
    return Math.ceil((bits + width()) / 8);
  };
  const counter = new LzwLength();
  for (const [length, values] of [1, 255, 256, 3000, 30_000].flatMap((n) => [[n, 4] as const, [n, 256] as const])) {
    const bytes = fillerBytes("sample", length).map((byte) => byte % values);
    counter.write(bytes.subarray(0, 100));
    counter.write(bytes.subarray(100));
    expect(counter.finish()).toBe(expected(bytes));
  }
});

test("the cache of packets gives each its own length, through collisions and growth", () => {
  const lengthOf = (messages) => messages.reduce((sum, one) => 17 * sum + 2 * one.subject + one.incarnation, 0);
  let computed = 0;
  const known = new KnownPackets((messages) => {
    computed++;
    return lengthOf(messages);
  });
  const packets = Array.from({ length: 3000 }, (_, index) =>
    Array.from(fillerBytes(`${index}`, 1 + (index % 3)), (byte) => codec.alive(1 + (byte % 7), byte < 240 ? 1 : 2)),
  );
  expect(packets.map((packet) => known.compressedLength(packet))).toEqual(packets.map(lengthOf));
  expect(computed).toBeLessThan(packets.length / 2);
});
