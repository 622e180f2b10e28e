import { connect } from "node:net";
import { expect, test } from "vitest";
import { never } from "../../../src/gossip/stamp.ts";
import { Codec } from "../../../src/gossip/wire/wire.ts";
import { type Frame, frameType, preface } from "../../../src/node/grpc/frames.ts";
import { decodePing, decodePong, encodePing, encodePong } from "../../../src/node/grpc/heartbeat.ts";
import { MemoryBudget, MessageReader } from "../../../src/node/grpc/message-reader.ts";
import { compressFrames } from "../../../src/node/grpc/snappy-frames.ts";
import { type Connection, framesOf, readCapture } from "./captures/capture.ts";
import { listeningNode, until } from "./support.ts";

const codec = new Codec("v2");

interface Recorded {
  readonly sender: keyof Connection;
  readonly message: Uint8Array;
  /** As it travelled, with gRPC's head: each has a frame of its own in the captures. */
  readonly body: Buffer;
}

/** All messages of a connection. Throws unless every byte belongs to a frame, and every byte of a data frame to a message. */
function messagesOf({ client, server }: Connection): Recorded[] {
  return [...sentBy("client", client.subarray(preface.length)), ...sentBy("server", server)];
}

function sentBy(sender: keyof Connection, bytes: Buffer): Recorded[] {
  const data = framesOf(bytes).filter(({ type }) => type === frameType.data);
  const streams = [...new Set(data.map(({ stream }) => stream))];
  return streams.flatMap((id) => {
    const frames = data.filter(({ stream }) => stream === id);
    return readAll(frames).map((message) => ({ sender, ...message }));
  });
}

function readAll(frames: readonly Frame[]): Omit<Recorded, "sender">[] {
  const reader = new MessageReader({ maxMessage: 1e6, budget: new MemoryBudget(1e6) });
  const recorded: Omit<Recorded, "sender">[] = [];
  for (const { payload } of frames) {
    reader.push(payload);
    for (let message = reader.next(); message !== null; message = reader.next())
      recorded.push({ message, body: payload });
  }
  if (!reader.isEmpty) throw new Error("a stream ends within a message");
  return recorded;
}

/** Pings begin with a text, gossip with a number or an address. */
const isPing = ({ message }: Recorded) => message[0] === 0x0a;

function encodedAgain(recorded: Recorded): Uint8Array {
  const { sender, message } = recorded;
  if (isPing(recorded)) return sender === "client" ? encodePing(decodePing(message)) : encodePong(decodePong(message));
  return sender === "client"
    ? codec.encodeRequest(codec.decodeRequest(message, "request-delta"))
    : codec.encodeResponse(codec.decodeResponse(message, "response-delta"));
}

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");

test.each(["three-nodes", "three-nodes-plain", "tap"])(
  "%s: every byte is part of a message, and every message is encoded to the same bytes",
  (name) => {
    const connections = readCapture(name);
    for (const { client } of connections) expect(client.subarray(0, preface.length)).toEqual(preface);
    const recorded = connections.flatMap(messagesOf);
    expect(recorded.length).toBeGreaterThan(25);
    expect(recorded.map((one) => hex(encodedAgain(one)))).toEqual(recorded.map(({ message }) => hex(message)));
  },
);

test("a message is compressed to the same size as by CockroachDB", () => {
  const recorded = readCapture("three-nodes").flatMap(messagesOf);
  expect(recorded.every(({ body }) => body[0] === 1)).toBe(true);
  const lengths = recorded.map(({ message }) => 5 + compressFrames(message).length);
  expect(lengths).toEqual(recorded.map(({ body }) => body.length));
});

test.each(["three-nodes", "three-nodes-plain"])(
  "%s: a node answers what CockroachDB's nodes sent",
  { tags: "slow" },
  async (name) => {
    const clusterId = Buffer.from("5ca1ab1e00004000800000000000c10d", "hex");
    for (const connection of readCapture(name)) {
      const { node, lines } = await listeningNode({ nodeId: 9, clusterId });
      const socket = connect(Number(node.address.split(":")[1]), "127.0.0.1");
      const received: Buffer[] = [];
      socket.on("data", (chunk) => received.push(chunk));
      socket.write(preface);
      let asked = 0;
      for (const { type, flags, bytes } of framesOf(connection.client.subarray(preface.length))) {
        // Answers to pings that only the recorded server has sent.
        if (type === frameType.ping && flags === 1) continue;
        // A stream was ended after its answers had come.
        if (type === frameType.reset) await until(() => answersIn(received) >= asked);
        if (type === frameType.data) asked++;
        socket.write(bytes);
      }
      await until(() => answersIn(received) >= asked);
      const requests = messagesOf(connection).filter((one) => one.sender === "client" && !isPing(one));
      const delta = requests.flatMap(({ message }) => codec.decodeRequest(message, "request-delta").delta);
      // What has expired since is not kept.
      const lasting = delta.filter(({ ttlStamp }) => ttlStamp === never).map(({ key }) => key);
      const stored = node.gossip.store.infos().map(({ key }) => key);
      expect(stored).toEqual(expect.arrayContaining(lasting));
      expect(lines.filter(({ level }) => level === "warning")).toEqual([]);
      socket.destroy();
      await node.stop();
    }
  },
);

/** How many messages have arrived. */
function answersIn(received: readonly Buffer[]): number {
  try {
    return sentBy("server", Buffer.concat(received)).length;
  } catch {
    // The last one has not arrived whole.
    return 0;
  }
}
