import { describe, expect, test } from "vitest";
import type { Dialect, Info } from "../../src/gossip/info.ts";
import { later, nanosecondsSince1970, never, type Stamp, unset } from "../../src/gossip/stamp.ts";
import { encodeValue } from "../../src/gossip/wire/checksum.ts";
import { StampList } from "../../src/gossip/wire/message-stamps.ts";
import { makeRequest, makeResponse, type Request, type Response } from "../../src/gossip/wire/messages.ts";
import { lookupMessage } from "../../src/gossip/wire/proto.ts";
import { Codec } from "../../src/gossip/wire/wire.ts";
import fc, { cases } from "../property.ts";
import { golden } from "./golden-vectors.ts";
import {
  arbitraryInfo,
  arbitraryNodeId,
  arbitraryRequest,
  arbitraryResponse,
  decodeInfo,
  encodeInfo,
  fieldsOf,
  fromHex,
  hex,
  plainInfo,
  plainRequest,
  plainResponse,
} from "./messages-support.ts";
import { info } from "./support.ts";

const clusterId = fromHex("00112233445566778899aabbccddeeff");
const address = "127.0.0.1:26257";
const zero = new Uint8Array(16);

function stampsOf(stamps: Record<number, Stamp>) {
  return new StampList(Object.entries(stamps).map(([nodeId, stamp]) => [Number(nodeId), stamp]));
}

const firstRequest = (nodeId: number, identity: Request["identity"], stamps = stampsOf({})) =>
  makeRequest({ kind: "request-first", nodeId, identity, stamps, delta: [] });

/** An info at its origin, made at the epoch. */
const published = (
  key: string,
  data: Uint8Array,
  fields: { ttlStamp: Stamp; nodeId: number },
  dialect: Dialect = "v2",
) => info({ key, value: { bytes: encodeValue(key, data), time: 0 }, ...fields }, dialect);

const sentinel = (dialect: Dialect) =>
  published("sentinel", clusterId, { ttlStamp: 4_500_000_000, nodeId: 1 }, dialect);

describe("A.3 golden vectors: bytes and computed length", () => {
  const requests: [string, number, Request, string][] = [
    ["G1", 44, firstRequest(1, { address, clusterId: zero }), golden.G1],
    ["G2", 24, firstRequest(0, { address: "", clusterId: zero }), golden.G2],
    ["G3", 72, firstRequest(1, { address, clusterId }, stampsOf({ 2: 2000, 1: 1 })), golden.G3],
  ];
  test.each(requests)("%s", (_, length, request, bytes) => {
    const codec = new Codec("v2");
    expect(hex(codec.encodeRequest(request))).toBe(bytes);
    expect(request.length).toBe(length);
    expect(plainRequest(codec.decodeRequest(fromHex(bytes), "request-first"))).toEqual(plainRequest(request));
  });

  const alternate = { address: "127.0.0.1:26259", nodeId: 3 };
  const responses: [string, number, Response, string][] = [
    ["G4", 8, makeResponse({ kind: "response-first", nodeId: 2 }), golden.G4],
    ["G6", 34, makeResponse({ kind: "response-forward", nodeId: 2, alternate }), golden.G6],
  ];
  test.each(responses)("%s", (_, length, response, bytes) => {
    const codec = new Codec("v2");
    expect(hex(codec.encodeResponse(response))).toBe(bytes);
    expect(response.length).toBe(length);
    expect(plainResponse(codec.decodeResponse(fromHex(bytes), response.kind))).toEqual(plainResponse(response));
  });

  const clusterIdInfo = published("cluster-id", clusterId, { ttlStamp: never, nodeId: 1 });
  const clients = published("gossip-clients:2", Buffer.from("3,1,4"), { ttlStamp: 4_000_000_000, nodeId: 2 });
  const infos: [string, number, Info, Dialect, string][] = [
    ["G8", 59, sentinel("v2"), "v2", golden.G8],
    ["G9", 63, sentinel("v2").relayed(1), "v2", golden.G9],
    ["G9v1", 65, sentinel("v1").relayed(1), "v1", golden.G9v1],
    ["G16", 59, clusterIdInfo, "v2", golden.G16],
    ["G17", 48, clients, "v2", golden.G17],
  ];
  test.each(infos)("%s", (_, length, info, dialect, bytes) => {
    const codec = new Codec(dialect);
    expect(hex(encodeInfo(codec, info))).toBe(bytes);
    expect(info.length).toBe(length);
    expect(plainInfo(decodeInfo(codec, info.key, fromHex(bytes)))).toEqual(plainInfo(info));
  });

  test("G19, a recorded message: is decoded, measured and encoded again", () => {
    const codec = new Codec("v1");
    const info = decodeInfo(codec, "127.0.0.1:36490", fromHex(golden.G19));
    expect([info.nodeId, info.hops, info.peerId, info.length]).toEqual([10, 1, 10, 57]);
    expect(nanosecondsSince1970(info.originStamp)).toBe(1_452_001_314_029_608_641n);
    expect(info.originStamp).toBeGreaterThan(info.value.time);
    expect(later(info.value.time, 3_600_000_000_000)).toBe(info.ttlStamp);
    expect(hex(info.value.bytes)).toBe(hex(encodeValue("127.0.0.1:36490", fromHex("000000000000000f"))));
    expect(hex(encodeInfo(codec, info))).toBe(golden.G19);
  });
});

describe("A.4 size formulas", () => {
  const stamps = (nodes: number) => stampsOf(Object.fromEntries(Array.from({ length: nodes }, (_, i) => [i + 1, i])));

  test.each([
    [3, 50],
    [9, 134],
    [27, 386],
    [64, 904],
    [128, 1801],
    [256, 3721],
    [400, 5881],
  ])("an acknowledgement of %i nodes has %i bytes", (nodes, length) => {
    expect(makeResponse({ kind: "response-ack", nodeId: 1, stamps: stamps(nodes) }).length).toBe(length);
  });

  test.each([
    [27, 422],
    [128, 1837],
    [400, 5917],
  ])("a Request of %i nodes without infos has %i bytes", (nodes, length) => {
    expect(firstRequest(1, { address, clusterId: zero }, stamps(nodes)).length).toBe(length);
  });
});

describe.each(["v1", "v2"] as const)("any message of dialect %s", (dialect) => {
  const codec = new Codec(dialect);

  test.each([
    ["Request", arbitraryRequest, plainRequest],
    ["Response", arbitraryResponse, plainResponse],
  ] as const)("a %s has the computed length, and survives a round trip", async (type, arbitrary, plain) => {
    await fc.assert(
      fc.property(arbitrary(dialect), (message) => {
        const encoded = codec[`encode${type}`](message);
        expect(encoded.length).toBe(message.length);
        const { infos, stamps, identity, envelope } = message.lengths;
        expect(infos + stamps + identity + envelope).toBe(message.length);
        const decoded = codec[`decode${type}`](encoded, message.kind);
        expect(plain(decoded)).toEqual(plain(message));
        expect([decoded.length, decoded.lengths]).toEqual([message.length, message.lengths]);
      }),
      { numRuns: cases(200) },
    );
  });

  test("an Info too, after any number of relays", async () => {
    await fc.assert(
      fc.property(arbitraryInfo(dialect), fc.array(arbitraryNodeId, { maxLength: 3 }), (origin, relays) => {
        const info = relays.reduce((relayed, peerId) => relayed.relayed(peerId), origin);
        expect(info.hops).toBe(Math.min(origin.hops + relays.length, 2 ** 32 - 1));
        const encoded = encodeInfo(codec, info);
        expect(encoded.length).toBe(info.length);
        expect(plainInfo(decodeInfo(codec, info.key, encoded))).toEqual(plainInfo(info));
      }),
      { numRuns: cases(200) },
    );
  });
});

describe.each(["v1", "v2"] as const)("dialect %s, field by field (A.1)", (dialect) => {
  const codec = new Codec(dialect);
  const numbers = (bytes: Uint8Array) => fieldsOf(bytes).map(({ number }) => number);
  const times = <T>(count: number, item: T) => Array.from({ length: count }, () => item);

  /** Entries have key and value even when these are 0 or empty, and are in the order of the keys. */
  const checkStamps = (entries: readonly Uint8Array[]) => {
    for (const entry of entries) expect(numbers(entry)).toEqual([1, 2]);
    const ids = entries.map((entry) => BigInt.asIntN(32, fieldsOf(entry)[0]!.value as bigint));
    expect(ids).toEqual([...ids].sort((a, b) => Number(a - b)));
  };

  const checkDelta = (entries: readonly Uint8Array[], delta: readonly Info[]) => {
    for (const entry of entries) expect(numbers(entry)).toEqual([1, 2]);
    const keys = entries.map((entry) => Buffer.from(fieldsOf(entry)[0]!.value as Uint8Array));
    expect(keys).toEqual([...keys].sort(Buffer.compare));
    for (const [index, entry] of entries.entries()) checkInfo(fieldsOf(entry)[1]!.value as Uint8Array, delta[index]!);
  };

  const checkInfo = (bytes: Uint8Array, { value, originStamp, ttlStamp, hops, nodeId, peerId }: Info) => {
    const integers = [originStamp !== unset, ttlStamp !== unset, hops !== 0, nodeId !== 0, peerId !== 0];
    expect(numbers(bytes)).toEqual([1, ...[2, 3, 4, 5, 6].filter((_, index) => integers[index])]);
    const written = fieldsOf(bytes)[0]!.value as Uint8Array;
    expect(numbers(written)).toEqual(value.bytes.length > 0 || dialect === "v1" ? [1, 2] : [2]);
    const timestamp = fieldsOf(written).at(-1)!.value as Uint8Array;
    expect(numbers(timestamp)).toEqual(dialect === "v1" ? [1, 2] : value.time === unset ? [] : [1]);
  };

  const payloads = (bytes: Uint8Array, wanted: number) =>
    fieldsOf(bytes)
      .filter(({ number }) => number === wanted)
      .map(({ value }) => value as Uint8Array);

  test("a Request", async () => {
    await fc.assert(
      fc.property(arbitraryRequest(dialect), (request) => {
        const bytes = codec.encodeRequest(request);
        const { nodeId, identity, stamps, delta } = request;
        expect(numbers(bytes)).toEqual([
          ...(nodeId === 0 ? [] : [1]),
          ...(identity === null ? [] : [2]),
          ...times(stamps.count, 3),
          ...times(delta.length, 4),
          ...(identity === null ? [] : [5]),
        ]);
        for (const written of payloads(bytes, 2)) expect(numbers(written)).toEqual([1, 2]);
        for (const written of payloads(bytes, 5)) expect(hex(written)).toBe(hex(identity!.clusterId));
        checkStamps(payloads(bytes, 3));
        checkDelta(payloads(bytes, 4), delta);
      }),
    );
  });

  test("a Response", async () => {
    await fc.assert(
      fc.property(arbitraryResponse(dialect), (response) => {
        const bytes = codec.encodeResponse(response);
        const { nodeId, alternate, stamps, delta } = response;
        expect(numbers(bytes)).toEqual([
          ...(nodeId === 0 ? [] : [1]),
          2,
          ...(alternate === null ? [] : [3]),
          ...(alternate === null || alternate.nodeId === 0 ? [] : [4]),
          ...times(delta.length, 5),
          ...times(stamps.count, 6),
        ]);
        expect(payloads(bytes, 2).map(hex)).toEqual(["0a001200"]);
        for (const written of payloads(bytes, 3)) expect(numbers(written)).toEqual([1, 2]);
        checkDelta(payloads(bytes, 5), delta);
        checkStamps(payloads(bytes, 6));
      }),
    );
  });
});

describe("fields that are missing", () => {
  const codec = new Codec("v2");
  const decoded = (fields: object) => {
    const message = lookupMessage("cockroach.gossip.Request");
    return codec.decodeRequest(Uint8Array.from(message.encode({ node_id: 1, ...fields }).finish()), "request-first");
  };

  test("a cluster id without an address, and an address without a cluster id", () => {
    expect(decoded({ cluster_id: clusterId }).identity).toEqual({ address: "", clusterId });
    expect(decoded({ addr: { address_field: address } }).identity).toEqual({ address, clusterId: zero });
    expect(decoded({}).identity).toBeNull();
  });

  test("a cluster id of another length is malformed", () => {
    expect(() => decoded({ cluster_id: clusterId.subarray(0, 5) })).toThrow("cluster_id has 5 bytes instead of 16");
  });

  test("an info without a value", () => {
    const [info] = decoded({ delta: { key: { node_id: 2 } } }).delta;
    expect([info!.key, info!.nodeId, info!.value.bytes.length, info!.value.time]).toEqual(["key", 2, 0, unset]);
  });
});

describe("what another encoder may write", () => {
  const decoded = (digits: string) => new Codec("v2").decodeRequest(fromHex(digits), "request-first");

  test("entries of a map are sorted, and the last one of a key counts", () => {
    const stamp = (nodeId: string, nanoseconds: string) => `1a0408${nodeId}10${nanoseconds}`;
    const { stamps } = decoded(stamp("05", "01") + stamp("02", "02") + stamp("05", "03") + stamp("07", "04"));
    expect(stamps.entries().map(([nodeId, at]) => [nodeId, nanosecondsSince1970(at)])).toEqual([
      [2, 2n],
      [5, 3n],
      [7, 4n],
    ]);
  });

  test("a nested message must end within the one around it", () => {
    // An entry of two bytes, whose info claims the two that follow the entry.
    expect(() => decoded("22021202" + "2001")).toThrow("malformed cockroach.gossip.Request: index out of range");
  });
});
