import protobuf from "protobufjs";
import { describe, expect, test } from "vitest";
import { ttlStampOf } from "../../src/gossip/info.ts";
import {
  epoch,
  later,
  nanosecondsSince1970,
  never,
  stampEntryLength,
  stampLength,
  stampOf,
  stampOfHalves,
  unset,
} from "../../src/gossip/stamp.ts";
import { FieldWriter } from "../../src/gossip/wire/field-writer.ts";
import { toInt64 } from "../../src/gossip/wire/proto.ts";
import fc, { cases } from "../property.ts";
import { arbitraryInt64, arbitraryNodeId } from "./messages-support.ts";

const int64Max = 2n ** 63n - 1n;

describe("a stamp", () => {
  test("is exact for every int64", async () => {
    await fc.assert(
      fc.property(arbitraryInt64, (value) => {
        expect(nanosecondsSince1970(stampOf(value))).toBe(value);
      }),
      { numRuns: cases(2000) },
    );
  });

  test("is the same when it is made from two halves", async () => {
    const nearLimit = fc
      .tuple(fc.constantFrom(-1n, 1n), fc.bigInt(-3n, 3n))
      .map(([sign, off]) => epoch + sign * 2n ** 53n + off);
    await fc.assert(
      fc.property(fc.oneof(arbitraryInt64, nearLimit), (value) => {
        const { high, low } = toInt64(value);
        expect(stampOfHalves(high, low >>> 0)).toBe(stampOf(value));
      }),
      { numRuns: cases(2000) },
    );
  });

  test("compares like its int64 value", async () => {
    const neighbours = fc
      .tuple(arbitraryInt64, fc.bigInt({ min: -2n, max: 2n }))
      .map(([value, distance]) => [value, BigInt.asIntN(64, value + distance)] as const);
    await fc.assert(
      fc.property(fc.oneof(fc.tuple(arbitraryInt64, arbitraryInt64), neighbours), ([a, b]) => {
        const [x, y] = [stampOf(a), stampOf(b)];
        expect([x < y, x > y, x === y]).toEqual([a < b, a > b, a === b]);
      }),
      { numRuns: cases(2000) },
    );
  });

  test("is a plain number within 104 days of the epoch", () => {
    expect(stampOf(epoch)).toBe(0);
    expect(stampOf(epoch + 2n ** 53n - 1n)).toBe(Number.MAX_SAFE_INTEGER);
    expect(stampOf(epoch + 2n ** 53n)).toBe(2n ** 53n);
    expect(stampOf(epoch - 2n ** 53n + 1n)).toBe(Number.MIN_SAFE_INTEGER);
    expect(stampOf(epoch - 2n ** 53n)).toBe(-(2n ** 53n));
  });

  test("counts as 0 if it is missing (S2): older than 1 ns, and newer than any before 1970", () => {
    expect(stampOf(0n)).toBe(unset);
    expect(nanosecondsSince1970(unset)).toBe(0n);
    expect(stampOf(1n) > unset).toBe(true);
    expect(stampOf(-1n) < unset).toBe(true);
  });

  test("of int64 max is the greatest, and means never", () => {
    expect(stampOf(int64Max)).toBe(never);
    expect(nanosecondsSince1970(never)).toBe(int64Max);
    expect(stampOf(int64Max - 1n) < never).toBe(true);
  });

  test("has the encoded length that protobufjs produces", async () => {
    await fc.assert(
      fc.property(arbitraryInt64, arbitraryNodeId, (value, nodeId) => {
        const stamp = stampOf(value);
        expect(stampLength(stamp)).toBe(new protobuf.Writer().int64(toInt64(value)).finish().length);
        const entry = new protobuf.Writer().uint32(8).int32(nodeId).uint32(16).int64(toInt64(value));
        expect(stampEntryLength(nodeId, stamp)).toBe(new protobuf.Writer().uint32(26).bytes(entry.finish()).len);
      }),
      { numRuns: cases(1000) },
    );
  });
});

describe("later", () => {
  test("is exact, and stays at most int64 max", async () => {
    await fc.assert(
      fc.property(arbitraryInt64, fc.oneof(fc.nat(3), fc.maxSafeNat()), (value, duration) => {
        const sum = value + BigInt(duration);
        expect(later(stampOf(value), duration)).toBe(stampOf(sum > int64Max ? int64Max : sum));
      }),
      { numRuns: cases(2000) },
    );
  });

  test("never becomes earlier", () => {
    expect(later(never, 5)).toBe(never);
    expect(later(0, Number.POSITIVE_INFINITY)).toBe(never);
    expect(later(stampOf(int64Max - 1n), Number.POSITIVE_INFINITY)).toBe(never);
  });
});

test("an expiry time beyond int64 means no expiry (S1)", () => {
  expect(ttlStampOf(stampOf(int64Max - 10n), 9)).toBe(stampOf(int64Max - 1n));
  expect(ttlStampOf(stampOf(int64Max - 10n), 10)).toBe(never);
  expect(ttlStampOf(stampOf(int64Max - 10n), 1_000_000_000)).toBe(never);
  expect(ttlStampOf(Number.MAX_SAFE_INTEGER, 1)).toBe(2n ** 53n);
  expect(ttlStampOf(0, 0)).toBe(never);
});

test("stamps are written as protobufjs writes them, also where one group of seven bits carries into the next", () => {
  // Bits 28 and 56 of the number are where a stamp is put together from parts.
  const edges = [28n, 56n].flatMap((bits) => {
    const part = 1n << bits;
    const below = epoch - (epoch % part);
    return [below, below + part, below + 2n * part];
  });
  const near = edges.flatMap((edge) => [-1n, 0n, 1n].map((distance) => edge + distance));
  // The first and the last that are plain numbers.
  const farthest = BigInt(Number.MAX_SAFE_INTEGER);
  for (const value of [...near, epoch - 1n, epoch, epoch + 1n, epoch - farthest, epoch + farthest]) {
    const expected = new protobuf.Writer().uint32(8).int64(toInt64(value)).finish();
    const writer = new FieldWriter(new Uint8Array(expected.length));
    writer.stamp(1, stampOf(value));
    expect(Buffer.from(writer.finish()).toString("hex")).toBe(Buffer.from(expected).toString("hex"));
  }
});
