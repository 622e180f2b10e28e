import protobuf from "protobufjs";
import { expect, test } from "vitest";
import { epoch, stampOf } from "../../src/gossip/stamp.ts";
import { FieldWriter } from "../../src/gossip/wire/field-writer.ts";
import { toInt64 } from "../../src/gossip/wire/proto.ts";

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
