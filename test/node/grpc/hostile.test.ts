import { connect, type Socket } from "node:net";
import { afterEach, describe, expect, test, vi } from "vitest";
import { Info } from "../../../src/gossip/info.ts";
import { later, never } from "../../../src/gossip/stamp.ts";
import { lookupMessage } from "../../../src/gossip/wire/proto.ts";
import { announcedVersion, encodePing, unmeasured } from "../../../src/node/grpc/heartbeat.ts";
import { withHead } from "../../../src/node/grpc/message-reader.ts";
import type { NetworkNode } from "../../../src/node/grpc/network-node.ts";
import { paths } from "../../../src/node/grpc/paths.ts";
import { defaultClientOptions, RpcClient } from "../../../src/node/grpc/rpc-client.ts";
import { compressFrames } from "../../../src/node/grpc/snappy-frames.ts";
import { collectGarbage } from "../../garbage.ts";
import { descriptorOf, firstRequest, type LogLine, listeningNode, rawStream, until } from "./support.ts";

// What hostile peers try, and what it costs: a bounded amount of memory, and one line in the log for each.

const mebibyte = 1024 * 1024;
const closing: (() => void)[] = [];

afterEach(() => {
  for (const close of closing.splice(0)) close();
});

const warnings = (lines: readonly LogLine[]) => lines.filter(({ level }) => level === "warning");

/** Resolves to the only warning, as soon as there is one. */
async function warningOf(lines: readonly LogLine[]): Promise<LogLine & { readonly reason?: string }> {
  await until(() => warnings(lines).length > 0);
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(warnings(lines)).toHaveLength(1);
  return warnings(lines)[0]!;
}

/** A connection without any protocol. */
function rawSocket(node: NetworkNode): Socket {
  const socket = connect(node.listensAt.port, "127.0.0.1");
  socket.on("error", () => {});
  // Its end is noticed only once everything before it has been read.
  socket.resume();
  closing.push(() => socket.destroy());
  return socket;
}

const plain = { "grpc-encoding": "identity" };
const identity = { address: "127.0.0.1:1", clusterId: new Uint8Array(16) };
const requestWith = (...delta: Info[]) => firstRequest({ identity, delta });

/** An info as a peer has it; its time is `ahead` nanoseconds from now. */
function infoOf(node: NetworkNode, { key = "a", ahead = 0, nodeId = 66, size = 5 }): Info {
  const time = later(node.environment.wallTime(), ahead);
  const value = { bytes: new Uint8Array(size), time };
  return Info.of({ key, value, originStamp: time, ttlStamp: never, nodeId, hops: 0, peerId: 0 }, "v2");
}

/** Pings the node once for each tolerated offset, on one connection. */
async function ping(node: NetworkNode, address: string, maxOffsets: bigint[]): Promise<void> {
  const client = new RpcClient(node.address, defaultClientOptions, { connected() {}, disconnected() {} });
  closing.push(() => client.close());
  const fields = { offset: unmeasured, address, clusterId: new Uint8Array(16), version: announcedVersion };
  for (const maxOffset of maxOffsets) await client.call(paths.ping, encodePing({ ...fields, maxOffset }), 600_000);
}

/** The node still takes in others. */
const stillServes = (node: NetworkNode) => ping(node, "", [0n]);

describe("a hostile peer", () => {
  test("that does not speak HTTP/2 is cut off", async () => {
    const { node, lines } = await listeningNode();
    const socket = rawSocket(node);
    socket.write("GET / HTTP/1.1\r\nhost: here\r\n\r\n".repeat(100));
    await new Promise((resolve) => socket.on("close", resolve));
    expect((await warningOf(lines)).event).toMatch(/^connection (?:ended|refused)$/);
    await stillServes(node);
  });

  test("that sends invalid frames after a valid beginning is cut off", { tags: "slow" }, async () => {
    const { node, lines } = await listeningNode();
    const socket = rawSocket(node);
    socket.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    socket.write(Buffer.from("000000040000000000", "hex"));
    // A data frame of a stream that was never opened.
    socket.write(Buffer.from("0000040000000000070badf00d", "hex"));
    await new Promise((resolve) => socket.on("close", resolve));
    expect((await warningOf(lines)).event).toBe("connection ended");
    await stillServes(node);
  });

  test.each([
    ["opens a stream and says nothing", Buffer.alloc(0)],
    ["stops in the middle of a message", withHead(new Uint8Array(1000), false).subarray(0, 500)],
  ])("that %s loses the stream", { tags: "slow" }, async (_, begin) => {
    const { node, lines } = await listeningNode({ limits: { timeoutMs: 200 } });
    const stream = rawStream(node, plain);
    if (begin.length > 0) stream.write(begin);
    expect(await warningOf(lines)).toMatchObject({ event: "stream ended", reason: expect.stringContaining("0.2 s") });
    await stillServes(node);
  });

  test("that announces a message of a gigabyte is refused before sending it", async () => {
    const { node, lines } = await listeningNode();
    const stream = rawStream(node, plain);
    const head = Buffer.alloc(5);
    head.writeUInt32BE(1024 * mebibyte, 1);
    stream.write(head);
    expect((await warningOf(lines)).reason).toBe("a message of 1073741824 bytes; the limit is 67108864");
    await stillServes(node);
  });

  test("that sends a snappy bomb is refused before decompression", { tags: "slow" }, async () => {
    const { node, lines } = await listeningNode({ limits: { maxMessage: mebibyte } });
    const stream = rawStream(node, { "grpc-encoding": "snappy" });
    const bomb = compressFrames(new Uint8Array(10 * mebibyte));
    expect(bomb.length).toBeLessThan(mebibyte);
    stream.write(withHead(bomb, true));
    expect((await warningOf(lines)).reason).toBe("message is too long after decompression");
    await stillServes(node);
  });

  test("that does not read uses at most one message beyond the quota, and is cut off", { tags: "slow" }, async () => {
    const { node, lines } = await listeningNode({ limits: { timeoutMs: 300 } });
    node.gossip.start([]);
    const stream = rawStream(node, plain);
    stream.write(requestWith());
    await until(() => node.gossip.server.incoming.has(66));
    const held = () => {
      // The first collection only schedules the release of dead buffers.
      collectGarbage();
      collectGarbage();
      return process.memoryUsage().arrayBuffers;
    };
    const before = held();
    let published = 0;
    const publish = setInterval(() => {
      node.gossip.addInfo("large", new Uint8Array(mebibyte), 0);
      published++;
    }, 5);
    closing.push(() => clearInterval(publish));
    await until(() => published >= 40);
    expect(held() - before).toBeLessThan(20 * mebibyte);
    await until(() => warnings(lines).length > 0);
    clearInterval(publish);
    expect(warnings(lines)[0]).toMatchObject({ reason: "the peer has read nothing for 0.3 s" });
    await stillServes(node);
  });

  test("that opens 10,000 connections gets as many as there may be, and a line in the log", {
    tags: "slow",
  }, async () => {
    const { node, lines } = await listeningNode({ limits: { maxConnections: 100 } });
    let refused = 0;
    for (let asked = 500; asked <= 10_000; asked += 500) {
      for (let count = 0; count < 500; count++) rawSocket(node).on("close", () => refused++);
      await until(() => refused >= asked - 100);
    }
    const refusals = warnings(lines).filter(({ event }) => /^connections? refused$/.test(event));
    expect(refusals.length).toBeLessThan(100);
    expect(refusals[0]).toMatchObject({ event: "connection refused", reason: "100 connections are open" });
    for (const close of closing.splice(0)) close();
    // The node notices one after the other that they are gone.
    await vi.waitFor(() => stillServes(node), 600_000);
  });

  test.each([
    ["keys", "more than 3 keys", (index: number) => ({ key: `made-up-${index}` })],
    ["nodes", "more than 3 nodes", (index: number) => ({ key: `of-${index}`, nodeId: 100 + index })],
    ["large values", "more than 5000 bytes of infos", (index: number) => ({ key: `large-${index}`, size: 2000 })],
  ])("that brings endless %s is cut off at the limit", async (what, reason, parts) => {
    const { node, lines } = await listeningNode({
      limits: { maxKeys: what === "keys" ? 3 : 100, maxNodes: 3, maxStore: 5000 },
    });
    node.gossip.start([]);
    const stream = rawStream(node, plain);
    for (let index = 0; index < 10 && warnings(lines).length === 0; index++) {
      const { size } = node.gossip.store;
      stream.write(requestWith(infoOf(node, parts(index))));
      await until(() => node.gossip.store.size > size || warnings(lines).length > 0);
    }
    expect((await warningOf(lines)).reason).toBe(reason);
    expect(node.gossip.store.size).toBeLessThanOrEqual(4);
    await stillServes(node);
  });

  test.each([
    ["node_id", { orig_stamp: 1 }],
    ["orig_stamp", { node_id: 9 }],
  ])("whose info lacks %s loses the stream", async (field, info) => {
    const { node, lines } = await listeningNode();
    const request = lookupMessage("cockroach.gossip.Request").encode({ delta: { a: info } });
    rawStream(node, plain).write(withHead(request.finish(), false));
    expect((await warningOf(lines)).reason).toBe(`the info a needs a positive ${field}`);
    await stillServes(node);
  });

  test("whose first request makes the core throw loses the stream and its slot", async () => {
    const { node, lines } = await listeningNode();
    node.gossip.store.combine = () => {
      throw new Error("unforeseen");
    };
    rawStream(node, plain).write(requestWith(infoOf(node, {})));
    expect((await warningOf(lines)).reason).toBe("internal error: unforeseen");
    expect(node.gossip.server.incoming.size).toBe(0);
  });

  test("cannot use up the node's stamps by one inside a value, as in a checkpoint", async () => {
    const { node } = await listeningNode();
    node.gossip.store.stampAfter(never);
    expect(node.gossip.addInfo("a", new Uint8Array(), 0)).toBe(true);
  });

  test("whose list of clients is huge does not break the status", async () => {
    const { node } = await listeningNode();
    node.gossip.setNodeDescriptor(descriptorOf(1, node.address));
    await until(() => !node.gossip.hasCallbacksWaiting);
    node.gossip.addInfo("gossip-clients:1", Buffer.from("7".padStart(mebibyte / 2)), 0);
    expect(node.gossip.status().connectivity.clients).toEqual([[1, 7]]);
  });

  test("whose infos are from the future is logged once", async () => {
    const { node, lines } = await listeningNode();
    const stream = rawStream(node, plain);
    const delta = ["a", "b"].map((key) => infoOf(node, { key, ahead: 3600e9 }));
    stream.write(requestWith(...delta));
    const line = await warningOf(lines);
    expect(line).toMatchObject({ event: "info from the future", origin: 66, key: "a" });
    await stillServes(node);
  });

  test("whose pings allow a different clock offset is answered, and logged once", async () => {
    const { node, lines } = await listeningNode();
    await ping(node, "x:1", [500_000_000n, 250_000_000n, 1n]);
    expect(await warningOf(lines)).toMatchObject({ event: "peers tolerate different clock offsets", maxOffsetMs: 250 });
  });

  test("that claims the id of another node gets no connection of its own", async () => {
    const { node, lines } = await listeningNode();
    node.gossip.start([]);
    for (const _ of [1, 2]) rawStream(node, plain).write(requestWith());
    await until(() => lines.some(({ event }) => event === "duplicate"));
    expect(node.gossip.server.incoming.size).toBe(1);
    expect(lines.filter(({ event }) => event === "duplicate")).toHaveLength(1);
  });
});
