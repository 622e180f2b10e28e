import { once } from "node:events";
import { createServer } from "node:http2";
import { expect, test } from "vitest";
import { announcedVersion, encodePong } from "../../../src/node/grpc/heartbeat.ts";
import { withHead } from "../../../src/node/grpc/message-reader.ts";
import { ifShorterHeader } from "../../../src/node/grpc/message-stream.ts";
import { paths } from "../../../src/node/grpc/paths.ts";
import type { RealNode } from "../../../src/node/process/real-node.ts";
import { start, throttlingProxy } from "../app/proxy.ts";
import { rawStream, serve, until } from "./support.ts";

test.for([
  { peer: "CockroachDB", text: "cluster?", isLibrary: false },
  { peer: "a library node", text: "0".repeat(32), isLibrary: true },
])("a client's pings and short messages to $peer", { tags: "slow" }, async ({ text, isLibrary }) => {
  const links: { calls: number; frames: number; hasHeader?: boolean; isCompressed?: boolean }[] = [];
  const server = createServer().on("session", (session) => {
    const link: (typeof links)[number] = { calls: 0, frames: 0 };
    links.push(link);
    session.on("ping", () => link.frames++);
    session.on("stream", (stream, headers) => {
      stream.on("error", () => {}).respond({ "content-type": "application/grpc" }, { waitForTrailers: true });
      if (headers[":path"] === paths.gossip) {
        link.hasHeader = ifShorterHeader in headers;
        stream.once("data", ([flag]: Buffer) => Object.assign(link, { isCompressed: flag === 1 }));
        return;
      }
      if (link.hasHeader !== undefined) link.calls++;
      stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
      stream.resume().end(withHead(encodePong({ time: 0n, version: announcedVersion, text }), false));
    });
  });
  const address = await serve(server);
  const node = await start({ cluster: "link", failureTimeout: "600 ms" });
  await node.ready();
  const hasPinged = ({ calls, frames }: (typeof links)[number]) => (isLibrary ? calls + frames : calls) >= 3;
  await until(() => {
    (node as RealNode).platform.dial(address);
    return links.some(hasPinged);
  });
  const { calls, hasHeader, isCompressed } = links.find(hasPinged)!;
  expect([calls === 0, hasHeader, isCompressed]).toEqual([isLibrary, isLibrary, !isLibrary]);
});

test.for([false, true])("a server compresses a short message unless told otherwise (%s)", async (isTold) => {
  // It has no infos, so its first response is short.
  const node = await start({ join: [(await throttlingProxy()).address] });
  const stream = rawStream(node, { "grpc-encoding": "snappy", ...(isTold && { [ifShorterHeader]: "1" }) });
  stream.write(withHead(new Uint8Array(), false));
  const [[flag]] = await once(stream, "data");
  expect(flag).toBe(isTold ? 0 : 1);
});
