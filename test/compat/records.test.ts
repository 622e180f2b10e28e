import { expect, test } from "vitest";
import { encodeValue } from "../../src/gossip/wire/checksum.ts";
import { provenanceKey } from "../../src/node/app/store/provenance.ts";
import { codecOf, hex, plain, wireConstants, writtenRecords } from "./records.ts";
// What `writtenRecords` gave in that release, and how it read each. The last is its encoding of a made-up inventory.
import released from "./samples/ad41d2d9/library-records.json" with { type: "json" };

const records = released.records.map((one) => ({ ...one, bytes: Uint8Array.from(Buffer.from(one.bytes, "hex")) }));

test("each record of a 0.3.0 node means the same, and is written with the same bytes", () => {
  for (const { key, bytes, means } of records) {
    const { read, write } = codecOf(key, bytes);
    expect(plain(read(bytes)), key).toEqual(means);
    expect(hex(encodeValue(key, write(read(bytes) as never))), key).toBe(hex(bytes));
    // Checkpoints and inventories name keys by the same hash.
    if (key.startsWith("gossip-origin:") && means !== "") expect(provenanceKey(Object(means).key)).toBe(key);
  }
});

test("flags and reserved stamp ids keep their numbers", () => {
  expect(wireConstants).toMatchObject(released.constants);
});

test("nodes still write every kind of record, under the keys that 0.3.0 looks for", { tags: "slow" }, async () => {
  const formOf = (key: string, bytes: Uint8Array) =>
    `${key.replace(/:\w+/g, ":N")} ${typeof codecOf(key, bytes).read(bytes)}`;
  const written = new Set((await writtenRecords()).map((record) => formOf(...record)));
  expect(records.map(({ key, bytes }) => formOf(key, bytes)).filter((form) => !written.has(form))).toEqual([]);
});
