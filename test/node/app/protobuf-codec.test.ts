import protobuf from "protobufjs";
import { expect, test, vi } from "vitest";
import { protobufCodec } from "../../../src/node/app/protobuf-codec.ts";

const type = protobuf
  .parse(`syntax = "proto3";
    enum Colour { RED = 0; BLUE = 1; }
    message All {
      string note = 1; int32 max_conns = 2; uint32 count = 3; int64 big = 4; uint64 huge = 5; float ratio = 6;
      bytes data = 7; Colour colour = 8; All child = 9; repeated All children = 10; repeated sint32 list = 11;
      map<string, All> named = 12; map<int32, string> small = 13; map<uint64, int64> large = 14;
      map<bool, double> flags = 15; oneof kind { string text = 16; int32 low = 17; } optional int32 high = 18;
    }`)
  .root.lookupType("All");
const codec = protobufCodec(type);
const { Long } = protobuf.util;

test.each<object>([
  { note: "🚀\ufeff", maxConns: -(2 ** 31), count: 2 ** 32 - 1, colour: 7 },
  { note: "", maxConns: -0, big: 0, data: "", list: [], named: new Map(), child: null, spare: undefined },
  { big: -(2 ** 63), huge: 2 ** 63, child: { big: Long.MIN_VALUE, huge: Long.MAX_UNSIGNED_VALUE } },
  { huge: { low: -1, high: -1 }, child: { low: 1, high: 0 } },
  { ratio: 0.1, children: [{ ratio: Number.NaN }, { ratio: Number.NEGATIVE_INFINITY }, {}] },
  { data: Uint8Array.of(1), children: [{ data: [0, 255] }, { data: "AQI=" }, { data: Buffer.alloc(0) }] },
  { named: { "": {}, a: { count: 1 } }, small: { "-1": "" }, large: { 0: 0, "18446744073709551615": -1 } },
  { flags: { true: 0.1, 0: 2 }, text: "", kind: "text" },
  { count: 300, startedAt: 1_700_000_000, child: { extra: "\ud83d", _count: 1 }, maxConns: 1, max_conns: 1 },
])("%o is encoded as by protobufjs, also as an instance and after decoding", (message) => {
  const bytes = type.encode(message).finish();
  for (const same of [message, type.create(message), type.decode(bytes)])
    expect(codec.encode(same)).toEqual(type.encode(same).finish());
});

test.each<[object, string]>([
  [{ max_conns: 5 }, "max_conns: the field is spelled maxConns"],
  [{ children: [{}, { named: { a: { Count: 0 } } }] }, 'children[1].named["a"].Count: the field is spelled count'],
  [{ maxConns: 2 ** 31 }, "maxConns: 2147483648 is out of range for int32"],
  [{ child: { count: -1 } }, "child.count: -1 is out"],
  [{ list: [1, 2 ** 32] }, "list[1]: "],
  [{ big: 2 ** 63 }, "big: "],
  [{ big: Long.MAX_UNSIGNED_VALUE }, "big: "],
  [{ huge: -1 }, "huge: "],
  [{ ratio: 1e39 }, "ratio: "],
  [{ colour: 2 ** 31 }, "colour: "],
  [{ data: [256] }, "data[0]: "],
  [{ data: Uint16Array.of(256) }, "data[0]: "],
  [{ child: { note: "\ud83d" } }, "child.note: half of a surrogate pair"],
  [{ note: "\ud83d".padStart(500) }, "note: half of a surrogate pair"],
  [{ named: { "\ud83d": {} } }, 'named["\\ud83d"]: half'],
  [{ small: { 2147483648: "" } }, 'small["2147483648"]: 2147483648 is out'],
  [{ large: { "-1": 1 } }, 'large["-1"]: -1 is out'],
  [{ text: "a", low: 1 }, "kind: multiple values"],
])("%o is refused", (message, problem) => {
  expect(() => codec.encode(message)).toThrow(`not a valid message: ${problem}`);
});

test("a message is not decoded to check it", () => {
  using decode = vi.spyOn(type, "decode");
  codec.encode({ child: { count: 1 } });
  expect(decode).not.toHaveBeenCalled();
});

test("a generated class is checked by the names on its prototype", () => {
  const generated = Object.assign(function All() {}, { encode: (message) => type.encode(message), decode: () => ({}) });
  Object.assign(generated.prototype, { maxConns: 0, note: "" });
  const { encode } = protobufCodec(generated);
  expect(encode({ maxConns: 1, spare: 2 })).toEqual(type.encode({ maxConns: 1 }).finish());
  expect(() => encode({ max_conns: 1 })).toThrow("the field is spelled maxConns");
  expect(() => encode({ note: "\ud83d" })).toThrow("half of a surrogate pair");
});

test("an adapter may convert values", () => {
  const adapter = protobufCodec({
    encode: (message: object) => type.encode(type.fromObject(message)),
    decode: (bytes) => type.decode(bytes),
  });
  expect(adapter.decode(adapter.encode({ colour: "BLUE" }))).toMatchObject({ colour: 1 });
});
