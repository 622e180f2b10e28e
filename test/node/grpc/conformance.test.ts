import { once } from "node:events";
import type { OutgoingHttpHeaders } from "node:http2";
import { beforeEach, describe, expect, test } from "vitest";
import { decodePong, encodePing, unmeasured } from "../../../src/node/grpc/heartbeat.ts";
import { withHead } from "../../../src/node/grpc/message-reader.ts";
import type { NetworkNode } from "../../../src/node/grpc/network-node.ts";
import { paths } from "../../../src/node/grpc/paths.ts";
import { firstRequest, listeningNode, rawStream } from "./support.ts";

// A node's server as other programs see it: by gRPC's specification, and by the checks of CockroachDB's pings.

let node: NetworkNode;

beforeEach(async () => {
  ({ node } = await listeningNode({ nodeId: 5 }));
});

function open(path: string, headers: OutgoingHttpHeaders = {}) {
  const stream = rawStream(node, { ":path": path, ...headers });
  const fields: Record<string, unknown> = {};
  const chunks: Buffer[] = [];
  for (const event of ["response", "trailers"]) stream.on(event, (more) => Object.assign(fields, more));
  stream.on("data", (chunk: Buffer) => chunks.push(chunk));
  return { stream, answer: once(stream, "end").then(() => ({ fields, body: Buffer.concat(chunks) })) };
}

function call(path: string, body: Uint8Array, headers: OutgoingHttpHeaders = {}) {
  const { stream, answer } = open(path, headers);
  stream.end(body);
  return answer;
}

const nothing = new Uint8Array();

function ping(more: { text?: string; targetId?: number } = {}): Uint8Array {
  const fields = { offset: unmeasured, address: "", maxOffset: 0n, clusterId: nothing, version: null };
  return withHead(encodePing({ ...fields, ...more }), false);
}

const request = firstRequest({ nodeId: 0, identity: { address: "", clusterId: new Uint8Array(16) } });

describe("a ping", () => {
  test("gets its text back, a version above that of development builds, and the end of the comparison of cluster names", async () => {
    const { fields, body } = await call(paths.ping, ping({ text: "PING", targetId: 5 }));
    expect(fields).toMatchObject({ ":status": 200, "grpc-status": "0", "grpc-accept-encoding": "snappy,identity" });
    const pong = body.subarray(5);
    expect([...pong.subarray(0, 6)]).toEqual([0x0a, 4, ...Buffer.from("PING")]);
    expect([...pong.subarray(-2)]).toEqual([5 << 3, 1]);
    expect(decodePong(pong).version?.major).toBeGreaterThan(1_000_100);
  });

  test("for another node is refused", async () => {
    const { fields } = await call(paths.ping, ping({ targetId: 6 }));
    expect(decodeURI(String(fields["grpc-message"]))).toBe("the ping is for node 6, and this is node 5");
  });
});

test.each([
  ["another content type", ping(), { "content-type": "text/plain" }, { ":status": 415 }],
  ["gRPC-Web", ping(), { "content-type": "application/grpc-web" }, { ":status": 415 }],
  ["another method", ping(), { ":method": "PUT" }, { ":status": 405 }],
  ["a subtype", ping(), { "content-type": "application/grpc+proto" }, { "grpc-status": "0" }],
  ["no message", nothing, {}, { ":status": 200, "grpc-status": "12" }],
  ["half a message", ping().subarray(0, 7), {}, { "grpc-status": "13" }],
  [
    "an unknown compression",
    ping(),
    { "grpc-encoding": "br" },
    { "grpc-status": "12", "grpc-accept-encoding": "snappy,identity" },
  ],
])("a call with %s gets its status", async (_, body, headers, expected) => {
  expect((await call(paths.ping, body, headers)).fields).toMatchObject(expected);
});

test.each([10, 1_000_000])(
  "a stream that half-closes after one request gets the infos, here %i bytes",
  async (size) => {
    node.gossip.addInfo("wanted", new Uint8Array(size), 0);
    const { fields, body } = await call(paths.gossip, request);
    expect([fields["grpc-status"], body.includes("wanted"), body.length > size]).toEqual(["0", true, true]);
  },
);

test("a stream that ends within a message is an error", { tags: "slow" }, async () => {
  expect((await call(paths.gossip, request.subarray(0, 7))).fields["grpc-status"]).toBe("13");
});

test("a server that stops ends its streams with UNAVAILABLE", async () => {
  const { stream, answer } = open(paths.gossip);
  stream.write(request);
  await once(stream, "data");
  void node.stop();
  expect((await answer).fields["grpc-status"]).toBe("14");
});
