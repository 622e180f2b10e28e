import { queryObjects } from "node:v8";
import { expect, test } from "vitest";
import { InfoRecord } from "../../src/gossip/info.ts";
import { requestFrom, responseFrom } from "./conversation.ts";
import { addressOf, info, quiet, second, TestNode } from "./support.ts";

// Counting objects walks the whole heap, which is small only in a process of its own.
test("a node does not hold infos that were replaced", () => {
  const node = new TestNode({ options: quiet });
  const { gossip, environment } = node;
  gossip.registerCallback({ prefix: "a" }, () => {});
  gossip.registerCallback({ prefix: "b" }, () => {}, { duration: () => second / 100 });
  gossip.start([addressOf(2)]);
  environment.settle();
  node.lastDialled.handler.opened();
  node.lastDialled.handler.received(responseFrom(2));
  const incoming = node.accept(requestFrom(3));
  const before = queryObjects(InfoRecord, { format: "count" });
  for (let version = 1; version <= 3000; version++) {
    gossip.addInfo("a", new Uint8Array(), 0);
    incoming.handler.received(requestFrom(3, { delta: [info({ key: "b", nodeId: 3, originStamp: version })] }));
    environment.advance(second / 10);
    // Only the streams of the test keep what was sent.
    for (const { sent } of [...environment.dialled, incoming]) sent.length = 0;
  }
  expect(queryObjects(InfoRecord, { format: "count" }) - before).toBeLessThan(100);
});
