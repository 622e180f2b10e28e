import protobuf from "protobufjs";
import { expect, test } from "vitest";
import { compareUtf8, fieldLength, utf8Length, varintLength } from "../../src/gossip/wire/varint.ts";
import fc, { cases } from "../property.ts";

const drawn = fc.oneof(
  fc.nat(300),
  fc.integer({ min: 0, max: 53 }).chain((bits) => fc.integer({ min: -2, max: 2 }).map((off) => 2 ** bits + off)),
  fc.maxSafeNat(),
);
const whole = drawn.filter((value) => value >= 0 && Number.isSafeInteger(value));

test("varintLength agrees with protobufjs", async () => {
  await fc.assert(
    fc.property(whole, (value) => {
      expect(varintLength(value)).toBe(new protobuf.Writer().uint64(value).finish().length);
    }),
  );
  await fc.assert(
    fc.property(fc.integer({ max: -1 }), (value) => {
      expect(varintLength(value)).toBe(new protobuf.Writer().int32(value).finish().length);
    }),
  );
});

test("varintLength grows at each power of 128", () => {
  const powers = [1, 2, 3, 4, 5, 6, 7].map((exponent) => 128 ** exponent);
  expect(powers.map((power) => [varintLength(power - 1), varintLength(power)])).toEqual(
    powers.map((_, index) => [index + 1, index + 2]),
  );
});

test("fieldLength includes the tag and the length prefix", () => {
  for (const size of [0, 1, 127, 128, 16_383, 16_384]) {
    const written = new protobuf.Writer().uint32((1 << 3) | 2).bytes(new Uint8Array(size));
    expect(fieldLength(size)).toBe(written.finish().length);
  }
});

const text = fc.oneof(
  fc.string({ unit: "binary" }),
  fc.string({
    unit: fc.constantFrom("a", "é", "€", "\u{ffff}", "\u{e000}", "\u{d7ff}", "\u{10000}", "\u{10ffff}", "😀"),
  }),
);
const bytesOf = (value: string) => Buffer.from(value, "utf8");

test("utf8Length is the number of UTF-8 bytes", async () => {
  await fc.assert(
    fc.property(text, (value) => {
      expect(utf8Length(value)).toBe(bytesOf(value).length);
    }),
  );
});

test("utf8Length counts a lone surrogate as the replacement character", () => {
  const lone = ["\ud800", "\udc00", "\ud800a", "\udc00\ud800", "a\ud83d", "a\udc00", "\udc00\udc00", "\ue000\udc00"];
  for (const value of lone) expect(utf8Length(value)).toBe(bytesOf(value).length);
});

test("compareUtf8 compares like the UTF-8 bytes", async () => {
  await fc.assert(
    fc.property(text, text, text, (prefix, a, b) => {
      const [x, y] = [prefix + a, prefix + b];
      expect(Math.sign(compareUtf8(x, y))).toBe(Buffer.compare(bytesOf(x), bytesOf(y)));
    }),
    { numRuns: cases(1000) },
  );
});

test("compareUtf8 orders the first and last characters of each length", () => {
  const characters = [0x61, 0x7f, 0x80, 0x7ff, 0x800, 0xd7ff, 0xe000, 0xffff, 0x10000, 0x10ffff];
  const ascending = ["", ...characters.map((code) => String.fromCodePoint(code))];
  for (const [i, a] of ascending.entries()) {
    expect(ascending.map((b) => Math.sign(compareUtf8(a, b)))).toEqual(ascending.map((_, j) => Math.sign(i - j)));
  }
});
