import { describe, expect, test } from "vitest";
import { decodeNodeDescriptor, encodeNodeDescriptor, type NodeDescriptor } from "../../src/gossip/wire/descriptors.ts";
import fc from "../property.ts";
import { golden } from "./golden-vectors.ts";
import { fromHex, hex } from "./messages-support.ts";
import { descriptor } from "./support.ts";

const plain: NodeDescriptor = descriptor(1, "127.0.0.1:26257");

const full: NodeDescriptor = {
  nodeId: 300,
  address: "node-300.example.com:26257",
  attrs: ["ssd", "fast"],
  locality: [
    { key: "region", value: "east" },
    { key: "zone", value: "" },
  ],
  serverVersion: { major: 2, minor: 1, patch: 0, unstable: 3 },
  buildTag: "v2.1.0",
  startedAt: 1_530_000_000_000_000_000n,
  localityAddresses: [{ address: "10.0.0.1:26257", tier: { key: "region", value: "east" } }],
};

const empty: NodeDescriptor = { ...plain, nodeId: 0, address: "" };

describe("A.1 node descriptor", () => {
  test.each([
    ["G11", "2.0", golden.G11],
    ["G12", "2.1", golden.G12],
  ] as const)("%s: the fields of version %s", (_, fields, bytes) => {
    expect(hex(encodeNodeDescriptor(plain, fields))).toBe(bytes);
    expect(decodeNodeDescriptor(fromHex(bytes))).toEqual(plain);
  });

  test("every field is encoded in its place", () => {
    const base = [
      "08ac02",
      `1221${"0a03746370"}121a${text("node-300.example.com:26257")}`,
      `1a0b0a03${text("ssd")}0a04${text("fast")}`,
      `221a0a0e0a06${text("region")}1204${text("east")}0a080a04${text("zone")}1200`,
      "2a080802100118002003",
    ].join("");
    const added = [
      `3206${text("v2.1.0")}`,
      "388080e4d2ccdce99d15",
      `42270a150a03746370120e${text("10.0.0.1:26257")}120e0a06${text("region")}1204${text("east")}`,
    ].join("");
    expect(hex(encodeNodeDescriptor(full, "2.0"))).toBe(base);
    expect(hex(encodeNodeDescriptor(full, "2.1"))).toBe(base + added);
    expect(decodeNodeDescriptor(fromHex(base + added))).toEqual(full);
  });

  test("A.4: a realistic descriptor has 90 bytes in version 2.0 and 108 in 2.1", () => {
    const realistic: NodeDescriptor = {
      ...plain,
      address: "ip-172-31-10-20.ec2:26257",
      locality: [
        { key: "region", value: "us-east1" },
        { key: "zone", value: "us-east1-b" },
      ],
      serverVersion: { major: 2, minor: 1, patch: 0, unstable: 0 },
      buildTag: "v2.1.0",
      startedAt: 1_530_000_000_000_000_000n,
    };
    expect(encodeNodeDescriptor(realistic, "2.0").length).toBe(90);
    expect(encodeNodeDescriptor(realistic, "2.1").length).toBe(108);
  });

  test("an empty address has no network name", () => {
    expect(hex(encodeNodeDescriptor(empty, "2.0"))).toBe("080012040a0012001a0022002a080800100018002000");
  });

  test("zero bytes are an empty descriptor", () => {
    expect(decodeNodeDescriptor(new Uint8Array())).toEqual(empty);
  });

  test("missing submessages count as empty, also inside a locality address", () => {
    expect(decodeNodeDescriptor(fromHex("08014200"))).toEqual({
      ...empty,
      nodeId: 1,
      localityAddresses: [{ address: "", tier: { key: "", value: "" } }],
    });
  });

  test("a field of a later version is skipped", () => {
    expect(decodeNodeDescriptor(fromHex(`${golden.G11}4a0401020304`))).toEqual(plain);
  });

  test.each(["08", "0a", "12160a03", "08ffffffffffffffffffffff", `${golden.G11}3205`])(
    "%s is malformed",
    (malformed) => {
      expect(() => decodeNodeDescriptor(fromHex(malformed))).toThrow(/^malformed cockroach.roachpb.NodeDescriptor: ./);
    },
  );

  test("a start time of more than 64 bits is rejected", () => {
    expect(() => encodeNodeDescriptor({ ...plain, startedAt: 2n ** 63n }, "2.1")).toThrow(RangeError);
  });

  test("the bytes are a plain Uint8Array on every platform", () => {
    expect(Object.getPrototypeOf(encodeNodeDescriptor(full, "2.1"))).toBe(Uint8Array.prototype);
  });

  test("any descriptor survives a round trip; version 2.0 drops the fields it does not know", async () => {
    await fc.assert(
      fc.property(anyDescriptor, (descriptor) => {
        expect(decodeNodeDescriptor(encodeNodeDescriptor(descriptor, "2.1"))).toEqual(descriptor);
        expect(decodeNodeDescriptor(encodeNodeDescriptor(descriptor, "2.0"))).toEqual({
          ...descriptor,
          buildTag: "",
          startedAt: 0n,
          localityAddresses: [],
        });
      }),
    );
  });
});

const anyText = fc.string({ unit: "grapheme" });
const anyInt32 = fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 });
/** With the prototype that a decoded object has. */
const record = <Fields>(model: { [Name in keyof Fields]: fc.Arbitrary<Fields[Name]> }) =>
  fc.record(model, { noNullPrototype: true });
const anyTier = record({ key: anyText, value: anyText });

const anyDescriptor: fc.Arbitrary<NodeDescriptor> = record({
  nodeId: anyInt32,
  address: anyText,
  attrs: fc.array(anyText),
  locality: fc.array(anyTier),
  serverVersion: record({ major: anyInt32, minor: anyInt32, patch: anyInt32, unstable: anyInt32 }),
  buildTag: anyText,
  startedAt: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
  localityAddresses: fc.array(record({ address: anyText, tier: anyTier })),
});

/** The hex digits of a text in ASCII. */
function text(ascii: string): string {
  return hex(Uint8Array.from(ascii, (character) => character.charCodeAt(0)));
}
