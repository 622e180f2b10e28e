import { describe, expect, test } from "vitest";
import { encodeValue, valueData, verifyValue } from "../../src/gossip/wire/checksum.ts";
import fc from "../property.ts";
import { golden } from "./golden-vectors.ts";
import { fromHex, hex } from "./messages-support.ts";

const clusterId = "00112233445566778899aabbccddeeff";

/** A.3 of README.md, and the two values printed in the public issue #3608. */
const vectors = [
  { name: "G7", key: "sentinel", data: clusterId, raw: `982b63bc03${clusterId}` },
  { name: "G13", key: "node:1", data: golden.G11, raw: `a96f7ee503${golden.G11}` },
  { name: "G15, an empty value", key: "node:3", data: "", raw: "9b93d73903" },
  { name: "value of G16", key: "cluster-id", data: clusterId, raw: `7c3c300b03${clusterId}` },
  { name: "value of G17", key: "gossip-clients:2", data: "332c312c34", raw: "1a1919d403332c312c34" },
  { name: "value of G19", key: "127.0.0.1:36490", data: "000000000000000f", raw: "18758d9903000000000000000f" },
  { name: "issue #3608", key: "127.0.0.1:36905", data: "0000000000000010", raw: "96b67443030000000000000010" },
];

describe("A.2 raw bytes of a value", () => {
  test.each(vectors)("$name: is encoded to the exact bytes, verified and decoded", ({ key, data, raw }) => {
    expect(hex(encodeValue(key, fromHex(data)))).toBe(raw);
    expect(verifyValue(key, fromHex(raw))).toBe(true);
    expect(hex(valueData(fromHex(raw)))).toBe(data);
  });

  test("any key and data survive a round trip, and any changed byte is detected", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme" }), fc.uint8Array(), fc.nat(), (key, data, seed) => {
        const raw = encodeValue(key, data);
        expect(raw.length).toBe(5 + data.length);
        expect(verifyValue(key, raw)).toBe(true);
        expect(valueData(raw)).toEqual(data);

        const broken = Uint8Array.from(raw);
        const index = 4 + (seed % (raw.length - 4));
        broken[index] = broken[index]! ^ (1 << (seed % 8));
        expect(verifyValue(key, broken)).toBe(false);
      }),
    );
  });

  test("the key is hashed as UTF-8", () => {
    // The checksum of the key's bytes c3 a9 e2 82 ac f0 9f 98 80, the tag and no data, from zlib's crc32.
    expect(hex(encodeValue("é€😀", fromHex("")))).toBe("743a602703");
  });

  test.each([
    ["the wrong key is detected", "node:4", "9b93d73903", false],
    ["a stored 0 means no checksum, and is accepted", "any", "0000000003ffff", true],
    ["the checksum covers the tag", "node:3", "9b93d73901", false],
  ])("%s", (_, key, raw, isValid) => {
    expect(verifyValue(key, fromHex(raw))).toBe(isValid);
  });

  test("a checksum of 0 is stored as 1", () => {
    // Four bytes chosen so that the CRC-32 of "zero", 03 and them is 0.
    const raw = encodeValue("zero", fromHex("33987838"));
    expect(hex(raw)).toBe("000000010333987838");
    expect(verifyValue("zero", raw)).toBe(true);
  });

  test("an empty value is accepted and has no data", () => {
    expect(verifyValue("any", fromHex(""))).toBe(true);
    expect(valueData(fromHex(""))).toEqual(fromHex(""));
  });

  test.each(["00", "0000", "000000", "00000000"])("%s is shorter than a header", (raw) => {
    expect(verifyValue("any", fromHex(raw))).toBe(false);
    expect(valueData(fromHex(raw))).toEqual(fromHex(""));
  });

  test("a view into a larger buffer is read at its offset", () => {
    const inside = fromHex("ffff9b93d73903ff").subarray(2, 7);
    expect(verifyValue("node:3", inside)).toBe(true);
    expect(valueData(inside).length).toBe(0);
  });
});
