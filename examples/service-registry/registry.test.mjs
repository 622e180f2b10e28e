// @ts-check
import { assertScenario } from "gossipsim";
import { expect, test } from "vitest";
import app, { lookup } from "./registry.mjs";

test("200 nodes find each other's services through crashes, within the bandwidth budget", {
  timeout: 600_000,
}, async () => {
  /** The last process of each node. @type {Map<number, import("gossipsim/gossip").GossipNode>} */
  const nodes = new Map();
  /** @type {typeof app} */
  const watched = (node, host) => {
    nodes.set(node.id, node);
    return app(node, host);
  };
  await assertScenario(new URL("scenario.yaml", import.meta.url), {
    app: watched,
    set: ["expect.bytes.total.max=50MiB"],
  });

  expect([...nodes.values()].map((node) => lookup(node).length)).toEqual(Array(200).fill(200));
});
