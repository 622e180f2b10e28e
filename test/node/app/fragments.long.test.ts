import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { flagId, flags } from "../../../src/gossip/extension/flags.ts";
import { Info } from "../../../src/gossip/info.ts";
import { never } from "../../../src/gossip/stamp.ts";
import { StampList } from "../../../src/gossip/wire/message-stamps.ts";
import type { Gossip } from "../../../src/node/index.ts";
import type { RealNode } from "../../../src/node/process/real-node.ts";
import { firstRequest, rawStream, until } from "../grpc/support.ts";
import { start } from "./proxy.ts";

/** A peer that reads everything, and sends only what it is told to. */
function mockPeer(node: Gossip) {
  const stream = rawStream(node);
  const peer = {
    received: 0,
    reason: "",
    send(bits: number, delta: Info[] = []) {
      const stamps = new StampList(bits === 0 ? [] : [[flagId, bits]]);
      return new Promise((resolve) => stream.write(firstRequest({ stamps, delta }), resolve));
    },
  };
  stream.on("data", ({ length }) => (peer.received += length));
  stream.on("trailers", (trailers) => (peer.reason = decodeURIComponent(trailers["grpc-message"])));
  return peer;
}

test("values of any size cross a relay unchanged, in both directions", async () => {
  const relay = await start();
  const ends = [await start({ join: [relay.address] }), await start({ join: [relay.address] })];
  await Promise.all(ends.map((node) => node.ready()));
  const sizes = [1, 8100, 8186, 8187, 16_378, 131_072, 131_073, 1 << 20];
  const values = sizes.flatMap((size) => [randomBytes(size), randomBytes(size)]);
  for (const [index, value] of values.entries()) ends[index % 2]!.addInfo(`k${index}`, value);
  await until(() => ends.every((node) => node.getInfos("k").size === values.length));
  for (const node of ends)
    expect(values.findIndex((value, index) => !value.equals(node.getInfo<Uint8Array>(`k${index}`)!))).toBe(-1);
});

test("a peer that promises receipts and sends none is cut off, and one that promises none gets everything", async () => {
  const node = await start();
  node.addInfo("large", randomBytes(1 << 20));
  const other = mockPeer(node);
  await other.send(0);
  await until(() => other.received > 1 << 20);
  const { extension } = (node as RealNode).platform.gossip;
  for (const link of extension!.links) link.hangUp("done");
  // This shortens the wait to about a tenth of a second.
  Object.assign(extension!.pacing!, { targetDelay: 1e6 });
  const silent = mockPeer(node);
  await silent.send(flags.paces);
  await until(() => {
    node.addInfo("small", 1);
    return silent.reason !== "";
  });
  expect(silent.reason).toBe("the peer confirms nothing");
  expect(silent.received).toBeLessThan(32 * 1024);
});

test("a peer whose value never ends is cut off, and its fragments are freed", async () => {
  const node = await start();
  const peer = mockPeer(node);
  const error = new Promise<Error>((resolve) => node.on("error", resolve));
  const value = { bytes: new Uint8Array(16 << 20), time: 1 };
  const info = Info.of({ key: "k", value, originStamp: 1, ttlStamp: never, nodeId: 66, hops: 0, peerId: 0 }, "v2");
  for (let count = 0; count < 16; count++) await peer.send(flags.fragment, [info]);
  await until(() => peer.reason !== "");
  for (const text of [peer.reason, (await error).message]) expect(text).toContain("bytes of incomplete values");
  expect([(node as RealNode).platform.gossip.extension!.incompleteBytes, node.getInfo("k")]).toEqual([0, undefined]);
});
