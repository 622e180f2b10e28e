import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import type { Dialect } from "../../src/gossip/info.ts";
import generated from "../../src/gossip/wire/proto.generated.json" with { type: "json" };
import {
  decodeMessage,
  fromInt64,
  type Int64,
  lookupMessage,
  type MessageName,
  toInt64,
} from "../../src/gossip/wire/proto.ts";
import { Codec } from "../../src/gossip/wire/wire.ts";
import fc, { cases } from "../property.ts";
import { golden } from "./golden-vectors.ts";
import { arbitraryRequest, arbitraryResponse, fromHex, hex } from "./messages-support.ts";

const w = 1_530_000_000_000_000_000n;
const clusterId = "00112233445566778899aabbccddeeff";
const noAddress = { network_field: "", address_field: "" };
const addressA = tcp(26257);
const empty = { high_water_stamps: {}, delta: {} };
const v1Timestamp = (wallTime: bigint) => ({ wall_time: toInt64(wallTime), logical: 0 });
const descriptor = {
  node_id: 1,
  address: addressA,
  attrs: { attrs: [] },
  locality: { tiers: [] },
  ServerVersion: { major_val: 0, minor_val: 0, patch: 0, unstable: 0 },
  locality_address: [],
};
const sentinelAtOrigin = info(`982b63bc03${clusterId}`, { ttl_stamp: toInt64(w + 4_500_000_000n), node_id: 1 });
const sentinelAfterHop = { ...sentinelAtOrigin, hops: 1, peer_id: 1 };

/**
 * The messages of A.3 with all their fields, empty lists and maps included though these take no bytes. G7, G13 and G15 are no messages but
 * values: see checksum.test.ts.
 */
const messagesByType = {
  "cockroach.gossip.Request": {
    G1: { node_id: 1, addr: addressA, ...empty, cluster_id: new Uint8Array(16) },
    G2: { addr: noAddress, ...empty, cluster_id: new Uint8Array(16) },
    G3: {
      node_id: 1,
      addr: addressA,
      high_water_stamps: { 2: toInt64(w + 2000n), 1: toInt64(w + 1n) },
      delta: {},
      cluster_id: fromHex(clusterId),
    },
  },
  "cockroach.gossip.Response": {
    G4: { node_id: 2, ...empty, addr: noAddress },
    G6: { node_id: 2, ...empty, addr: noAddress, alternate_addr: tcp(26259), alternate_node_id: 3 },
  },
  "cockroach.gossip.Info": {
    G8: sentinelAtOrigin,
    G9: sentinelAfterHop,
    G9v1: { ...sentinelAfterHop, value: { ...sentinelAtOrigin.value, timestamp: v1Timestamp(w) } },
    G16: info(`7c3c300b03${clusterId}`, { ttl_stamp: toInt64(2n ** 63n - 1n), node_id: 1 }),
    G17: info("1a1919d403332c312c34", { ttl_stamp: toInt64(w + 4_000_000_000n), node_id: 2 }),
    // From CockroachDB's issue #3608.
    G19: {
      value: { raw_bytes: fromHex("18758d9903000000000000000f"), timestamp: v1Timestamp(1_452_001_314_029_601_456n) },
      orig_stamp: toInt64(1_452_001_314_029_608_641n),
      ttl_stamp: toInt64(1_452_004_914_029_601_456n),
      hops: 1,
      node_id: 10,
      peer_id: 10,
    },
  },
  "cockroach.gossip.BootstrapInfo": {
    G18: { addresses: [addressA, tcp(26258)], timestamp: {} },
    G18v1: { addresses: [addressA, tcp(26258)], timestamp: v1Timestamp(0n) },
  },
  "cockroach.roachpb.NodeDescriptor": {
    G11: descriptor,
    G12: { ...descriptor, build_tag: "", started_at: toInt64(0n) },
  },
  "cockroach.storage.Liveness": {
    liveness: { node_id: 1, epoch: toInt64(2n), expiration: v1Timestamp(w) },
  },
};

const goldenVectors = Object.entries(messagesByType).flatMap(([type, messages]) =>
  Object.entries(messages).map(([name, message]) => ({ name, type, message, encoded: golden[name] })),
);

describe("the generated file", () => {
  test("is up to date with proto/", () => {
    const script = fileURLToPath(new URL("../../scripts/generate-proto.mjs", import.meta.url));
    const check = spawnSync(process.execPath, [script, "--check"], { encoding: "utf8" });
    expect(check.stderr).toBe("");
    expect(check.status).toBe(0);
  });

  test("describes the service: a bidirectional stream", () => {
    const { Gossip } = generated.nested.cockroach.nested.gossip.nested;
    expect(Gossip.methods.Gossip).toEqual({
      requestType: "Request",
      requestStream: true,
      responseType: "Response",
      responseStream: true,
    });
  });
});

describe("A.1 field numbers and presence, by the golden vectors of A.3", () => {
  test.each(goldenVectors)("$name is encoded to the exact bytes", ({ type, message, encoded }) => {
    expect(hex(lookupMessage(type).encode(message).finish())).toBe(encoded);
  });

  test.each(goldenVectors)("$name is decoded to the same fields", ({ type, message, encoded }) => {
    expect(plain(decodeMessage(type, Buffer.from(encoded, "hex")))).toEqual(plain(message));
  });
});

describe("64-bit integers", () => {
  test("survive a round trip", async () => {
    const type = lookupMessage("cockroach.util.hlc.Timestamp");
    await fc.assert(
      fc.property(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), (value) => {
        expect(fromInt64(toInt64(value))).toBe(value);
        const decoded = type.decode(type.encode({ wall_time: toInt64(value) }).finish());
        expect(fromInt64((decoded as unknown as { wall_time: Int64 }).wall_time)).toBe(value);
      }),
    );
  });

  test.each([2n ** 63n, -(2n ** 63n) - 1n])("%s does not fit", (value) => {
    expect(() => toInt64(value)).toThrow(RangeError);
  });
});

/** The compiler of protobuf itself, as a second opinion on proto/ and on the bytes. */
const isThere = spawnSync("protoc", ["--version"]).status === 0;
/** Continuous integration installs it, and fails without. */
const isWanted = isThere || Boolean(process.env.CI);
const title = isWanted ? "protoc" : "protoc (skipped: it is not on the PATH; Debian's package is protobuf-compiler)";

const folder = fileURLToPath(new URL("../../proto/", import.meta.url));
const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".proto"));

function protoc(options: readonly string[], input: Uint8Array | string = ""): Buffer {
  const { error, status, stdout, stderr } = spawnSync("protoc", [`--proto_path=${folder}`, ...options, ...files], {
    input,
  });
  if (error) throw error;
  expect(stderr.toString()).toBe("");
  expect(status).toBe(0);
  return stdout;
}

/** Bytes to protobuf's text format. */
const decode = (type: MessageName, bytes: Uint8Array) => protoc([`--decode=${type}`], bytes).toString();

/** And back; entries of maps in the order of their keys. */
const encode = (type: MessageName, text: string) => protoc([`--encode=${type}`, "--deterministic_output"], text);

/** In the text a field has its name, or its number when proto/ does not know it. */
const unknownField = /^\s*\d/m;

describe.skipIf(!isWanted)(title, () => {
  test("compiles all of proto/ without a warning", () => {
    expect(files.length).toBeGreaterThan(4);
    expect(protoc(["--descriptor_set_out=/dev/null", "--include_imports"]).length).toBe(0);
  });

  test.each(goldenVectors)("decodes $name and encodes it to the same bytes", ({ type, encoded }) => {
    const text = decode(type, Buffer.from(encoded, "hex"));
    expect(text).not.toMatch(unknownField);
    expect(hex(encode(type, text))).toBe(encoded);
  });

  test("decodes G3 and G16 as specified", () => {
    const text = (wanted: string) => {
      const { type, encoded } = goldenVectors.find(({ name }) => name === wanted)!;
      return decode(type, Buffer.from(encoded, "hex")).split(/\s+/).join(" ");
    };
    expect(text("G3")).toBe(
      [
        'node_id: 1 addr { network_field: "tcp" address_field: "127.0.0.1:26257" }',
        "high_water_stamps { key: 1 value: 1530000000000000001 }",
        "high_water_stamps { key: 2 value: 1530000000000002000 }",
        'cluster_id: "\\000\\021\\"3DUfw\\210\\231\\252\\273\\314\\335\\356\\377" ',
      ].join(" "),
    );
    expect(text("G16")).toContain("ttl_stamp: 9223372036854775807 node_id: 1 ");
  });

  test.each(["v1", "v2"] satisfies Dialect[])(
    "reads arbitrary messages of dialect %s and writes the same bytes",
    { tags: "slow" },
    async (dialect) => {
      const codec = new Codec(dialect);
      const check = (type: MessageName, bytes: Uint8Array) => {
        const text = decode(type, bytes);
        expect(text).not.toMatch(unknownField);
        expect(hex(encode(type, text))).toBe(hex(bytes));
      };
      await fc.assert(
        fc.property(arbitraryRequest(dialect), arbitraryResponse(dialect), (request, response) => {
          check("cockroach.gossip.Request", codec.encodeRequest(request));
          check("cockroach.gossip.Response", codec.encodeResponse(response));
        }),
        { numRuns: cases(15) },
      );
    },
  );
});

/** What stands in a message, without defaults: bytes as digits, 64-bit numbers as bigints. */
function plain(part: unknown): unknown {
  if (typeof part !== "object" || part === null) return part;
  if (part instanceof Uint8Array) return hex(part);
  if (Array.isArray(part)) return part.map(plain);
  if ("unsigned" in part) return fromInt64(part as Int64);
  return Object.fromEntries(Object.entries(part).map(([name, field]) => [name, plain(field)]));
}

function info(rawBytes: string, rest: { ttl_stamp: Int64; node_id: number }) {
  const value = { raw_bytes: fromHex(rawBytes), timestamp: { wall_time: toInt64(w) } };
  return { value, orig_stamp: toInt64(w + 1n), ...rest };
}

function tcp(port: number) {
  return { network_field: "tcp", address_field: `127.0.0.1:${port}` };
}
